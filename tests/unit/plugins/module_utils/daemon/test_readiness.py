"""Test the checks of mons, mgrs and OSDs. A result's `missing` lists what is not ready yet.

For an OSD, `joined` demands that it is `in`, and `booted_after` that it booted after that epoch.
"""

from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import admin_socket
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import readiness
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import mon_store, monmap

MON_A = monmap.Member(name="a", rank=0, addrs=())
MON_B = monmap.Member(name="b", rank=1, addrs=())


def mon_report(state: str, *quorum: int, fsid: str = "f") -> monmap.MonView:
    """Return what a mon in this state reports. `quorum` has the ranks of the mons in quorum."""
    return monmap.MonView(fsid=fsid, epoch=1, members=(MON_A, MON_B), state=state, quorum=quorum)


@pytest.fixture
def mon_reports(monkeypatch: pytest.MonkeyPatch) -> dict[str, monmap.MonView]:
    """Return a dict for the views of the local mons. A mon in the state `gone` has no socket."""
    views: dict[str, monmap.MonView] = {}

    def running(mon_id: str) -> monmap.MonView:
        if views[mon_id].state == "gone":
            raise CephError(2, "no socket")
        return views[mon_id]

    monkeypatch.setattr(monmap, "read_from_socket", running)
    monkeypatch.setattr(mon_store, "local_ids", lambda: sorted(views))
    return views


def test_a_local_mon_names_the_quorum(mon_reports) -> None:
    mon_reports["a"] = mon_report("leader", 0)
    assert readiness.check_local_quorum(["a"], "f").missing == []
    assert readiness.check_local_quorum(["a", "b"], "f").missing == ["mon.b"]


def test_a_mon_of_another_cluster_is_ignored(mon_reports) -> None:
    mon_reports["a"] = mon_report("leader", 0, 1, fsid="other")
    assert readiness.check_local_quorum(["a"], "f").missing == ["an answer of a mon on this host"]


def test_a_mon_that_is_down_is_not_ready(mon_reports) -> None:
    mon_reports["a"] = mon_report("gone")
    assert readiness.check_local_quorum(["a"], "").missing


@pytest.mark.parametrize(
    ("dump", "missing"),
    [
        ({"available": True, "active_name": "a", "standbys": [{"name": "b"}]}, []),
        ({"available": True, "active_name": "a", "standbys": ["b"]}, []),
        ({"available": True, "active_name": "a", "standbys": []}, ["mgr.b"]),
        ({"available": False, "active_name": "a", "standbys": ["b"]}, ["an active mgr"]),
        ({"available": False, "active_name": "", "standbys": []}, ["mgr.a", "mgr.b"]),
    ],
)
def test_mgrs(dump: dict[str, Any], missing: list[str]) -> None:
    assert readiness.check_mgrs(dump, ["a", "b"]).missing == missing


@pytest.mark.parametrize(("joined", "missing"), [(False, []), (True, ["osd.0"])])
def test_an_osd_that_is_out_is_ready_unless_it_must_have_joined(
    joined: object, missing: list[str]
) -> None:
    dump = {"osds": [{"osd": 0, "uuid": "u", "up": 1, "in": 0}], "flags": ""}
    wanted = [{"id": 0, "uuid": "u", "joined": joined, "booted_after": -1}]
    assert readiness.check_osds(dump, wanted).missing == missing


def test_waiting_ends_when_the_time_is_up() -> None:
    result, waited = readiness.wait_until_ready(lambda: readiness.ProbeResult(["x"], {}), 0.15)
    assert result.missing == ["x"]
    assert 0.1 < waited < 1


def test_a_hanging_election_is_restarted_at_intervals(
    mon_reports, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent_commands: list[str] = []
    now = iter([0.0, 0.3, 0.7, 0.9, 5.0, 5.1])
    monkeypatch.setattr(
        admin_socket, "send_command", lambda path, *_arguments: sent_commands.append(path)
    )
    monkeypatch.setattr(readiness.time, "monotonic", lambda: next(now))
    mon_reports["a"] = mon_report("electing")
    restarter = readiness.ElectionRestarter()
    for _ in range(4):
        restarter.restart_if_stuck()
    assert sent_commands == ["/run/ceph/ceph-mon.a.asok"]
    mon_reports["a"] = mon_report("leader", 0)
    restarter.restart_if_stuck()
    mon_reports["a"] = mon_report("electing")
    restarter.restart_if_stuck()
    assert len(sent_commands) == 1


@pytest.mark.parametrize(("epoch", "missing"), [(9, ["osd.0"]), (10, ["osd.0"]), (11, [])])
def test_a_restarted_osd_is_ready_after_its_next_boot(epoch: int, missing: list[str]) -> None:
    osd = {"osd": 0, "uuid": "u", "up": 1, "in": 1, "up_from": epoch}
    wanted = [{"id": 0, "uuid": "u", "joined": False, "booted_after": 10}]
    assert readiness.check_osds({"osds": [osd]}, wanted).missing == missing


@pytest.mark.parametrize(("state", "calls"), [("electing", 1), ("synchronizing", 0), ("peon", 0)])
def test_only_a_stuck_election_of_a_restarted_mon_is_called_again(
    mon_reports, monkeypatch, state, calls
):
    sent_commands = []
    monkeypatch.setattr(
        admin_socket, "send_command", lambda _path, command, _seconds: sent_commands.append(command)
    )
    monkeypatch.setattr(readiness, "_ELECTION_SECONDS", 0.2)
    mon_reports["a"] = mon_report(state)
    readiness.restart_stuck_election_once("a")
    assert sent_commands == [{"prefix": "quorum enter"}] * calls
