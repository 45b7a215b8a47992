"""Runs one reconcile pass over the child resources of a CephCluster, such as CephBlockPools.

This pass never waits for the pass over the CephCluster itself, which may take hours while OSDs
restart. An error of a resource is reported only in the status of that resource.
"""

import random
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, Self, TypeVar

from orchestrator.ansible.arguments import variables
from orchestrator.console.progress import ProgressView
from orchestrator.controller.affected_claims import Claims
from orchestrator.controller.announcements import Tell, announce
from orchestrator.controller.indirect_deletions import IndirectDeletions
from orchestrator.controller.logs import log
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.next_pass import RESYNC_SECONDS
from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.tenant_reads import Read
from orchestrator.controller.tokens import CanceledError
from orchestrator.kinds import all_resources as beside
from orchestrator.kinds import dependents, replicated, states, upgrading
from orchestrator.kinds.buckets import CLAIM
from orchestrator.kinds.object_stores import external
from orchestrator.kinds.states import Phase, State
from orchestrator.model import defects, phases
from orchestrator.model.applications import losses
from orchestrator.model.applications.replication import Replication
from orchestrator.model.daemons import key_generations, overview
from orchestrator.model.derived import grouped
from orchestrator.model.facts import USUAL_QUERY, Facts, FactsQuery
from orchestrator.model.formats.raw import text_at
from orchestrator.model.formats.times import timestamp
from orchestrator.model.manifest import SpecError, parse_object
from orchestrator.model.names import Fsid, ObjectKey
from orchestrator.model.objects import Objects
from orchestrator.model.outcome import Failure, Outcome, causes_of
from orchestrator.model.plan import ObjectPlan, ObjectStep, Plan, Step
from orchestrator.model.spec import CephCluster
from orchestrator.model.subjects import Subject
from orchestrator.planning.keys import members
from orchestrator.planning.moves import consequences
from orchestrator.reconcile import planner
from orchestrator.reconcile.forecast_answers import with_forecast
from orchestrator.reconcile.one_round import Result
from orchestrator.reconcile.planner import Memory
from orchestrator.shared.stored import RGW_ADMIN_USER
from orchestrator.stores import SilentError, StoreError
from orchestrator.stores.kubernetes import client_profiles, objects
from orchestrator.stores.kubernetes.client_profiles import LEAVING, UNSERVED
from orchestrator.stores.kubernetes.clusters import key_of, uid_of
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, SECRET, Object
from orchestrator.stores.kubernetes.events import NORMAL, WARNING
from orchestrator.stores.kubernetes.objects import OF_TENANTS, Found

WAITING_SECONDS = 10.0
"""The retry interval for child resources while the CephCluster is not ready, as in Rook."""

UNWRITTEN_SECONDS = 30.0
"""The retry interval after the API server has refused a write to one resource."""

REFUSAL_SECONDS = 10.0
"""The least time that a pass spends on the status of oversized resources, if they need it."""

NEXT_PART_SECONDS = 1.0
"""The pause between two stages of an upgrade, such as the MDS stage and the gateway stage."""

USABLE = frozenset({"HEALTH_OK", "HEALTH_WARN"})
HARMLESS = frozenset(
    {
        "MGR_MODULE_ERROR",
        "AUTH_INSECURE_SERVICE_KEY_TYPE",
        "AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE",
        "AUTH_INSECURE_SERVICE_TICKETS",
    }
)
"""Ceph health checks that do not delay the creation of pools.

Normally, pools and other child resources wait while Ceph reports HEALTH_ERR. The checks
in this list are an exception, as in Rook.
"""

OF_FILESYSTEMS = ("MDS_", "FS_")
"""The prefixes of health checks that concern only one filesystem, such as MDS_ALL_DOWN.

Pools and other child resources are still reconciled while these checks fail.
"""

Value = TypeVar("Value")

Profiles = Mapping[str, Object] | None
"""All ClientProfiles by name, or None if that kind is not installed in the API server."""

