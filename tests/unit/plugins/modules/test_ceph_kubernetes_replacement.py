"""The Deployment of an OSD shows the progress of the OSD's replacement, as in Rook."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    replacement as kubernetes_replacement,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_kubernetes_replacement

from tests.fakes import api_server

RAW = {"metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"}, "spec": {}}
NAME = "rook-ceph-osd-3"
REQUESTED = {"osd.rook.io/replace": "yes-really-replace-osd-3"}
IN_PROGRESS = {**REQUESTED, "osd.rook.io/replace-in-progress": "true"}
READY = {**IN_PROGRESS, "osd.rook.io/replace-ready-for-swap": "true"}


@pytest.fixture
def server(monkeypatch):
    """Return a fake API server with the Deployment of osd.3, whose replacement is requested."""
    metadata = {"name": NAME, "annotations": REQUESTED}
    spec = {"replicas": 1, "selector": {"matchLabels": {"osd": "3"}}}
    return api_server.connect(
        monkeypatch, {"kind": "Deployment", "metadata": metadata, "spec": spec}
    )


@pytest.fixture
def set_stage(run_module, server):
    """Return a function that runs the module to set the stage of an OSD's replacement."""

    def call(stage, osd="3", **more):
        osds = [{"id": osd, "stage": stage}]
        return run_module(ceph_kubernetes_replacement, cluster=RAW, osds=osds, **more)

    return call


def annotations_and_replicas(server):
    live = server.find("Deployment", NAME)
    return live["metadata"]["annotations"], live["spec"]["replicas"]


@pytest.mark.parametrize(
    ("stage", "expected", "reported"),
    [
        ("in-progress", (IN_PROGRESS, 1), "in-progress"),
        ("stopped", (IN_PROGRESS, 0), "in-progress"),
        ("ready-for-swap", (READY, 0), "ready-for-swap"),
    ],
)
def test_a_stage_is_written_once_and_reaches_the_facts(
    set_stage, server, stage, expected, reported
):
    assert set_stage(stage)["actions"] == [f"change Deployment {NAME}"]
    assert annotations_and_replicas(server) == expected
    assert kubernetes_replacement.report(server.find("Deployment", NAME)) == {
        "replace_request": "yes-really-replace-osd-3",
        "replace_stage": reported,
    }
    assert set_stage(stage)["changed"] is False


def test_a_cancelled_replacement_starts_the_osd_again(set_stage, server):
    set_stage("stopped")
    set_stage("none")
    assert annotations_and_replicas(server) == (REQUESTED, 1)


def test_check_mode_writes_nothing(set_stage, server):
    assert set_stage("stopped", check=True)["changed"] is True
    assert server.writes() == []


def test_an_osd_without_a_deployment_is_skipped(set_stage):
    assert set_stage("stopped", osd="4")["changed"] is False


def test_a_stop_waits_for_the_pod_of_this_osd_only(set_stage, server, monkeypatch):
    for osd in "34":
        server.put({"kind": "Pod", "metadata": {"name": osd, "labels": {"osd": osd}}})
    monkeypatch.setattr("time.sleep", lambda _: server.objects.pop(("Pod", "3")))
    set_stage("stopped")
    assert ("Pod", "3") not in server.objects


def test_a_pod_on_a_dead_node_does_not_fail_the_stop(set_stage, server):
    server.put({"kind": "Pod", "metadata": {"name": "stuck", "labels": {"osd": "3"}}})
    assert set_stage("stopped", wait=0)["actions"] == [f"change Deployment {NAME}"]
