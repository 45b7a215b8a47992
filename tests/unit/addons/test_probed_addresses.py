"""A virtual IP is probed for as long as it serves, whatever the manifest says of it."""

from dataclasses import replace

import pytest

from orchestrator.addons import probe_targets
from orchestrator.model.facts import DaemonType, FoundAddon, HeldPort
from tests.fakes import facts
from tests.unit.addons.test_monitoring import HOSTS, ON_TWO_HOSTS, ceph_nfs, with_host
from tests.unit.addons.test_planning import (
    VIRTUAL_IP,
    converged_facts,
    make_objects,
    objects_with_ip_on,
    plan_addons,
    with_gateways,
)

WITH_ADDRESS = make_objects(**{HOSTS: "store-a, store-c"})
(STORE,) = ON_TWO_HOSTS.children
"""The same store, without the annotation."""


def probed(children, state, earlier=""):
    targets = probe_targets.find(replace(ON_TWO_HOSTS, children=children), state, [earlier])
    return probe_targets.to_text(targets).split()


@pytest.mark.parametrize(
    ("children", "has_daemons", "is_probed"),
    [
        pytest.param((), True, True, id="left the manifest"),
        pytest.param((STORE,), True, True, id="the removal waits"),
        pytest.param((replace(STORE, deleting=True),), True, False, id="is being deleted"),
        pytest.param((), False, False, id="was deleted"),
    ],
)
def test_the_address_of_a_store_is_probed_while_it_serves(children, has_daemons, is_probed):
    state = converged_facts(WITH_ADDRESS)
    if not has_daemons:
        state = with_host(with_host(state, "store-a", daemons=()), "store-b", daemons=())
    assert (f"http://{VIRTUAL_IP}:80" in probed(children, state)) is is_probed


@pytest.mark.parametrize(
    ("children", "port"),
    [
        pytest.param((), 2049, id="left the manifest"),
        pytest.param((), 12049, id="left with a port of its own"),
        pytest.param((ceph_nfs({}),), 2049, id="the removal waits"),
    ],
)
@pytest.mark.parametrize("active", "ab")
def test_nfs_is_probed_at_its_address_whichever_server_is_active(children, active, port):
    state, url = facts.healthy_cluster(), f"nfs://{VIRTUAL_IP}:{port}"
    addons = (FoundAddon(name="keepalived.nfs.n", described={"address": VIRTUAL_IP}),)
    for letter in "ab":
        server = facts.daemon(DaemonType.NFS, f"n.{letter}")
        address = "" if letter == active else "127.0.0.1"
        held = tuple(
            HeldPort(port=each, address=address, daemon=server.name) for each in (port, 9587)
        )
        state = with_host(
            state, f"store-{letter}", daemons=(server,), held_ports=held, addons=addons
        )
    expected = [f"nfs.n.active={url}", url]
    assert probed(children, state, " ".join(expected)) == expected


@pytest.mark.parametrize(
    ("gateways", "named_hosts", "dead", "is_probed"),
    [
        pytest.param("ab", "", "store-c", False, id="the dead host has nothing to do with it"),
        pytest.param("ab", "", "store-b", False, id="the other host would have it too"),
        pytest.param("b", "", "store-b", True, id="its only host is dead"),
        pytest.param("ab", "store-c", "store-c", True, id="its only named host is dead"),
        pytest.param("ab", "store-a", "store-c", False, id="its named host lacks it"),
    ],
)
def test_a_new_probe_assumes_an_address_only_if_none_of_its_hosts_can_be_asked(
    gateways, named_hosts, dead, is_probed
):
    state = with_gateways(facts.healthy_cluster(), gateways)
    state = facts.with_changes(state, facts.unreachable_host(dead))
    targets = probe_targets.find(objects_with_ip_on(named_hosts), state, ())
    assert (f"http://{VIRTUAL_IP}:80" in {target.url for target in targets}) is is_probed


def test_the_probe_lets_go_of_an_address_after_its_removal():
    state = converged_facts(WITH_ADDRESS)
    planned = plan_addons(ON_TWO_HOSTS, state)
    assert "probe" not in {change.subject.name for step in planned.steps for change in step.changes}
    assert "probe" in {change.subject.name for change in planned.postponed}

    for name, host in state.hosts.items():
        left = tuple(addon for addon in host.addons if not addon.name.endswith(".rgw.s3"))
        state = with_host(state, name, addons=left)
    assert {change.subject.name for change in plan_addons(ON_TWO_HOSTS, state).changes} == {"probe"}


@pytest.mark.parametrize(
    ("started", "edit", "listening", "configured", "url"),
    [
        pytest.param((8080, 8443), (9100, 8443), (8080, 8443), (), "http:8080", id="port refused"),
        pytest.param((8080, 8443), (0, 8443), (8080, 8443), (), "http:8080", id="HTTP is to end"),
        pytest.param((8080, 8443), (8443, 8080), (8080, 8443), (), "http:8080", id="swap waits"),
        pytest.param((0, 9443), (0, 9100), (9443,), (), "https:9443", id="securePort refused"),
        pytest.param((8080, 0), (9100, 0), (8080,), (9100,), "http:8080", id="restart waits"),
        pytest.param((8080, 0), (9100, 0), (), (9100,), "http:8080", id="start has failed"),
    ],
)
@pytest.mark.parametrize("is_new_probe", [False, True])
def test_an_edit_of_ports_moves_no_target_until_it_is_served(
    started, edit, listening, configured, url, *, is_new_probe
):
    """`started` and `edit` are pairs of `port` and `securePort`."""
    settings = dict(zip(("port", "securePort"), map(str, started), strict=True))
    gateway = facts.daemon(DaemonType.RGW, "s3.a", described=settings)
    held = tuple(
        HeldPort(port=port, daemon=gateway.name, listens=port in listening)
        for port in (*listening, *configured)
    )
    state = with_host(facts.healthy_cluster(), "store-a", daemons=(gateway,), held_ports=held)
    section = STORE.spec.gateway.model_copy(update={"port": edit[0], "secure_port": edit[1]})
    store = replace(STORE, spec=STORE.spec.model_copy(update={"gateway": section}))
    target = "rgw.s3.a=" + url.replace(":", "://store-a:")
    assert probed((store,), state, "" if is_new_probe else target) == [target]


def test_the_target_follows_an_edit_that_is_served():
    gateway = facts.daemon(DaemonType.RGW, "s3.a", described={"port": "8080", "securePort": "443"})
    held = tuple(HeldPort(port=port, daemon=gateway.name) for port in (443, 8080))
    state = with_host(facts.healthy_cluster(), "store-a", daemons=(gateway,), held_ports=held)
    earlier = "rgw.s3.a=https://store-a:443"
    assert probed((STORE,), state, earlier) == ["rgw.s3.a=http://store-a:8080"]
