"""A whole cluster on real nodes: built, used, left alone, repaired and grown.

`ceph_site` is the example's healthy cluster.
"""

from typing import Any

import pytest

from lab.kubernetes import cluster
from lab.kubernetes.cluster import Cluster
from tests.kubernetes.site import Site, wait_until

pytestmark = pytest.mark.kubernetes

MONS, MGRS, OSDS = 3, 2, 6


def deployment_versions(site: Site) -> dict[str, tuple[str, int]]:
    """Return the uid and the generation of every Deployment."""
    return {
        deployment["metadata"]["name"]: (
            deployment["metadata"]["uid"],
            deployment["metadata"]["generation"],
        )
        for deployment in site.get("deployments")["items"]
    }


def ceph_pod_uids(site: Site) -> dict[str, str]:
    """Return the uid of every Ceph pod that does not belong to a Job."""
    items = site.get("pods", "--selector", "rook_cluster=rook-ceph,!job-name")["items"]
    return {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in items}


def in_quorum(site: Site) -> list[str]:
    return sorted(site.ceph("quorum_status")["quorum_names"])


def test_the_manifest_becomes_a_healthy_cluster(ceph_site: Site):
    status = ceph_site.wait_until_healthy()["status"]
    assert (status["state"], status["phase"]) == ("Created", "Ready")
    assert status["ceph"]["health"] == "HEALTH_OK"
    assert status["version"]["version"] == "20.2.4-0"
    assert ceph_site.ceph("status")["fsid"] == status["ceph"]["fsid"]


def test_daemons_are_deployments_with_rooks_names(ceph_site: Site):
    assert ceph_site.names("deployments", "app=rook-ceph-mon") == [
        "rook-ceph-mon-a",
        "rook-ceph-mon-b",
        "rook-ceph-mon-c",
    ]
    assert ceph_site.names("deployments", "app=rook-ceph-mgr") == [
        "rook-ceph-mgr-a",
        "rook-ceph-mgr-b",
    ]
    assert ceph_site.names("deployments", "app=rook-ceph-osd") == [
        f"rook-ceph-osd-{number}" for number in range(OSDS)
    ]
    mons = ceph_site.get("pods", "--selector", "app=rook-ceph-mon")["items"]
    assert len({pod["spec"]["nodeName"] for pod in mons}) == MONS


def test_ceph_agrees(ceph_site: Site):
    assert in_quorum(ceph_site) == ["a", "b", "c"]
    osds = ceph_site.ceph("osd", "stat")
    assert (osds["num_osds"], osds["num_up_osds"], osds["num_in_osds"]) == (OSDS, OSDS, OSDS)
    assert ceph_site.ceph("mgr", "stat")["available"] is True


def test_the_service_of_the_mgrs_leads_to_the_active_one(ceph_site: Site):
    active = ceph_site.ceph("mgr", "stat")["active_name"]
    (pod,) = ceph_site.get("pods", "--selector", "app=rook-ceph-mgr,mgr_role=active")["items"]
    assert pod["metadata"]["labels"]["mgr"] == active


def test_nothing_privileged_stays_behind_after_the_disks_are_prepared(ceph_site: Site):
    assert ceph_site.get("jobs", "--selector", "app=rook-ceph-osd-prepare")["items"] == []
    wait_until(lambda: prepare_pods(ceph_site) == [], 90, "the pods of the Jobs are gone with them")


def prepare_pods(site: Site) -> list[Any]:
    pods: list[Any] = site.get("pods", "--selector", "app=rook-ceph-osd-prepare")["items"]
    return pods


def test_the_operator_has_the_program_for_rules_with_steps_of_their_own(ceph_site: Site):
    """The operator's image has crushtool, which is needed for CRUSH rules with custom steps."""
    output = ceph_site.kubectl("exec", "deployment/rook-ceph-operator", "--", "crushtool", "--help")
    assert "--compile" in output


