"""Test how long the pod that gives access to a node's disks may live, and where it may run."""

import pytest

from orchestrator.ansible.kubernetes import jobs


@pytest.mark.parametrize(
    ("purpose", "method", "seconds"),
    [
        (jobs.CLEANUP, "complete", 2_592_000),
        (jobs.CLEANUP, "quick", 1800),
        (jobs.PREPARE, "complete", 1800),
    ],
)
def test_only_a_pod_that_overwrites_whole_disks_lives_for_days(purpose, method, seconds):
    cluster = {
        "metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"},
        "spec": {"cleanupPolicy": {"sanitizeDisks": {"method": method}}},
    }
    job = jobs.job(cluster, "node-1", purpose)["spec"]
    assert job["activeDeadlineSeconds"] == seconds
    assert f"sleep {seconds} " in job["template"]["spec"]["containers"][0]["command"][-1]


@pytest.mark.parametrize(
    ("purpose", "keys"), [(jobs.MON_SEARCH, ["a"]), (jobs.CLEANUP, ["a"]), (jobs.PREPARE, [])]
)
def test_jobs_for_the_data_of_mons_may_run_on_the_node_of_the_tiebreaker(purpose, keys):
    cluster = {
        "metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"},
        "spec": {"placement": {"arbiter": {"tolerations": [{"key": "a"}]}}},
    }
    pod = jobs.job(cluster, "node-1", purpose)["spec"]["template"]["spec"]
    assert [toleration["key"] for toleration in pod["tolerations"]] == keys


@pytest.mark.parametrize("purpose", [jobs.LAST_SCAN, jobs.CLEANUP])
def test_the_jobs_of_a_deletion_may_run_on_the_nodes_of_device_sets(purpose):
    sets = [{"name": "one"}, {"name": "two", "placement": {"tolerations": [{"key": "storage"}]}}]
    cluster = {
        "metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"},
        "spec": {"storage": {"storageClassDeviceSets": sets}},
    }
    pod = jobs.job(cluster, "node-1", purpose)["spec"]["template"]["spec"]
    assert pod["tolerations"] == [{"key": "storage"}]
