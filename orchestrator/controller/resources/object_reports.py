"""Reports the plan and the result of a pass over child resources in statuses and Events."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from orchestrator.console.progress import ProgressView
from orchestrator.controller.announcements import announce
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.resources.object_writer import ObjectWriter
from orchestrator.kinds import replicated, states
from orchestrator.kinds.states import Phase
from orchestrator.model import certificates
from orchestrator.model.applications import losses
from orchestrator.model.applications.replication import Replication
from orchestrator.model.daemons import overview
from orchestrator.model.derived import grouped
from orchestrator.model.facts import Facts
from orchestrator.model.formats.times import timestamp
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Objects
from orchestrator.model.outcome import Failure, Outcome
from orchestrator.model.plan import ObjectPlan, Plan, Step
from orchestrator.planning.moves import survived
from orchestrator.reconcile.one_round import Result
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER
from orchestrator.stores.kubernetes.events import WARNING
from orchestrator.stores.kubernetes.objects import ChildResource


@dataclass(frozen=True, slots=True, kw_only=True)
class Reporter:
    """Writes the statuses and Events of one pass over the resources of one CephCluster.

    `unplanned_kinds` have a resource that the planners do not get, so their counts are unknown.
    """

    writer: ObjectWriter
    managed: ManagedCluster
    progress_view: ProgressView | None = None
    unplanned_kinds: frozenset[str] = frozenset()

    def report_plan(
        self,
        wanted: Objects,
        facts: Facts,
        plan: Plan,
        *,
        ran: tuple[Step, Outcome] | None = None,
    ) -> None:
        """Write the daemon counts to the CephCluster's status, and pass the plan to the view.

        `ran` is the step that has just run, with its outcome.
        """
        self.write_counts(wanted, facts)
        if self.progress_view:
            step, outcome = ran or (None, None)
            self.progress_view.on_result(Result(plan=plan, facts=facts, step=step, outcome=outcome))

    def write_counts(self, wanted: Objects, facts: Facts) -> None:
        """Write to the CephCluster's status how many daemons serve, and what clients survive."""
        self.managed.note_resource_facts(facts)
        wanted_counts = {
            daemon_type: None if overview.SETS[daemon_type][0] in self.unplanned_kinds else count
            for daemon_type, count in overview.wanted_by_resources(wanted).items()
        }
        stamp = timestamp(self.managed.dependencies.now())
        dashboard_certificate = certificates.dashboard_secret_name(wanted.cluster.spec)

        def with_new_counts(old: dict[str, Any]) -> dict[str, Any]:
            new = overview.with_counts(old, facts, wanted_counts, stamp, dashboard_certificate)
            is_unchanged = overview.comparable_counts(new) == overview.comparable_counts(old)
            return survived.into_status(old if is_unchanged else new, facts)

        self.managed.statuses.change(self.managed.key, with_new_counts)

    def announce_notices(
        self,
        resources: Sequence[ChildResource],
        wanted: Objects,
        facts: Facts,
        plan: Plan,
    ) -> None:
        """Write the plan's notices as Events, each on the resource that it is about.

        The CephCluster gets only the notice that the cluster as a whole has too many PGs.
        """
        replication_notices = grouped(
            replicated.notices(wanted, facts), lambda notice: notice.object
        )
        for resource in resources:
            key = resource.child.key
            announce(
                self.writer.write_event,
                resource.raw,
                (*plan.resources[key].notices, *replication_notices.get(key, ())),
            )
        cluster_notices = (
            notice
            for notice in plan.notices
            if notice.code == "TooManyPlacementGroups" and not notice.object
        )
        # An admin looks for the plans that await approval at the CephCluster.
        approval_requests = (approval.reason for approval in plan.approvals)
        ceph_cluster = self.managed.source.latest
        announce(self.writer.write_event, ceph_cluster, (*cluster_notices, *approval_requests))

    def warn_of_risks(self, step: Step) -> None:
        """Write a warning Event on the CephCluster if the step has changes that carry a risk."""
        key = self.managed.key
        text = "; ".join(change.warning for change in step.changes if change.risk)
        if not text:
            return
        if raw := self.writer.objects.connection.get(CEPH_CLUSTER, key.namespace, key.name):
            self.writer.write_event(raw, WARNING, "LessSafe", text)

    def warn_of_losses(
        self, valid: Sequence[ChildResource], plans: Mapping[ObjectKey, ObjectPlan]
    ) -> None:
        """Write a warning Event for each thing that Ceph has lost and that the plan re-creates."""
        for resource in valid:
            for notice in losses.notices(losses.planned(plans[resource.child.key].changes)):
                self.writer.write_event(resource.raw, WARNING, notice.code, notice.message)

    def write_statuses(
        self,
        resources: Sequence[ChildResource],
        plans: Mapping[ObjectKey, ObjectPlan],
        facts: Facts,
        failures: Sequence[Failure],
    ) -> set[Phase | None]:
        """Write the status of each resource, and return their phases. None stands for an error."""
        profiles = self.writer.list_profiles(resources)  # the ClientProfiles for CSI drivers
        public_failures = states.without_private_messages(failures, plans.values())

        def report(resource: ChildResource) -> Phase:
            remaining_plan = plans[resource.child.key]
            state = states.compute_after_run(
                resource.kind, resource.child, remaining_plan, facts, public_failures
            )
            return self.writer.write_profile_and_status(resource, profiles, state)

        not_ready_first = sorted(resources, key=lambda resource: resource.ready)
        return {
            self.writer.call_or_report_error(resource, partial(report, resource))
            for resource in not_ready_first
        }


def write_replication(
    managed: ManagedCluster,
    current: Sequence[Replication] | None,
    unchecked: Sequence[ObjectKey] = (),
) -> None:
    """Write the state of replication between sites to the CephCluster's status."""
    now = managed.dependencies.now()
    managed.statuses.change(
        managed.key, lambda old: replicated.into_status(old, current, now, unchecked)
    )
