"""The example's cluster in Kubernetes exchanges data with a cluster on one host.

The manifests are those of docs/mirroring.md and docs/multisite.md. The tests follow each other.

`ceph_site` is the example's healthy cluster. FAST_OPTIONS has Ceph options that speed up
replication.
"""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import pytest
import yaml

from lab.kubernetes.cluster import Cluster
from tests import guides
from tests.applications import mirroring, sites
from tests.applications.mirroring import (
    FILESYSTEM,
    IMAGE,
    POOL,
    SENDING_FILESYSTEM,
    SENDING_POOL,
    MirroredData,
    command_from_guide,
    peer_token,
    retry_until,
    set_client_options,
)
from tests.e2e import small_clusters
from tests.e2e.site import assert_succeeded, temporary_lab
from tests.e2e.small_clusters import SmallCluster
from tests.kubernetes.deletion import kubectl_apply
from tests.kubernetes.served import wait_until_ready
from tests.kubernetes.site import LONGEST_WAIT_SECONDS, Site
from tests.kubernetes.test_resources import assert_key_not_logged, secret_data
from tests.kubernetes.test_sites import CLEANUP

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

PORT = 8000
FAST_OPTIONS = mirroring.SHORT_INTERVALS | sites.FAST_SYNC_OPTIONS
DAEMONS = guides.manifests_in_page("mirroring.md")[:2]
ON_HOST = [*DAEMONS, POOL, FILESYSTEM, *sites.first_site_manifests()]


@dataclass(frozen=True, slots=True)
class Toolbox:
    """Runs a command line in the toolbox, as ssh does on a host."""

    site: Site

    def ssh(self, *words: str) -> str:
        return self.site.toolbox("sh", "-c", " ".join(words))


def opaque_secret(name: str, values: Mapping[str, str]) -> dict[str, Any]:
    """Return a Secret with these values."""
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": values}


def kinds_and_names(documents: list[dict[str, Any]]) -> list[str]:
    """Return `kind/name` for each manifest."""
    return [f"{document['kind']}/{document['metadata']['name']}" for document in documents]


def delete_resources(site: Site, *what: str) -> None:
    site.kubectl("delete", "--ignore-not-found", *what, timeout=LONGEST_WAIT_SECONDS)


@pytest.fixture(scope="module")
def peer_cluster(ceph_site: Site, lab: Cluster) -> Iterator[SmallCluster]:
    """Yield the peer cluster, which runs on one host.

    This machine routes between that host and the pods and Services of the lab.
    """
    with temporary_lab("peer", "--hosts", "1", "--disks", "1") as site:
        cluster = small_clusters.get_or_create(site, "east")
        for side in (cluster, Toolbox(ceph_site)):
            set_client_options(side, FAST_OPTIONS)
        cluster.run(ON_HOST)
        yield cluster
    Toolbox(ceph_site).ssh(*(f"ceph config rm client {name};" for name in FAST_OPTIONS))
    ceph_site.wait_until_healthy()


@pytest.fixture(scope="module")
def mirroring_peers(ceph_site: Site, peer_cluster: SmallCluster) -> Iterator[None]:
    """Make the cluster on the host a mirroring peer of the cluster in Kubernetes."""
    tokens = {"west-vms": "CephBlockPool/vms", "west-projects": "CephFilesystem/projects"}
    secrets = [
        opaque_secret(name, {"token": peer_token(peer_cluster, of, ON_HOST)})
        for name, of in tokens.items()
    ]
    resources = [*DAEMONS, SENDING_POOL, SENDING_FILESYSTEM]
    kubectl_apply(ceph_site, *secrets, *resources)
    try:
        wait_until_ready(ceph_site, *kinds_and_names(resources))
        yield
    finally:
        Toolbox(ceph_site).ssh(f"rbd mirror image disable --force {IMAGE}; rbd rm {IMAGE}; true")
        delete_resources(ceph_site, *kinds_and_names(resources))
        delete_resources(
            ceph_site, *kinds_and_names(secrets), "secret/cluster-peer-token-rook-ceph"
        )
    Toolbox(ceph_site).ssh("ceph auth rm client.mirror; ceph auth rm client.rbd-mirror-peer")


@pytest.mark.usefixtures("mirroring_peers")
def test_an_image_arrives_in_kubernetes(ceph_site: Site, peer_cluster: SmallCluster) -> None:
    peer_cluster.ssh(f"rbd create --size 8M {IMAGE}")
    MirroredData(peer_cluster).write_disk(0, "first")
    peer_cluster.ssh(command_from_guide("rbd mirror image enable vms/disk snapshot"))

    retry_until(lambda: MirroredData(Toolbox(ceph_site)).read_disk(0) == "first")


