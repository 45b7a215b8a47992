"""A preview combines the resources in a manifest with the resources in Kubernetes."""

from dataclasses import replace

from orchestrator import station
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.spec.base import Section
from tests.fakes.clusters import cluster


def test_a_resource_from_the_manifest_keeps_its_stored_key_generation():
    edited = Child(key=ObjectKey("CephClient", "rook-ceph", "app"), spec=Section(), source="file")
    stored = replace(edited, source="server", cephx_status={"keyGeneration": 2})

    (merged,) = station._merged_children_lister(lambda _: (stored,), (edited,))(cluster())

    assert (merged.source, merged.cephx_status) == ("file", {"keyGeneration": 2})
