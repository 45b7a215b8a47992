"""Requested restarts come in turn, and wait for the daemon's peers.

`plan.changes` happen now, and `plan.postponed` follow. A daemon is pinned to its version during an
upgrade, and one that is `left_alone` has Rook's label `do-not-reconcile`.
"""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.directive import Directive
from orchestrator.model.facts import Certificate, DaemonType, StopAnswer
from orchestrator.model.objects import Objects
from orchestrator.planning.gate import Gate
from orchestrator.reconcile import planner, views
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.osds import ok_to_stop_answer
from tests.fakes.plans import plan_for

HEALTHY = facts.healthy_cluster()


def plan_restarts(cluster_facts, *names, **spec):
    """Return the plan of `orchestrator restart`, with a stored request for each named daemon."""
    cluster = replace(cluster_facts.cluster, intents={f"restart/{name}": {} for name in names})
    return plan_for(
        facts.make_spec(mgr={"count": 2}, **spec),
        replace(cluster_facts, cluster=cluster),
        memory=planner.Memory(mode=planner.Restarts()),
    )


def test_the_active_mgr_follows_its_standby():
    planned = plan_restarts(HEALTHY, "osd.0", "mgr.a", "mgr.b")
    assert [change.subject for change in planned.changes] == ["mgr.b"]
    assert [change.subject for change in planned.postponed] == ["mgr.a", "osd.0"]


def test_two_mgrs_of_one_name_each_have_their_own_change():
    host = HEALTHY.hosts["store-c"]
    cluster_facts = facts.with_changes(
        HEALTHY, replace(host, daemons=(*host.daemons, facts.mgr("b")))
    )
    planned = plan_restarts(cluster_facts, "mgr.b")
    assert [change.host for change in planned.changes] == [*planned.steps[0].hosts] == ["store-b"]
    assert [change.host for change in planned.postponed] == ["store-c"]


def test_only_the_mon_that_is_out_of_quorum_may_restart():
    cluster_facts = replace(HEALTHY, cluster=facts.ceph_state(quorum_names=("a", "b")))
    assert plan_restarts(cluster_facts, "mon.a").steps == ()
    assert plan_restarts(cluster_facts, "mon.a", "mon.c").changes[0].subject == "mon.c"


def test_no_daemon_gets_a_version_out_of_turn_or_starts_in_maintenance():
    pinned = replace(HEALTHY, directives={("store-a", "osd.0"): Directive(is_pinned=True)})
    for cluster_facts in (
        pinned,
        facts.with_daemon_fields(HEALTHY, "store-a", DaemonType.OSD, left_alone=True),
    ):
        planned = plan_restarts(cluster_facts, "osd.0")
        assert (planned.steps, planned.blocked[0].code) == ((), "RestartWaits")


@pytest.mark.parametrize("name", ["mon.b", "mgr.b", "osd.1"])
@pytest.mark.parametrize(
    ("running", "installed", "restarts"),
    [
        ("20.2.4", "20.2.5", False),
        ("20.2.4", "20.2.3", False),
        ("20.2.4", "20.2.4-1noble", True),
        ("", "20.2.5", True),  # it does not run, so it has no version to lose
        ("20.2.4", "", True),
    ],
)
def test_no_daemon_gets_the_version_of_packages_that_no_upgrade_asked_for(
    name, running, installed, restarts
):
    host = HEALTHY.hosts["store-b"]
    daemons = tuple(replace(daemon, version=running) for daemon in host.daemons)
    host = replace(host, daemons=daemons, ceph_version=installed)

    planned = plan_restarts(facts.with_changes(HEALTHY, host), name)

    assert [change.subject for change in planned.changes] == ([name] if restarts else [])
    assert [why.code for why in planned.blocked] == ([] if restarts else ["RestartWaits"])


REFUSAL = StopAnswer(osd=0, ok=False, reason="pg 1.0 would become inactive")
ONE_AT_A_TIME = {"storage": {"osdMaxUpdatesInParallel": 1}}
SERVED_CERTIFICATE = "web"