@pytest.mark.usefixtures("mirroring_peers")
def test_a_directory_arrives_from_kubernetes(ceph_site: Site, peer_cluster: SmallCluster) -> None:
    kubernetes_data = MirroredData(Toolbox(ceph_site))
    kubernetes_data.write_file("first", "one")
    kubernetes_data.snapshot("early")

    retry_until(lambda: "early" in MirroredData(peer_cluster).snapshots())
    assert MirroredData(peer_cluster).files() == {"first": "one"}


@pytest.mark.usefixtures("mirroring_peers")
def test_the_image_is_promoted_in_kubernetes_and_sent_back(
    ceph_site: Site, peer_cluster: SmallCluster
) -> None:
    toolbox = Toolbox(ceph_site)
    MirroredData(peer_cluster).write_disk(1, "last")
    peer_cluster.ssh(command_from_guide("rbd mirror image demote vms/disk"))
    retry_until(lambda: toolbox.ssh(command_from_guide("rbd mirror image promote vms/disk")))
    assert MirroredData(toolbox).read_disk(1) == "last"

    MirroredData(toolbox).write_disk(2, "back")
    toolbox.ssh(f"rbd mirror image snapshot {IMAGE}")
    retry_until(lambda: MirroredData(peer_cluster).read_disk(2) == "back")


@pytest.fixture(scope="module")
def realm_keys(peer_cluster: SmallCluster) -> dict[str, str]:
    """Return the keys of the realm, which the cluster on the host has created."""
    path = peer_cluster.folder / "realm.yml"
    words = ("credentials", "CephObjectRealm/world", "--file", str(path))
    assert_succeeded(peer_cluster.orchestrator(*words, documents=ON_HOST))
    return dict(yaml.load(path.read_text(), yaml.BaseLoader)["ceph_secrets"]["world-keys"])  # noqa: S506 - it makes only strings


@pytest.fixture(scope="module")
def paris(peer_cluster: SmallCluster) -> str:
    """Return the URL of the master zone, which is on the host."""
    return f"http://{peer_cluster.address}:{PORT}"


@pytest.fixture(scope="module")
def berlin(
    ceph_site: Site, peer_cluster: SmallCluster, paris: str, realm_keys: dict[str, str]
) -> Iterator[str]:
    """Create the zone in Kubernetes, which pulls the realm, and yield the zone's address."""
    resources = sites.second_site_manifests(paris)
    resources[2]["spec"]["preservePoolsOnDelete"] = False
    kubectl_apply(ceph_site, opaque_secret("world-keys", realm_keys), *resources)
    try:
        wait_until_ready(ceph_site, *kinds_and_names(resources))
        yield f"http://{ceph_site.get('service/rook-ceph-rgw-berlin-s3')['spec']['clusterIP']}:{PORT}"
    finally:
        delete_resources(ceph_site, *reversed(kinds_and_names(resources)))
        delete_resources(ceph_site, "secret/world-keys")
        ceph_site.toolbox("bash", "-c", CLEANUP)
    assert list(zone_endpoints(peer_cluster)) == ["paris"]


def at_master(peer_cluster: SmallCluster, command: str) -> Any:
    """Run a radosgw-admin command in the master zone and return its JSON."""
    where = "--rgw-realm=world --rgw-zonegroup=europe --rgw-zone=paris"
    return json.loads(peer_cluster.ssh(f"radosgw-admin {command} {where}"))


def zone_endpoints(peer_cluster: SmallCluster) -> dict[str, list[str]]:
    """Return the endpoints of each zone, as the master zone knows them."""
    (group,) = at_master(peer_cluster, "period get")["period_map"]["zonegroups"]
    return {zone["name"]: zone["endpoints"] for zone in group["zones"]}


def as_marie(peer_cluster: SmallCluster, url: str) -> Any:
    """Return an S3 client for the gateway at `url`, with the keys of the master zone's user."""
    (keys,) = at_master(peer_cluster, "user info --uid=marie")["keys"]
    return sites.s3_client(url, keys["access_key"], keys["secret_key"])


