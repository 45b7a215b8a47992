"""Without one of the product's guards, the generated tests notice that a value is changed.

A `guard` is a protection and a stand-in that does not protect, as arguments of
`monkeypatch.setattr`. `verdicts.try_value` puts a value into a field, follows it to the modules,
and raises AssertionError if it is changed on the way.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared import conf_syntax

from orchestrator.ansible.arguments import unsafe
from orchestrator.model.platform import Platform
from tests.properties.foreign_text import scenes, verdicts
from tests.properties.foreign_text.values import END_MARK, START_MARK

KIND, FIELD = "CephObjectStore", "spec.gateway.rgwConfig.rgw_ldap_binddn"


@pytest.mark.parametrize(
    ("text", "guard", "complaint"),
    [
        ("#", (conf_syntax, "option", lambda name, value: f"{name} = {value}"), "ceph.conf has"),
        ("{# x #}", (unsafe, "Unsafe", str), "arrives as"),
    ],
    ids=["escapes of ceph.conf", "unsafe for Ansible"],
)
def test_a_missing_guard_is_noticed(text, guard, complaint, monkeypatch):
    (slot,) = (slot for slot in scenes.schema_of_kind(KIND).slots() if slot.name == FIELD)
    case = (KIND, slot, f"{START_MARK}{text}{END_MARK}", Platform.HOSTS)
    assert verdicts.try_value(*case) is verdicts.Verdict.ARRIVED

    monkeypatch.setattr(*guard)

    with pytest.raises(AssertionError, match=complaint):
        verdicts.try_value(*case)
