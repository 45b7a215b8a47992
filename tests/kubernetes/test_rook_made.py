"""A cluster made by Rook is taken over and given back as the guide says. No daemon restarts.

The session's cluster becomes one that Rook made: every object is written as Rook writes it, and
what only this operator has is taken away. Then the operator starts, as after Rook's was removed.

`ceph_site` is the example's healthy cluster. KEEP_SETTINGS to GIVE_BACK are the guide's shell
blocks. RECORD is the annotation that this operator puts on each Deployment that it manages.
"""

import json
import re
from typing import Any

import pytest

from handbook.shown import Block, blocks
from lab.kubernetes import demo, operator_image
from tests import shown
from tests.contract.paths import ROOT
from tests.kubernetes import rook, served, workstation
from tests.kubernetes.site import Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

GUIDE = ROOT / "docs" / "from-rook.md"
KEEP_SETTINGS, STOP_ROOK, DEPLOY, AWAIT_TAKE_OVER, GIVE_BACK = (
    block for block in blocks(GUIDE) if block.run == "nodes"
)
APPS = [f"rook-ceph-{kind}" for kind in ("mon", "mgr", "osd", "mds", "rgw", "crashcollector")]
KINDS = f"app in ({','.join(APPS)})"
RECORD = f"{rook.OUR_PREFIX}record"
SECRETS = ("rook-ceph-mon", "rook-ceph-mons-keyring", "rook-ceph-admin-keyring", "rook-ceph-config")
DRIVER = "csi-rbdplugin-provisioner"
INTERVAL = "ROOK_MON_HEALTHCHECK_INTERVAL"
READING = ("plan", "devices", "status", "upgrade status", "osd drain 0 --check")
NOTES = ("ceph-orchestrator-devices", "rook-ceph-detect-version")


@pytest.fixture(scope="module")
def state_under_rook() -> dict[str, Any]:
    """Return a shared dict for the cluster's state at the time Rook's operator was removed."""
    return {}


@pytest.fixture(scope="module", autouse=True)
def site_from_rook(ceph_site: Site, state_under_rook: dict[str, Any]) -> None:
    """Make the cluster look like Rook's, save its state in `state_under_rook`, and take it over."""
    served.apply_filesystem_and_store(ceph_site)
    served.wait_until_ready(ceph_site, *served.FILESYSTEM_AND_STORE)
    state_under_rook["fsid"] = ceph_site.ceph("status")["fsid"]
    add_driver_of_old_rook(ceph_site)
    ceph_site.kubectl("set", "env", demo.OPERATOR, f"{INTERVAL}=44s", "ROOK_LOG_LEVEL=ERROR")
    follow_guide(ceph_site, KEEP_SETTINGS)
    follow_guide(ceph_site, STOP_ROOK)
    rewrite_as_rook(ceph_site, state_under_rook["fsid"])
    for name in ceph_site.names("deployments", KINDS):
        ceph_site.kubectl("rollout", "status", f"deployment/{name}", "--timeout=600s", timeout=660)
    wait_until(lambda: all_up(ceph_site), 180, "all of Rook's OSDs are up")
    wait_until(lambda: is_healthy(ceph_site), 240, "Rook's cluster is healthy")
    state_under_rook |= invariants(ceph_site)
    state_under_rook["mons"] = ceph_site.get("configmap/rook-ceph-mon-endpoints")["data"]
    state_under_rook["read"] = read_from_a_workstation(ceph_site)
    follow_guide(ceph_site, DEPLOY)
    wait_until(lambda: all(config_hashes(ceph_site)), 600, "every Deployment is noted as kept")
    wait_until(lambda: is_converged(ceph_site), 300, "the operator found nothing left to do")
    follow_guide(ceph_site, AWAIT_TAKE_OVER)


