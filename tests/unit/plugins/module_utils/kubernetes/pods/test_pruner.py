"""Test the CronJob that removes old crash reports. It has the same names as in Rook.

In a reported state, `record` is the hash of the applied settings (here "r"), and `drifted` lists
the differences between the live CronJob and the desired one.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    pruner as kubernetes_pruner,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift as kubernetes_drift,
)


def parse_cluster(**spec):
    full_spec = {
        "crashCollector": {"daysToRetain": 30},
        "cephVersion": {"image": "ceph:20"},
        **spec,
    }
    raw = {"metadata": {"name": "c", "namespace": "ns", "uid": "u-1"}, "spec": full_spec}
    return kubernetes_cluster.parse(raw)


def desired_cron_job(version="batch/v1", **spec):
    """Return the desired CronJob for a CephCluster with these fields in its spec."""
    return kubernetes_pruner.cron_job(parse_cluster(**spec), version, "r")


def cron_pod_spec(cron_job):
    """Return the pod spec of a CronJob."""
    return cron_job["spec"]["jobTemplate"]["spec"]["template"]["spec"]


def test_it_is_like_rooks():
    cron_job = desired_cron_job()
    assert (cron_job["apiVersion"], cron_job["kind"]) == ("batch/v1", "CronJob")
    assert cron_job["metadata"]["name"] == "rook-ceph-crashcollector-pruner"
    assert cron_job["metadata"]["labels"] == {
        "app": "rook-ceph-crashcollector-pruner",
        "rook_cluster": "ns",
    }
    (owner,) = cron_job["metadata"]["ownerReferences"]
    assert (owner["kind"], owner["uid"], owner["controller"]) == ("CephCluster", "u-1", True)
    assert cron_job["spec"]["schedule"] == "0 0 * * *"
    (container,) = cron_pod_spec(cron_job)["containers"]
    assert container["image"] == "ceph:20"
    assert container["command"] == ["ceph", "-n", "client.crash", "crash", "prune"]
    assert container["args"] == ["30"]
    ceph_args = "-m $(ROOK_CEPH_MON_HOST) -k /etc/ceph/keyring-store/keyring"
    assert {"name": "CEPH_ARGS", "value": ceph_args} in container["env"]


def test_it_has_its_own_key_and_mounts_nothing_of_the_node():
    volumes = cron_pod_spec(desired_cron_job())["volumes"]
    assert not any("hostPath" in volume for volume in volumes)
    names = [volume["name"] for volume in volumes]
    assert names == ["rook-config-override", "rook-ceph-crash-collector-keyring"]
    mounted = [
        mount["name"]
        for mount in cron_pod_spec(desired_cron_job())["containers"][0]["volumeMounts"]
    ]
    assert mounted == names
    assert (
        cron_pod_spec(desired_cron_job())["containers"][0]["securityContext"]["privileged"] is False
    )


def test_it_has_the_daemons_tolerations_and_network():
    placement = {"osd": {"tolerations": [{"key": "storage", "operator": "Exists"}]}}
    pod_spec = cron_pod_spec(desired_cron_job(placement=placement, network={"provider": "host"}))
    assert pod_spec["tolerations"] == placement["osd"]["tolerations"]
    assert pod_spec["hostNetwork"] is True
    assert "hostNetwork" not in cron_pod_spec(desired_cron_job())


def reported_state(live_cron_job, **spec):
    """Return the state that is reported for the live CronJob, which is None if missing."""
    return kubernetes_pruner.report_state(parse_cluster(**spec), live_cron_job)


def test_a_matching_cronjob_has_no_drift():
    state = reported_state(kubernetes_drift.with_last_applied(desired_cron_job()))
    assert (state["record"], state["active"], state["drifted"]) == ("r", "active", [])
    beta_cron_job = kubernetes_drift.with_last_applied(desired_cron_job("batch/v1beta1"))
    assert reported_state(beta_cron_job)["drifted"] == []
    assert reported_state(None)["record"] == ""


@pytest.mark.parametrize(
    "spec", [{"crashCollector": {"daysToRetain": 7}}, {"cephVersion": {"image": "ceph:21"}}]
)
def test_a_changed_manifest_is_reported(spec):
    (text,) = reported_state(kubernetes_drift.with_last_applied(desired_cron_job()), **spec)[
        "drifted"
    ]
    assert text.startswith("CronJob rook-ceph-crashcollector-pruner differs: spec.jobTemplate")


def test_a_cronjob_that_is_left_alone_has_no_drift():
    """The label do-not-reconcile turns off the comparison with the manifest."""
    live_cron_job = kubernetes_drift.with_last_applied(desired_cron_job())
    live_cron_job["metadata"]["labels"]["ceph.rook.io/do-not-reconcile"] = "true"
    assert reported_state(live_cron_job, crashCollector={"daysToRetain": 7})["drifted"] == []
