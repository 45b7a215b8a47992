"""Test which Events are written when pools and other objects are reconciled.

`make_pool` returns a parsed resource. `objects_bound_by_rook` returns the objects of a bound bucket
claim by kind, and `store_on_fake_api` a store that reads them. `tell` writes an Event.
"""

from dataclasses import replace
from types import SimpleNamespace
from unittest import mock

import pytest

from orchestrator.controller.resources import (
    ceph_health,
    external_objects,
    object_passes,
    object_writer,
    outages,
)
from orchestrator.controller.resources.object_removals import Removals
from orchestrator.controller.resources.object_reports import Reporter
from orchestrator.controller.resources.object_work import ObjectWork, Planned
from orchestrator.controller.resources.object_writer import ObjectWriter
from orchestrator.kinds import states
from orchestrator.kinds.buckets import CLAIM
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.pools import BLOCK_POOL
from orchestrator.kinds.states import Phase, State
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan, Plan
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared import well_known
from orchestrator.stores.kubernetes.objects import ChildResource
from tests.fakes.bucket_claims import objects_bound_by_rook
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.facts import healthy_cluster
from tests.unit.kinds.test_states import make_pool
from tests.unit.stores.test_finder import store_on_fake_api

RAW = {"metadata": {"namespace": "rook-ceph", "name": "images"}}
NAME = 'CephBlockPool "rook-ceph/images"'
STAYS = (
    f"{NAME} will not be deleted until all dependents are removed: "
    "CephBlockPoolRadosNamespaces: [a]. Meanwhile it is neither changed nor repaired"
)


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        (object_writer.BEGUN, []),
        (
            outages.WAITING,
            [("Normal", "ReconcileRequeuing", f"{NAME} waits: the CephCluster is not ready yet")],
        ),
        (
            State(phase=Phase.READY),
            [("Normal", "ReconcileSucceeded", f"successfully configured {NAME}")],
        ),
        (
            states.deleting_state(BLOCK_POOL, make_pool("images")),
            [
                ("Normal", "Deleting", f"deleting {NAME}"),
                ("Normal", "ReconcileStarted", f"starting the deletion of {NAME}"),
            ],
        ),
        (
            states.blocked_by_dependents_state(
                BLOCK_POOL, make_pool("images"), {"CephBlockPoolRadosNamespaces": ["a"]}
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
    events, put_answers = [], [True, False]
    store = SimpleNamespace(write_status=lambda _found, _state: put_answers.pop(0))
    writer = ObjectWriter(objects=store, write_event=lambda _raw, *event: events.append(event))
    pool = ChildResource(kind=BLOCK_POOL, raw=RAW, child=make_pool("images"))
    writer.write_status(pool, state)
    writer.write_status(pool, state)  # the status is the same as before
    assert events == expected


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
    """`expected` says whether objects are still reconciled although Ceph reports HEALTH_ERR."""
    details = {code: {"severity": severity} for code, severity in checks.items()}
    status = {"ceph": {"health": "HEALTH_ERR", "details": details}}
    assert ceph_health.is_ceph_usable(status) is expected


def test_a_claim_that_an_external_cluster_keeps_is_not_released_in_silence():
    objects_by_kind, events = objects_bound_by_rook(), []
    objects_by_kind["ObjectBucketClaim"]["metadata"]["deletionTimestamp"] = "now"
    writer = ObjectWriter(
        objects=store_on_fake_api(objects_by_kind),
        write_event=lambda _raw, *event: events.append(event),
    )
    external_objects.reconcile_without_ceph(
        writer, make_ceph_cluster(), writer.objects.found(make_ceph_cluster())
    )
    assert [event[:2] for event in events] == [("Warning", "LeftInCeph")]
    assert objects_by_kind["ObjectBucketClaim"]["metadata"]["finalizers"] == []


def pool_with_status(phase, message="", *, observed=1, kind=BLOCK_POOL):
    ready = {"type": "Ready", "status": str(phase == "Ready"), "message": message}
    status = {"phase": phase, "observedGeneration": observed, "conditions": [ready]}
    raw = {"metadata": {**RAW["metadata"], "generation": 1}, "status": status}
    return ChildResource(kind=kind, raw=raw, child=make_pool("images"))


SHUT_DOWN = {"metadata": {"annotations": {well_known.SHUT_DOWN: "by anna"}}}
NO_ANSWER = {"status": {"ceph": {"health": "HEALTH_ERR", "details": {"error": {}}}}}
DELETED = {"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"}}
UNCHECKED = {"status": {}}
INVALID = {"spec": {"mon": {"count": "many"}}}


@pytest.mark.parametrize(
    ("cluster", "resource", "expected"),
    [
        (SHUT_DOWN, pool_with_status("Ready"), [outages.CLUSTER_SHUT_DOWN]),
        (SHUT_DOWN, pool_with_status("Failure", "closed by hand"), [outages.CLUSTER_SHUT_DOWN]),
        (NO_ANSWER, pool_with_status("Ready"), [outages.UNANSWERED]),
        (NO_ANSWER, pool_with_status("Ready", observed=0), [outages.UNANSWERED] * 2),
        (
            NO_ANSWER,
            pool_with_status("Progressing", "it is being configured"),
            [outages.UNANSWERED],
        ),
        (NO_ANSWER, pool_with_status("Failure", "its own mistake"), []),
        (NO_ANSWER, pool_with_status("Bound", kind=CLAIM), []),
        (UNCHECKED, pool_with_status("Ready"), []),
        (
            UNCHECKED,
            pool_with_status("Progressing", outages.UNANSWERED.message),
            [outages.WAITING],
        ),
        (DELETED, pool_with_status("Ready"), [outages.CLUSTER_DELETED]),
        (DELETED | NO_ANSWER, pool_with_status("Ready"), [outages.UNANSWERED]),
        (INVALID, pool_with_status("Ready"), [outages.CLUSTER_INVALID]),
        (INVALID, pool_with_status("Failure", "its own mistake"), []),
        (INVALID, pool_with_status("Ready", observed=0), [outages.CLUSTER_INVALID]),
    ],
)
def test_a_resource_says_when_its_cluster_holds_it_up(cluster, resource, expected):
    assert states_written_by_a_pass(cluster, resource) == expected


@pytest.mark.parametrize(
    ("phase", "message", "is_replaced"),
    [("Ready", "", True), ("Deleting", states.BEING_REMOVED, True), ("Deleting", STAYS, False)],
)
def test_a_deletion_says_that_it_waits_for_the_mons(phase, message, is_replaced):
    pool, writer = pool_with_status(phase, message), mock.Mock()
    pool.raw["metadata"] |= {"deletionTimestamp": "now", "finalizers": [BLOCK_POOL.finalizer]}

    managed = SimpleNamespace(unready_generations={})
    outages.report_outage(writer, managed, [pool], outages.UNANSWERED)

    waits = State(phase=Phase.DELETING, message=outages.UNANSWERED.message)
    assert [call.args[1] for call in writer.write_status.call_args_list] == [waits] * is_replaced


@pytest.mark.parametrize("needs_change", [True, False])
def test_during_health_err_a_resource_is_checked_but_not_changed(needs_change):
    pool = pool_with_status("Ready")
    change = Change(action=Action.CREATE, subject=Subject(Noun.POOL, "images"), reason="it is new")
    plan = Plan(resources={pool.child.key: ObjectPlan(changes=(change,) * needs_change)})
    planned = Planned(valid=[pool], removable=(), wanted=None, facts=mock.MagicMock(), plan=plan)
    full = {"status": {"ceph": {"health": "HEALTH_ERR", "details": {"OSD_FULL": {}}}}}

    with (
        mock.patch.object(ObjectWork, "gather_and_plan", return_value=planned),
        mock.patch.object(ObjectWork, "run_playbook") as run_playbook,
        mock.patch.object(Reporter, "write_statuses", return_value=set()) as write_statuses,
    ):
        states_written_by_a_pass(full, pool)

    (remaining,) = write_statuses.call_args.args[1].values()
    waits = "HEALTH_ERR for OSD_FULL; this waits: create pool images (it is new)"
    assert [why.message.endswith(waits) for why in remaining.blocked] == [True] * needs_change
    run_playbook.assert_not_called()


@pytest.mark.parametrize(("generation", "expected"), [(1, []), (2, [object_writer.BEGUN])])
def test_an_edit_ends_the_failure_of_the_former_spec(generation, expected):
    writer, managed = mock.MagicMock(), SimpleNamespace(unready_generations={})
    work = ObjectWork(writer=writer, removals=None, reporter=None, managed=managed, cluster=None)
    failed = pool_with_status("Failure", "its image cannot be pulled")
    edited = replace(failed, raw={**failed.raw, "metadata": {"generation": generation}})

    for resource in (failed, edited, edited):
        work.validate_and_add_finalizers([resource])

    assert [call.args[1] for call in writer.write_status.call_args_list] == expected


def test_a_store_whose_deletion_is_blocked_publishes_only_what_answers():
    child = Child(key=ObjectKey("CephObjectStore", "rook-ceph", "s3"), spec=ObjectStoreSpec())
    kind = next(kind for kind in CHILDREN if kind.name == child.key.kind)
    store = mock.Mock(**{"dependents.return_value": {"CephObjectStoreUsers": ["alice"]}})
    removals = Removals(writer=ObjectWriter(objects=store, write_event=mock.Mock()))

    assert not removals.without_dependents([ChildResource(kind=kind, raw=RAW, child=child)], [])
    removals.report_what_blocked_ones_serve(healthy_cluster())

    state = store.write_status.call_args.args[1]
    assert (state.phase, state.fields["info"], state.fields["replicas"]) == ("Deleting", {}, 0)


def test_a_second_status_of_one_pass_is_not_compared_with_the_one_that_was_read():
    store, pool = mock.Mock(), pool_with_status("Ready")
    writer = ObjectWriter(objects=store, write_event=mock.Mock())
    for state in (outages.WAITING, State(phase=Phase.READY)):
        writer.write_status(pool, state)
    assert [call.args[0].phase for call in store.write_status.call_args_list] == ["Ready", ""]


@pytest.mark.parametrize("cluster", [SHUT_DOWN, NO_ANSWER, UNCHECKED, DELETED, INVALID])
def test_replication_is_unknown_while_the_cluster_holds_its_resources_up(cluster):
    with mock.patch.object(object_passes, "write_replication") as write_replication:
        states_written_by_a_pass(cluster, pool_with_status("Ready"))
    assert [call.args[1] for call in write_replication.call_args_list] == [None]


@pytest.mark.parametrize(
    ("cluster", "why"),
    [
        (SHUT_DOWN, outages.CLUSTER_SHUT_DOWN),
        (NO_ANSWER, outages.UNANSWERED),
        (INVALID, outages.CLUSTER_INVALID),
        (DELETED, outages.CLUSTER_DELETED),
    ],
)
def test_an_edit_ends_an_old_failure_also_during_an_outage(cluster, why):
    pool = pool_with_status("Failure", "a mistake of the former spec")
    assert states_written_by_a_pass(cluster, pool, {pool.child.uid: 0}) == [why]


@pytest.mark.parametrize("cluster", [SHUT_DOWN, NO_ANSWER, INVALID, DELETED, {}])
def test_a_second_cluster_in_the_namespace_leaves_the_resources_alone(cluster):
    pool = pool_with_status("Ready", observed=0)
    assert states_written_by_a_pass(cluster, pool, is_surplus=True) == []


def test_during_health_err_a_deletion_names_that_and_not_an_earlier_blocker():
    pool = pool_with_status("Deleting", "it has images")
    pool.raw["metadata"] |= {"deletionTimestamp": "now", "finalizers": [BLOCK_POOL.finalizer]}
    ceph = {"health": "HEALTH_ERR", "details": {"OSD_FULL": {"severity": "HEALTH_ERR"}}}

    with mock.patch.object(Removals, "without_dependents", return_value=[pool]):
        (state,) = states_written_by_a_pass({"status": {"ceph": ceph}}, pool)

    assert state.message == ceph_health.describe_errors(["OSD_FULL"])


@pytest.mark.parametrize(
    ("is_admitted", "reported"), [(True, ["fails"]), (False, ["fails", "new"])]
)
def test_only_work_that_a_next_step_will_try_goes_without_a_status(is_admitted, reported):
    pools = [replace(pool_with_status("Ready"), child=make_pool(name)) for name in ("fails", "new")]
    changes = [
        Change(action=Action.CREATE, subject=Subject(Noun.POOL, pool.child.key.name), reason="new")
        for pool in pools
    ]
    plans = {
        pool.child.key: ObjectPlan(changes=(change,))
        for pool, change in zip(pools, changes, strict=True)
    }
    work = mock.MagicMock()
    work.reporter.write_statuses.return_value = {Phase.PROGRESSING}
    before, after = work.gather_and_plan.return_value, work.plan_again.return_value
    before.plan.first.changes = changes[:1]
    after.valid, after.plan.resources = pools, plans
    after.plan.changes = changes if is_admitted else changes[:1]

    with mock.patch.object(object_passes, "_validate", return_value=(work, pools)):
        object_passes._apply_and_remove(work, pools, (), 0)

    written = work.reporter.write_statuses.call_args.args[0]
    assert [pool.child.key.name for pool in written] == reported


def states_written_by_a_pass(cluster, resource, unready_generations=(), *, is_surplus=False):
    spec = {"cephVersion": {"image": "quay.io/ceph/ceph:v20"}, "dataDirHostPath": "/var/lib/rook"}
    raw = {"apiVersion": "ceph.rook.io/v1", "kind": "CephCluster", "spec": spec, **cluster}
    raw["metadata"] = {"namespace": "rook-ceph", "name": "c", "uid": "1", **raw.get("metadata", {})}
    store, managed = mock.MagicMock(), mock.MagicMock(uid="1")
    managed.unready_generations = dict(unready_generations)
    store.connection.get.return_value, store.found.return_value = raw, [resource]
    store.read_admin_resources.return_value = [resource]
    managed.source.as_planned, managed.statuses.get.return_value = dict, raw.get("status", {})

    with (
        mock.patch.object(Removals, "indirect_deletions") as deletions,
        mock.patch.object(object_passes, "is_surplus", return_value=is_surplus),
    ):
        deletions.deleted_on_purpose = deletions.adopt = list
        object_passes.ObjectPasses(objects=store, write_event=mock.Mock()).run(managed)

    return [call.args[1] for call in store.write_status.call_args_list]
