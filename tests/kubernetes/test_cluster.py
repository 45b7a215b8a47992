"""A whole cluster on real nodes: built, used, left alone, repaired and grown.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py).
"""

from typing import Any

import pytest

from lab.kubernetes import cluster
from lab.kubernetes.cluster import Cluster
from tests.kubernetes.site import Site, until

pytestmark = pytest.mark.kubernetes

MONS, MGRS, OSDS = 3, 2, 6


def running(site: Site) -> dict[str, tuple[str, int]]:
    """Return the uid and the generation of every Deployment."""
    return {
        deployment["metadata"]["name"]: (
            deployment["metadata"]["uid"],
            deployment["metadata"]["generation"],
        )
        for deployment in site.get("deployments")["items"]
    }


def pods(site: Site) -> dict[str, str]:
    """Return the uid of every Ceph pod that does not belong to a Job."""
    items = site.get("pods", "--selector", "rook_cluster=rook-ceph,!job-name")["items"]
    return {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in items}


def in_quorum(site: Site) -> list[str]:
    return sorted(site.ceph("quorum_status")["quorum_names"])


def test_the_manifest_becomes_a_healthy_cluster(built: Site):
    status = built.healthy()["status"]
    assert (status["state"], status["phase"]) == ("Created", "Ready")
    assert status["ceph"]["health"] == "HEALTH_OK"
    assert status["version"]["version"] == "20.2.4-0"
    assert built.ceph("status")["fsid"] == status["ceph"]["fsid"]


def test_daemons_are_deployments_with_rooks_names(built: Site):
    assert built.names("deployments", "app=rook-ceph-mon") == [
        "rook-ceph-mon-a",
        "rook-ceph-mon-b",
        "rook-ceph-mon-c",
    ]
    assert built.names("deployments", "app=rook-ceph-mgr") == ["rook-ceph-mgr-a", "rook-ceph-mgr-b"]
    assert built.names("deployments", "app=rook-ceph-osd") == [
        f"rook-ceph-osd-{number}" for number in range(OSDS)
    ]
    mons = built.get("pods", "--selector", "app=rook-ceph-mon")["items"]
    assert len({pod["spec"]["nodeName"] for pod in mons}) == MONS


def test_ceph_agrees(built: Site):
    assert in_quorum(built) == ["a", "b", "c"]
    osds = built.ceph("osd", "stat")
    assert (osds["num_osds"], osds["num_up_osds"], osds["num_in_osds"]) == (OSDS, OSDS, OSDS)
    assert built.ceph("mgr", "stat")["available"] is True


def test_the_service_of_the_mgrs_leads_to_the_active_one(built: Site):
    active = built.ceph("mgr", "stat")["active_name"]
    (pod,) = built.get("pods", "--selector", "app=rook-ceph-mgr,mgr_role=active")["items"]
    assert pod["metadata"]["labels"]["mgr"] == active


def test_nothing_privileged_stays_behind_after_the_disks_are_prepared(built: Site):
    assert built.get("jobs", "--selector", "app=rook-ceph-osd-prepare")["items"] == []
    until(lambda: prepare_pods(built) == [], 90, "the pods of the Jobs are gone with them")


def prepare_pods(site: Site) -> list[Any]:
    pods: list[Any] = site.get("pods", "--selector", "app=rook-ceph-osd-prepare")["items"]
    return pods


def test_the_operator_has_the_program_for_rules_with_steps_of_their_own(built: Site):
    """The operator's image has crushtool, which is needed for CRUSH rules with custom steps."""
    output = built.kubectl("exec", "deployment/rook-ceph-operator", "--", "crushtool", "--help")
    assert "--compile" in output


def test_a_client_needs_only_rooks_secrets_to_write_and_read(built: Site):
    built.toolbox("ceph", "osd", "pool", "create", "bench", "8")
    built.toolbox("ceph", "osd", "pool", "application", "enable", "bench", "rados")
    small = ("-b", "4096", "--max-objects", "100", "--no-cleanup")
    output = built.toolbox("rados", "bench", "--pool", "bench", "5", "write", *small)
    assert figure(output, "Total writes made") > 0
    assert figure(built.toolbox("rados", "bench", "--pool", "bench", "5", "seq"), "Total reads") > 0
    destroy = ("ceph", "osd", "pool", "rm", "bench", "bench", "--yes-i-really-really-mean-it")
    built.toolbox(*destroy)


def figure(said: str, name: str) -> float:
    """Return the number on the line of the output `said` that starts with `name`."""
    line = next(line for line in said.splitlines() if line.startswith(name))
    return float(line.rpartition(":")[2])


def test_a_restarted_operator_finds_the_cluster_and_changes_nothing(built: Site):
    before, daemons = running(built), pods(built)
    secret = built.get("secret/rook-ceph-mon")["data"]
    (old,) = built.names("pods", "app=rook-ceph-operator")
    built.kubectl("delete", "pod", old)
    built.kubectl(
        "rollout", "status", "deployment/rook-ceph-operator", "--timeout=360s", timeout=400
    )
    until(lambda: built.passes() > 0, 120, "the operator ended a pass")
    assert running(built) == before
    assert pods(built) == daemons
    assert built.get("jobs")["items"] == []
    assert built.get("secret/rook-ceph-mon")["data"] == secret
    built.healthy()


def test_a_mon_deployment_that_was_deleted_comes_back(built: Site):
    uid = built.get("deployment/rook-ceph-mon-b")["metadata"]["uid"]
    address = built.get("service/rook-ceph-mon-b")["spec"]["clusterIP"]
    built.kubectl("delete", "deployment", "rook-ceph-mon-b")
    until(lambda: back(built, uid), 180, "the Deployment is there again")
    until(lambda: in_quorum(built) == ["a", "b", "c"], 180, "all mons are in quorum")
    assert built.get("service/rook-ceph-mon-b")["spec"]["clusterIP"] == address
    built.healthy()


def back(site: Site, gone: str) -> bool:
    """Return whether mon b has a Deployment other than the deleted one with the uid `gone`."""
    deployments: list[dict[str, Any]] = site.get("deployments", "--selector", "mon=b")["items"]
    return any(deployment["metadata"]["uid"] != gone for deployment in deployments)


@pytest.mark.long  # test_birth.py and test_hotplug.py add disks too
def test_a_disk_that_is_added_becomes_an_osd(built: Site, lab: Cluster):
    link = cluster.add_disk(lab, "node-1", None)
    spec = built.get("cephcluster/rook-ceph")["spec"]
    names = [*spec["storage"]["devices"], {"name": link}]
    patch = f'{{"spec": {{"storage": {{"devices": {devices(names)}}}}}}}'
    before = pods(built)
    built.kubectl("patch", "cephcluster", "rook-ceph", "--type", "merge", "--patch", patch)
    until(lambda: built.ceph("osd", "stat")["num_up_osds"] == OSDS + 1, 600, "the OSD is up")
    assert built.names("deployments", "app=rook-ceph-osd")[-1] == f"rook-ceph-osd-{OSDS}"
    assert {name: uid for name, uid in pods(built).items() if name in before} == before
    built.healthy()


def devices(names: list[dict[str, Any]]) -> str:
    """Return the devices as a JSON list, with only their names."""
    return "[" + ", ".join(f'{{"name": "{device["name"]}"}}' for device in names) + "]"
