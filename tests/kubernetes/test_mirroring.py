"""The objects of docs/mirroring.md in Kubernetes. The tests follow each other.

`ceph_site` is the example's healthy cluster.
"""

import base64
import json
from collections.abc import Iterator
from copy import deepcopy
from typing import Any

import pytest

from orchestrator.status.condition_times import find_condition
from tests.applications.mirroring import FILESYSTEM, NAMESPACE, POOL, SENDING_FILESYSTEM
from tests.kubernetes.deletion import kubectl_apply
from tests.kubernetes.site import Site, wait_until
from tests.kubernetes.test_resources import assert_key_not_logged, secret_data
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.usefixtures("mirrored_site"), pytest.mark.long]

CLUSTER = "cephcluster/rook-ceph"
VMS, TENANT = "cephblockpool/vms", "cephblockpoolradosnamespace/tenant"
PROJECTS, ARCHIVE = "cephfilesystem/projects", "cephfilesystem/archive"


@pytest.fixture(scope="module")
def mirrored_site(ceph_site: Site) -> Iterator[None]:
    """Create a pool, a RADOS namespace and a filesystem that have mirroring enabled."""
    kubectl_apply(ceph_site, POOL, NAMESPACE, FILESYSTEM)
    try:
        until_ready(ceph_site, VMS, TENANT, PROJECTS)
        yield
    finally:
        ceph_site.kubectl("delete", "--ignore-not-found", TENANT, VMS, PROJECTS, timeout=300)
        ceph_site.kubectl("delete", "--ignore-not-found", ARCHIVE, timeout=300)
        ceph_site.kubectl("delete", "--ignore-not-found", "secret/cluster-peer-token-rook-ceph")
    assert not [key for key in ceph_site.ceph("config-key", "ls") if "intents/mirroring" in key]
    ceph_site.toolbox("sh", "-c", "ceph auth rm client.mirror; ceph auth rm client.rbd-mirror-peer")
    ceph_site.wait_until_healthy()


def status_of(site: Site, name: str) -> dict[str, Any]:
    return dict(site.get(name).get("status") or {})


def until_ready(site: Site, *names: str) -> None:
    def is_ready(name: str) -> bool:
        resource = site.get(name)
        current_status, generation = (
            resource.get("status") or {},
            resource["metadata"]["generation"],
        )
        return (
            current_status.get("phase"),
            current_status.get("observedGeneration", generation),
        ) == (
            "Ready",
            generation,
        )

    wait_until(lambda: all(map(is_ready, names)), 120, f"{', '.join(names)} are Ready")


def test_rooks_secrets_have_tokens_that_open_the_cluster(ceph_site: Site) -> None:
    pool_secret = secret_data(
        ceph_site, status_of(ceph_site, VMS)["info"]["rbdMirrorBootstrapPeerSecretName"]
    )
    filesystem_secret = secret_data(
        ceph_site, status_of(ceph_site, PROJECTS)["info"]["fsMirrorBootstrapPeerSecretName"]
    )
    token = json.loads(base64.b64decode(pool_secret["token"]))
    words = ("--id", token["client_id"], "--key", token["key"], "--mon-host", token["mon_host"])

    assert (pool_secret["pool"], filesystem_secret["fs"], token["namespace"]) == (
        "vms",
        "projects",
        "rook-ceph",
    )
    assert json.loads(base64.b64decode(filesystem_secret["token"]))["filesystem"] == "projects"
    cluster_secret = {"cluster": "rook-ceph", "token": pool_secret["token"]}
    assert secret_data(ceph_site, "cluster-peer-token-rook-ceph") == cluster_secret
    assert "image" in ceph_site.toolbox(
        "rbd", "--conf=/dev/null", *words, "mirror", "pool", "info", "vms"
    )
    assert "rook-ceph-mds-projects-a-keyring" in ceph_site.names("secrets")
    assert_key_not_logged(ceph_site, pool_secret["token"])
    assert_key_not_logged(ceph_site, token["key"])


def test_the_status_has_rooks_fields(ceph_site: Site) -> None:
    def has_schedules(found: dict[str, Any]) -> bool:
        return bool(found.get("snapshotScheduleStatus", {}).get("snapshotSchedules"))

    pool, tenant = eventually(
        lambda: (status_of(ceph_site, VMS), status_of(ceph_site, TENANT)),
        300,
        until=lambda both: all(map(has_schedules, both)) and "mode" in both[0]["mirroringInfo"],
        pause=2,
    )

    assert pool["mirroringInfo"]["mode"] == "image"
    assert pool["mirroringStatus"]["summary"]["image_health"] == "OK"
    assert pool["snapshotScheduleStatus"]["snapshotSchedules"][0]["items"] == [{"interval": "1h"}]
    assert tenant["snapshotScheduleStatus"]["snapshotSchedules"][0]["namespace"] == "tenant"
    assert pool["cephx"]["peerToken"]["keyGeneration"] == 1
    assert status_of(ceph_site, PROJECTS)["mirroringStatus"]["lastChecked"]


def test_a_peer_waits_for_its_secret_and_is_then_imported(ceph_site: Site) -> None:
    """A filesystem can be the peer of another one in the same cluster."""
    sending = deepcopy(SENDING_FILESYSTEM)
    sending["spec"]["mirroring"]["peers"]["secretNames"] = ["fs-peer-token-archive"]
    kubectl_apply(ceph_site, sending)
    wait_until(lambda: "has no Secret" in str(status_of(ceph_site, PROJECTS)), 60, "the peer waits")

    kubectl_apply(
        ceph_site, {**FILESYSTEM, "metadata": {**FILESYSTEM["metadata"], "name": "archive"}}
    )
    until_ready(ceph_site, ARCHIVE, PROJECTS)

    peers = ceph_site.ceph("fs", "snapshot", "mirror", "peer_list", "projects")
    (schedule,) = status_of(ceph_site, PROJECTS)["snapshotScheduleStatus"]["snapshotSchedules"]
    assert [peer["fs_name"] for peer in peers.values()] == ["archive"]
    assert (schedule["path"], schedule["retention"]) == ("/work", {"h": 24})
    assert_key_not_logged(ceph_site, secret_data(ceph_site, "fs-peer-token-archive")["token"])


def test_a_directory_without_a_daemon_is_stuck(ceph_site: Site) -> None:
    def is_told(name: str) -> bool:
        """Return whether the object's condition Replicating reports the missing daemon."""
        condition = find_condition(status_of(ceph_site, name), "Replicating")
        return condition.get("status") == "False" and "no cephfs-mirror" in condition["message"]

    wait_until(lambda: is_told(PROJECTS) and is_told(CLUSTER), 120, "both say that it is stuck")

    (entry,) = status_of(ceph_site, CLUSTER)["replication"]
    assert entry["subject"] == "directory /work of filesystem projects"
    assert status_of(ceph_site, PROJECTS)["phase"] == "Ready"


def test_mirroring_ends_with_its_secret_and_its_status(ceph_site: Site) -> None:
    for name in (TENANT, VMS):
        ceph_site.kubectl(
            "patch", name, "--type", "merge", "--patch", '{"spec": {"mirroring": null}}'
        )
    until_ready(ceph_site, TENANT, VMS)

    assert "disabled" in ceph_site.toolbox("rbd", "mirror", "pool", "info", "vms")
    assert "pool-peer-token-vms" not in ceph_site.names("secrets")
    assert "mirroringInfo" not in status_of(ceph_site, VMS)