def test_a_client_needs_only_rooks_secrets_to_write_and_read(ceph_site: Site):
    ceph_site.toolbox("ceph", "osd", "pool", "create", "bench", "8")
    ceph_site.toolbox("ceph", "osd", "pool", "application", "enable", "bench", "rados")
    small = ("-b", "4096", "--max-objects", "100", "--no-cleanup")
    output = ceph_site.toolbox("rados", "bench", "--pool", "bench", "5", "write", *small)
    assert number_on_line(output, "Total writes made") > 0
    assert (
        number_on_line(
            ceph_site.toolbox("rados", "bench", "--pool", "bench", "5", "seq"), "Total reads"
        )
        > 0
    )
    destroy = ("ceph", "osd", "pool", "rm", "bench", "bench", "--yes-i-really-really-mean-it")
    ceph_site.toolbox(*destroy)


def number_on_line(said: str, name: str) -> float:
    """Return the number on the line of the output `said` that starts with `name`."""
    line = next(line for line in said.splitlines() if line.startswith(name))
    return float(line.rpartition(":")[2])


def test_a_restarted_operator_finds_the_cluster_and_changes_nothing(ceph_site: Site):
    before, daemons = deployment_versions(ceph_site), ceph_pod_uids(ceph_site)
    secret = ceph_site.get("secret/rook-ceph-mon")["data"]
    (old,) = ceph_site.names("pods", "app=rook-ceph-operator")
    ceph_site.kubectl("delete", "pod", old)
    ceph_site.kubectl(
        "rollout", "status", "deployment/rook-ceph-operator", "--timeout=360s", timeout=400
    )
    wait_until(lambda: ceph_site.count_passes() > 0, 120, "the operator ended a pass")
    assert deployment_versions(ceph_site) == before
    assert ceph_pod_uids(ceph_site) == daemons
    assert ceph_site.get("jobs")["items"] == []
    assert ceph_site.get("secret/rook-ceph-mon")["data"] == secret
    ceph_site.wait_until_healthy()


def test_a_mon_deployment_that_was_deleted_comes_back(ceph_site: Site):
    uid = ceph_site.get("deployment/rook-ceph-mon-b")["metadata"]["uid"]
    address = ceph_site.get("service/rook-ceph-mon-b")["spec"]["clusterIP"]
    ceph_site.kubectl("delete", "deployment", "rook-ceph-mon-b")
    wait_until(lambda: is_mon_b_recreated(ceph_site, uid), 180, "the Deployment is there again")
    wait_until(lambda: in_quorum(ceph_site) == ["a", "b", "c"], 180, "all mons are in quorum")
    assert ceph_site.get("service/rook-ceph-mon-b")["spec"]["clusterIP"] == address
    ceph_site.wait_until_healthy()


def is_mon_b_recreated(site: Site, gone: str) -> bool:
    """Return whether mon b has a Deployment other than the deleted one with the uid `gone`."""
    deployments: list[dict[str, Any]] = site.get("deployments", "--selector", "mon=b")["items"]
    return any(deployment["metadata"]["uid"] != gone for deployment in deployments)


@pytest.mark.long  # test_birth.py and test_hotplug.py add disks too
def test_a_disk_that_is_added_becomes_an_osd(ceph_site: Site, lab: Cluster):
    link = cluster.add_disk(lab, "node-1", None)
    spec = ceph_site.get("cephcluster/rook-ceph")["spec"]
    names = [*spec["storage"]["devices"], {"name": link}]
    patch = f'{{"spec": {{"storage": {{"devices": {devices_json(names)}}}}}}}'
    before = ceph_pod_uids(ceph_site)
    ceph_site.kubectl("patch", "cephcluster", "rook-ceph", "--type", "merge", "--patch", patch)
    wait_until(
        lambda: ceph_site.ceph("osd", "stat")["num_up_osds"] == OSDS + 1, 600, "the OSD is up"
    )
    assert ceph_site.names("deployments", "app=rook-ceph-osd")[-1] == f"rook-ceph-osd-{OSDS}"
    assert {name: uid for name, uid in ceph_pod_uids(ceph_site).items() if name in before} == before
    ceph_site.wait_until_healthy()


def devices_json(names: list[dict[str, Any]]) -> str:
    """Return the devices as a JSON list, with only their names."""
    return "[" + ", ".join(f'{{"name": "{device["name"]}"}}' for device in names) + "]"
