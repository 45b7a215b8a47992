"""The module gives back the flag that it has set, and no other.

The flag is `noautoscale`. The state `held` sets it, and `released` unsets it. The config-key entry
`NOTE` records that the module set it, and not an admin.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_autoscaler

NOTE = "ceph-orchestrator/intents/upgrade/autoscaler"
HOLD = [("config-key set", NOTE), ("osd set", "noautoscale")]
RELEASE = [("osd unset", "noautoscale"), ("config-key rm", NOTE)]


def set_cluster_state(ceph, *, flag, note):
    """Set whether the fake cluster has the flag `noautoscale` and the entry `NOTE`."""
    flags = ["sortbitwise", "noautoscale"] if flag else ["sortbitwise"]
    ceph.answers["osd dump"] = {"flags_set": flags}
    ceph.answers["config-key dump"] = {NOTE: "{}"} if note else {}


def write_commands(ceph):
    """Return (command, key or flag) for each command that changed something."""
    return [
        (prefix, arguments["key"]) for prefix, arguments in ceph.changes() if "dump" not in prefix
    ]


@pytest.mark.parametrize(
    ("has_flag", "has_note", "state", "sent"),
    [
        (False, False, "held", HOLD),
        (False, True, "held", HOLD),
        (True, True, "held", []),
        (True, False, "held", []),
        (True, True, "released", RELEASE),
        (False, True, "released", RELEASE),
        (True, False, "released", []),
        (False, False, "released", []),
    ],
)
def test_the_note_comes_first_and_goes_last(run_module, ceph, *, has_flag, has_note, state, sent):
    set_cluster_state(ceph, flag=has_flag, note=has_note)
    result = run_module(ceph_autoscaler, state=state)
    assert write_commands(ceph) == sent
    assert result["changed"] is bool(sent)
    is_set_by_admin = has_flag and not has_note
    assert result["noautoscale"] is (state == "held" or is_set_by_admin)


def test_check_mode(run_module, ceph):
    set_cluster_state(ceph, flag=False, note=False)
    assert run_module(ceph_autoscaler, check=True, state="held")["changed"] is True
    assert write_commands(ceph) == []
