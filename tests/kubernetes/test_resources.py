"""Pools, a filesystem and an object store in Kubernetes: created, used, and deleted.

The tests follow each other, and the last one deletes all resources.

`ceph_site` is the example's healthy cluster. `use` has the manifests of the resources, and the
clients that write and check data.
"""

import base64
import json
from functools import partial
from typing import Any

import pytest

from lab import podman
from lab.kubernetes import demo
from lab.kubernetes.cluster import Cluster
from tests.applications import use
from tests.kubernetes import workstation
from tests.kubernetes.deletion import kubectl_apply
from tests.kubernetes.site import Site, wait_until
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.usefixtures("site_with_resources")]

FILE = ("--filename", str(use.RESOURCES_FILE))
POOL = "cephblockpool/images"
GATEWAY = "rook-ceph-rgw-objects"
ENDPOINT = f"http://{GATEWAY}.rook-ceph.svc:8000"
DAEMONS = "app in (rook-ceph-mds,rook-ceph-rgw)"
IMPOSSIBLE = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephBlockPool",
    "metadata": {"name": "impossible", "namespace": demo.NAMESPACE},
    "spec": {"replicated": {"size": 9}},
}


@pytest.fixture(scope="module")
def site_with_resources(ceph_site: Site) -> None:
    """Apply a pool that cannot be placed, then the other resources, and wait for those."""
    kubectl_apply(ceph_site, IMPOSSIBLE)
    ceph_site.kubectl("apply", *FILE)
    wait_until_all_ready(ceph_site)


@pytest.fixture
def shell(ceph_site: Site) -> use.Shell:
    """Return a function that runs a bash script in the toolbox."""
    return partial(ceph_site.toolbox, "bash", "-c", timeout=600)


@pytest.fixture
def s3(ceph_site: Site, lab: Cluster) -> use.S3Client:
    """Return an S3 client in a node's network, where it reaches the Service as pods do."""
    user_secret = secret_data(ceph_site, "rook-ceph-object-user-objects-alice")
    assert user_secret.keys() == {"AccessKey", "SecretKey", "Endpoint"}
    assert user_secret["Endpoint"] == ENDPOINT
    keys = {
        "AWS_ACCESS_KEY_ID": user_secret["AccessKey"],
        "AWS_SECRET_ACCESS_KEY": user_secret["SecretKey"],
    }
    address = ceph_site.get(f"service/{GATEWAY}")["spec"]["clusterIP"]
    pid = podman.run("inspect", "--format", "{{.State.Pid}}", lab.lab.container(lab.nodes[0]))
    return use.S3Client(
        f"http://{address}:8000", keys, ("nsenter", "--target", pid.strip(), "--net")
    )


def secret_data(site: Site, name: str) -> dict[str, str]:
    data = site.get(f"secret/{name}")["data"]
    return {key: base64.b64decode(value).decode() for key, value in data.items()}


def statuses(site: Site) -> dict[str, Any]:
    """Return the status of each resource, by name."""
    return {
        resource["metadata"]["name"]: resource.get("status", {})
        for resource in site.get(*FILE)["items"]
    }


def wait_until_all_ready(site: Site) -> None:
    def ready(found: dict[str, Any]) -> bool:
        return {status.get("phase") for status in found.values()} == {"Ready"}

    eventually(partial(statuses, site), 600, until=ready, pause=3)


def until_blocked(site: Site, name: str, condition: str, words: str) -> None:
    """Wait until a condition of the resource is True and has these words in its message."""

    def blocked(status: dict[str, Any]) -> bool:
        listed = status.get("conditions", ())
        messages = {
            entry["type"]: entry.get("message", "") for entry in listed if entry["status"] == "True"
        }
        return words in messages.get(condition, "")

    eventually(lambda: site.get(name)["status"], 300, until=blocked, pause=2)


def assert_key_not_logged(site: Site, key: str) -> None:
    """Check that the key is neither in the operator's log nor in an Event."""
    assert key not in site.kubectl("logs", demo.OPERATOR)
    assert key not in site.kubectl("get", "events", "--output", "json")


def test_each_resource_has_its_status_and_a_broken_one_harms_nobody(ceph_site: Site) -> None:
    status_by_name = statuses(ceph_site)
    pools = {pool["poolname"]: pool["poolnum"] for pool in ceph_site.ceph("osd", "lspools")}
    assert {status["observedGeneration"] for status in status_by_name.values()} == {1}
    assert status_by_name["images"]["poolID"] == pools["images"]
    assert status_by_name["objects"]["info"]["endpoint"] == ENDPOINT
    assert (
        ceph_site.ceph("fs", "subvolumegroup", "info", "files", "team-a")["bytes_quota"] == 1024**3
    )
    assert "impossible" not in pools
    assert ceph_site.get("cephblockpool/impossible")["status"]["phase"] == "Failure"
    ceph_site.kubectl("delete", "cephblockpool/impossible")
    wait_until(lambda: ceph_site.status()["phase"] == "Ready", 60, "the cluster is ready")


