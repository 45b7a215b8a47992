"""Missing fields and impossible resources give clear errors, for every kind.

`parse_one` returns the resource and then its errors. `kind.name_in_ceph(resource)` is its name in
Ceph.
"""

import json

import pytest

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import SpecError, children, parse_manifest
from orchestrator.model.platform import Platform
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.filesystems.test_filesystem_planning import (
    FILESYSTEM_SPEC,
    facts_with_filesystem,
    metadata_server_fields,
)

KINDS = {kind.name: kind for kind in CHILDREN}
REQUIRED = {
    "CephBlockPool": "says neither how many replicas",
    "CephBlockPoolRadosNamespace": "spec.blockPoolName",
    "CephClient": "spec.caps",
    "CephFilesystem": "spec.metadataServer",
    "CephFilesystemSubVolumeGroup": "spec.filesystemName",
    "CephObjectStore": "spec.gateway.port",
}
ONE_IN_A_CLUSTER = ("CephRBDMirror", "CephFilesystemMirror")


def resource_manifest(kind, **fields):
    """Return the manifest of a resource named `x`, with these top-level fields."""
    meta = {"name": "x", "namespace": "rook-ceph", "generation": 1}
    version = KINDS[kind].api_version if kind in KINDS else "ceph.rook.io/v1"
    return {"apiVersion": version, "kind": kind, "metadata": meta, **fields}


def parse_resource(kind, platform=Platform.HOSTS, **fields):
    """Parse a manifest with a CephCluster and one resource of this kind."""
    kubernetes_spec = {"cephVersion": {"image": "ceph:v20"}, "dataDirHostPath": "/var/lib/rook"}
    ceph_cluster = resource_manifest(
        "CephCluster", spec=kubernetes_spec if platform is Platform.KUBERNETES else {}
    )
    text = f"{json.dumps(ceph_cluster)}\n---\n{json.dumps(resource_manifest(kind, **fields))}"
    return parse_manifest(text, source="f", platform=platform, kinds=CHILDREN)


def resource_errors(kind, **fields):
    """Return the errors in such a manifest as texts."""
    try:
        parse_resource(kind, **fields)
    except SpecError as error:
        return [str(problem) for problem in error.problems]
    return []


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("fields", [{}, {"spec": None}, {"spec": []}, {"spec": "text"}])
def test_an_object_without_a_spec_is_refused(kind, fields):
    if KINDS[kind].needs_spec or fields.get("spec") is not None:
        assert "spec" in "".join(resource_errors(kind, **fields))
    else:
        assert resource_errors(kind, **fields) == []


@pytest.mark.parametrize("kind", KINDS)
def test_an_empty_spec_names_what_is_required(kind):
    assert REQUIRED.get(kind, "") in "".join(resource_errors(kind, spec={}))


@pytest.mark.parametrize("kind", KINDS.values(), ids=list(KINDS))
def test_deleting_an_object_with_an_empty_spec_removes_nothing_else(kind):
    raw = resource_manifest(kind.name, spec={})
    child = children.parse_one(children.from_api_object(raw, kind), make_ceph_cluster())[0]
    assert "x" in kind.name_in_ceph(child) or kind.name in ONE_IN_A_CLUSTER
    assert kind.remove(child, facts_with_filesystem()).changes == ()


def test_a_wrong_required_field_is_one_error_and_the_valid_fields_stay():
    spec = {
        **FILESYSTEM_SPEC,
        **metadata_server_fields(activeCount=0),
        "preserveFilesystemOnDelete": True,
    }
    api_document = children.from_api_object(
        resource_manifest("CephFilesystem", spec=spec), KINDS["CephFilesystem"]
    )
    child, (problem,), *_ = children.parse_one(api_document, make_ceph_cluster())
    assert "spec.metadataServer.activeCount" in str(problem)
    assert child.spec.preserve_filesystem_on_delete


@pytest.mark.parametrize(
    ("resources", "texts"),
    [
        ({"limits": {"memory": "1Mi"}}, ["is less than"]),
        ({"limits": {"cpu": "1"}, "requests": {"cpu": "2"}}, ["is below the request"]),
        ({"limits": {"memory": "1024Mi"}, "requests": {"memory": "1Gi"}}, []),
    ],
)
def test_resources_with_which_a_daemon_cannot_run_are_refused(resources, texts):
    for messages in (
        resource_errors(
            "CephFilesystem",
            spec={**FILESYSTEM_SPEC, **metadata_server_fields(resources=resources)},
        ),
        resource_errors("CephObjectStore", spec={"gateway": {"port": 80, "resources": resources}}),
    ):
        assert all(text in message for text, message in zip(texts, messages, strict=True))
