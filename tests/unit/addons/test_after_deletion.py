"""`orchestrator delete` tells the probe exporters, which would report the resource as down."""

from dataclasses import replace

import pytest

from orchestrator.kinds import leaving
from orchestrator.model import addon_requests
from orchestrator.model.facts import DaemonType
from orchestrator.model.names import ObjectKey
from orchestrator.model.plan import Reason
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.unit.addons.test_planning import converged_facts, make_objects

WATCHED = make_objects(**{addon_requests.PROMETHEUS_HOSTS: "store-a, store-c"})
(STORE,) = WATCHED.children
POOL = replace(STORE, key=ObjectKey("CephBlockPool", "rook-ceph", "s3"))
REFUSED = Proposal(blocked=(Reason(code="ObjectHasDependents", message="it is needed"),))


def without_gateways(state):
    for host in state.hosts.values():
        others = tuple(daemon for daemon in host.daemons if daemon.type is not DaemonType.RGW)
        state = facts.with_changes(state, replace(host, daemons=others))
    return state


@pytest.mark.parametrize("children", [(STORE,), ()], ids=["in the manifest", "unlisted"])
@pytest.mark.parametrize(
    ("deleted", "deletion", "hosts"),
    [(STORE, NOTHING, ["store-a", "store-c"]), (STORE, REFUSED, []), (POOL, NOTHING, [])],
    ids=["deleted", "refused", "nothing that is probed"],
)
def test_the_probes_forget_what_is_deleted(monkeypatch, children, deleted, deletion, hosts):
    monkeypatch.setattr(leaving, "propose_deletion", lambda *_, **__: deletion)
    state = without_gateways(converged_facts(WATCHED))
    memory = planner.Memory(mode=planner.ObjectDeletion((deleted,)))

    plan = planner.plan(replace(WATCHED, children=children), state, memory)

    assert [(change.subject.name, change.host) for change in plan.changes] == [
        ("probe", host) for host in hosts
    ]
    for variables in (step.hosts[host] for step in plan.steps for host in hosts):
        (probe,) = variables["addons_wanted"]
        assert "rgw.s3" not in str(probe["files"])


@pytest.mark.parametrize(
    ("installed", "deleted", "deletion", "hosts"),
    [
        (WATCHED, STORE, NOTHING, ["store-a", "store-b"]),
        (WATCHED, replace(STORE, annotations={}), NOTHING, ["store-a", "store-b"]),
        (WATCHED, STORE, REFUSED, []),
        (WATCHED, POOL, NOTHING, []),
        (make_objects(""), STORE, NOTHING, []),
    ],
    ids=["deleted", "unlisted", "refused", "another kind", "never set up"],
)
def test_a_virtual_ip_that_stays_is_named(monkeypatch, installed, deleted, deletion, hosts):
    monkeypatch.setattr(leaving, "propose_deletion", lambda *_, **__: deletion)
    memory = planner.Memory(mode=planner.ObjectDeletion((deleted,)))

    plan = planner.plan(installed, without_gateways(converged_facts(installed)), memory)

    assert [why.host for why in plan.notices if why.code == "VirtualAddressStays"] == hosts
