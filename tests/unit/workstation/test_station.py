"""A preview combines the resources in a manifest with the resources in Kubernetes."""

from dataclasses import replace
from unittest.mock import Mock

from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.spec.base import Section
from orchestrator.workstation import on_nodes
from orchestrator.workstation.on_nodes import KubernetesWorkstation
from tests.fakes.clusters import make_ceph_cluster


def test_a_resource_from_the_manifest_keeps_its_stored_key_generation():
    edited = Child(key=ObjectKey("CephClient", "rook-ceph", "app"), spec=Section(), source="file")
    stored = replace(edited, source="server", cephx_status={"keyGeneration": 2})

    (merged,) = on_nodes._merged_children_lister(lambda _: (stored,), (edited,))(
        make_ceph_cluster()
    )

    assert (merged.source, merged.cephx_status) == ("file", {"keyGeneration": 2})


def test_a_run_repeats_its_pass_until_the_daemons_of_a_resource_serve():
    run = Mock()
    run.interruption.event.is_set.return_value = False
    # Each pass returns the seconds until the next one is due.
    run.object_passes.run.side_effect = [1.0, 10.0, 600.0]  # a second daemon is due, starts, serves
    phases = ("Ready", "Progressing", "Ready")
    run.object_passes.objects.found.side_effect = [
        [Mock(phase=phase, ready=phase == "Ready")] for phase in phases
    ]

    assert KubernetesWorkstation._reconcile_children(run, 600) == ()
    assert run.object_passes.run.call_count == 3
