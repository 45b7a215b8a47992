"""If nothing has to be done, the operator changes nothing. The same holds for its successor.

`ceph_site` is the example's healthy cluster.
"""

import time
from datetime import UTC, datetime
from typing import Any

import pytest

from lab.kubernetes import demo
from tests.kubernetes.site import OPERATOR_SELECTOR, Site, wait_until

pytestmark = pytest.mark.kubernetes

LEASE = "lease/ceph-orchestrator"
PASSES = 3
STILL_SECONDS = 5.0
LEASE_SECONDS = 30.0
OBJECTS = "deployments,services,secrets,configmaps,jobs,cronjobs,poddisruptionbudgets"
PODS = "rook_cluster=rook-ceph"


def object_versions(site: Site) -> dict[str, str]:
    """Return the version of each object of the cluster. Each write changes it."""
    resources = [
        *site.get(OBJECTS)["items"],
        *site.get("pods", "--selector", PODS)["items"],
    ]
    ours = (
        resource for resource in resources if resource["metadata"]["name"] != "rook-ceph-operator"
    )
    return {
        f"{resource['kind']} {resource['metadata']['name']}": uid_and_version(resource)
        for resource in ours
    }


def changed_objects(before: dict[str, str], after: dict[str, str]) -> list[str]:
    """Return the objects that differ between two results of `object_versions`."""
    names = before.keys() | after.keys()
    return sorted(name for name in names if before.get(name) != after.get(name))


def uid_and_version(raw: dict[str, Any]) -> str:
    return f"{raw['metadata']['uid']} {raw['metadata']['resourceVersion']}"


def lease_holder(site: Site) -> str:
    """Return the name of the operator pod that holds the Lease."""
    return str(site.get(LEASE)["spec"].get("holderIdentity") or "")


def last_check_time(site: Site) -> datetime:
    """Return the time at which the operator last checked Ceph's status."""
    return datetime.fromisoformat(site.status()["ceph"]["lastChecked"])


def one_more_pass(site: Site, number: int) -> None:
    """Trigger a reconcile pass and wait until it ends. The benchmark measures its duration."""
    passes = site.count_passes()
    site.kubectl("annotate", "--overwrite", demo.NAME, f"tests/look={number}")
    wait_until(lambda: site.count_passes() > passes, 60, "a pass was made")


def test_a_pass_that_finds_nothing_to_do_starts_and_writes_nothing(ceph_site: Site):
    ceph_site.wait_until_healthy()
    one_more_pass(ceph_site, 0)
    wait_until(lambda: is_still(ceph_site), 120, "Kubernetes has ended what came before")
    before, jobs = object_versions(ceph_site), job_events(ceph_site)
    for number in range(1, 1 + PASSES):
        one_more_pass(ceph_site, number)
    assert job_events(ceph_site) == jobs
    assert changed_objects(before, object_versions(ceph_site)) == []


def is_still(site: Site) -> bool:
    """Return whether all pods are ready, no Job is running and no object changes for a while.

    A new daemon serves Ceph long before its startup probe first runs. Kubernetes then writes the
    status of its pod, its Deployment and its PodDisruptionBudget.
    """
    if not all(map(is_ready, site.get("pods", "--selector", PODS)["items"])):
        return False
    before = object_versions(site)
    time.sleep(STILL_SECONDS)
    return site.jobs_and_their_pods() == [] and changed_objects(before, object_versions(site)) == []


def is_ready(pod: dict[str, Any]) -> bool:
    conditions = {
        condition["type"]: condition["status"] for condition in pod["status"].get("conditions", [])
    }
    return conditions.get("Ready") == "True" and "deletionTimestamp" not in pod["metadata"]


def job_events(site: Site) -> set[str]:
    """Return the names of the Kubernetes events that are about Jobs, such as pod starts."""
    events = site.get("events")["items"]
    return {
        event["metadata"]["name"]
        for event in events
        if event["involvedObject"].get("kind") == "Job"
    }


@pytest.mark.long
def test_when_the_leader_is_killed_the_other_replica_takes_over_and_changes_nothing(
    ceph_site: Site,
):
    ceph_site.kubectl("scale", demo.OPERATOR, "--replicas=2")
    ceph_site.kubectl("rollout", "status", demo.OPERATOR, "--timeout=360s", timeout=400)
    leader = lease_holder(ceph_site)
    assert leader in ceph_site.operator_pods()
    (other,) = (name for name in ceph_site.operator_pods() if name != leader)
    assert ceph_site.count_passes(other) == 0
    wait_until(lambda: is_still(ceph_site), 120, "Kubernetes has ended what came before")
    before, fsid = object_versions(ceph_site), ceph_site.status()["ceph"]["fsid"]
    ceph_site.kill(leader)
    killed = datetime.now(UTC)
    wait_until(
        lambda: lease_holder(ceph_site) == other,
        2 * LEASE_SECONDS,
        "the other replica has the Lease",
    )
    wait_until(
        lambda: last_check_time(ceph_site) > killed, 20, "the new leader looks at Ceph at once"
    )
    wait_until(lambda: ceph_site.count_passes(other) > 0, 60, "the new leader has made a pass")
    wait_until(
        lambda: ceph_site.count_passes(other) == ceph_site.count_passes(other, "converged"),
        20,
        "all have converged",
    )
    assert changed_objects(before, object_versions(ceph_site)) == []
    assert ceph_site.wait_until_healthy()["status"]["ceph"]["fsid"] == fsid
    ceph_site.kubectl("scale", demo.OPERATOR, "--replicas=1")
    wait_until(
        lambda: len(ceph_site.names("pods", OPERATOR_SELECTOR)) == 1, 90, "one replica is left"
    )