@pytest.mark.parametrize(
    ("answers", "spec", "stopped", "queried_osds"),
    [
        (None, {}, [], (0, 3, 4)),
        ((ok_to_stop_answer(0, 3, 4),), {}, [0, 3, 4], (0, 3, 4)),
        ((ok_to_stop_answer(0, 1, 4),), {}, [0, 4], (0, 4)),
        ((ok_to_stop_answer(0),), {}, [0], ()),
        ((ok_to_stop_answer(1),), {}, [], (0, 3, 4)),
        ((REFUSAL,), {}, [], (0, 3, 4)),
        ((REFUSAL,), {"continueUpgradeAfterChecksEvenIfNotHealthy": True}, [], (0, 3, 4)),
        ((REFUSAL, ok_to_stop_answer(3, 4)), {}, [3, 4], (3, 4)),
        (None, ONE_AT_A_TIME, [0], ()),
        (None, {"skipUpgradeChecks": True}, [0], ()),
    ],
)
def test_osds_of_one_host_stop_together_only_as_ceph_allows(answers, spec, stopped, queried_osds):
    cluster_facts = facts.with_more_osds(HEALTHY, "store-a", 3, 4)
    cluster_facts = replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, ok_to_stop=answers)
    )
    names = [f"osd.{osd}" for osd in range(5)]

    planned = plan_restarts(cluster_facts, *names, **spec)

    assert [name for step in planned.steps for name in step.stops] == [names[n] for n in stopped]
    assert sorted(change.subject for change in (*planned.changes, *planned.postponed)) == names
    assert (planned.restarts.query.osds_to_stop if planned.restarts else ()) == queried_osds
    for step in planned.steps:
        variables = step.roles["restart"]
        assert (variables["restart_daemon"], *variables["restart_other_osds"]) == step.stops


@pytest.mark.parametrize(
    ("secret", "problem", "restarts"),
    [("web", "", True), ("web", "has a key that does not fit", False), ("other", "is bad", True)],
)
def test_no_rgw_pod_is_replaced_while_its_certificate_is_unusable(secret, problem, restarts):
    gateways = replace(
        facts.gateway_pods("s3", https=443), record="r", served_secret=SERVED_CERTIFICATE
    )
    cluster_facts = facts.with_extra_daemons(HEALTHY, gateways)
    with_secret = {"certificates": {secret: Certificate(problem=problem)}}
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-a"], **with_secret)
    )

    planned = plan_restarts(cluster_facts, gateways.name)

    assert bool(planned.steps) == restarts
    assert any(f"web {problem}" in reason.message for reason in planned.blocked) != restarts


@pytest.mark.parametrize(("name", "restarts"), [("s3.example", True), ("other.example", False)])
def test_no_rgw_pod_is_replaced_while_its_secret_lacks_a_served_name(name, restarts):
    gateways = replace(
        facts.gateway_pods("s3", https=443), record="r", served_secret=SERVED_CERTIFICATE
    )
    state = facts.with_extra_daemons(HEALTHY, gateways)
    certificates = {SERVED_CERTIFICATE: Certificate(names=(name,))}
    state = facts.with_changes(state, replace(state.hosts["store-a"], certificates=certificates))
    note = {"digest": "d", "names": "s3.example"}
    intents = {f"restart/{gateways.name}": {}, "certificate/s3": note}

    state = replace(state, cluster=replace(state.cluster, intents=intents))
    spec = facts.make_spec(mgr={"count": 2})

    planned = plan_for(spec, state, memory=planner.Memory(mode=planner.Restarts()))
    # The command asks the gate with this view, before it stores a request.
    view = views.view_with_directives(Objects(cluster=make_ceph_cluster()), state)

    assert (Gate(spec=spec, view=view).blocker(gateways.name) is None) == restarts
    assert bool(planned.steps) == restarts
    assert any("lacks a name" in reason.message for reason in planned.blocked) != restarts
