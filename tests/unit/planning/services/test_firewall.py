"""Closed ports are reported only if a daemon of the host needs them."""

from dataclasses import replace

from orchestrator import planning
from tests.fakes import facts

ALL = ("3300/tcp", "6789/tcp", "6800-7568/tcp")


def named(found):
    plan = planning.plan(facts.spec(mgr={"count": 2}), found)
    return {one.host: one.message for one in plan.notices if one.code == "PortsClosed"}


def test_a_host_with_a_mon_and_osds_needs_all_ports():
    found = facts.healthy()
    name = next(iter(found.hosts))
    closed = facts.changed(found, replace(found.hosts[name], closed_ports=ALL))
    assert named(found) == {}
    assert list(named(closed)) == [name]
    assert (
        "`firewall-cmd --add-port=3300/tcp --add-port=6789/tcp --add-port=6800-7568/tcp`"
        in (named(closed)[name])
    )


def test_a_host_without_daemons_needs_no_port():
    found = facts.changed(facts.healthy(), facts.host("store-x", closed_ports=ALL))
    assert named(found) == {}
