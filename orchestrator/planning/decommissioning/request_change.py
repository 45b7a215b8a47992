"""Describes what a command such as `osd remove` will do, and checks whether it has finished.

Such a command stores requests in the cluster. An example of a request is "drain osd.3". Each
request has a target (an OSD or a host) and a `goal`, such as drain or remove.
"""

from dataclasses import dataclass

from orchestrator.model import shutdown_note
from orchestrator.model.disks import decommissioning
from orchestrator.model.disks.decisions import Decision
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.plan import Action, DecommissionStep, Plan
from orchestrator.model.stored_requests.retirements import (
    HostGoal,
    OsdGoal,
    OsdRequest,
    RebuildRequest,
    Request,
)
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.decommissioning import leaving_osd, osd_steps, work
from orchestrator.planning.decommissioning.leaving_osd import LeavingOsd
from orchestrator.planning.decommissioning.work import DecommissionChange
from orchestrator.shared.removal_arguments import RetirementAction, RetirementOrder


class NotFoundError(Exception):
    """The OSD or host in the user's command does not exist in the cluster."""


class RefusedError(Exception):
    """The request is not safe, or not possible now. The error message says what to do."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestChange:
    """What a command such as `osd remove` will change.

    Such a command stores or deletes requests in the cluster, for example "remove osd.3".

    - `lines`: text that explains the changes to the user
    - `shows_forecast`: whether the plan's forecast is about all of this change
    """

    lines: tuple[str, ...]
    to_store: tuple[Request, ...] = ()
    to_delete: tuple[Request, ...] = ()
    shows_forecast: bool = True

    def predict_facts(self, facts: Facts) -> Facts:
        """Return the facts as they will be once this change is stored."""
        return decommissioning.with_requests(
            facts, self.to_store, (request.key for request in self.to_delete)
        )

    def blocker(self, plan: Plan) -> str:
        """Return why the data of these OSDs cannot move, or "" if it can.

        `plan` must be the plan for the result of `predict_facts`. Its forecast has judged the edits
        in `forecast.asked`: changes that move data, such as marking an OSD out. Edits with the same
        `key` are judged together. A `forced` edit is made even if it does harm.
        """
        forecast = plan.forecast
        if not forecast:
            return ""
        osds = {request.id for request in self.to_store if isinstance(request, OsdRequest)}
        edit_keys = {  # under these keys, the forecast has judged the data movement of our OSDs
            edit["key"]
            for edit in forecast.asked
            if edit.get("osd") in osds and not edit.get("forced")
        }
        codes = {"ClientsTooOld"} if edit_keys else set()
        if any(forecast.blocker(key) for key in edit_keys):
            codes |= {"OsdDataCannotMove", "ConsequencesUnknown"}
        return "; ".join(reason.message for reason in plan.blocked if reason.code in codes)

    def step(self, plan: Plan, facts: Facts) -> DecommissionStep | None:
        """Return the step that stores these requests in the cluster and marks OSDs `out` or `in`.

        Return None if there is nothing to change.
        """
        existing_requests = (
            *decommissioning.osd_requests(facts),
            *decommissioning.host_requests(facts),
            facts.requests.rebuild,
        )
        new = [request for request in self.to_store if request not in existing_requests]
        osds = [
            osd for osd in leaving_osd.find_all(self.predict_facts(facts)) if osd.request in new
        ]
        changes = [_plan_change(Action.CREATE, "store", request) for request in new]
        changes += [_plan_change(Action.REMOVE, "forget", request) for request in self.to_delete]
        for osd in osds:  # mark it out or in right away, unless the plan has held that back
            changes += [
                marking
                for marking in osd_steps.out_or_in_work(osd)
                if marking.change in plan.changes
            ]
        return next(work.steps(plan.layout, changes), None)

    def is_carried_out(self, plan: Plan, facts: Facts) -> bool:
        """Return whether the orchestrator and Ceph have done all they can for this command."""
        cluster = facts.cluster
        if cluster is None or not cluster.requests.are_known or "osds" in cluster.failed_queries:
            return False
        keys = {request.key for request in self.to_store}
        move = cluster.move
        # `move` is the progress of a throttled backfill. `due` means that it has work for us now.
        is_moving = move is not None and any(
            (move.due, move.waiting_pgs, move.moving_pgs, move.error)
        )
        requests = (*self.to_store, *self.to_delete)
        if is_moving and any(isinstance(request, OsdRequest) for request in requests):
            return False  # the throttled move must end, and restore the options that it changed
        hosts = (request for request in decommissioning.host_requests(facts) if request.key in keys)
        osds = (osd for osd in leaving_osd.find_all(facts) if osd.request.key in keys)
        are_hosts_done = all(
            request.done or request.goal is HostGoal.MAINTENANCE for request in hosts
        )
        return are_hosts_done and all(_has_nothing_left_to_do(osd, plan) for osd in osds)

    def is_overruled(self, facts: Facts) -> bool:
        """Return whether somebody has canceled or changed an operation that this command began.

        For example, a later command may have turned an OSD's drain into a removal.
        """
        # Keeping an OSD and returning a host only end an earlier operation, so they are left out.
        long_running = (
            request
            for request in self.to_store
            if request.goal not in {OsdGoal.KEEP, HostGoal.RETURN}
        )
        # `has_goal_of` checks that the cluster still stores the request, with the same goal.
        return facts.requests.are_known and not all(map(facts.requests.has_goal_of, long_running))


def _has_nothing_left_to_do(osd: LeavingOsd, plan: Plan) -> bool:
    request = osd.request
    if request.goal is OsdGoal.DRAIN:
        return not osd.is_moving
    # The OSD is being replaced. Unless a new disk is there, only the user can go on.
    if osd.awaits_disk:
        return not any(_is_new_disk(decision, request) for decision in plan.devices)
    # `osd.host` is None if the host does not answer. Then its disk cannot be wiped.
    return request.done and not (request.needs_wipe and osd.host)


def _is_new_disk(decision: Decision, request: OsdRequest) -> bool:
    """Return whether the disk gets the new OSD, or only its metadata device prevents that."""
    # `wanted` has the OSD settings of a selected disk.
    if decision.wanted:
        return request.id in decision.wanted.osd_ids
    is_blocked = decision.is_impossible and decision.code.startswith("Metadata")
    return is_blocked and decision.host == request.host


def _plan_change(action: Action, verb: RetirementAction, request: Request) -> DecommissionChange:
    task: RetirementOrder = {"key": request.key, "action": verb, "request": request.document}
    host = None if isinstance(request, RebuildRequest) else request.host
    name = request.name if isinstance(request, OsdRequest) else host or "OSDs"
    subject = Subject(Noun.PART, f"request for {name}")
    return DecommissionChange(action, subject, host, request.goal, {"orders": task})


def require_cluster(facts: Facts) -> Cluster:
    """Return `facts.cluster`, or raise RefusedError if its OSDs or requests are unknown."""
    cluster = facts.cluster
    if cluster is None and (note := shutdown_note.read(annotations={}, facts=facts)):
        raise RefusedError(shutdown_note.reason(note).message)
    if cluster is None:
        raise RefusedError("the mons do not answer; `orchestrator plan` says why")
    if not cluster.requests.are_known or "osds" in cluster.failed_queries:
        raise RefusedError(f"Ceph did not answer: {'; '.join(cluster.errors)}; try again")
    return cluster
