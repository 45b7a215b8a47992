"""The phases that bring child resources into Ceph: validate, plan, run the playbook, report.

`object_passes` calls them in this order, and decides when the next pass starts.

A child resource is one that belongs to a CephCluster, such as a CephBlockPool. `resource.child` is
its parsed manifest.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from orchestrator.ansible.arguments import variables
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.process.logs import log
from orchestrator.controller.resources import invalid_references
from orchestrator.controller.resources.object_removals import Removals
from orchestrator.controller.resources.object_reports import Reporter, write_replication
from orchestrator.controller.resources.object_writer import BEGUN, ObjectWriter
from orchestrator.controller.resources.outages import OUTAGE_MESSAGES, edited_while_unready
from orchestrator.kinds import all_resources, replicated, states, upgrading
from orchestrator.kinds.states import Phase
from orchestrator.model import terms
from orchestrator.model.daemons import overview
from orchestrator.model.facts import USUAL_QUERY, Facts, FactsQuery
from orchestrator.model.names import Fsid, ObjectKey
from orchestrator.model.objects import Children, Objects
from orchestrator.model.outcome import Outcome
from orchestrator.model.plan import ObjectPlan, Plan, Step
from orchestrator.model.spec import CephCluster
from orchestrator.model.subjects import Subject
from orchestrator.model.view import View
from orchestrator.planning.moves import consequences
from orchestrator.reconcile import one_round, planner, records, start_checks
from orchestrator.reconcile.forecast_answers import with_forecast
from orchestrator.reconcile.planner import Memory
from orchestrator.stores.kubernetes.objects import ChildResource


@dataclass(frozen=True, slots=True, kw_only=True)
class Planned:
    """A plan, and the inputs from which it was computed.

    - `valid`: the resources to create or update. `wanted` has their specs.
    - `removable`: the deleted resources to remove from Ceph
    - `facts`: the gathered facts, plus which daemons an upgrade restarts now and which must wait
    """

    valid: Sequence[ChildResource]
    removable: Sequence[ChildResource]
    wanted: Objects
    facts: View
    plan: Plan


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectWork:
    """The work of one pass in Ceph. `query` says which facts are gathered.

    `invalid` names the resources that the planners do not get, because their spec has mistakes.
    They do not get those in `deleted` either, nor those in `paused`, which have the label
    do-not-reconcile.
    """

    writer: ObjectWriter
    removals: Removals
    reporter: Reporter
    managed: ManagedCluster
    cluster: CephCluster
    query: FactsQuery = USUAL_QUERY
    invalid: Sequence[ObjectKey] = ()
    deleted: Sequence[ObjectKey] = ()
    paused: Sequence[ObjectKey] = ()

    def plans_to_report(self, planned: Planned) -> dict[ObjectKey, ObjectPlan]:
        return invalid_references.explain(
            planned.plan.resources, self.invalid, self.deleted, self.paused
        )

    def validate_and_add_finalizers(
        self, resources: Sequence[ChildResource]
    ) -> list[ChildResource]:
        """Add finalizers to the valid resources and return them. Report errors of the others.

        `without_failing` calls a function on all resources together. It reports and drops those
        that make the function raise, so that one resource cannot block the others.
        """
        valid = [
            resource
            for resource in resources
            if self.writer.validate(resource) and self.writer.add_finalizer(resource)
        ]
        for resource in edited_while_unready(self.managed, resources):
            if not resource.problems:
                self.writer.write_status(resource, BEGUN)
        return self.writer.without_failing(
            valid, self.cluster, lambda wanted: all_resources.secret_names(wanted.children)
        )

    def gather_and_plan(
        self, valid: Sequence[ChildResource], removable: Sequence[ChildResource]
    ) -> Planned | None:
        """Gather facts, plan, and report the plan. Return None if no host can reach Ceph."""
        for resource in removable:
            if resource.phase != Phase.DELETING or resource.message in OUTAGE_MESSAGES:
                state = states.deleting_state(resource.kind, resource.child)
                self.writer.write_status(resource, state)
        gathered = self._gather(valid)
        valid = self.writer.without_failing(
            valid, self.cluster, partial(_try_computations, gathered)
        )
        wanted = Objects(cluster=self.cluster, children=_children(valid))
        facts = upgrading.mark_daemons(wanted, gathered)
        # Write the state of the replication between sites to the CephCluster's status.
        write_replication(
            self.managed, replicated.collect(wanted, facts), (*self.invalid, *self.paused)
        )
        # Check again that the deletions are intended, because gathering the facts took a while.
        removable = self.removals.indirect_deletions.deleted_on_purpose(removable)
        plan, removable = self._plan_with_checked_removals(wanted, removable, gathered)
        if plan.admin_host is None:  # the host that would run Ceph's commands
            return None
        if approved := self._store_approvals(plan, gathered):
            plan = make_plan(self.managed, wanted, removable, approved, self.query)
        self.reporter.report_plan(wanted, facts, plan)
        self.reporter.announce_notices(valid, wanted, facts, plan)
        return Planned(valid=valid, removable=removable, wanted=wanted, facts=facts, plan=plan)

    def plan_without_effects(self, valid: Sequence[ChildResource]) -> Planned | None:
        """Like `gather_and_plan`, but run no playbook and announce nothing."""
        gathered = self._gather(valid)
        wanted = Objects(cluster=self.cluster, children=_children(valid))
        facts = upgrading.mark_daemons(wanted, gathered)
        plan = make_plan(self.managed, wanted, (), gathered, self.query)
        if plan.admin_host is None:
            return None
        self.reporter.write_counts(wanted, facts)
        return Planned(valid=valid, removable=(), wanted=wanted, facts=facts, plan=plan)

    def _gather(self, valid: Sequence[ChildResource]) -> Facts:
        runner = self.managed.child_runner
        runner.inner.use_secrets(all_resources.secret_names(_children(valid)))
        return runner.facts(self.query)

    def _store_approvals(self, plan: Plan, facts: Facts) -> Facts | None:
        """Store the approval that the annotation gives. Return the facts with it, or None."""
        ids = terms.approved_plans(self.cluster.annotations)
        writer = one_round.writer(self.managed.dependencies, plan)
        entries = records.approvals(plan.approvals, ids, facts, writer)
        storing = variables.for_requests(plan.layout, entries)
        is_stored = entries and self.managed.child_runner.apply(storing).ok
        return records.with_entries(facts, entries) if is_stored else None

    def run_playbook(self, planned: Planned, step: Step) -> Outcome:
        """Warn of the risks of a step, and run it. One playbook run makes all its changes."""
        if self.reporter.progress_view:
            self.reporter.progress_view.on_step(planned.plan, step)
        else:
            log.info("step begins", step="objects", changes=len(step.changes))
        self.reporter.warn_of_risks(step)
        self.reporter.warn_of_losses(planned.valid, planned.plan.resources)
        arguments = variables.for_step(step, planned.facts, step.fsid or Fsid(""))
        return self.managed.child_runner.apply(arguments)

    def plan_again(self, before: Planned, step: Step, outcome: Outcome) -> Planned | None:
        """Plan what is left after a playbook run. Return None if no host can reach Ceph."""
        gathered = self._gather(before.valid)
        facts = upgrading.mark_daemons(before.wanted, gathered)
        plans = before.plan.resources
        changed = [resource for resource in before.valid if plans[resource.child.key].changes]
        valid, removable = self._with_fresh_context(
            [*changed, *before.removable], before.valid, before.removable
        )
        wanted = replace(before.wanted, children=_children(valid))
        plan = make_plan(self.managed, wanted, removable, gathered, self.query)
        if plan.admin_host is None:
            return None
        self.reporter.report_plan(wanted, facts, plan, ran=(step, outcome))
        self.reporter.announce_notices(valid, wanted, facts, plan)
        return Planned(valid=valid, removable=removable, wanted=wanted, facts=facts, plan=plan)

    def _plan_with_checked_removals(
        self, wanted: Objects, deleted: Sequence[ChildResource], facts: Facts
    ) -> tuple[Plan, Sequence[ChildResource]]:
        """Return the plan, and the deleted resources that have passed their checks.

        If a check raises, the error goes into that resource's status, and the resource stays.
        """
        plan = make_plan(self.managed, wanted, deleted, facts, self.query)
        passes_checks = partial(self.removals.passes_checks, self.managed, plan)
        removable = [
            resource
            for resource in deleted
            if plan.admin_host
            and self.writer.call_or_report_error(resource, partial(passes_checks, resource, facts))
        ]
        if len(removable) != len(deleted):
            plan = make_plan(self.managed, wanted, removable, facts, self.query)
        return plan, removable

    def _with_fresh_context(
        self, changed: Sequence[ChildResource], *groups: Sequence[ChildResource]
    ) -> list[list[ChildResource]]:
        """Reload the changed resources that need data from other Kubernetes objects.

        For example, an OBC needs data from its Secret. The playbook may have changed
        that Secret. Such data is stored in the resource's `context`.

        Return each of the `groups` again, with the reloaded resources in place of the old ones.
        """
        reloaded = self.writer.objects.read_again(
            self.cluster, [resource for resource in changed if resource.kind.read_context]
        )
        fresh = {
            resource.child.uid: resource for resource in reloaded if resource.kind.read_context
        }
        return [[_fresh_or_same(resource, fresh) for resource in group] for group in groups]


def make_plan(
    managed: ManagedCluster,
    wanted: Objects,
    deleted: Sequence[ChildResource],
    facts: Facts,
    query: FactsQuery,
) -> Plan:
    """Return the plan for the resources. If it moves data, it includes a forecast from Ceph."""
    memory = Memory(
        mode=planner.Resources(_children(deleted)),
        now=managed.dependencies.now(),
        saved_plan=managed.dependencies.memory.saved_plan,
    )
    plan = planner.plan(wanted, facts, memory)
    if plan.map_edits:  # edits of Ceph's maps, which may move data
        answer = managed.child_runner.facts(
            replace(query, placement_question=consequences.forecast_request(plan))
        )
        facts = with_forecast(facts, plan.map_edits, answer.cluster)
        plan = planner.plan(wanted, facts, memory)
    # Ask Kubernetes whether the daemons that the plan stops could start again. If one could not,
    # plan again with that answer. The result is a pair of facts and plan.
    plan_again = partial(planner.plan, wanted, memory=memory)
    ask = managed.dependencies.ask_start_blockers
    return start_checks.plan_with_answers(facts, plan, plan_again, ask, all_steps=True)[1]


def is_new_work(pending: Step | ObjectPlan | None, tried: set[Subject]) -> bool:
    """Return whether there are pending changes, and the last run has tried none of them.

    For example, the run created a bucket, and now its notification is pending. The failures of
    that run say nothing about such work.
    """
    return bool(
        pending
        and pending.changes
        and tried.isdisjoint(change.subject for change in pending.changes)
    )


def _try_computations(gathered: Facts, wanted: Objects) -> None:
    """Run all computations over the combined resources, except the plan, to see if one raises."""
    facts = upgrading.mark_daemons(wanted, gathered)
    replicated.collect(wanted, facts)
    tuple(replicated.notices(wanted, facts))
    overview.wanted_by_resources(wanted)


def _fresh_or_same(old: ChildResource, fresh: Mapping[str, ChildResource]) -> ChildResource:
    """Return the reloaded version of a resource after a playbook has run.

    A user may have deleted the resource or made it invalid in the meantime. In that case,
    return `old`.
    """
    new = fresh.get(old.child.uid, old)
    is_usable = not new.is_unparsable and (new.deleting or not new.problems)
    return new if new.deleting == old.deleting and is_usable else old


def _children(resources: Sequence[ChildResource]) -> Children:
    return tuple(resource.child for resource in resources)