WAITING = State(phase=Phase.PROGRESSING, message="the CephCluster is not ready yet")
BEGUN = State(phase=Phase.PROGRESSING, message="it is being configured")
NOT_EXTERNAL = State(
    phase=Phase.FAILURE,
    message="an external cluster serves only users and OBCs, and these need a store with "
    "externalRgwEndpoints and the Secret rgw-admin-ops-user",
)
UNREMOVED = (
    "its S3 user stays in the external cluster, and the keys stay valid: the store or the Secret "
    "rgw-admin-ops-user is gone. Remove the user there with `radosgw-admin user rm`"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectPasses:
    """Reconciles child resources, such as CephBlockPools.

    - `patience`: the seconds that a pass waits for the tenants' resources; None has no limit
    - `unlisted`: why this pass does not know the tenants' resources; empty if it knows them
    """

    objects: objects.Objects
    tell: Tell
    view: ProgressView | None = None  # of the command line
    patience: float | None = None
    unlisted: str = ""
    unwritten: set[ObjectKey] = field(default_factory=set)
    oversized: list[Found] = field(default_factory=list)
    query: FactsQuery = USUAL_QUERY

    def run(self, managed: ManagedCluster, claims: Claims = None) -> float | None:
        """Reconcile the child resources once. Ready claims that `claims` lacks may be left out.

        Returns the seconds until the next reconcile pass, or None after a failure. Raises
        CanceledError, StoreError or OSError. Any other exception is a bug.
        """
        this_pass, began = replace(self, unwritten=set(), oversized=[]), time.monotonic()
        again = this_pass._run(managed, claims)  # noqa: SLF001 - a copy of itself
        this_pass._refuse_oversized(max(REFUSAL_SECONDS, time.monotonic() - began))  # noqa: SLF001
        if again and managed.tenant_reads.is_behind:  # the changes since then have woken nobody
            return min(again, WAITING_SECONDS)
        return min(again, UNWRITTEN_SECONDS) if again and this_pass.unwritten else again

    def _refuse_oversized(self, seconds: float) -> None:
        """Write their status last and for a limited time: each write can take the server seconds.

        The order is random, because a write may fail in every pass.
        """
        until = time.monotonic() + seconds
        for resource in random.sample(self.oversized, len(self.oversized)):
            if time.monotonic() < until:
                self._write_status(resource, State(phase=Phase.FAILURE, message=resource.problems))
            else:
                self.unwritten.add(resource.child.key)

    def _run(self, managed: ManagedCluster, claims: Claims) -> float | None:
        raw = self.objects.connection.get(CEPH_CLUSTER, managed.key.namespace, managed.key.name)
        if raw is None or uid_of(raw) != managed.uid:
            return RESYNC_SECONDS
        if cluster_view(raw).skipped:
            return WAITING_SECONDS  # nothing wakes this thread when the label goes
        try:
            source = f"CephCluster {managed.key}"
            cluster = parse_object(managed.source.counts_as(raw), source=source).cluster
        except SpecError:  # the pass over the CephCluster reports this error
            return WAITING_SECONDS
        usable, is_external = is_ceph_usable(raw.get("status") or {}), cluster.spec.external.enable
        if not is_external and (some := self._read_some(managed, cluster, claims)):
            read = tuple(str(key_of(one.raw)) for one in some if one.kind is CLAIM)
            narrow = replace(self, query=FactsQuery(only_claims=read))
            return narrow._reconcile_children(managed, cluster, some, usable=usable)  # noqa: SLF001
        this_pass, every = self._read_all(managed, cluster)
        if is_external:
            return this_pass._reconcile_external(managed, cluster, every)  # noqa: SLF001
        return this_pass._reconcile_children(managed, cluster, every, usable=usable)  # noqa: SLF001

    def _read_some(
        self, managed: ManagedCluster, cluster: CephCluster, claims: Claims
    ) -> Sequence[Found] | None:
        """Return the resources without most claims, or None if the pass must read all."""
        if claims is not None and not managed.tenant_reads.is_behind:
            with suppress(StoreError):
                read = Read(partial(self.objects.found_with_claims, cluster, claims))
                return read.result(self.patience)
        return None

    def _read_all(
        self, managed: ManagedCluster, cluster: CephCluster
    ) -> tuple[Self, Sequence[Found]]:
        """Return the pass and all resources. If the tenants' cannot be listed, the pass says so."""
        list_tenants = partial(self.objects.list_tenants, cluster.key.namespace)
        try:
            listed = managed.tenant_reads.take(list_tenants, self.patience)
        except StoreError as error:
            log.warning("the pass goes on without the objects of tenants", why=str(error))
            others = self.objects.found(cluster, {kind.name: () for kind in OF_TENANTS})
            return replace(self, unlisted=str(error)), others
        return self, self.objects.found(cluster, listed)

    def _reconcile_external(
        self, managed: ManagedCluster, cluster: CephCluster, found: Sequence[Found]
    ) -> float | None:
        """Reconcile the child resources of an external cluster. Its mons are never changed.

        - A RADOS namespace or subvolume group gets a ClientProfile for the CSI drivers.
        - An object store gets its endpoints in its status. With the keys of its admin API, its
          users and claims are served like any others.

        The namespace, group or store must already exist in Ceph. Returns the seconds until the
        next reconcile pass.
        """
        profiles = self._profiles(found)
        stores = [one for one in found if _is_external(one)]
        login = stores and self.objects.connection.get(
            SECRET, cluster.key.namespace, RGW_ADMIN_USER
        )
        served = (
            [*stores, *(one for one in found if one.kind.name in external.SERVED)] if login else []
        )
        keys = {one.child.key for one in served}
        for resource in found:
            if resource.child.key not in keys:
                self._alone(resource, partial(self._serve_without_ceph, resource, profiles))
        return (
            self._reconcile_children(managed, cluster, served, usable=True)
            if served
            else RESYNC_SECONDS
        )

    def _serve_without_ceph(self, resource: Found, profiles: Profiles) -> None:
        kind = resource.kind
        is_served = kind.profile is not None or _is_external(resource)
        if not (is_served or kind.cluster_namespace) or cluster_view(resource.raw).skipped:
            return
        if resource.deleting:
            if self._indirect.aimed([resource]):
                if resource.held and kind.name in external.SERVED:
                    self.tell(resource.raw, WARNING, "LeftInCeph", UNREMOVED)
                self._release(resource)
        elif not is_served:
            self._write_status(resource, NOT_EXTERNAL)
        elif self._validate(resource) and self._add_finalizer(resource):
            fields = states.status_fields(kind, resource.child, Facts(hosts={}))
            state = State(phase=Phase.READY, fields=fields)
            self._write_profile_and_status(resource, profiles, state)

    def _reconcile_children(
        self, managed: ManagedCluster, cluster: CephCluster, every: Sequence[Found], *, usable: bool
    ) -> float | None:
        """Reconcile the cluster's child resources, such as pools.

        During cluster deletion, only removals are done. If Ceph is not ready (`usable=False`), the
        resources wait. Returns the seconds until the next pass, or None after a failure.
        """
        found = [one for one in every if not cluster_view(one.raw).skipped]
        staying = [one for one in found if not one.deleting and not cluster.deleting]
        leaving = [one for one in found if one.deleting and one.held and one.kind.remove]
        leaving = self._indirect.aimed(leaving)
        staying = self._indirect.adopt(staying)
        going = {one.child.key for one in leaving}
        keepers = [
            one for one in every if one.child.key not in going and (one.held or not one.deleting)
        ]
        leaving = [
            one
            for one in leaving
            if self._alone(one, partial(self._release_if_shared, one, keepers)) is False
        ]
        if not (staying and usable):
            _write_replication(managed, None if staying else ())
        if cluster.deleting and cluster.spec.cleanup_policy.confirmation:
            for one in leaving:  # all data of the cluster will be destroyed
                self._release(one)
        elif (staying or leaving) and usable:
            free = [x for x in leaving if self._alone(x, partial(self._is_free, x, every))]
            return self._apply_and_remove(managed, cluster, staying, free, len(leaving))
        elif staying or leaving:
            for one in staying:
                if not one.phase:
                    self._write_status(one, WAITING)
            return WAITING_SECONDS
        return RESYNC_SECONDS

    def _apply_and_remove(
        self,
        managed: ManagedCluster,
        cluster: CephCluster,
        to_apply: Sequence[Found],
        free: Sequence[Found],
        deleted: int,
    ) -> float | None:
        """Create, update and remove child resources in Ceph, then write the status of each.

        One playbook run makes all changes.

        - `deleted`: the number of resources that users have deleted
        - `free`: the deleted resources that can be removed, because nothing depends on them

        Returns the seconds until the next reconcile pass, or None after a failure.
        """
        valid = [one for one in to_apply if self._validate(one) and self._add_finalizer(one)]
        valid = self._without_culprits(
            valid, cluster, lambda some: beside.secret_names(some.children)
        )
        if not free and not valid:
            return WAITING_SECONDS if deleted else RESYNC_SECONDS
        for one in free:
            if one.phase != Phase.DELETING:
                self._write_status(one, states.deleting_state(one.kind, one.child))
        managed.child_runner.inner.use_secrets(beside.secret_names(tuple(x.child for x in valid)))
        seen = managed.child_runner.facts(self.query)
        valid = self._without_culprits(valid, cluster, partial(_summarize, seen))
        wanted = Objects(cluster=cluster, children=tuple(one.child for one in valid))
        facts = upgrading.mark_daemons(wanted, seen)
        _write_replication(managed, replicated.collect(wanted, facts))
        free = self._indirect.aimed(free)  # the look has taken a while
        plan, free = self._plan_what_may_go(managed, wanted, free, seen)
        if plan.admin_host is None:
            return WAITING_SECONDS
        failures: tuple[Failure, ...] = ()
        untried: set[ObjectKey] = set()
        own = plan.resources
        self._show(managed, wanted, facts, plan)
        self._announce(managed, valid, wanted, facts, plan)
        if step := plan.first:
            if self.view:
                self.view.on_step(plan, step)
            self._warn_of_risks(managed, step)
            self._warn_of_losses(valid, own)
            fsid, before = step.fsid or Fsid(""), facts.upgrade
            outcome = managed.child_runner.apply(variables.for_step(step, facts, fsid))
            failures = outcome.failures
            seen = managed.child_runner.facts(self.query)
            facts = upgrading.mark_daemons(wanted, seen)
            changed = [*(one for one in valid if own[one.child.key].changes), *free]
            valid, free = self._with_fresh_context(cluster, changed, valid, free)
            wanted = replace(wanted, children=tuple(one.child for one in valid))
            plan = self._plan(managed, wanted, free, seen)
            if plan.admin_host is None:
                return WAITING_SECONDS
            own, due = plan.resources, plan.first
            self._show(managed, wanted, facts, plan, ran=(step, outcome))
            self._announce(managed, valid, wanted, facts, plan)
            upgraded = before and before != facts.upgrade
            tried = {change.subject for change in step.changes}
            if not failures and (upgraded or _is_new_work(due, tried)):
                self._release_removed(free, facts)
                return NEXT_PART_SECONDS  # the work that is due now is new, and has not failed
            untried = {key for key, left in own.items() if _is_new_work(left, tried)}
        tried_resources = [one for one in valid if one.child.key not in untried]
        phases = self._report(tried_resources, own, facts, failures)
        gone = [self._alone(x, partial(self._release_if_removed, x, facts, failures)) for x in free]
        # No event tells that a pool has its first OSD, or that a rotation has ended.
        waits = Phase.PROGRESSING in phases or key_generations.is_rotating(
            facts, *members.OF_RESOURCES
        )
        if untried or waits:
            return NEXT_PART_SECONDS if untried else WAITING_SECONDS
        polls = [self._alone(x, partial(x.kind.poll_seconds, x.child)) for x in (*valid, *free)]
        again = min((seconds or RESYNC_SECONDS for seconds in polls), default=RESYNC_SECONDS)
        return again if phases <= {Phase.READY} and gone == [True] * deleted else None

    def _report(
        self,
        resources: Sequence[Found],
        own: Mapping[ObjectKey, ObjectPlan],
        facts: Facts,
        failures: Sequence[Failure],
    ) -> set[Phase | None]:
        """Write the status of each resource, and return their phases. None stands for an error."""
        profiles, visible = self._profiles(resources), states.told_to_owners(failures, own.values())

        def report(resource: Found) -> Phase:
            left = own[resource.child.key]
            state = states.compute_after_run(resource.kind, resource.child, left, facts, visible)
            return self._write_profile_and_status(resource, profiles, state)

        awaited_first = sorted(resources, key=lambda resource: resource.ready)
        return {self._alone(resource, partial(report, resource)) for resource in awaited_first}

    def _plan_what_may_go(
        self, managed: ManagedCluster, wanted: Objects, deleted: Sequence[Found], facts: Facts
    ) -> tuple[Plan, Sequence[Found]]:
        """Return the plan, and the deleted resources that have passed their checks."""
        plan = self._plan(managed, wanted, deleted, facts)
        free = [
            x
            for x in deleted
            if plan.admin_host and self._alone(x, partial(self._may_go, managed, plan, x, facts))
        ]
        return plan if len(free) == len(deleted) else self._plan(managed, wanted, free, facts), free

    def _plan(
        self, managed: ManagedCluster, wanted: Objects, deleted: Sequence[Found], facts: Facts
    ) -> Plan:
        """Ask Ceph for a forecast if the plan moves data."""
        memory = Memory(mode=planner.Resources(tuple(one.child for one in deleted)))
        plan = planner.plan(wanted, facts, memory)
        if not plan.edits:
            return plan
        told = managed.child_runner.facts(
            replace(self.query, placement_question=consequences.question(plan))
        )
        return planner.plan(wanted, with_forecast(facts, plan.edits, told.cluster), memory)

    def _show(
        self,
        managed: ManagedCluster,
        wanted: Objects,
        facts: Facts,
        plan: Plan,
        *,
        ran: tuple[Step, Outcome] | None = None,
    ) -> None:
        """Tell the CephCluster's status and the command line what a look has found."""
        counts, stamp = overview.wanted_by_resources(wanted), timestamp(managed.world.now())

        def counted(old: dict[str, Any]) -> dict[str, Any]:
            new = overview.with_counts(old, facts, counts, stamp)
            return old if overview.numbers(new) == overview.numbers(old) else new

        managed.statuses.change(managed.key, counted)
        if self.view:
            step, outcome = ran or (None, None)
            self.view.on_result(Result(plan=plan, facts=facts, step=step, outcome=outcome))

    def _may_go(self, managed: ManagedCluster, known: Plan, resource: Found, facts: Facts) -> bool:
        """Run the checks of a deleted resource, and warn of what it will leave in Ceph.

        The checks get a run of their own, so that its result says something about this resource.
        """
        remove = resource.kind.remove
        plan = remove(resource.child, facts) if remove else ObjectPlan()
        if plan.checks and known.admin_host:
            step = ObjectStep(
                phase=phases.Phase.RESOURCES,
                changes=(),
                fsid=known.fsid,
                mons=known.mons,
                admin_host=known.admin_host,
                roles=plan.checks,
            )
            outcome = managed.child_runner.apply(
                variables.for_step(step, facts, step.fsid or Fsid("")), check=True
            )
            if not outcome.ok:
                held = states.held_state(
                    resource.kind, causes_of(outcome.failures), outcome.failures
                )
                self._write_status(resource, held)
                return False
        affected = dependents.notices(resource.kind, resource.child, facts) if plan.changes else ()
        for notice in (*plan.notices, *affected):
            self.tell(resource.raw, WARNING, notice.code, notice.message)
        return True

    def _announce(
        self,
        managed: ManagedCluster,
        resources: Sequence[Found],
        wanted: Objects,
        facts: Facts,
        plan: Plan,
    ) -> None:
        """Write the plan's notes as Events."""
        stuck = grouped(replicated.notices(wanted, facts), lambda notice: notice.object)
        for resource in resources:
            key = resource.child.key
            announce(self.tell, resource.raw, (*plan.resources[key].notices, *stuck.get(key, ())))
        shared = (x for x in plan.notices if x.code == "TooManyPlacementGroups" and not x.object)
        announce(self.tell, managed.source.latest, shared)

    def _warn_of_risks(self, managed: ManagedCluster, step: Step) -> None:
        key = managed.key
        text = "; ".join(change.warning for change in step.changes if change.risk)
        if text and (raw := self.objects.connection.get(CEPH_CLUSTER, key.namespace, key.name)):
            self.tell(raw, WARNING, "LessSafe", text)

    def _warn_of_losses(self, valid: Sequence[Found], own: Mapping[ObjectKey, ObjectPlan]) -> None:
        for resource in valid:
            for notice in losses.notices(losses.planned(own[resource.child.key].changes)):
                self.tell(resource.raw, WARNING, notice.code, notice.message)

    def _release_removed(self, resources: Sequence[Found], facts: Facts) -> None:
        """Release them now: a later pass could not tell them from what was never ours."""

        def release(resource: Found) -> None:
            if states.state_after_removal(resource.kind, resource.child, facts, ()) is None:
                self._release(resource)

        for resource in resources:
            self._alone(resource, partial(release, resource))

    def _with_fresh_context(
        self, cluster: CephCluster, changed: Sequence[Found], *groups: Sequence[Found]
    ) -> list[list[Found]]:
        """Reload the changed resources that need data from other Kubernetes objects.

        For example, a bucket claim needs data from its Secret. The playbook may have changed
        that Secret. Such data is stored in the resource's `context`.
        """
        found = self.objects.read_again(cluster, [one for one in changed if one.kind.context])
        fresh = {one.child.uid: one for one in found if one.kind.context}
        return [[_fresh_or_same(one, fresh) for one in group] for group in groups]

    @property
    def _indirect(self) -> IndirectDeletions:
        return IndirectDeletions(
            objects=self.objects,
            try_write=self._try_write,
            write_status=self._write_status,
            alone=self._alone,
            retry=self.unwritten,
        )

    def _release_if_shared(self, resource: Found, keepers: Sequence[Found]) -> bool:
        """Remove the finalizer of a deleted resource if the resource has a duplicate.

        For example, two CephBlockPools describe one pool, and a user deletes one of the two.
        The pool must stay in Ceph for the other CephBlockPool. Returns whether there is a
        duplicate.
        """
        shared = not resource.is_unknown and any(
            other.kind is resource.kind and _may_be_the_same(resource, other) for other in keepers
        )
        if shared:
            self._release(resource)
        return shared

    def _is_free(self, resource: Found, every: Sequence[Found]) -> bool:
        """Return whether a deleted resource may be removed. If not, its status says why."""
        if resource.is_unknown:  # a guess could remove another's pool or bucket
            self._write_status(resource, State(phase=Phase.DELETING, message=resource.problems))
            return False
        if self.unlisted and any(kind.name in resource.kind.needed_by for kind in OF_TENANTS):
            text = f"it waits until the objects that may depend on it are known: {self.unlisted}"
            self._write_status(resource, State(phase=Phase.DELETING, message=text))
            return False
        blocking = self.objects.dependents(resource, every)
        if blocking:
            self._write_status(
                resource,
                states.blocked_by_dependents_state(resource.kind, resource.child, blocking),
            )
        return not blocking

    def _validate(self, resource: Found) -> bool:
        """Return True if the resource is valid. Otherwise write the problems to its status."""
        if resource.lacks_context:
            self.unwritten.add(resource.child.key)  # no watch tells when the Secret can be read
        if resource.is_oversized:
            self.oversized.append(resource)
        elif resource.problems:
            self._write_status(resource, State(phase=Phase.FAILURE, message=resource.problems))
        return not resource.problems

    def _add_finalizer(self, resource: Found) -> bool:
        """Add the finalizer to a resource, before anything is created for it in Ceph.

        Returns False if the resource was deleted or edited in the meantime. That change triggers
        another pass.
        """
        needed = resource.kind.remove and resource.kind.has_finalizer
        held = self._try_write(resource, self.objects.hold) if needed else True
        if held and not resource.phase:
            self._write_status(resource, BEGUN)
        return held

    def _write_profile_and_status(
        self, resource: Found, profiles: Profiles, computed_state: State
    ) -> Phase:
        state = self._ensure_client_profile(resource, profiles, computed_state)
        self._write_status(resource, state)
        return state.phase

    def _profiles(self, resources: Sequence[Found]) -> Profiles:
        """List all ClientProfiles. Ask the API server only if some resource needs a profile."""
        namespaces = [one.child.key.namespace for one in resources if one.kind.profile]
        try:
            return self.objects.profiles.held(namespaces[0]) if namespaces else {}
        except StoreError:
            return {}  # each resource then reports the error in its own status

    def _ensure_client_profile(self, resource: Found, profiles: Profiles, state: State) -> State:
        """Create or update the ClientProfile of a resource, if its kind needs a profile.

        Returns the resource's state, with a message added if CSI drivers cannot use the resource.
        """
        if resource.kind.profile is None or state.phase is not Phase.READY:
            return state
        wanted, namespace = resource.kind.profile(resource.child), resource.child.key.namespace
        if profiles and client_profiles.is_up_to_date(profiles, namespace, wanted):
            return state
        try:
            unserved = profiles is None
            told = UNSERVED if unserved else self.objects.profiles.keep(namespace, wanted)
        except StoreError as error:
            return replace(state, phase=Phase.FAILURE, message=str(error))
        phase = Phase.PROGRESSING if told == LEAVING else state.phase
        text = "; ".join(part for part in (state.message, told) if part)
        return replace(state, phase=phase, message=text)

    def _release_if_removed(
        self, resource: Found, facts: Facts, failures: Sequence[Failure]
    ) -> bool:
        """Remove the finalizer of a deleted resource if its removal from Ceph is complete.

        Returns whether the finalizer was removed.
        """
        state = states.state_after_removal(resource.kind, resource.child, facts, failures)
        if state:
            self._write_status(resource, state)
        else:
            self._release(resource)
        return state is None

    def _release(self, resource: Found) -> None:
        self._try_write(resource, self.objects.release)

    def _alone(self, resource: Found, work: Callable[[], Value]) -> Value | None:
        """Return the result of work for one resource, or None. An error goes into its status."""
        try:
            return work()
        except CanceledError:
            raise
        except Exception as error:  # noqa: BLE001 - the other resources go on
            self._fail(resource, error)
            return None

    def _without_culprits(
        self, resources: Sequence[Found], cluster: CephCluster, work: Callable[[Objects], object]
    ) -> list[Found]:
        """Return the resources with which work for all of them raises nothing."""

        def attempt(chosen: Sequence[Found]) -> None:
            work(Objects(cluster=cluster, children=tuple(resource.child for resource in chosen)))

        culprits = defects.find_culprits(resources, attempt)
        for culprit, error in culprits:
            self._fail(culprit, error)
        failed = {culprit.child.key for culprit, _ in culprits}
        return [resource for resource in resources if resource.child.key not in failed]

    def _fail(self, resource: Found, error: Exception) -> None:
        phase = Phase.DELETING if resource.deleting else Phase.FAILURE
        self._write_status(resource, State(phase=phase, message=self._note(resource, error)))

    def _note(self, resource: Found, error: Exception) -> str:
        """Log the error of one resource and plan its retry. Return the text for its owner."""
        if isinstance(error, SilentError):  # this ends the pass if the whole server is away
            self.objects.connection.list(CEPH_CLUSTER, resource.cluster_namespace)
        self.unwritten.add(resource.child.key)
        text = str(error) if isinstance(error, StoreError) else defects.describe(error)
        log.warning("an object has failed", object=str(resource.child.key), why=text)
        return text

    def _try_write(self, resource: Found, write: Callable[[Found], bool | None]) -> bool:
        """Return the result of a write, or False if it fails. An Event then says why.

        An object may be too large for etcd, or a policy in its namespace may forbid the write.
        """
        try:
            return bool(write(resource))
        except Exception as error:  # noqa: BLE001 - the other resources go on
            self.tell(resource.raw, WARNING, "ReconcileFailed", self._note(resource, error))
            return False

    def _write_status(self, resource: Found, state: State) -> None:
        """Write the status of a child resource.

        If the status has changed, write an Event too.
        """
        if not self._try_write(resource, lambda found: self.objects.put(found, state)):
            return
        name = f'{resource.kind.name} "{key_of(resource.raw)}"'
        if state.phase is Phase.READY:
            self.tell(resource.raw, NORMAL, "ReconcileSucceeded", f"successfully configured {name}")
        elif state.leaving:
            self.tell(resource.raw, NORMAL, "Deleting", f"deleting {name}")
            self.tell(resource.raw, NORMAL, "ReconcileStarted", f"starting the deletion of {name}")
        elif state.phase is Phase.PROGRESSING:
            if state is not BEGUN:
                self.tell(
                    resource.raw, NORMAL, "ReconcileRequeuing", f"{name} waits: {state.message}"
                )
        else:
            text = f"failed to reconcile {name}. {state.message}"
            self.tell(resource.raw, WARNING, "ReconcileFailed", text)


def _is_external(resource: Found) -> bool:
    return not resource.is_unknown and resource.kind.is_external(resource.child.spec)


def _summarize(seen: Facts, wanted: Objects) -> None:
    """Compute all that a pass derives from the resources together, except the plan."""
    facts = upgrading.mark_daemons(wanted, seen)
    replicated.collect(wanted, facts)
    tuple(replicated.notices(wanted, facts))
    overview.wanted_by_resources(wanted)


def _may_be_the_same(deleted: Found, other: Found) -> bool:
    """Return whether two resources of a kind stand for one thing in Ceph, or that is unknown."""
    name = deleted.kind.called(deleted.child)
    if not other.is_unknown:
        with suppress(Exception):
            return other.kind.called(other.child) == name
    own, others = (
        (text_at(raw, "metadata", "namespace"), text_at(raw, "spec", "name") or key_of(raw).name)
        for raw in (deleted.raw, other.raw)
    )
    return own == others


def _write_replication(managed: ManagedCluster, current: Sequence[Replication] | None) -> None:
    now = managed.world.now()
    managed.statuses.change(managed.key, lambda old: replicated.into_status(old, current, now))


def _fresh_or_same(old: Found, fresh: Mapping[str, Found]) -> Found:
    """Return the reloaded version of a resource after a playbook has run.

    A user may have deleted the resource or made it invalid in the meantime. In that case,
    return `old`.
    """
    new = fresh.get(old.child.uid, old)
    is_usable = not new.is_unknown and (new.deleting or not new.problems)
    return new if new.deleting == old.deleting and is_usable else old


def _is_new_work(due: Step | ObjectPlan | None, tried: set[Subject]) -> bool:
    """Return whether something is due, and the last run has tried none of it.

    For example, the run created a bucket, and now its notification is due. The failures of
    that run say nothing about such work.
    """
    return bool(due and due.changes and tried.isdisjoint(one.subject for one in due.changes))


def is_ceph_usable(cluster_status: Mapping[str, Any]) -> bool:
    """Return whether Ceph is healthy enough to create pools and other child resources.

    `cluster_status` is the status of the CephCluster.
    """
    ceph = cluster_status.get("ceph") or {}
    checks = (ceph.get("details") or {}).items()
    errors = {code for code, check in checks if check.get("severity") != "HEALTH_WARN"}
    harmless = all(code in HARMLESS or code.startswith(OF_FILESYSTEMS) for code in errors)
    return ceph.get("health") in USABLE or (
        ceph.get("health") == "HEALTH_ERR" and bool(errors) and harmless
    )
