"""Closed ports are reported only if a daemon of the host needs them."""

from dataclasses import replace

import pytest

from orchestrator.ansible.arguments import host_variables
from tests.fakes import facts
from tests.fakes.plans import plan_for

ALL_PORTS = ("3300/tcp", "6789/tcp", "6800-7568/tcp")


def closed_port_messages(cluster_facts, **spec):
    """Return the message of the notice `PortsClosed` for each host that has one."""
    plan = plan_for(facts.make_spec(**{"mgr": {"count": 2}, **spec}), cluster_facts)
    return {notice.host: notice.message for notice in plan.notices if notice.code == "PortsClosed"}


def test_a_host_with_a_mon_and_osds_needs_all_ports():
    cluster_facts = facts.healthy_cluster()
    name = next(iter(cluster_facts.hosts))
    closed = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts[name], closed_ports=ALL_PORTS)
    )
    assert closed_port_messages(cluster_facts) == {}
    assert list(closed_port_messages(closed)) == [name]
    assert (
        "`firewall-cmd --add-port=3300/tcp --add-port=6789/tcp --add-port=6800-7568/tcp`"
        in (closed_port_messages(closed)[name])
    )


def test_a_host_without_daemons_needs_no_port():
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), facts.host("store-x", closed_ports=ALL_PORTS)
    )
    assert closed_port_messages(cluster_facts) == {}


def facts_with_closed_ports(*ports, **values):
    """Return a healthy cluster in which store-a has these ports closed, and these fields."""
    cluster_facts = facts.healthy_cluster()
    return facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-a"], closed_ports=ports, **values)
    )


@pytest.mark.parametrize(
    ("spec", "ports"),
    [
        ({}, "9283/tcp"),
        ({"dashboard": {"enabled": True, "ssl": True}}, "8443/tcp, 9283/tcp"),
        ({"monitoring": {"port": 9000}}, "9000/tcp"),
        ({"cephConfig": {"mgr": {"mgr/prometheus/server_port": "9001"}}}, "9001/tcp"),
        ({"mgr": {"count": 5, "allowMultiplePerNode": True}}, "9283/tcp, 9284/tcp"),
    ],
)
def test_the_ports_of_dashboard_and_metrics_are_named(spec, ports):
    assert (
        f"keeps {ports} closed"
        in closed_port_messages(facts_with_closed_ports("7569-65535/tcp"), **spec)["store-a"]
    )


def test_ports_that_the_manifest_turns_off_are_not_named():
    assert (
        closed_port_messages(
            facts_with_closed_ports("9283/tcp"), monitoring={"metricsDisabled": True}
        )
        == {}
    )
    assert (
        closed_port_messages(
            facts_with_closed_ports("6789/tcp"), network={"connections": {"requireMsgr2": True}}
        )
        == {}
    )


def test_an_unmanaged_firewall_causes_no_step():
    assert (
        plan_for(facts.make_spec(mgr={"count": 2}), facts_with_closed_ports("9283/tcp")).steps == ()
    )


def test_a_managed_firewall_is_opened_for_a_running_mgr_without_a_new_description():
    """The step opens the port, and the hash of the mgr's settings (`record`) stays the same."""
    cluster_facts = facts_with_closed_ports("7569-65535/tcp", firewall_managed=True)
    (step,) = plan_for(facts.make_spec(mgr={"count": 2}), cluster_facts).steps
    (mgr,) = (daemon for daemon in cluster_facts.hosts["store-a"].daemons if daemon.name == "mgr.a")
    assert [change.reason for change in step.changes] == ["open 9283/tcp for mgr.a"]
    assert host_variables.variables_by_host(step, cluster_facts) == {
        "store-a": {
            "mgr_daemons": [{"id": "a", "record": mgr.config_hash}],
            "mgr_ports": ["9283/tcp"],
        }
    }
    assert closed_port_messages(cluster_facts) == {}


def test_a_managed_firewall_is_reported_if_no_step_opens_it():
    message = closed_port_messages(facts_with_closed_ports("3300/tcp", firewall_managed=True))[
        "store-a"
    ]
    assert "--add-port=3300/tcp" in message
    assert "ceph_firewall" not in message


def new_cluster(*ports, names=("store-a", "store-b", "store-c"), **values):
    """Return the plan for a new cluster in which store-a has these ports closed."""
    cluster_facts = facts.empty_hosts(*names)
    host = replace(cluster_facts.hosts["store-a"], closed_ports=ports, **values)
    return plan_for(
        facts.make_spec(mon={"count": len(names)}), facts.with_changes(cluster_facts, host)
    )


def test_a_new_cluster_does_not_begin_behind_closed_ports():
    plan = new_cluster("1-21/tcp", "23-65535/tcp", firewalls=("ufw",))
    assert (plan.steps, plan.admin_host) == ((), None)
    (why,) = plan.blocked
    assert (why.code, why.host) == ("PortsClosed", "store-a")
    assert why.message == (
        "ufw keeps 3300/tcp, 6789/tcp, 6800-7568/tcp, 9283/tcp closed, where Ceph's daemons "
        "listen; set ceph_firewall: managed in the inventory, and the roles open what they need, "
        "or run `ufw allow 3300/tcp; ufw allow 6789/tcp; ufw allow 6800:7568/tcp; ufw allow "
        "9283/tcp`. If your rules let the other hosts in already, set ceph_firewall: unmanaged"
    )


@pytest.mark.parametrize(
    ("closed", "values", "begins"),
    [
        ("3300-3300/tcp", {}, False),
        ("6800-6800/tcp", {}, False),
        ("7301-65535/tcp", {}, True),
        ("1-65535/tcp", {"firewall_managed": True}, True),
        ("1-65535/tcp", {"firewall_unmanaged": True}, True),
        ("1-65535/tcp", {"names": ("store-a",)}, True),
    ],
)
def test_only_what_must_fail_holds_up_a_new_cluster(closed, values, begins):
    """Closed ports block a new cluster only if its creation could not succeed with them."""
    assert bool(new_cluster(closed, **values).steps) is begins
