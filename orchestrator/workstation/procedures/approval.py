"""Stores the approval of a plan in the mons' config-key store, for `orchestrator approve`."""

from collections.abc import Collection

from orchestrator.ansible.arguments import variables
from orchestrator.model import terms
from orchestrator.reconcile import one_round, records
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.procedures import BlockedError, mon_playbooks


def approve(workstation: Workstation, plan_id: str) -> str:
    """Approve the plan with this id, and return the message with which it asked for approval.

    Planning from this workstation's files must give the same id, or BlockedError is raised.
    """
    plan, gathering = workstation.plan()
    mon_playbooks.require_facts(workstation, gathering)
    conflicts = [why.message for why in plan.blocked if why.code == terms.CONFLICT]
    waiting_ids = [approval.id for approval in plan.approvals]
    if conflicts and plan_id not in waiting_ids:
        raise BlockedError(f"refused: {conflicts[0]}\nnothing was changed")
    require_waiting(plan_id, waiting_ids)
    dependencies = workstation.dependencies
    facts = dependencies.cache.facts[workstation.cluster.key]
    entries = records.approvals(
        plan.approvals, [plan_id], facts, one_round.writer(dependencies, plan)
    )
    with workstation.interruption.catch_signals():
        outcome = dependencies.ansible.apply(variables.for_requests(plan.layout, entries))
    mon_playbooks.require_ok(workstation, outcome)
    return next(approval.reason.message for approval in plan.approvals if approval.id == plan_id)


def require_waiting(plan_id: str, waiting: Collection[str]) -> None:
    if plan_id not in waiting:
        others = f"{' and '.join(sorted(waiting))} does" if waiting else "no plan does"
        raise BlockedError(
            f"refused: {plan_id} does not wait for approval, and {others}. The manifests or the "
            "cluster may have changed, so read what waits again\nnothing was changed"
        )