def read_from_a_workstation(site: Site) -> dict[str, tuple[str, list[str]]]:
    """Return the output of each command that only reads, and the objects that it has changed."""
    job = "rook-ceph-osd-prepare-node-1"  # Rook keeps its finished Jobs
    site.kubectl("create", "job", job, "--image", operator_image.CEPH, "--", "true")
    site.kubectl("label", "job", job, "app=rook-ceph-osd-prepare", "rook_cluster=rook-ceph")
    site.kubectl("wait", "job", job, "--for=condition=Complete", "--timeout=100s")
    results = {}
    for line in READING:
        old = workstation.all_objects(site)
        output = workstation.run_on_workstation(site, line, codes=(0, 10))
        new = workstation.all_objects(site)
        results[line] = output, [name for name in old | new if old.get(name) != new.get(name)]
    return results


def add_driver_of_old_rook(site: Site) -> None:
    """Up to Rook 1.17, the Deployment of the operator owns the CSI drivers."""
    uid = site.get("deployment/rook-ceph-operator")["metadata"]["uid"]
    owner = {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "name": "rook-ceph-operator",
        "uid": uid,
    }
    patch = json.dumps({"metadata": {"ownerReferences": [owner]}})
    site.kubectl("create", "deployment", DRIVER, "--image", "none", "--replicas", "0")
    site.kubectl("patch", "deployment", DRIVER, "--patch", patch)


def follow_guide(site: Site, block: Block) -> None:
    shown.run_documented_commands([block], ROOT, KUBECONFIG=str(site.kubeconfig))


def deploy_operator(site: Site) -> None:
    site.kubectl("apply", "--kustomize", str(demo.ON_NODES if site.cluster else demo.DEPLOY))


def key_versions(site: Site) -> dict[str, str]:
    """Return the resourceVersion of each keyring Secret."""
    all_metadata = (secret["metadata"] for secret in site.get("secrets")["items"])
    return {
        metadata["name"]: metadata["resourceVersion"]
        for metadata in all_metadata
        if metadata["name"].endswith("-keyring")
    }


def rewrite_as_rook(site: Site, fsid: str) -> None:
    """Rewrite every object as Rook writes it, and remove the objects that Rook lacks."""
    deployments = site.get("deployments", "--selector", KINDS)["items"]
    secrets = [site.get(f"secret/{name}") for name in sorted({*SECRETS, *key_versions(site)})]
    put(site, *map(rook.without_labels, secrets))
    versions = key_versions(site)
    put(
        site,
        *(rook.as_rook_deployment(deployment, fsid, versions) for deployment in deployments),
        *(
            rook.without_managed_fields(service)
            for service in site.get("services", "--selector", "rook_cluster")["items"]
        ),
        rook.without_labels(site.get("configmap/rook-config-override")),
        rook.as_rook_endpoints(site.get("configmap/rook-ceph-mon-endpoints")),
    )
    our_config_maps = [name for name in site.names("configmaps") if name.startswith(NOTES)]
    site.kubectl("delete", "configmaps", *our_config_maps)
    for key in site.ceph("config-key", "ls"):
        if "orchestrator" in key:
            site.toolbox("ceph", "config-key", "rm", key)


def put(site: Site, *objects: dict[str, Any]) -> None:
    """Replace these objects in the API server."""
    listed = {"apiVersion": "v1", "kind": "List", "items": list(objects)}
    site.kubectl("replace", "--filename", "-", stdin=json.dumps(listed))


def all_up(site: Site) -> bool:
    osds = site.ceph("osd", "stat")
    return bool(osds["num_up_osds"] == osds["num_osds"])


def is_healthy(site: Site) -> bool:
    return all_up(site) and bool(site.ceph("status")["health"]["status"] == "HEALTH_OK")


