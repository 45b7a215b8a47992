"""Keeps the statuses of child resources true while a step runs, which can take minutes.

A check reads the resources and the facts again, and changes nothing in Ceph. It leaves out the
resources of tenants, of which there may be thousands.
"""

import contextvars
import threading
from collections.abc import Callable, Container, Iterator
from contextlib import contextmanager
from dataclasses import replace

from orchestrator.controller.process.logs import log
from orchestrator.controller.resources.ceph_health import is_unanswered
from orchestrator.controller.resources.object_work import ObjectWork, Planned
from orchestrator.controller.resources.object_writer import BEGUN
from orchestrator.controller.resources.outages import UNANSWERED, is_reconciled, report_outage
from orchestrator.controller.tokens import CanceledError
from orchestrator.kinds.states import UNDER_WAY, Phase, State
from orchestrator.model.facts import FactsQuery
from orchestrator.model.names import ObjectKey
from orchestrator.model.plan import ObjectPlan, Reason
from orchestrator.stores import StoreError

CHECK_SECONDS = 10.0
"""The pause before each check. Most steps end sooner, and then cost none."""

BEHIND_A_STEP = Reason(
    code="ObjectNotReady", message="it waits for the end of an earlier step", transient=True
)
TRIED_AGAIN = "it is being tried again; the last try has failed: "


@contextmanager
def repeating(function: Callable[[], None], seconds: float = CHECK_SECONDS) -> Iterator[None]:
    """Call `function` regularly in another thread. No call outlasts the `with` statement."""
    ended = threading.Event()

    def repeat() -> None:
        while not ended.wait(seconds):
            try:
                function()
            except (CanceledError, StoreError, OSError) as error:
                log.warning("the objects could not be checked during a step", why=str(error))
            except Exception:  # noqa: BLE001 - logged, and the step goes on
                log.exception("the check of the objects broke")

    thread = threading.Thread(target=contextvars.copy_context().run, args=(repeat,), daemon=True)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


def report_beginning(work: ObjectWork, planned: Planned) -> None:
    """Before a step, report the admin's resources: those that it changes are not ready."""
    plans = work.plans_to_report(planned)
    reported = []
    for resource in planned.valid:
        plan = plans[resource.child.key]
        if resource.kind.cluster_namespace or (plan.changes and not resource.ready):
            continue
        if plan.changes:
            plans[resource.child.key] = _under_way(plan)
        reported.append(resource)
    work.reporter.write_statuses(reported, plans, planned.facts, ())


def withdraw_failures(work: ObjectWork, succeeded: Planned) -> None:
    """After a good step that others follow, end the failures of the resources that it changed."""
    for resource in succeeded.valid:
        if resource.has_failed and succeeded.plan.resources[resource.child.key].changes:
            work.writer.write_status(resource, BEGUN)


def restore_failures(work: ObjectWork, ended: Planned, unreported: Container[ObjectKey]) -> None:
    """Give the resources that get no new status the failure that they had before the step."""
    for resource in ended.valid:
        if resource.has_failed and resource.child.key in unreported:
            work.writer.write_status(resource, State(phase=Phase.FAILURE, message=resource.message))


def check(work: ObjectWork, running: Planned) -> None:
    """Write the present state of each resource. The first step of `running` is under way."""
    listed = work.writer.objects.read_admin_resources(work.cluster)
    resources = list(filter(is_reconciled, listed))
    if is_unanswered(work.managed.statuses.get(work.managed.key)):
        report_outage(work.writer, work.managed, resources, UNANSWERED)
        return
    for resource in resources:
        # A new resource must first adopt what a deleted one has left, which only a pass does.
        if resource.problems and resource.phase and not resource.is_oversized:
            work.writer.validate(resource)
    valid = [resource for resource in resources if not resource.problems]
    now = replace(work, query=FactsQuery(only_claims=())).plan_without_effects(valid)
    if now is None:
        return
    planned = {(resource.child.uid, resource.generation): resource for resource in running.valid}
    plans = work.plans_to_report(now)
    for resource in now.valid:
        key = resource.child.key
        before = planned.get((resource.child.uid, resource.generation))
        if before and running.plan.resources[key].changes:
            # If it was edited just before this pass, the pass has withdrawn its failure.
            failure = before.message if before.has_failed and resource.has_failed else ""
            plans[key] = _under_way(plans[key], failure)
        elif plans[key].changes or not before:
            plans[key] = _with_first_reason(plans[key], BEHIND_A_STEP)
    work.reporter.write_statuses(now.valid, plans, now.facts, ())


def _under_way(plan: ObjectPlan, last_failure: str = "") -> ObjectPlan:
    """Describe a resource that the step changes. Only the step's end tells whether it failed."""
    if last_failure:  # its cause must not vanish during each new try
        text = TRIED_AGAIN + last_failure.removeprefix(TRIED_AGAIN)
        return ObjectPlan(blocked=(Reason(code="ObjectNotReady", message=text),))
    waits = tuple(reason for reason in plan.blocked if reason.is_harmless)
    return _with_first_reason(replace(plan, blocked=waits), UNDER_WAY)


def _with_first_reason(plan: ObjectPlan, reason: Reason) -> ObjectPlan:
    return replace(plan, changes=(), blocked=(reason, *plan.blocked))
