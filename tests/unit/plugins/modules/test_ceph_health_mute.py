"""Test how the module mutes and unmutes health checks.

The "record" is a config-key entry whose `mutes` lists the codes that the module has muted. Only
those mutes are "ours".
"""

import errno
import json

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_health_mute


def set_mutes(ceph, *codes, record=None, sticky=True):
    """Give the fake cluster mutes for these codes, and this record."""
    ceph.answers["status"] = {
        "health": {"status": "HEALTH_OK", "mutes": [{"code": c, "sticky": sticky} for c in codes]}
    }
    ceph.answers["config-key get"] = record or CephError(errno.ENOENT, "no such key")


def ordered_changes(ceph):
    """Return the changes in order: a list of codes for a write of the record, or the command."""
    return [
        json.loads(arguments["inbuf"])["mutes"] if "inbuf" in arguments else (prefix, arguments)
        for prefix, arguments in ceph.changes()
    ]


def test_a_mute_is_sticky_and_recorded_before_it_is_made(run_module, ceph) -> None:
    set_mutes(ceph)
    assert run_module(ceph_health_mute, muted=["OSD_DOWN"])["muted"] == ["OSD_DOWN"]
    assert ordered_changes(ceph) == [
        ["OSD_DOWN"],
        ("health mute", {"code": "OSD_DOWN", "sticky": True}),
    ]


def test_a_permanent_mute_of_others_stays_theirs(run_module, ceph) -> None:
    set_mutes(ceph, "OSD_DOWN")
    assert run_module(ceph_health_mute, muted=["OSD_DOWN"])["changed"] is False
    assert ordered_changes(ceph) == []


def test_a_temporary_mute_becomes_permanent(run_module, ceph) -> None:
    set_mutes(ceph, "OSD_DOWN", sticky=False)
    assert run_module(ceph_health_mute, muted=["OSD_DOWN"])["muted"] == ["OSD_DOWN"]


def test_an_unmuted_code_is_removed_from_the_record(run_module, ceph) -> None:
    set_mutes(ceph, "OSD_DOWN", "OSDMAP_FLAGS", record={"mutes": ["OSD_DOWN", "SLOW_OPS"]})
    result = run_module(ceph_health_mute, unmuted=["OSD_DOWN", "SLOW_OPS"])
    assert result["unmuted"] == ["OSD_DOWN"]
    assert ordered_changes(ceph) == [("health unmute", {"code": "OSD_DOWN"}), []]


def test_the_rest_of_the_record_stays(run_module, ceph) -> None:
    set_mutes(ceph, record={"settings": {"osd": {"x": "1"}}, "secrets": {}, "mutes": []})
    run_module(ceph_health_mute, muted=["OSD_DOWN"])
    (written,) = [json.loads(a["inbuf"]) for _, a in ceph.changes() if "inbuf" in a]
    assert written["settings"] == {"osd": {"x": "1"}}


def test_check_mode(run_module, ceph) -> None:
    set_mutes(ceph)
    assert run_module(ceph_health_mute, check=True, muted=["OSD_DOWN"])["changed"]
    assert ceph.changes() == []


def test_a_refusal_is_reported(run_module, ceph) -> None:
    set_mutes(ceph)
    ceph.answers["health mute"] = CephError(errno.EACCES, "access denied")
    assert (
        run_module(ceph_health_mute, muted=["OSD_DOWN"])["msg"] == "health OSD_DOWN: access denied"
    )


def test_only_mutes_that_were_made_are_ours(run_module, ceph) -> None:
    active_mutes = []

    def mute(code, sticky):
        if code == "SLOW_OPS":
            raise CephError(errno.EINVAL, "no such check")
        active_mutes.append({"code": code, "sticky": sticky})

    set_mutes(ceph, record={"mutes": ["OSDMAP_FLAGS"]})
    ceph.answers["health mute"] = mute
    ceph.answers["status"] = lambda: {"health": {"mutes": active_mutes}}
    result = run_module(ceph_health_mute, muted=["OSD_DOWN", "SLOW_OPS"])
    assert (result["msg"], result["muted"]) == ("health SLOW_OPS: no such check", ["OSD_DOWN"])
    records = [change for change in ordered_changes(ceph) if isinstance(change, list)]
    assert records == [["OSDMAP_FLAGS", "OSD_DOWN", "SLOW_OPS"], ["OSDMAP_FLAGS", "OSD_DOWN"]]


def test_a_mute_that_may_have_been_made_stays_recorded(run_module, ceph) -> None:
    set_mutes(ceph)
    ceph.answers["health mute"] = CephError(errno.ETIMEDOUT, "no answer")
    run_module(ceph_health_mute, muted=["OSD_DOWN"])
    assert [change for change in ordered_changes(ceph) if isinstance(change, list)] == [
        ["OSD_DOWN"]
    ]


def test_a_refusal_does_not_hide_a_lost_answer(run_module, ceph) -> None:
    """The refused mute leaves the record. The one that timed out may exist, so it stays."""

    def mute(code, **_):
        raise CephError(errno.EINVAL if code == "OSD_DOWN" else errno.ETIMEDOUT, code)

    set_mutes(ceph)
    ceph.answers["health mute"] = mute
    assert len(run_module(ceph_health_mute, muted=["OSD_DOWN", "SLOW_OPS"])["failures"]) == 2
    assert ordered_changes(ceph)[-1] == ["SLOW_OPS"]


def test_a_refused_unmute_stays_recorded_and_the_others_do_not(run_module, ceph) -> None:
    set_mutes(ceph, "OSD_DOWN", "SLOW_OPS", record={"mutes": ["OSD_DOWN", "SLOW_OPS"]})
    ceph.answers["health unmute"] = lambda code: code == "OSD_DOWN" and CephError(errno.EPERM, "no")
    assert run_module(ceph_health_mute, unmuted=["OSD_DOWN", "SLOW_OPS"])["unmuted"] == ["SLOW_OPS"]
    assert ordered_changes(ceph)[-1] == ["OSD_DOWN"]


def test_all_mutes_and_unmutes_are_sent_together(run_module, ceph, monkeypatch) -> None:
    batches = []
    monkeypatch.setattr(ceph, "together", lambda commands: batches.append(len(commands)) or [])
    set_mutes(ceph, "OSDMAP_FLAGS")
    run_module(ceph_health_mute, muted=["OSD_DOWN", "SLOW_OPS"], unmuted=["OSDMAP_FLAGS"])
    assert batches == [3]