def test_a_user_and_an_object_arrive_in_the_pulled_realm(
    ceph_site: Site, peer_cluster: SmallCluster, paris: str, berlin: str, realm_keys: dict[str, str]
) -> None:
    at_paris, at_berlin = as_marie(peer_cluster, paris), as_marie(peer_cluster, berlin)
    sites.retry_until_synced(lambda: at_paris.create_bucket(Bucket="photos"))
    at_paris.put_object(Bucket="photos", Key="tower", Body=b"from paris")

    assert sites.read_when_synced(at_berlin, "tower") == b"from paris"
    assert_key_not_logged(ceph_site, realm_keys["secret-key"])


def test_a_user_of_kubernetes_works_at_both_sites(ceph_site: Site, paris: str, berlin: str) -> None:
    keys = secret_data(ceph_site, "rook-ceph-object-user-berlin-s3-otto")
    for url in (paris, berlin):
        client = sites.s3_client(url, keys["AccessKey"], keys["SecretKey"])
        assert sites.retry_until_synced(client.list_buckets)["Owner"]["ID"] == "otto"


def test_an_object_leaves_kubernetes_through_a_custom_endpoint(
    ceph_site: Site, peer_cluster: SmallCluster, paris: str, berlin: str
) -> None:
    """An object must reach the host's cluster after the zone gets a custom endpoint.

    Before that, the endpoint is the name of the Service, which the host cannot resolve.
    """
    patch = json.dumps({"spec": {"customEndpoints": [berlin]}})
    ceph_site.kubectl("patch", "cephobjectzone/berlin", "--type", "merge", "--patch", patch)
    retry_until(lambda: zone_endpoints(peer_cluster) == {"paris": [paris], "berlin": [berlin]})

    at_berlin = as_marie(peer_cluster, berlin)
    sites.retry_until_synced(
        lambda: at_berlin.put_object(Bucket="photos", Key="gate", Body=b"from berlin")
    )
    assert sites.read_when_synced(as_marie(peer_cluster, paris), "gate") == b"from berlin"


def test_sync_that_rook_had_switched_off_is_on_again(
    ceph_site: Site, peer_cluster: SmallCluster, paris: str, berlin: str
) -> None:
    def switch(*, off: bool) -> None:
        """Switch the gateways' sync traffic off or on, and wait until their old pods end."""
        pods = ("get", "pods", "--selector=rgw=berlin-s3", "--output=name")
        old = ceph_site.kubectl(*pods).split()
        patch = json.dumps({"spec": {"gateway": {"disableMultisiteSyncTraffic": off}}})
        ceph_site.kubectl("patch", "cephobjectstore/berlin-s3", "--type", "merge", "--patch", patch)
        retry_until(lambda: set(old).isdisjoint(ceph_site.kubectl(*pods).split()))

    switch(off=True)
    # This is where Rook stores it.
    Toolbox(ceph_site).ssh("ceph config set client.rgw.berlin.s3.a rgw_run_sync_thread false")
    as_marie(peer_cluster, paris).put_object(Bucket="photos", Key="bridge", Body=b"late")
    switch(off=False)
    assert sites.read_when_synced(as_marie(peer_cluster, berlin), "bridge") == b"late"
    retry_until(lambda: "ReplicationWorks" in str(ceph_site.get("cephobjectzone/berlin")["status"]))


def test_a_zone_with_the_only_copy_waits_for_a_confirmation(
    ceph_site: Site, peer_cluster: SmallCluster, paris: str, berlin: str
) -> None:
    zone, at_berlin = "cephobjectzone/berlin", as_marie(peer_cluster, berlin)
    as_marie(peer_cluster, paris).create_bucket(Bucket="drafts")
    peer_cluster.ssh(
        "radosgw-admin bucket sync disable --bucket=drafts --rgw-realm=world --rgw-zone=paris"
    )
    sites.retry_until_synced(
        lambda: at_berlin.put_object(Bucket="drafts", Key="novel", Body=b"only here")
    )
    try:
        delete_resources(
            ceph_site, "--wait=false", *kinds_and_names(sites.second_site_manifests(paris)[2:])
        )
        retry_until(
            lambda: "[drafts (only here: 'novel')]" in json.dumps(ceph_site.get(zone)["status"])
        )
        assert "berlin.rgw.buckets.data" in ceph_site.ceph("osd", "pool", "ls")
    finally:
        ceph_site.kubectl("annotate", zone, "ceph-orchestrator/lose-buckets=drafts")
    retry_until(lambda: "berlin.rgw.buckets.data" not in ceph_site.ceph("osd", "pool", "ls"))
