"""Test which objects the manager watches, and which changes start a reconcile pass.

A lane is a cluster's thread in `resource_threads`. It reconciles the cluster's other resources
(`CHILDREN`), such as pools. An informer's `watch_spec` says what it watches.
"""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from orchestrator.controller import next_pass
from orchestrator.controller.manager import NODE_SECONDS, Manager, ManagerInputs
from orchestrator.controller.object_changes import ChangeType
from orchestrator.controller.process.metrics import Metrics
from orchestrator.controller.queue import NUDGE_SECONDS
from orchestrator.kinds.buckets import CLAIM
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.daemons.upgrade import Upgrade
from orchestrator.model.facts import DaemonType
from orchestrator.model.names import ClusterKey
from orchestrator.model.plan import Plan
from orchestrator.reconcile.one_round import Result

KEY = ClusterKey("ns", "c1")


class Clock:
    now = 100.0

    def __call__(self):
        return self.now


def manager_inputs(**more):
    return ManagerInputs(
        connection=None,
        metrics=Metrics(),
        make_managed_cluster=None,
        run_cluster_pass=None,
        run_resource_pass=None,
        make_budget_loop=None,
        release_orphans=lambda _namespace: None,
        environment={},
        **more,
    )


@pytest.fixture
def manager():
    """Return a manager with a fake clock and one cluster, `KEY`, whose uid is "1"."""
    new_manager = Manager(manager_inputs())
    new_manager.queue.clock = Clock()
    new_manager.managed_clusters[KEY] = SimpleNamespace(
        key=KEY, uid="1", source=SimpleNamespace(latest={})
    )
    return new_manager


def owned_object(owner="c1"):
    """Return an object that belongs to the CephCluster `owner`."""
    reference = {"kind": "CephCluster", "name": owner}
    return {"metadata": {"namespace": "ns", "name": "x", "ownerReferences": [reference]}}


def advance_to_next_due(manager, seconds):
    """Advance the clock, and return the cluster whose pass is due then, or None."""
    manager.queue.clock.now += seconds
    return manager.queue.get(0)


def test_all_that_a_cluster_is_made_of_is_watched():
    manager = Manager(manager_inputs())
    watched = {
        informer.watch_spec.kind.name: informer.watch_spec
        for informer in reversed(manager.informers)
    }
    children = [kind.name for kind in CHILDREN]

    assert set(watched) == {
        "CephCluster",
        *children,
        "ConfigMap",
        "CronJob",
        "Deployment",
        "EndpointSlice",
        "Node",
        "ObjectBucket",
        "PersistentVolumeClaim",
        "PodDisruptionBudget",
        "Secret",
        "Service",
        "ServiceMonitor",
        "StorageClass",
    }
    optional = {name for name, subject in watched.items() if subject.optional}
    assert optional == {
        "ObjectBucket",
        "PersistentVolumeClaim",
        "Secret",
        "ServiceMonitor",
        "StorageClass",
        *children,
    }
    watched_in_full = {name for name, subject in watched.items() if not subject.metadata_only}
    assert watched_in_full == {"CephCluster", "Node"}


@pytest.mark.parametrize(
    ("given", "clusters", "disks"),
    [
        ({}, "", ""),
        ({"operator_namespace": "rook-ceph"}, "", "rook-ceph"),
        ({"operator_namespace": "rook-ceph", "namespace": "storage"}, "storage", "rook-ceph"),
    ],
)
def test_disks_are_reported_in_the_operators_namespace(given, clusters, disks):
    """`clusters` and `disks` are the namespaces watched for each. "" means all namespaces."""
    informers = Manager(manager_inputs(**given)).informers
    of_disks = [
        informer.watch_spec
        for informer in informers
        if informer.watch_spec.labels == "app=rook-discover"
    ]
    others = {informer.watch_spec.namespace for informer in informers} - {"", disks}

    assert [subject.namespace for subject in of_disks] == [disks]
    assert others == {clusters} - {""}


@pytest.mark.parametrize("news", [ChangeType.ADDED, ChangeType.CHANGED, ChangeType.DELETED])
def test_a_pool_wakes_the_lane_of_its_namespace_and_a_cluster_that_is_being_deleted(manager, news):
    managed, woken = manager.managed_clusters[KEY], []
    manager.resource_threads["1"] = SimpleNamespace(wake=lambda _claims=None: woken.append(1))
    manager._on_child("CephBlockPool", news, {"metadata": {"namespace": "other", "name": "images"}})
    assert woken == []

    images = {"metadata": {"namespace": "ns", "name": "images"}}
    manager._on_child("CephBlockPool", news, images)
    assert (woken, advance_to_next_due(manager, NUDGE_SECONDS)) == ([1], None)

    managed.source.latest = {"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"}}
    manager._on_child("CephBlockPool", news, images)
    assert advance_to_next_due(manager, NUDGE_SECONDS) == KEY


@pytest.mark.parametrize(
    ("current", "has_failed", "expected"),
    [(DaemonType.OSD, False, []), (DaemonType.MDS, False, [1]), (DaemonType.RGW, True, [])],
)
def test_an_upgrade_wakes_the_lane_when_it_is_the_turn_of_its_daemons(
    manager, current, has_failed, expected
):
    upgrade, woken = Upgrade(sources=(), target="20.2.4", parts=(), current=current), []
    pass_result = next_pass.from_result(Result(plan=Plan(upgrade=upgrade)))
    manager.inputs = replace(manager.inputs, run_cluster_pass=lambda _managed, _token: pass_result)
    manager.resource_threads["1"] = SimpleNamespace(
        wake=lambda: woken.append(1), has_failed=has_failed
    )
    assert manager.worker.run_pass(manager.managed_clusters[KEY], None) is pass_result
    assert woken == expected


