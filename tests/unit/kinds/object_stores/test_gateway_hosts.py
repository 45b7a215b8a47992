"""Test object gateways on hosts: placement, resources and the firewall port.

The planner's `plan.to_set_up` has the gateways to create or change, and `plan.to_remove` those to
remove. `role_input(id)` returns a gateway's Ansible variables, and `config_hash(id)` the hash of
its configuration. `missing_gateway_reasons()` yields its warnings, also those about closed ports.
"""

import json
from dataclasses import replace

from orchestrator.kinds.object_stores.rgw.gateways import Gateways
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.facts import DaemonType
from tests.fakes import facts

TERM = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["s3"]}]}
ON_S3 = {
    "nodeAffinity": {
        "requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [TERM]}
    }
}
S3_LABEL = {"labels": {"role": "s3"}}
CLOSED_PORTS = {"closed_ports": ("23-3299/tcp",)}


def gateway_planner(gateway=None, **hosts):
    """Return the `Gateways` planner for an object store on three healthy hosts.

    `hosts` overrides the facts of single hosts. Its keys are the last letters of the host
    names.
    """
    spec = {"gateway": {"port": 80, **(gateway or {})}}
    cluster_facts = facts.healthy_cluster()
    changed = [
        replace(host, binaries=("radosgw",), **hosts.get(name[-1], {}))
        for name, host in cluster_facts.hosts.items()
    ]
    return Gateways(
        store="s",
        spec=ObjectStoreSpec.model_validate_json(json.dumps(spec)),
        cluster=facts.make_spec(),
        view=replace(cluster_facts, hosts=facts.hosts_by_name(*changed)),
    )


def host_with_gateway(name):
    """Return the host facts for one running gateway with the default settings."""
    return {
        "daemons": (facts.daemon(DaemonType.RGW, name, record=gateway_planner().config_hash(name)),)
    }


def change_lines(planner):
    """Return the action, gateway and host of each change of the planner."""
    return [
        f"{work.change.action} {work.id} on {work.host}"
        for work in (*planner.plan.to_set_up, *planner.plan.to_remove)
    ]


def test_only_hosts_that_match_the_placement_get_a_gateway():
    planner = gateway_planner({"placement": ON_S3, "instances": 2}, c=S3_LABEL)
    assert change_lines(planner) == ["create s.a on store-c"]
    assert "GatewayPlacement" in [reason.code for reason in planner.missing_gateway_reasons()]


def test_a_gateway_leaves_a_host_only_after_it_was_replaced():
    first = gateway_planner({"placement": ON_S3}, a=host_with_gateway("s.a"), c=S3_LABEL)
    then = gateway_planner(
        {"placement": ON_S3}, a=host_with_gateway("s.a"), c={**S3_LABEL, **host_with_gateway("s.b")}
    )
    assert change_lines(first) == ["create s.b on store-c"]
    assert change_lines(then) == ["remove s.a on store-a"]


def test_new_limits_restart_one_gateway_at_a_time():
    spec = {"instances": 2, "resources": {"limits": {"memory": "2Gi"}}}
    planner = gateway_planner(spec, a=host_with_gateway("s.a"), b=host_with_gateway("s.b"))
    assert change_lines(planner) == ["update s.a on store-a"]
    assert planner.role_input("s.a")["resources"] == {"memory_limit": 2147483648}


def test_equal_quantities_restart_nothing():
    in_gibibytes = gateway_planner({"resources": {"limits": {"memory": "2Gi"}}})
    in_mebibytes = gateway_planner({"resources": {"limits": {"memory": "2048Mi"}}})
    assert in_gibibytes.config_hash("s.a") == in_mebibytes.config_hash("s.a")


def test_a_closed_port_is_named_on_the_hosts_of_present_and_new_gateways():
    planner = gateway_planner(
        {"instances": 2},
        a={**CLOSED_PORTS, **host_with_gateway("s.a")},
        b=CLOSED_PORTS,
        c=CLOSED_PORTS,
    )
    messages = {
        reason.host: reason.message
        for reason in planner.missing_gateway_reasons()
        if reason.code == "PortsClosed"
    }
    assert list(messages) == ["store-a", "store-b"]
    assert "`firewall-cmd --add-port=80/tcp`" in messages["store-a"]
    assert change_lines(planner) == ["create s.b on store-b"]


def test_a_managed_firewall_is_opened_for_a_running_gateway():
    planner = gateway_planner(
        a={**CLOSED_PORTS, **host_with_gateway("s.a"), "firewall_managed": True}
    )
    assert [work.change.reason for work in planner.plan.to_set_up] == ["open 80/tcp for rgw.s.a"]
    assert planner.role_input("s.a") == gateway_planner().role_input("s.a")
    assert list(planner.missing_gateway_reasons()) == []


def test_the_ports_of_the_users_own_frontend_are_checked_in_the_firewall():
    planner = gateway_planner(
        {"rgwConfig": {"rgw_frontends": "beast ssl_port=443 port=81"}}, a=CLOSED_PORTS
    )
    assert "keeps 81/tcp, 443/tcp closed" in next(planner.missing_gateway_reasons()).message
    assert (planner.role_input("s.a")["port"], planner.role_input("s.a")["more_ports"]) == (
        81,
        [443],
    )
