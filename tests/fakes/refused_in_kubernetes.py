"""Manifests that hosts may take, and that the API server or the operator refuses."""

import json

from click.testing import CliRunner

from orchestrator import cli
from tests.fakes import new_clusters
from tests.fakes.new_clusters import pool_manifest, store_manifest
from tests.laws.cases import make_manifest, merge_patched


def cluster_with_image(**spec):
    usual = {"cephVersion": {"image": "quay.io/ceph/ceph:v20.2.4"}}
    return new_clusters.cluster_manifest(**(usual | spec))


def with_metadata(manifest, **metadata):
    return merge_patched(manifest, {"metadata": metadata})


def run_validate(folder, *documents):
    """Run `validate --kubernetes`. A sound CephCluster is added if the documents have none."""
    has_cluster = any(manifest["kind"] == "CephCluster" for manifest in documents)
    documents = documents if has_cluster else (cluster_with_image(), *documents)
    (file := folder / "objects.yaml").write_text("\n---\n".join(map(json.dumps, documents)))
    words = ["validate", "--kubernetes", "-f", str(file), "--name", "test"]
    return CliRunner().invoke(cli.cli, words)


ZONES = [{"name": name} for name in "abcd"]
# The manifests that the API server refuses. Each key is a part of the message of `validate`.
REFUSED_BY_API_SERVER = {
    "metadata.name": with_metadata(
        pool_manifest("my_pool"), annotations={"ceph-orchestrator/keep-name": "true"}
    ),
    'metadata.labels["a b"]': with_metadata(pool_manifest(), labels={"a b": "c"}),
    "metadata.labels.team": with_metadata(pool_manifest(), labels={"team": "red and blue"}),
    "metadata.labels.long": with_metadata(cluster_with_image(), labels={"long": "a" * 64}),
    'metadata.annotations["a/b/c"]': with_metadata(store_manifest(), annotations={"a/b/c": ""}),
    "are larger than 256 KiB": with_metadata(
        pool_manifest(), annotations={f"note-{number}": "a" * 1000 for number in range(270)}
    ),
    "spec.crashCollector.daysToRetain": cluster_with_image(crashCollector={"daysToRetain": 2**63}),
    "spec.quotas.maxBuckets": make_manifest(
        "CephObjectStoreUser", "alice", store="s3", quotas={"maxBuckets": 2**63}
    ),
    "spec.cephConfig.global.mon_max_pg_per_osd": cluster_with_image(
        cephConfig={"global": {"mon_max_pg_per_osd": 300}}
    ),
    # One for each rule in CEL that judges a new object.
    "spec.healthCheck.muteHealthWarning": cluster_with_image(
        healthCheck={"muteHealthWarning": {"osd down": {"policy": "mute"}}}
    ),
    "spec.mon.zones": cluster_with_image(mon={"count": 3, "zones": ZONES}),
    "spec.mon.stretchCluster": cluster_with_image(
        mon={"count": 5, "stretchCluster": {"zones": ZONES}}
    ),
    "spec.network.selectors": cluster_with_image(network={"provider": "multus"}),
    "spec.network.hostNetwork": cluster_with_image(
        network={"provider": "host", "hostNetwork": True}
    ),
}
"""By the words of `validate`."""
