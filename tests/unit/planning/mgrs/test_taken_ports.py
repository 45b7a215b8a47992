"""A web module of the mgr stays as it is while another program has its new port."""

from dataclasses import replace

import pytest

from orchestrator.model.facts import HeldPort
from tests.fakes import facts
from tests.fakes.plans import plan_for

EDITS = [{"monitoring": {"port": 9300}}, {"dashboard": {"enabled": True, "port": 9300}}]


def plan_with(edit, held, host_name="store-b"):
    healthy = facts.healthy_cluster()
    host = replace(healthy.hosts[host_name], held_ports=(held,))
    return plan_for(facts.make_spec(mgr={"count": 2}, **edit), facts.with_changes(healthy, host))


@pytest.mark.parametrize("edit", EDITS)
@pytest.mark.parametrize("user", [{"program": "nginx"}, {"daemon": "rgw.s3.a"}])
def test_a_taken_port_changes_nothing(edit, user):
    plan = plan_with(edit, HeldPort(port=9300, **user))
    assert [(why.code, why.host) for why in plan.blocked] == [("PortInUse", "store-b")]
    assert not plan.changes


@pytest.mark.parametrize("edit", EDITS)
@pytest.mark.parametrize(
    ("user", "host"),
    [
        ({"program": "nginx"}, "store-c"),  # it has no mgr
        ({"daemon": "mgr.b"}, "store-b"),
        ({"program": "ceph-mgr"}, "store-b"),
        ({}, "store-b"),
    ],
)
def test_other_listeners_hold_nothing_up(edit, user, host):
    plan = plan_with(edit, HeldPort(port=9300, **user), host)
    assert (plan.blocked, bool(plan.changes)) == ((), True)
