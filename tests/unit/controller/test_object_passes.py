"""Test which Events are written when pools and other objects are reconciled."""

from types import SimpleNamespace

import pytest

from orchestrator.controller.resources import (
    ceph_health,
    external_objects,
    object_passes,
    object_writer,
)
from orchestrator.controller.resources.object_writer import ObjectWriter
from orchestrator.kinds import states
from orchestrator.kinds.pools import BLOCK_POOL
from orchestrator.kinds.states import Phase, State
from orchestrator.stores.kubernetes.objects import ChildResource
from tests.fakes.bucket_claims import bound_by_rook
from tests.fakes.clusters import cluster
from tests.unit.kinds.test_states import child
from tests.unit.stores.test_finder import store_of

RAW = {"metadata": {"namespace": "rook-ceph", "name": "images"}}
NAME = 'CephBlockPool "rook-ceph/images"'
STAYS = (
    f"{NAME} will not be deleted until all dependents are removed: "
    "CephBlockPoolRadosNamespaces: [a]"
)


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        (object_writer.BEGUN, []),
        (
            object_passes.WAITING,
            [("Normal", "ReconcileRequeuing", f"{NAME} waits: the CephCluster is not ready yet")],
        ),
        (
            State(phase=Phase.READY),
            [("Normal", "ReconcileSucceeded", f"successfully configured {NAME}")],
        ),
        (
            states.deleting_state(BLOCK_POOL, child("images")),
            [
                ("Normal", "Deleting", f"deleting {NAME}"),
                ("Normal", "ReconcileStarted", f"starting the deletion of {NAME}"),
            ],
        ),
        (
            states.blocked_by_dependents_state(
                BLOCK_POOL, child("images"), {"CephBlockPoolRadosNamespaces": ["a"]}
            ),
            [
                (
                    "Warning",
                    "ReconcileFailed",
                    f"failed to reconcile {NAME}. {STAYS}",
                )
            ],
        ),
    ],
)
def test_each_new_state_has_its_event(state, expected):
    told, changed = [], [True, False]
    store = SimpleNamespace(put=lambda _found, _state: changed.pop(0))
    writer = ObjectWriter(objects=store, tell=lambda _raw, *event: told.append(event))
    found = ChildResource(kind=BLOCK_POOL, raw=RAW, child=child("images"))
    writer.write_status(found, state)
    writer.write_status(found, state)  # the status is the same as before
    assert told == expected


@pytest.mark.parametrize(
    ("checks", "expected"),
    [
        ({"MDS_ALL_DOWN": "HEALTH_ERR", "FS_DEGRADED": "HEALTH_WARN"}, True),
        ({"MDS_DAMAGE": "HEALTH_ERR", "OSD_DOWN": "HEALTH_WARN"}, True),
        ({"MDS_ALL_DOWN": "HEALTH_ERR", "OSD_FULL": "HEALTH_ERR"}, False),
        ({"error": "Urgent"}, False),
        ({}, False),
    ],
)
def test_only_errors_of_the_whole_cluster_stop_all_objects(checks, expected):
    details = {code: {"severity": severity} for code, severity in checks.items()}
    status = {"ceph": {"health": "HEALTH_ERR", "details": details}}
    assert ceph_health.is_ceph_usable(status) is expected


def test_a_claim_that_an_external_cluster_keeps_is_not_released_in_silence():
    given, told = bound_by_rook(), []
    given["ObjectBucketClaim"]["metadata"]["deletionTimestamp"] = "now"
    writer = ObjectWriter(objects=store_of(given), tell=lambda _raw, *event: told.append(event))
    external_objects.reconcile_without_ceph(writer, cluster(), writer.objects.found(cluster()))
    assert [event[:2] for event in told] == [("Warning", "LeftInCeph")]
    assert given["ObjectBucketClaim"]["metadata"]["finalizers"] == []
