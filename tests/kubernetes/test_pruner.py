"""Tests the CronJob that removes old crash reports, with real Ansible and a real API server."""

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    pruner as kubernetes_pruner,
)

from lab.kubernetes.plane import ControlPlane
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from tests.conftest import NewControlPlane
from tests.kubernetes import plays

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

NODE = HostName("node-a")


def manifest(days: int) -> dict[str, Any]:
    return {
        "metadata": {"name": "demo", "namespace": "default", "uid": ""},
        "spec": {
            "cephVersion": {"image": "quay.io/ceph/ceph:v20.2.5"},
            "crashCollector": {"daysToRetain": days},
        },
    }


def run_pruner_play(days: int, folder: Path, plane: ControlPlane, **own: Any) -> Outcome:
    """Run the play for the pruner with `daysToRetain: days`. `own` has the node's variables."""
    hosts = {NODE: {"host_services": ["pruner"], **own}}
    return plays.run_services_play(manifest(days), folder, plane, hosts)


def reported_cron_job(days: int) -> dict[str, Any]:
    """Return the state of the CronJob, as it is reported when facts are collected.

    `enabled` says whether it exists, `record` is the `pruner_record` that the play has stored on
    it, and `drifted` lists how it differs from a manifest with `daysToRetain: days`.
    """
    cluster = kubernetes_cluster.parse(manifest(days))
    live = kubernetes_api.Api("default").get("CronJob", kubernetes_pruner.OBJECT)
    return kubernetes_pruner.report_state(cluster, live)


def test_it_follows_the_manifest_and_goes_with_it(
    new_control_plane: NewControlPlane, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    plane = new_control_plane()
    monkeypatch.setenv("K8S_AUTH_KUBECONFIG", str(plane.kubeconfig))
    assert reported_cron_job(30)["enabled"] is False

    assert run_pruner_play(30, tmp_path, plane, pruner_record="r1").failures == ()
    facts = reported_cron_job(30)
    assert (facts["record"], facts["drifted"]) == ("r1", [])

    assert reported_cron_job(7)["drifted"] != []
    assert run_pruner_play(7, tmp_path, plane, pruner_record="r1").failures == ()
    again = run_pruner_play(7, tmp_path, plane, pruner_record="r1")
    assert (again.failures, again.changed) == ((), 0)
    assert reported_cron_job(7)["drifted"] == []
    live = kubernetes_api.Api("default").get("CronJob", kubernetes_pruner.OBJECT) or {}
    pod = live["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    assert pod["containers"][0]["args"] == ["7"]

    assert run_pruner_play(0, tmp_path, plane, pruner_state="absent").failures == ()
    assert reported_cron_job(0)["enabled"] is False
