"""Keeps the statuses of child resources true while a step runs, which can take minutes.

A check reads the resources and the facts again, and changes nothing in Ceph. It leaves out the
resources of tenants, of which there may be thousands.
"""

import contextvars
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace

from orchestrator.controller.process.logs import log
from orchestrator.controller.resources import invalid_references
from orchestrator.controller.resources.ceph_health import is_unanswered
from orchestrator.controller.resources.object_work import ObjectWork, Planned
from orchestrator.controller.resources.object_writer import BEGUN
from orchestrator.controller.resources.outages import UNANSWERED, is_reconciled, report_outage
from orchestrator.controller.tokens import CanceledError
from orchestrator.kinds.states import Phase
from orchestrator.model.facts import FactsQuery
from orchestrator.model.plan import ObjectPlan, Reason
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.objects import ChildResource

CHECK_SECONDS = 10.0
"""The pause before each check. Most steps end sooner, and then cost none."""

WAITS = "it waits for the end of a step that began earlier"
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


def check(work: ObjectWork, running: Planned) -> None:
    """Write the present state of each resource. The first step of `running` is under way."""
    listed = work.writer.objects.found_without_tenants(work.cluster)
    resources = list(filter(is_reconciled, listed))
    if is_unanswered(work.managed.statuses.get(work.managed.key)):
        report_outage(work.writer, resources, UNANSWERED)
        return
    for resource in resources:
        # A new resource must first adopt what a deleted one has left, which only a pass does.
        if resource.problems and resource.phase and not resource.is_oversized:
            work.writer.validate(resource)
    valid = [resource for resource in resources if not resource.problems]
    now = replace(work, query=FactsQuery(only_claims=())).look(valid)
    if now is None:
        return
    generations = {resource.child.uid: resource.generation for resource in running.valid}
    plans = dict(invalid_references.explain(now.plan.resources, work.invalid))
    for resource in now.valid:
        key = resource.child.key
        is_planned = generations.get(resource.child.uid) == resource.generation
        if is_planned and running.plan.resources[key].changes:
            plans[key] = _under_way(resource, plans[key])
        elif plans[key].changes or not is_planned:
            plans[key] = _with_first_reason(plans[key], WAITS)
    work.reporter.write_statuses(now.valid, plans, now.facts, ())


def _under_way(resource: ChildResource, plan: ObjectPlan) -> ObjectPlan:
    """Describe a resource that the step changes. Only the step's end tells whether it failed."""
    if resource.phase == Phase.FAILURE:  # its cause must not vanish during each new try
        text = TRIED_AGAIN + resource.message.removeprefix(TRIED_AGAIN)
        return ObjectPlan(blocked=(Reason(code="ObjectNotReady", message=text),))
    waits = tuple(reason for reason in plan.blocked if reason.is_harmless)
    return _with_first_reason(replace(plan, blocked=waits), BEGUN.message)


def _with_first_reason(plan: ObjectPlan, text: str) -> ObjectPlan:
    reason = Reason(code="ObjectNotReady", message=text, transient=True)
    return replace(plan, changes=(), blocked=(reason, *plan.blocked))
