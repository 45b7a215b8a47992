"""Test which edits of a Kubernetes object the operator treats as a change.

A view, such as `cluster_view`, picks the fields of an object whose changes count.
"""

import pytest

from orchestrator.controller.object_changes import (
    ChangeType,
    SeenObjects,
    cluster_view,
    identity_text,
    must_cancel_pass,
    node_view,
    owned_view,
    owner_of,
)
from orchestrator.model.names import ClusterKey


def an_object(name="c1", uid="u1", **more):
    meta = {"name": name, "namespace": "rook-ceph", "uid": uid, "resourceVersion": "90", **more}
    return {"metadata": meta, "status": {}}


def cluster_object(generation=1, **more):
    return an_object(generation=generation, **more)


@pytest.fixture
def change_detector():
    """Return a change detector for CephClusters.

    Its method `observe` records a version of an object, and `forget` a deletion. Both return the
    type of the change.
    """
    return SeenObjects(cluster_view)


def test_an_object_is_added_once(change_detector):
    assert change_detector.observe(cluster_object()) is ChangeType.ADDED
    assert change_detector.observe(cluster_object()) is ChangeType.NONE


def test_our_own_status_is_no_change(change_detector):
    change_detector.observe(cluster_object())
    written = cluster_object(resourceVersion="91", managedFields=[{"manager": "us"}])
    written["status"] = {"phase": "Progressing"}

    assert change_detector.observe(written) is ChangeType.NONE


def test_a_finalizer_is_no_change(change_detector):
    change_detector.observe(cluster_object())

    assert (
        change_detector.observe(cluster_object(finalizers=["cephcluster.ceph.rook.io"]))
        is ChangeType.NONE
    )


@pytest.mark.parametrize(
    "change",
    [
        {"generation": 2},
        {"deletionTimestamp": "2030-01-01T00:00:00Z"},
        {"labels": {"ceph.rook.io/do-not-reconcile": "true"}},
        {"annotations": {"a": "b"}},
    ],
)
def test_edits_of_people_are_changes(change_detector, change):
    change_detector.observe(cluster_object())

    assert change_detector.observe(cluster_object(**change)) is ChangeType.CHANGED


def test_a_new_object_under_an_old_name_is_another_one(change_detector):
    change_detector.observe(cluster_object(uid="u1"))

    assert identity_text(cluster_object(uid="u1")) != identity_text(cluster_object(uid="u9"))
    assert change_detector.forget(cluster_object(uid="u1")) is ChangeType.DELETED
    assert change_detector.observe(cluster_object(uid="u9")) is ChangeType.ADDED


def test_a_deletion_is_reported_once(change_detector):
    assert change_detector.forget(cluster_object()) is ChangeType.NONE
    change_detector.observe(cluster_object())

    assert change_detector.forget(cluster_object()) is ChangeType.DELETED
    assert change_detector.forget(cluster_object()) is ChangeType.NONE


@pytest.mark.parametrize("metadata", [None, {}, {"name": None, "labels": None, "uid": None}])
def test_null_where_something_is_expected_breaks_nothing(metadata):
    raw = {"metadata": metadata, "spec": None, "status": {"conditions": None}}

    assert cluster_view(raw).generation == 0
    assert node_view(raw) == node_view({})
    assert owned_view(raw) == owned_view({})
    assert owner_of(raw) is None


@pytest.mark.parametrize(
    ("now", "stops"),
    [
        ({}, False),
        ({"generation": 2}, True),
        ({"annotations": {"a": "b"}}, False),
        ({"labels": {"a": "b"}}, False),
        ({"labels": {"ceph.rook.io/do-not-reconcile": ""}}, True),
        ({"labels": {"do_not_reconcile": "true"}}, True),
        ({"labels": {"do_not_reconcile": "false"}}, False),
        ({"deletionTimestamp": "2030-01-01T00:00:00Z"}, True),
    ],
)
def test_a_run_is_cancelled_if_something_else_is_wanted(now, stops):
    assert (
        must_cancel_pass(cluster_view(cluster_object()), cluster_view(cluster_object(**now)))
        is stops
    )


def test_taking_the_label_off_stops_no_run():
    skipped = cluster_view(cluster_object(labels={"ceph.rook.io/do-not-reconcile": ""}))

    assert not must_cancel_pass(skipped, cluster_view(cluster_object()))


def node_object(**more):
    return {
        "metadata": {
            "name": "n1",
            "labels": {"kubernetes.io/hostname": "n1"},
            "annotations": more.get("annotations"),
        },
        "spec": {"unschedulable": more.get("unschedulable"), "taints": more.get("taints")},
        "status": {
            "conditions": [
                {
                    "type": "Ready",
                    "status": more.get("ready", "True"),
                    "lastHeartbeatTime": more.get("beat", "1"),
                },
                {"type": "MemoryPressure", "status": more.get("pressure", "False")},
            ],
            "addresses": [{"type": "InternalIP", "address": more.get("address", "10.0.0.1")}],
            "images": more.get("images"),
        },
    }


@pytest.mark.parametrize(
    "change",
    [
        {"beat": "2"},
        {"pressure": "True"},
        {"images": [{"names": ["x"]}]},
        {"annotations": {"flannel.alpha.coreos.com/public-ip": "10.0.0.1"}},
        {"unschedulable": False},
        {"taints": []},
    ],
)
def test_a_nodes_heartbeat_is_no_change(change):
    assert node_view(node_object(**change)) == node_view(node_object())


@pytest.mark.parametrize(
    "change",
    [
        {"ready": "Unknown"},
        {"unschedulable": True},
        {"taints": [{"key": "a", "effect": "NoSchedule"}]},
        {"address": "10.0.0.2"},
        {"annotations": {"network.rook.io/mon-ip": "10.0.0.9"}},
    ],
)
def test_what_placement_needs_of_a_node_is_a_change(change):
    assert node_view(node_object(**change)) != node_view(node_object())


def test_only_the_spec_of_a_deployment_counts():
    before = an_object(generation=3)

    assert owned_view(an_object(generation=3, resourceVersion="91")) == owned_view(before)
    assert owned_view(an_object(generation=4)) != owned_view(before)


def test_without_a_generation_each_version_is_a_change():
    assert owned_view(an_object(resourceVersion="91")) != owned_view(an_object())
    assert owned_view(an_object()) == owned_view(an_object())


@pytest.mark.parametrize("controller", [{}, {"controller": True}])
def test_an_owned_object_wakes_its_cluster_and_no_other(controller):
    owned = an_object(ownerReferences=[{"kind": "CephCluster", "name": "c", **controller}])
    other = an_object(ownerReferences=[{"kind": "ReplicaSet", "name": "c"}])

    assert owner_of(owned) == ClusterKey("rook-ceph", "c")
    assert owner_of(other) is None
