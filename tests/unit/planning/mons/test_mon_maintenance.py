"""Test which restarts of mons wait for a host in maintenance."""

from dataclasses import replace

from orchestrator.model.facts import DaemonType
from orchestrator.planning.mons import mon_maintenance
from orchestrator.planning.retirement import host_requests
from tests.fakes import facts
from tests.fakes.retirement import changes, cluster, in_ceph, plan

OUTDATED = facts.with_daemon(cluster(), "store-a", DaemonType.MON, record="old")


def in_maintenance(found):
    return host_requests.maintenance(found, "store-c").predict_facts(found)


def test_one_of_three_mons_waits_and_the_plan_names_the_host():
    assert changes(OUTDATED) == ["update mon.a"]
    assert changes(in_maintenance(OUTDATED)) == []
    (reason,) = plan(in_maintenance(OUTDATED)).blocked
    assert (reason.code, reason.host) == ("HostInMaintenance", "store-c")


def test_ports_do_not_change():
    network = {"connections": {"requireMsgr2": True}}
    assert "update mon.a" in changes(cluster(), network=network)
    assert "update mon.a" not in changes(in_maintenance(cluster()), network=network)


def test_one_of_five_mons_may_restart_if_all_are_in_quorum():
    found = in_maintenance(cluster())
    found = in_ceph(found, mons=tuple(replace(found.cluster.mons[0], name=one) for one in "abcde"))
    assert not mon_maintenance.holds_restart(in_ceph(found, quorum_names=tuple("abcde")), "a")
    assert mon_maintenance.holds_restart(in_ceph(found, quorum_names=tuple("abcd")), "a")
    assert not mon_maintenance.holds_restart(in_ceph(found, quorum_names=tuple("abcd")), "e")
