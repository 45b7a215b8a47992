"""A stopped haproxy or keepalived starts before any rolling restart, if it can serve at once."""

from dataclasses import replace

import pytest

from orchestrator.addons import virtual_addresses
from orchestrator.model.facts import Filesystem, FoundAddon
from orchestrator.model.phases import Phase
from tests.fakes import facts
from tests.unit.addons.test_planning import (
    converged_facts,
    make_objects,
    nfs_in_port_edit,
    plan_addons,
)

STOPPED = {"active": "inactive"}
SERVING = {"running_seconds": 60.0}


def with_daemons(state, letters, **fields):
    """Return the facts with these fields in the last daemon of each of these hosts."""
    for letter in letters:
        host = state.hosts[f"store-{letter}"]
        daemons = (*host.daemons[:-1], replace(host.daemons[-1], **fields))
        state = facts.with_changes(state, replace(host, daemons=daemons))
    return state


def with_addons(state, edits):
    """`edits` has fields for add-ons, by their program and host, such as `haproxy a`."""
    for key, fields in edits.items():
        program, letter = key.split()
        host = state.hosts[f"store-{letter}"]
        addons = tuple(
            replace(addon, **fields) if addon.name.startswith(program) else addon
            for addon in host.addons
        )
        state = facts.with_changes(state, replace(host, addons=addons))
    return state


def early_and_late(objects, state):
    """Return the add-ons that change before the mons may restart, and the others."""
    early, late = set(), set()
    for step in plan_addons(objects, state).steps:
        (early if step.phase < Phase.MONS else late).update(
            f"{change.subject.name.partition('.')[0]} {change.host[-1]}" for change in step.changes
        )
    return early, late


@pytest.mark.parametrize(
    ("edits", "serving", "early"),
    [
        ({"keepalived a": STOPPED, "keepalived b": STOPPED}, "ab", "keepalived a,keepalived b"),
        ({"haproxy a": STOPPED, "drain a": STOPPED}, "ab", "haproxy a,drain a"),
        ({"haproxy a": STOPPED, "drain a": STOPPED}, "b", "haproxy a"),
        ({"haproxy a": STOPPED, "keepalived a": STOPPED}, "", ""),
        ({"haproxy a": STOPPED, "haproxy b": {"record": "old"}}, "ab", "haproxy a"),
        ({"haproxy a": {**STOPPED, "record": "old"}}, "ab", ""),
        ({"haproxy a": {**STOPPED, "drifted": ("/x: changed",)}}, "ab", ""),
        ({"haproxy a": {"enabled": False}}, "ab", ""),
        # store-b would not answer the VRRP of store-a, and both would take the address.
        ({"keepalived a": STOPPED, "keepalived b": {"record": "old", "peers": {}}}, "ab", ""),
    ],
)
def test_only_a_plain_start_in_front_of_a_serving_gateway_comes_early(edits, serving, early):
    state = with_daemons(converged_facts(make_objects()), serving, **SERVING)
    expected = set(early.split(",")) - {""}

    planned = early_and_late(make_objects(), with_addons(state, edits))

    assert planned == (expected, edits.keys() - expected)


@pytest.mark.parametrize(
    ("serving", "cluster_fields", "is_early"),
    [
        ("ab", {}, True),
        ("b", {}, False),
        ("ab", {"stopped_pgs": {1: 8}}, False),
        ("ab", {"filesystems": (Filesystem(name="f", metadata_pool="m", ranks=1),)}, False),
    ],
)
def test_the_address_of_nfs_comes_early_only_if_its_server_can_mount(
    serving, cluster_fields, is_early
):
    objects, state = nfs_in_port_edit((2050, 2050), holder="")
    state = with_daemons(state, serving, **SERVING)
    state = facts.with_changes(state, cluster=replace(state.cluster, **cluster_fields))
    (group,) = virtual_addresses.groups(objects, state)
    for addon in group.addons:
        stopped = FoundAddon(
            name=addon.name,
            record=addon.config_hash,
            described=addon.config_hash.settings,
            peers=addon.peers,
            **STOPPED,
        )
        state = facts.with_changes(state, replace(addon.host, addons=(stopped,)))

    early, late = early_and_late(objects, state)

    assert "keepalived a" in (early if is_early else late)
