"""Objects that Rook has stored, other than the CephCluster, are read without a warning."""

import pytest
import yaml

from orchestrator.kinds.table import CHILDREN
from orchestrator.model import manifest
from tests import rook_examples
from tests.fakes.bucket_claims import storage_class

CLUSTER = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephCluster",
    "metadata": {"name": "any", "namespace": "rook-ceph"},
    "spec": {"storage": {"useAllNodes": True}},
}


STORED_RESOURCES = [
    pytest.param(stored, id=stored["kind"]) for stored in rook_examples.STORED_CHILDREN
]
STORED_WITH_STATUS = [
    pytest.param(stored, id=stored["kind"])
    for stored in rook_examples.STORED_CHILDREN
    if "status" in stored
]


@pytest.mark.parametrize("raw", STORED_RESOURCES)
def test_rooks_manifest_gives_no_warning(raw):
    cluster = {**CLUSTER, "metadata": {"name": "any", "namespace": raw["metadata"]["namespace"]}}
    class_name = raw["spec"].get("storageClassName") if raw["kind"] == "ObjectBucketClaim" else None
    classes = [storage_class(metadata={"name": class_name})] if class_name else []
    text = yaml.safe_dump_all([cluster, raw, *classes])
    parsed = manifest.parse_manifest(text, source="f.yaml", kinds=CHILDREN)

    assert [child.key.name for child in parsed.children] == [raw["metadata"]["name"]]
    assert parsed.warnings == ()


@pytest.mark.parametrize("raw", STORED_WITH_STATUS)
def test_the_status_that_rook_writes_is_named_in_the_schema(raw):
    matching_kinds = [kind for kind in CHILDREN if kind.name == raw["kind"]]
    (kind,) = matching_kinds

    assert kind.status
    kind.status.model_validate(raw["status"], strict=False)


def test_some_were_found():
    assert STORED_RESOURCES