def invariants(site: Site) -> dict[str, Any]:
    """Return all that must not change: pods, restart counts, specs, and daemons in Ceph."""
    osds = site.ceph("osd", "dump")["osds"]
    return {
        "pods": {
            pod["metadata"]["uid"]: sum(
                container["restartCount"] for container in pod["status"]["containerStatuses"]
            )
            for pod in site.get("pods", "--selector", KINDS)["items"]
            if "deletionTimestamp" not in pod["metadata"]
        },
        "deployments": {
            deployment["metadata"]["name"]: (deployment["metadata"]["uid"], deployment["spec"])
            for deployment in site.get("deployments", "--selector", KINDS)["items"]
        },
        "services": {
            service["metadata"]["name"]: service["spec"]["clusterIP"]
            for service in site.get("services", "--selector", "rook_cluster")["items"]
        },
        "monmap": site.ceph("mon", "dump")["epoch"],
        "osds": {osd["osd"]: (osd["uuid"], osd["up_from"]) for osd in osds},
        "secrets": {name: site.get(f"secret/{name}")["data"] for name in SECRETS[:3]},
        "key_versions": key_versions(site),
    }


def assert_unchanged(site: Site, state_under_rook: dict[str, Any]) -> None:
    for name, now in invariants(site).items():
        assert now == state_under_rook[name], name


def test_it_is_recognised_and_no_pod_starts_again(
    ceph_site: Site, state_under_rook: dict[str, Any]
) -> None:
    ceph_site.wait_until_healthy()
    assert_unchanged(ceph_site, state_under_rook)
    status = ceph_site.get("cephcluster/rook-ceph")["status"]
    assert (status["ceph"]["fsid"], status["phase"]) == (state_under_rook["fsid"], "Ready")
    assert ceph_site.ceph("status")["fsid"] == state_under_rook["fsid"]


@pytest.mark.parametrize("line", READING)
def test_a_command_that_reads_changes_no_object(
    state_under_rook: dict[str, Any], line: str
) -> None:
    _, changed = state_under_rook["read"][line]
    assert changed == []


def test_the_plan_before_the_move_tells_the_truth(state_under_rook: dict[str, Any]) -> None:
    plan, devices = (state_under_rook["read"][line][0] for line in ("plan", "devices"))
    assert "lab-disk-a" in devices
    assert "it is taken over; no restart" in plan, plan
    assert not re.search(r"  (create +(crash|csi)|prepare|restart) |: missing", plan), plan


def test_the_settings_stay_and_the_config_map_wins_as_with_rook(ceph_site: Site) -> None:
    names = (INTERVAL, "ROOK_LOG_LEVEL")
    assert ceph_site.kubectl("exec", demo.OPERATOR, "--", "printenv", *names).split() == [
        "44s",
        "INFO",
    ]


def test_the_drivers_of_an_old_rook_stay(ceph_site: Site) -> None:
    assert "ownerReferences" not in ceph_site.get(f"deployment/{DRIVER}")["metadata"]
    ceph_site.kubectl("delete", "deployment", DRIVER)


def config_hashes(site: Site) -> list[str]:
    """Return the annotation RECORD of each daemon's Deployment, or "" where it is missing."""
    deployments = site.get("deployments", "--selector", KINDS)["items"]
    return [deployment["metadata"]["annotations"].get(RECORD, "") for deployment in deployments]


def is_converged(site: Site) -> bool:
    """Return whether the operator has finished a pass and the cluster is UpToDate."""
    conditions = site.get("cephcluster/rook-ceph")["status"].get("conditions") or []
    status_by_type = {condition["type"]: condition["status"] for condition in conditions}
    return site.count_passes() > 0 and status_by_type.get("UpToDate") == "True"


def test_disks_were_looked_at_and_nothing_was_prepared(
    ceph_site: Site, state_under_rook: dict[str, Any]
) -> None:
    assert ceph_site.get("jobs")["items"] == []
    assert ceph_site.ceph("osd", "stat")["num_osds"] == len(state_under_rook["osds"])
    scan_reports = ceph_site.names("configmaps", "app=ceph-orchestrator-devices")
    assert len(scan_reports) == len(ceph_site.get("nodes")["items"])


