"""Test object gateways on hosts: placement, resources and the firewall port."""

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
LABELLED = {"labels": {"role": "s3"}}
CLOSED = {"closed_ports": ("23-3299/tcp",)}


def gateways(gateway=None, **hosts):
    """Return the `Gateways` planner for an object store on three healthy hosts.

    `hosts` overrides the facts of single hosts. Its keys are the last letters of the host
    names.
    """
    spec = {"gateway": {"port": 80, **(gateway or {})}}
    seen = facts.healthy()
    changed = [
        replace(host, binaries=("radosgw",), **hosts.get(name[-1], {}))
        for name, host in seen.hosts.items()
    ]
    return Gateways(
        store="s",
        spec=ObjectStoreSpec.model_validate_json(json.dumps(spec)),
        cluster=facts.spec(),
        view=replace(seen, hosts=facts.hosts(*changed)),
    )


def running(name):
    return {"daemons": (facts.daemon(DaemonType.RGW, name, record=gateways().record(name)),)}


def lines(found):
    return [
        f"{one.change.action} {one.id} on {one.host}"
        for one in (*found.plan.work, *found.plan.surplus)
    ]


def test_only_hosts_that_match_the_placement_get_a_gateway():
    found = gateways({"placement": ON_S3, "instances": 2}, c=LABELLED)
    assert lines(found) == ["create s.a on store-c"]
    assert "GatewayPlacement" in [one.code for one in found.missing_gateway_reasons()]


def test_a_gateway_leaves_a_host_only_after_it_was_replaced():
    first = gateways({"placement": ON_S3}, a=running("s.a"), c=LABELLED)
    then = gateways({"placement": ON_S3}, a=running("s.a"), c={**LABELLED, **running("s.b")})
    assert lines(first) == ["create s.b on store-c"]
    assert lines(then) == ["remove s.a on store-a"]


def test_new_limits_restart_one_gateway_at_a_time():
    spec = {"instances": 2, "resources": {"limits": {"memory": "2Gi"}}}
    found = gateways(spec, a=running("s.a"), b=running("s.b"))
    assert lines(found) == ["update s.a on store-a"]
    assert found.entry("s.a")["resources"] == {"memory_limit": 2147483648}


def test_equal_quantities_restart_nothing():
    one, other = (gateways({"resources": {"limits": {"memory": m}}}) for m in ("2Gi", "2048Mi"))
    assert one.record("s.a") == other.record("s.a")


def test_a_closed_port_is_named_on_the_hosts_of_present_and_new_gateways():
    found = gateways({"instances": 2}, a={**CLOSED, **running("s.a")}, b=CLOSED, c=CLOSED)
    told = {
        one.host: one.message
        for one in found.missing_gateway_reasons()
        if one.code == "PortsClosed"
    }
    assert list(told) == ["store-a", "store-b"]
    assert "`firewall-cmd --add-port=80/tcp`" in told["store-a"]
    assert lines(found) == ["create s.b on store-b"]


def test_a_managed_firewall_is_opened_for_a_running_gateway():
    found = gateways(a={**CLOSED, **running("s.a"), "firewall_managed": True})
    assert [one.change.reason for one in found.plan.work] == ["open 80/tcp for rgw.s.a"]
    assert found.entry("s.a") == gateways().entry("s.a")
    assert list(found.missing_gateway_reasons()) == []


def test_the_ports_of_the_users_own_frontend_are_checked_in_the_firewall():
    found = gateways({"rgwConfig": {"rgw_frontends": "beast ssl_port=443 port=81"}}, a=CLOSED)
    assert "keeps 81/tcp, 443/tcp closed" in next(found.missing_gateway_reasons()).message
    assert (found.entry("s.a")["port"], found.entry("s.a")["more_ports"]) == (81, [443])
