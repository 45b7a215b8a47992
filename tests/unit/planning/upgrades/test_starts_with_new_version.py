"""The plan says so if a start or a repair gives a daemon another version of Ceph.

On a host, a stopped daemon cannot tell its version.
"""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.upgrade import ORDER, PAUSE_ANNOTATION
from orchestrator.planning.daemons.daemon_repair import needed_repair
from orchestrator.planning.upgrades import directives, target
from tests.fakes import facts

OLD, NEW = "18.2.7", "20.2.4"
STOPPED = {"active": "inactive"}
DRIFTED = {"drifted": ("/x: changed",), "running_seconds": 9.0}
GETS_NEW = f"it runs the new Ceph {NEW} afterwards"
GOES_TO_NEW = f"it goes from Ceph {OLD} to {NEW}"
CASES = {
    "stopped": (STOPPED, {}, OLD, GETS_NEW),
    "stopped and edited": ({**STOPPED, "record": "old"}, {}, OLD, GETS_NEW),
    "stopped, old packages": (STOPPED, {"ceph_version": OLD}, OLD, ""),
    "stopped, no upgrade": (STOPPED, {}, NEW, ""),
    "restart of a daemon that does not answer": (DRIFTED, {}, OLD, GETS_NEW),
    "restart of an upgraded daemon": ({**DRIFTED, "version": NEW}, {}, OLD, ""),
    "repair without a restart": ({"enabled": False}, {}, OLD, ""),
    "pod that is down": ({"keyring": False, "version": OLD}, {"pods": True}, OLD, GOES_TO_NEW),
    "pod that is pinned": ({**DRIFTED, "version": OLD}, {"pods": True}, OLD, ""),
}


@pytest.mark.parametrize("has_quorum", [True, False])
@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("kind", ORDER)
def test_a_repair_in_a_pause_names_the_new_version(kind, case, has_quorum, monkeypatch):
    fields, host_fields, version_of_others, expected = CASES[case]
    monkeypatch.setattr(target, "desired_version", lambda _spec, _facts: (20, 2, 4))
    daemon = facts.daemon(kind, "9", **{"record": "r", **fields})
    state = facts.healthy_cluster()
    for host in state.hosts.values():
        others = (replace(other, version=version_of_others, record="r") for other in host.daemons)
        state = facts.with_changes(state, replace(host, daemons=tuple(others)))
    host = state.hosts["store-a"]
    host = replace(host, daemons=(*host.daemons, daemon), **{"ceph_version": NEW, **host_fields})
    state = facts.with_changes(state, host)
    if not has_quorum:
        state = replace(state, cluster=None)
        expected = GOES_TO_NEW if case == "pod that is pinned" else expected  # it may be repaired
    view = directives.mark_daemons_for_upgrade(facts.make_spec(), state, {PAUSE_ANNOTATION: "true"})

    repair = needed_repair(
        host, daemon, view.directive(host, daemon), record="r", fsid=facts.OUR_FSID, mons=facts.MONS
    )

    parts = repair.change.reason.split("; ") if repair else []
    assert [part for part in parts if "Ceph" in part] == ([expected] if expected else [])


@pytest.mark.parametrize(("installed", "is_said"), [(NEW, True), (OLD, False), ("", False)])
def test_a_restart_names_packages_that_came_without_an_upgrade(installed, is_said):
    mon = facts.mon("a", record="old", version=OLD)
    host = facts.host("store-a", daemons=(mon,), ceph_version=installed)

    repair = needed_repair(
        host, mon, directives.Directive(), record="r", fsid=facts.OUR_FSID, mons=facts.MONS
    )

    assert ("it goes from Ceph" in repair.change.reason) is is_said