def test_a_client_stores_an_image_and_is_refused_elsewhere(
    ceph_site: Site, shell: use.Shell
) -> None:
    values = secret_data(ceph_site, statuses(ceph_site)["app"]["info"]["secretName"])
    key = values["userKey"]
    assert values == {"userID": "app", "userKey": key, "app": key}
    use.write_and_read_an_image(shell, f"rbd --id app --key {key}")
    assert_key_not_logged(ceph_site, key)


def test_a_second_pass_changes_nothing(ceph_site: Site) -> None:
    def written() -> dict[str, Any]:
        """Return the generation or version of the daemons' Deployments and of all Secrets."""
        deployments = ceph_site.get("deployments", "--selector", DAEMONS)["items"]
        all_metadata = [
            resource["metadata"] for resource in (*deployments, *ceph_site.get("secrets")["items"])
        ]
        return {
            metadata["name"]: metadata.get("generation", metadata["resourceVersion"])
            for metadata in all_metadata
        }

    before = written()
    same = '{"spec": {"failureDomain": "host"}}'  # the default, as a new generation
    ceph_site.kubectl("patch", POOL, "--type", "merge", "--patch", same)
    wait_until(
        lambda: ceph_site.get(POOL)["status"]["observedGeneration"] == 2, 60, "a pass has ended"
    )
    assert written() == before


def test_a_pool_with_data_gets_no_size_that_has_no_places(ceph_site: Site) -> None:
    """A pool's size is not raised to 4, because there are only three hosts."""
    size = '{"spec": {"replicated": {"size": %d}}}'
    ceph_site.kubectl("patch", POOL, "--type", "merge", "--patch", size % 4)
    try:
        eventually(
            lambda: str(ceph_site.get(POOL)["status"]), 120, until=lambda x: "too few OSDs" in x
        )
        assert ceph_site.ceph("osd", "pool", "get", "images", "size")["size"] == 3
    finally:
        ceph_site.kubectl("patch", POOL, "--type", "merge", "--patch", size % 3)
    wait_until_all_ready(ceph_site)


def test_the_audit_needs_only_kubectl_and_finds_the_nodes_of_the_mons(ceph_site: Site) -> None:
    output = workstation.run_on_workstation(ceph_site, "audit", codes=(0, 3), kubectl=True)
    assert (" OSDs on " in output, "where the mons" in output) == (True, False), output


def test_nothing_is_lost_when_the_mds_and_the_gateway_are_killed(
    ceph_site: Site, shell: use.Shell, s3: use.S3Client
) -> None:
    def kill(mds: str) -> None:
        for selector in (f"mds={mds}", "rgw=objects"):
            ceph_site.kill(*ceph_site.names("pods", selector))

    with s3.writing():
        count = use.write_files_while_the_mds_dies(shell, kill)
    use.run_files_client(shell, "read", count)
    assert_key_not_logged(ceph_site, s3.keys["AWS_SECRET_ACCESS_KEY"])


def test_what_if_says_that_clients_go_on_without_one_osd(ceph_site: Site) -> None:
    wait_until(ceph_site.are_pgs_split, 300, "the new pools have their PGs")
    assert "a quorum" in ceph_site.orchestrator("what-if", "--lose", "osd.0")


def test_what_was_deleted_or_edited_by_hand_comes_back(ceph_site: Site, shell: use.Shell) -> None:
    def replicas() -> dict[str, int]:
        deployments = ceph_site.get("deployments", "--selector", DAEMONS)["items"]
        return {
            deployment["metadata"]["name"]: deployment["spec"]["replicas"]
            for deployment in deployments
        }

    before = replicas()
    ceph_site.kubectl("delete", f"service/{GATEWAY}", "deployment/rook-ceph-mds-files-a")
    ceph_site.kubectl("scale", "deployment/rook-ceph-mds-files-b", "--replicas=0")
    wait_until(lambda: replicas() == before, 90, "the Deployments are as before")
    wait_until(lambda: GATEWAY in ceph_site.names("services"), 60, "the Service is back")
    wait_until(lambda: use.active_mds(shell), 60, "the filesystem is served again")
    wait_until_all_ready(ceph_site)


