"""HTTPS at a virtual IP follows the RGWs, also while their edit waits or has failed."""

import re
from dataclasses import replace

import pytest

from orchestrator.addons import virtual_addresses
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model import certificates, terms
from orchestrator.model.facts import Certificate, DaemonType, FoundAddon, HeldPort, Host
from tests.fakes import facts
from tests.unit.addons.test_planning import make_objects, plan_addons, with_address, with_gateways

HTTPS = {"securePort": 8444, "sslCertificateRef": "tls"}
STARTED_WITH_HTTPS = {"securePort": "8444", certificates.OF_GATEWAY: "tls"}


def frontends(text):
    return {"rgwCommandFlags": {"rgw_frontends": f"beast port=8080 {text}"}}


ENDING_EDITS = {
    "no securePort": {"sslCertificateRef": "tls"},
    "no Secret": {"securePort": 8444},
    "neither": {},
    "frontends without TLS": {**HTTPS, **frontends("")},
    "frontends without TLS, other port": {**HTTPS, "securePort": 9443, **frontends("")},
    "frontends with a file": frontends("ssl_port=8444 ssl_certificate=/a"),
}
OTHER_EDITS = {
    "other port": {**HTTPS, "securePort": 9443},
    "frontends": {**HTTPS, **frontends("ssl_port=8444 ssl_certificate=/a")},
    "frontends, other port": {**HTTPS, "securePort": 9443, **frontends("ssl_port=9443")},
}


def manifest(gateway):
    objects = make_objects()
    spec = ObjectStoreSpec.model_validate({"gateway": {"port": 8080, **gateway}})
    return replace(objects, children=(replace(objects.children[0], spec=spec),))


def with_started(state, letters, settings, **fields):
    """Return the facts in which these RGWs have last started with these settings."""
    for letter in letters:
        host = state.hosts[f"store-{letter}"]
        gateway = facts.daemon(DaemonType.RGW, f"s3.{letter}", described=settings, **fields)
        host = replace(
            host,
            daemons=(*host.daemons[:-1], gateway),
            held_ports=(HeldPort(port=8080, daemon=gateway.name),),
            certificates={"tls": Certificate()},
        )
        state = facts.with_changes(state, host)
    return state


def with_addons(state, gateway):
    """Return the facts after a run has set the add-ons up for this manifest."""
    (group,) = virtual_addresses.groups(manifest(gateway), state)
    for host in state.hosts.values():
        installed = tuple(
            FoundAddon(
                active="active",
                enabled=True,
                name=addon.name,
                record=addon.config_hash,
                described=addon.config_hash.settings,
                peers=addon.peers,
            )
            for addon in group.addons
            if addon.host.name == host.name
        )
        state = facts.with_changes(state, replace(host, addons=installed))
    return state


def converged(gateway=HTTPS):
    state = with_gateways(facts.healthy_cluster(), "ab")
    state = with_addons(with_started(state, "ab", STARTED_WITH_HTTPS if gateway else {}), gateway)
    return facts.with_changes(state, with_address(state.hosts["store-a"]))


def https_of(gateway, state):
    """Return whether haproxy listens on 443, and the addresses to which it sends HTTPS."""
    (group,) = virtual_addresses.groups(manifest(gateway), state)
    (conf,) = group.addons[0].files.values()
    return ":443 " in conf, set(re.findall(r"(\S+) ssl verify", conf))


def closing(changes):
    return [change for change in changes if "HTTPS port 0, was 443" in change.reason]


@pytest.mark.parametrize("edit", [*ENDING_EDITS, *OTHER_EDITS])
def test_an_edit_that_has_reached_no_gateway_changes_no_addon(edit):
    plan = plan_addons(manifest({**ENDING_EDITS, **OTHER_EDITS}[edit]), converged())
    assert plan.steps == ()
    assert bool(closing(plan.postponed)) is (edit in ENDING_EDITS)


@pytest.mark.parametrize("edit", ENDING_EDITS)
def test_https_ends_with_the_last_gateway_and_one_approval_covers_that(edit):
    gateway = ENDING_EDITS[edit]
    announced = closing(plan_addons(manifest(gateway), converged()).postponed)

    half_done = with_started(converged(), "a", {})
    assert https_of(gateway, half_done) == (True, {"192.0.2.2:8444"})

    done = with_started(with_addons(half_done, gateway), "b", {})
    assert https_of(gateway, done) == (False, set())
    last_changes = closing(plan_addons(manifest(gateway), done).changes)
    assert {*map(terms.signature, last_changes)} == {*map(terms.signature, announced)}


@pytest.mark.parametrize("edit", ["other port", "frontends, other port"])
def test_each_gateway_gets_https_at_its_own_port(edit):
    half_done = with_started(converged(), "a", {"securePort": "9443"})
    assert https_of(OTHER_EDITS[edit], half_done) == (True, {"192.0.2.1:9443", "192.0.2.2:8444"})


@pytest.mark.parametrize("secrets", [{}, {"tls": Certificate(problem="has expired")}])
def test_https_ends_at_once_without_the_former_secret(secrets):
    state = converged()
    state = facts.with_changes(
        state, *(replace(host, certificates=secrets) for host in state.hosts.values())
    )
    plan = plan_addons(manifest({}), state)
    assert plan.blocked == ()
    assert closing(plan.changes)


@pytest.mark.parametrize("secure_port", [7443, 8444, 9443])
@pytest.mark.parametrize("text", ["nonsense", "beast port=8080", "beast port=8080 ssl_port=7443"])
@pytest.mark.parametrize("is_other_reachable", [True, False])
def test_https_stays_after_a_gateway_has_failed_with_new_frontends(
    secure_port, text, is_other_reachable
):
    gateway = {**HTTPS, "securePort": secure_port, "rgwConfig": {"rgw_frontends": text}}
    state = with_started(converged(), "a", STARTED_WITH_HTTPS, stuck=True)
    host = state.hosts["store-a"]
    conf = replace(host.conf, sections={"client.rgw.s3.a": {"rgw_frontends": text}})
    state = facts.with_changes(state, replace(host, conf=conf, held_ports=()))
    if not is_other_reachable:
        state = facts.with_changes(state, Host(name="store-b", reachable=False))

    listens, backends = https_of(gateway, state)

    assert (listens, "192.0.2.2:8444" in backends) == (True, True)


def test_a_dead_host_does_not_open_https():
    state = facts.with_changes(converged({}), Host(name="store-b", reachable=False))
    assert plan_addons(manifest(HTTPS), state).steps == ()


def test_a_gateway_that_has_failed_with_https_does_not_open_it():
    state = with_started(converged({}), "a", {}, stuck=True)
    assert not https_of(HTTPS, state)[0]