@pytest.mark.parametrize("news", [ChangeType.CHANGED, ChangeType.DELETED])
def test_a_changed_object_starts_a_pass_of_its_cluster(manager, news):
    manager._on_owned(news, owned_object())

    assert advance_to_next_due(manager, NUDGE_SECONDS) == KEY


@pytest.mark.parametrize(
    ("news", "raw"),
    [
        (ChangeType.ADDED, owned_object()),
        (ChangeType.DELETED, owned_object(owner="another")),
        (ChangeType.DELETED, {"metadata": {"namespace": "ns", "name": "x"}}),
    ],
)
def test_new_objects_and_those_of_others_start_no_pass(manager, news, raw):
    manager._on_owned(news, raw)

    assert advance_to_next_due(manager, 60) is None


@pytest.mark.parametrize(
    ("news", "labels", "due"),
    [
        (ChangeType.CHANGED, {"app": "rook-ceph-osd", "status": "provisioning"}, None),
        (ChangeType.DELETED, {"app": "rook-ceph-osd", "status": "provisioning"}, None),
        (ChangeType.DELETED, {"app": "rook-ceph-osd"}, KEY),
    ],
)
def test_what_each_step_for_osds_writes_starts_no_pass(manager, news, labels, due):
    raw = owned_object()
    raw["metadata"]["labels"] = labels

    manager._on_owned(news, raw)

    assert advance_to_next_due(manager, NUDGE_SECONDS) == due


def mark_as_failed(manager):
    """Put the cluster in the state after a failed reconcile, with a retry in five minutes."""
    manager.queue.add(KEY)
    assert manager.queue.get(0) == KEY
    manager.queue.done(KEY, requeue_after=300, is_backoff=True)


def test_a_new_node_ends_the_pause_after_a_failure(manager):
    mark_as_failed(manager)
    manager._on_node(ChangeType.ADDED, {"metadata": {"name": "n1"}})

    assert advance_to_next_due(manager, NODE_SECONDS) == KEY


def test_a_changed_object_does_not_end_the_pause_after_a_failure(manager):
    mark_as_failed(manager)
    manager._on_discovery(ChangeType.CHANGED, {"metadata": {"name": "local-device-n1"}})
    manager._on_owned(ChangeType.CHANGED, owned_object())

    assert advance_to_next_due(manager, 299) is None
    assert advance_to_next_due(manager, 1) == KEY


def test_changed_disks_start_a_pass(manager):
    manager._on_discovery(ChangeType.CHANGED, {"metadata": {"name": "local-device-n1"}})

    assert advance_to_next_due(manager, NODE_SECONDS) == KEY


def test_claims_are_watched_in_all_namespaces_also_by_an_operator_of_one():
    subjects = [
        informer.watch_spec for informer in Manager(manager_inputs(namespace="storage")).informers
    ]
    assert {subject.namespace for subject in subjects if subject.kind.name == CLAIM.name} == {
        "",
        "storage",
    }


@pytest.mark.parametrize(("own", "expected"), [("", ["lost"]), ("ns", []), ("other", ["other"])])
def test_a_deleted_claim_wakes_each_cluster_and_goes_if_it_has_none(own, expected):
    """Deleted claims are released in each namespace to check that has no cluster.

    That is `own` if the operator manages only this namespace, and else the awaited ones.
    """
    released, woken = [], []
    given = manager_inputs(
        namespace=own, namespaces_with_pending_cleanup=lambda _kind: frozenset({"ns", "lost"})
    )
    manager = Manager(replace(given, release_orphans=released.append))
    manager.managed_clusters[KEY] = SimpleNamespace()
    manager.resource_threads["1"] = SimpleNamespace(wake=lambda _claims=None: woken.append(KEY))
    raw = {"metadata": {"namespace": "shop", "name": "x", "deletionTimestamp": "now"}}
    manager._on_child_anywhere(CLAIM, ChangeType.CHANGED, raw)
    assert (woken, released) == ([KEY], expected)


def test_a_namespace_that_fails_keeps_no_other_from_releasing_its_claims():
    asked = []
    given = manager_inputs(namespaces_with_pending_cleanup=lambda _kind: frozenset("abc"))
    manager = Manager(replace(given, release_orphans=lambda name: asked.append(name) or 1 / 0))
    raw = {"metadata": {"namespace": "shop", "name": "x", "deletionTimestamp": "now"}}
    with pytest.raises(ZeroDivisionError):
        manager._on_child_anywhere(CLAIM, ChangeType.CHANGED, raw)
    assert sorted(asked) == ["a", "b", "c"]


def test_an_operator_that_has_stopped_leading_publishes_no_old_value(manager):
    manager.managed_clusters[KEY].stop = lambda _reason: None
    manager.informers = []
    manager.inputs.metrics.set_health(KEY, "HEALTH_OK")

    manager.stop("the Lease is lost")

    assert [family.samples for family in manager.inputs.metrics.health.collect()] == [[]]