def patch_spec(site: Site, name: str, **spec: Any) -> None:
    site.kubectl("patch", name, "--type", "merge", "--patch", json.dumps({"spec": spec}))


def until_applied(site: Site, *names: str) -> None:
    """Wait until the status of each resource is that of its current generation."""

    def applied(resource: dict[str, Any]) -> bool:
        return bool(resource["status"]["observedGeneration"] == resource["metadata"]["generation"])

    for name in names:
        eventually(partial(site.get, name), 400, until=applied, pause=2)


@pytest.mark.long
def test_a_bad_edit_stops_at_most_one_daemon_of_a_set_until_it_is_undone(
    ceph_site: Site, shell: use.Shell, s3: use.S3Client
) -> None:
    def until_told(name: str, words: str) -> None:
        """Wait until the resource's status has these words, and check that it is not Ready."""
        eventually(
            lambda: str(ceph_site.get(name)["status"]),
            400,
            until=lambda text: words in text,
            pause=2,
        )
        assert ceph_site.get(name)["status"]["phase"] != "Ready"

    store, filesystem = "cephobjectstore/objects", "cephfilesystem/files"
    patch_spec(ceph_site, store, gateway={"instances": 2})
    until_applied(ceph_site, store)
    active, mds_pods = use.active_mds(shell), ceph_site.names("pods", "app=rook-ceph-mds")

    frontends = "beast port=8080 ssl_port=8443 ssl_certificate=/nowhere.pem"
    patch_spec(ceph_site, store, gateway={"rgwCommandFlags": {"rgw_frontends": frontends}})
    patch_spec(ceph_site, filesystem, metadataServer={"resources": {"requests": {"cpu": "999"}}})
    until_told(store, "rgw.objects.a still serves, but 1 of 2 pods are ready")
    until_told(filesystem, "insufficient cpu")
    assert ceph_site.names("pods", "app=rook-ceph-mds") == mds_pods
    with s3.writing():
        assert use.active_mds(shell) == active

    patch_spec(ceph_site, store, gateway={"rgwCommandFlags": None})
    patch_spec(ceph_site, filesystem, metadataServer={"resources": None})
    until_applied(ceph_site, store, filesystem)
    assert use.active_mds(shell) == active


def test_a_deletion_waits_for_what_is_inside(ceph_site: Site, shell: use.Shell) -> None:
    shell(
        """set -e; rbd create --size 16M images/disk; rbd snap create images/disk@monday
        ceph fs subvolume create files home team-a; ceph fs subvolume create files vol-1 csi"""
    )
    ceph_site.kubectl("delete", "--wait=false", *FILE)
    namespace, blocked = "cephblockpoolradosnamespace/blue", "DeletionIsBlocked"
    until_blocked(
        ceph_site, namespace, f"RadosNamespace{blocked}", "1 image in namespace blue (disk)"
    )
    until_blocked(ceph_site, POOL, blocked, "CephBlockPoolRadosNamespaces: [blue]")
    until_blocked(ceph_site, "cephfilesystemsubvolumegroup/team-a", blocked, "subvolumes: home")
    until_blocked(ceph_site, "cephobjectstoreuser/alice", blocked, "photos")
    until_blocked(ceph_site, "cephobjectstore/objects", blocked, "alice")

    shell("rbd rm images/blue/disk && ceph fs subvolume rm files home team-a")
    ceph_site.kubectl("annotate", POOL, "test/emptied=yes")  # the next pass starts now
    until_blocked(ceph_site, POOL, f"Pool{blocked}", "1 image (disk)")
    until_blocked(ceph_site, "cephfilesystem/files", blocked, "csi (vol-1)")
    assert use.active_mds(shell)


def test_everything_is_deleted_once_it_is_empty_or_forced(
    ceph_site: Site, shell: use.Shell, s3: use.S3Client
) -> None:
    s3.delete_bucket()
    shell("ceph fs subvolume rm files vol-1 csi")
    ceph_site.kubectl("annotate", POOL, "rook.io/force-deletion=true")
    left = partial(ceph_site.kubectl, "get", *FILE, "--ignore-not-found", "--output", "yaml")
    eventually(left, 500, until=lambda text: not text.strip(), describe=str, pause=3)

    assert use.leftovers_in_ceph(shell) == []
    wait_until(
        lambda: ceph_site.names("deployments,pods", DAEMONS) == [], 60, "the daemons are gone"
    )
    assert not [name for name in ceph_site.names("secrets") if "files" in name or "objects" in name]
    ceph_site.wait_until_healthy()
