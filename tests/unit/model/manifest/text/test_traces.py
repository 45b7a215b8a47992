"""Errors name the invisible characters that come from web pages and word processors.

Most editors hide these characters.

`UP_TO_SPEC` has the first four lines of a CephCluster, up to `spec:`.
"""

import pytest

from tests.fakes.manifests import UP_TO_SPEC, error_messages, parse_text

STORAGE_LINE = "  storage: {useAllNodes: true, useAllDevices: true}\n"
PLAIN_VALUE_REMEDY = "remedy: write a plain one"


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        (
            f"{UP_TO_SPEC}{STORAGE_LINE}  mon:\u00a0\n    count: 3\n",
            f"f.yaml:6: holds a no-break space; {PLAIN_VALUE_REMEDY}",
        ),
        (
            f"{UP_TO_SPEC}{STORAGE_LINE}  mon:\n    \u200bcount: 3\n   mgr: 1\n",
            "f.yaml:7: holds an invisible character, U+200B; remedy: remove it",
        ),
        (
            "apiVersion:\u00a0ceph.rook.io/v1\n",
            f"f.yaml:1: holds a no-break space; {PLAIN_VALUE_REMEDY}",
        ),
        (
            f"```yaml\n{UP_TO_SPEC}{STORAGE_LINE}```\n",
            "f.yaml:1: begins with ```, the mark of a code block; remedy: remove it",
        ),
        (
            f"{UP_TO_SPEC}{STORAGE_LINE}```\n",
            "f.yaml:6: begins with ```, the mark of a code block; remedy: remove it",
        ),
    ],
)
def test_the_cause_of_a_yaml_error_is_named(text, problem):
    assert error_messages(text) == [problem]


@pytest.mark.parametrize(
    ("value", "shown", "message"),
    [
        ("^sdb$\u00a0", "^sdb$\\u00a0", "holds a no-break space"),
        ("\u201c^sdb$\u201d", "\u201c^sdb$\u201d", "holds the typographic quote \u201c"),
    ],
)
def test_such_a_character_in_a_value_is_reported_because_no_disk_would_match(value, shown, message):
    text = f"{UP_TO_SPEC}  storage:\n    useAllNodes: true\n    deviceFilter: {value}\n"

    assert error_messages(text) == [
        f'f.yaml:7: spec.storage.deviceFilter: "{shown}": {message}; {PLAIN_VALUE_REMEDY}'
    ]


def test_a_field_after_a_no_break_space_is_not_called_unknown():
    (refusal,) = error_messages(f"{UP_TO_SPEC}{STORAGE_LINE}  \u00a0mon: {{count: 5}}\n")

    assert refusal == (
        f'f.yaml:6: spec["\\u00a0mon"]: "\\u00a0mon": holds a no-break space; {PLAIN_VALUE_REMEDY}'
    )


def test_comments_and_options_may_have_any_text():
    text = f"{UP_TO_SPEC}{STORAGE_LINE}  # caf\u00e9\u00a0\u2014 \u201cfine\u201d\n"
    options = "  cephConfig: {global: {motd: 'Don\u2019t\u00a0panic'}}\n"

    assert (
        parse_text(text + options).cluster.spec.ceph_config["global"]["motd"]
        == "Don\u2019t\u00a0panic"
    )
