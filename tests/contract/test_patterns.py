"""Checks that the time of every regular expression grows only as fast as its text.

Python's `re` holds the interpreter's lock, so one slow match stops all threads of the operator.
"""

import pytest

from orchestrator.adoption import ceph_ansible
from orchestrator.ansible.arguments import packages
from orchestrator.model.manifest.checks import key_store_rules
from tests.contract import pattern_uses
from tests.contract.backtracking import slow_text

CONF_RECORD = "plugins/module_utils/conf/conf_record.py"
COMPUTED = {
    "orchestrator/adoption/ceph_ansible.py": {"pattern": ceph_ansible.MEANINGS},
    "orchestrator/ansible/arguments/packages.py": {
        "pattern": [row[0] for row in packages._FIELDS.values()]
    },
    # A tenant's pattern is only compiled. RE2 applies the device filters of users.
    "orchestrator/kinds/notifications/rules.py": {"with_byte_escapes.encode()": []},
    "orchestrator/model/manifest/checks/key_store_rules.py": {
        "pattern": [row[0] for row in key_store_rules._FORMS.values()]
    },
    # Each call of `matching` is a use of its own.
    "orchestrator/model/spec/base.py": {
        "pattern": [],
        "self.pattern": [],
        "f'({word})?'": ["(a)?"],
    },
    CONF_RECORD: {
        "pattern.replace('*', '.+')": [
            section.replace("*", ".+")
            for section in pattern_uses.import_source(CONF_RECORD).WRITTEN
        ]
    },
    "plugins/module_utils/packages/repository.py": {
        r"""f'^{field}="?([\\w.-]+)'""": [r'^VERSION_ID="?([\w.-]+)']
    },
    "roles/osd/files/ceph_osd_grow.py": {
        r"key + b'([^\\0])\\0\\0\\0(\\d+)'": [r"size([^\0])\0\0\0(\d+)"]
    },
}
"""The values of the patterns that are no constants, by file and expression."""

IN_POD_TEMPLATES = ("roles/osd/files/ceph_osd_activate.py", rb"^\s*key\s*=\s*(\S+)")
"""Quadratic in the empty lines of an OSD's own keyring. An edit would change each OSD's pod."""


def test_no_pattern_of_the_product_is_slow_on_any_text():
    uses, slow = list(pattern_uses.every_use()), []
    for use in uses:
        patterns = [use.pattern] if use.pattern else COMPUTED.get(use.path, {}).get(use.written)
        assert patterns is not None, f"{use.path}:{use.line}: add {use.written} to COMPUTED"
        slow += [
            f"{use.path}:{use.line}: {use.method} of {pattern} is slow on more of {text!r}"
            for pattern in patterns
            if (use.path, pattern) != IN_POD_TEMPLATES
            and (text := slow_text(pattern, use.flags, use.method))
        ]
    assert len(uses) > 200
    assert not slow, "\n".join(slow)


@pytest.mark.parametrize(
    ("method", "slow", "quick"),
    [
        ("match", r"\[(?:\\.|[^\]])*\]", r"\[(?:\\.|[^\\\]])*\]"),
        ("match", r"(a+)+$", r"(a+)+"),
        ("match", r"(a*)*b", r"a*b"),
        ("match", r"(a|a?){40}b", r"(a|c){40}b"),
        ("match", r"(?i:a|Ab?)*c", r"(?:a|Ab?)*c"),
        ("fullmatch", r"\d+\.?\d*", r"\d+(\.\d*)?"),
        ("search", r"\{\{.*?\}\}", r"\{\{[^{]*?\}\}"),
        ("search", r"\d+x", r"(?<!\d)\d+x"),
        ("search", r"(?m)^\s*x", r"(?m)^ *x"),
        ("search", r"(?=.*ab)c", r"^(?=.*ab)c"),
        ("search", r"a*(?=bc)", r"^a*(?=bc)"),
        ("findall", r"a.*b|a", r"a+"),
    ],
)
def test_a_slow_pattern_is_told_from_its_quick_twin(method, slow, quick):
    assert slow_text(slow, method=method)
    assert slow_text(quick, method=method) is None


def test_a_pattern_is_checked_as_it_is_used():
    source = "_A = re.compile('a', re.I)\n_A.match(x)\n_B = re.compile('b')\nf(_B)\nre.sub(x, y, z)"
    uses = pattern_uses.uses_in_python("nowhere.py", source)
    # `use[3:]` is the pattern, the method and the flags. 2 is `re.I`.
    assert [use[3:] for use in uses] == [("a", "match", 2), ("b", "findall", 0), (None, "sub", 0)]