def test_its_mons_keep_their_places_whatever_the_order_of_rooks_lists(
    ceph_site: Site, state_under_rook: dict[str, Any]
) -> None:
    now = ceph_site.get("configmap/rook-ceph-mon-endpoints")["data"]
    old = state_under_rook["mons"]
    assert sorted(now["data"].split(",")) == sorted(old["data"].split(","))
    assert json.loads(now["mapping"]) == json.loads(old["mapping"])
    assert now["maxMonId"] == old["maxMonId"]


def test_a_repair_restarts_no_daemon(ceph_site: Site, state_under_rook: dict[str, Any]) -> None:
    ceph_site.kubectl(
        "annotate", "deployments", "--selector", KINDS, "--overwrite", f"{RECORD}=edited"
    )
    wait_until(
        lambda: "edited" not in config_hashes(ceph_site),
        300,
        "all Deployments are repaired",
        pause=5,
    )
    assert_unchanged(ceph_site, state_under_rook)


def test_the_way_back_leaves_rook_no_reason_for_a_restart(
    ceph_site: Site, state_under_rook: dict[str, Any]
) -> None:
    """Rook restarts a daemon if its template or the version of its keyring Secret has changed."""
    follow_guide(ceph_site, GIVE_BACK)
    try:
        assert ceph_site.names("pods", "app in (rook-ceph-operator,rook-discover)") == []
        assert "automountServiceAccountToken" not in ceph_site.get("serviceaccount/rook-ceph-osd")
        assert_unchanged(ceph_site, state_under_rook)
    finally:
        deploy_operator(ceph_site)


def test_an_edit_by_hand_is_undone_with_rooks_template(
    ceph_site: Site, state_under_rook: dict[str, Any]
) -> None:
    name = ceph_site.names("deployments", "app=rook-ceph-mgr")[-1]
    ceph_site.kubectl("scale", f"deployment/{name}", "--replicas=0")
    wait_until(
        lambda: ceph_site.get(f"deployment/{name}")["spec"]["replicas"] == 1, 180, "the mgr is back"
    )
    ceph_site.kubectl("rollout", "status", f"deployment/{name}", "--timeout=360s", timeout=400)
    assert invariants(ceph_site)["deployments"] == state_under_rook["deployments"]


def test_subvolumes_hold_a_filesystem_that_was_not_taken_over(ceph_site: Site) -> None:
    """Subvolumes block the deletion of a filesystem even if its pool lacks this operator's tag."""
    name, subvolume = "cephfilesystem/files", ("files", "home")
    ceph_site.toolbox("ceph", "fs", "subvolume", "create", *subvolume)
    differing = json.dumps({"spec": {"metadataPool": {"deviceClass": "none"}}})
    ceph_site.kubectl("patch", name, "--type", "merge", "--patch", differing)
    wait_until(
        lambda: "not as the manifest" in str(ceph_site.get(name)["status"]), 180, "the pool differs"
    )
    tag = ("files-metadata", "cephfs", "ceph-orchestrator")
    ceph_site.toolbox("ceph", "osd", "pool", "application", "rm", *tag)

    ceph_site.kubectl("delete", name, "--wait=false")
    wait_until(
        lambda: "1 subvolume" in str(ceph_site.get(name)["status"]), 180, "the deletion is held"
    )
    assert ceph_site.names("deployments", "app=rook-ceph-mds")
    # With its tag the filesystem is ours again, and the next test can delete it.
    ceph_site.toolbox("ceph", "osd", "pool", "application", "set", *tag, "CephFilesystem=files")
    ceph_site.kubectl(
        "delete", "pods", *ceph_site.operator_pods()
    )  # its present pass may not know the tag
    ceph_site.toolbox("ceph", "fs", "subvolume", "rm", *subvolume)


def test_rooks_filesystem_and_store_can_be_deleted(ceph_site: Site) -> None:
    served.delete_filesystem_and_store(ceph_site)
    selector = "app in (rook-ceph-mds,rook-ceph-rgw)"
    wait_until(
        lambda: ceph_site.names("deployments,pods", selector) == [], 60, "their daemons are gone"
    )
    ceph_site.wait_until_healthy()
