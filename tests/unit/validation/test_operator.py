"""`validate --kubernetes` refuses what the operator would, or could not make pods of.

`REFUSED_BY_API_SERVER` has manifests that the API server would refuse, and `BY_OPERATOR` those that
the operator would. The keys of both are words that the error must contain.
"""

import pytest

from tests.fakes.new_clusters import filesystem_manifest, nfs_manifest, store_manifest
from tests.fakes.refused_in_kubernetes import (
    REFUSED_BY_API_SERVER,
    cluster_with_image,
    run_validate,
    with_metadata,
)
from tests.laws.cases import make_manifest

BUCKETS = {
    "apiVersion": "storage.k8s.io/v1",
    "kind": "StorageClass",
    "metadata": {"name": "buckets"},
    "provisioner": "rook-ceph.ceph.rook.io/bucket",
    "parameters": {"objectStoreName": "s3", "objectStoreNamespace": "rook-ceph"},
}
CLAIM = make_manifest(
    "ObjectBucketClaim",
    "photos",
    storageClassName="buckets",
    bucketName="photos",
    additionalConfig={"bucketMaxSize": "1G"},
) | {"apiVersion": "objectbucket.io/v1alpha1"}
ADMIN = make_manifest(
    "CephObjectStoreUser",
    "eve",
    store="s3",
    clusterNamespace="rook-ceph",
    capabilities={"user": "*"},
)
OPEN_STORE = store_manifest() | {
    "spec": store_manifest()["spec"] | {"allowUsersInNamespaces": ["team"]}
}


def operator_config_map(**data):
    """Return the operator's ConfigMap with these settings."""
    metadata = {"name": "rook-ceph-operator-config", "namespace": "rook-ceph"}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}


def cluster_with_tag(tag, **more):
    """Return a CephCluster with this tag of Ceph's image."""
    return cluster_with_image(cephVersion={"image": f"quay.io/ceph/ceph:{tag}", **more})


BY_OPERATOR = {
    "spec.cephVersion.image is empty": [cluster_with_image(cephVersion={})],
    "holds Ceph 17.2.9, and 18.2.0 is the oldest": [cluster_with_tag("v17.2.9")],
    "is the newest that is supported": [cluster_with_tag("v29.2.0")],
    "SeveralClusters: ": [cluster_with_image(), with_metadata(cluster_with_image(), name="second")],
    "NotBuiltYet: ": [cluster_with_image(storage={"volumeClaimTemplates": [{}]})],
    "bucketMaxSize: is not allowed;": [store_manifest(), BUCKETS, CLAIM, operator_config_map()],
    "with spec.capabilities it could reach": [OPEN_STORE, with_metadata(ADMIN, namespace="team")],
    'spec.labels.mon["a b"]': [cluster_with_image(labels={"mon": {"a b": "c"}})],
    'spec.annotations.all["a b"]': [cluster_with_image(annotations={"all": {"a b": "c"}})],
    "spec.gateway.labels.team": [store_manifest(labels={"team": "red and blue"})],
    "spec.server.labels.team": [nfs_manifest(labels={"team": "-"})],
    "do not fit into the 63 characters": [with_metadata(filesystem_manifest(), name="f" * 62)],
    "is too long for the labels": [
        cluster_with_image(),
        with_metadata(cluster_with_image(), name="c" * 64, namespace="b"),
    ],
}


@pytest.mark.parametrize("words", [*REFUSED_BY_API_SERVER, *BY_OPERATOR])
def test_it_is_refused(tmp_path, words):
    done = run_validate(tmp_path, *(BY_OPERATOR.get(words) or [REFUSED_BY_API_SERVER[words]]))
    assert (done.exit_code, words in done.stderr) == (2, True), done.stderr


@pytest.mark.parametrize(
    "documents",
    [
        [cluster_with_tag("latest")],
        [cluster_with_tag("v29.2.0", allowUnsupported=True)],
        [make_manifest("CephCluster", "test", external={"enable": True})],
        [
            with_metadata(
                filesystem_manifest(), name="f" * 61, annotations={"Example.org/Note": "a b"}
            )
        ],
        [store_manifest(securePort=443, sslCertificateRef="made-by-cert-manager")],
        [
            store_manifest(),
            BUCKETS,
            CLAIM,
            operator_config_map(ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS="bucketMaxSize"),
        ],
    ],
)
def test_it_is_valid(tmp_path, documents):
    done = run_validate(tmp_path, *documents)
    assert done.exit_code == 0, done.stderr


def test_settings_that_the_files_lack_may_allow_more(tmp_path):
    """Without the operator's ConfigMap in the files, a field that it may allow is no error."""
    done = run_validate(tmp_path, store_manifest(), BUCKETS, CLAIM)
    assert (done.exit_code, "is not allowed by default" in done.stderr) == (0, True), done.stderr
