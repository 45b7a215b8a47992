"""`orchestrator approve`: lets a plan that waits for approval go on."""

import click

from orchestrator.cli.common import ending, options
from orchestrator.console import escaping
from orchestrator.console.output import echo


@click.command()
@click.argument("plan_id", metavar="ID")
@options.target_options
@ending.report_user_errors
def approve(target: options.Target, plan_id: str) -> None:
    """Approve the plan with this id, and no other.

    The status and `orchestrator plan` show the id. The operator, `run --watch` or the next `run`
    then carries the plan out. An edit in the meantime makes a new plan, with another id.
    """
    from orchestrator.cli.common import kubernetes

    message = (_in_kubernetes if kubernetes.is_targeted(target) else _on_hosts)(target, plan_id)
    cost = message.partition(f"{plan_id} waits for approval")[2].partition(". To approve it")[0]
    echo(escaping.line(f"the plan {plan_id} is approved{cost}"))


def _on_hosts(target: options.Target, plan_id: str) -> str:
    from orchestrator.cli.common import reading, workstations
    from orchestrator.workstation.procedures import approval

    workstation = workstations.build_workstation(target, reading.quiet_progress_view(), warn=False)
    return approval.approve(workstation, plan_id)


def _in_kubernetes(target: options.Target, plan_id: str) -> str:
    """Set the annotation, which the operator copies to Ceph, and return the plan's message."""
    from orchestrator.cli.common import kubernetes
    from orchestrator.model import terms
    from orchestrator.workstation.procedures import approval

    key, status = kubernetes.status(target)
    from orchestrator.stores.kubernetes import children, connection

    messages = children.status_messages(connection.connect(target.kubeconfig), key.namespace)
    texts = (*messages, str(status.get("message", "")))
    waiting = {named: text for text in texts for named in terms.WAITING_PLAN.findall(text)}
    # While a step runs or fails, the CephCluster's message names no plan.
    listed = status.get("overview", {}).get(terms.WAITING_PLANS, ())
    waiting |= {plan["id"]: plan["message"] for plan in listed}
    approval.require_waiting(plan_id, waiting)
    # An approval that the operator has not read yet must stay.
    annotations = kubernetes.stored_cluster(target)["metadata"].get("annotations") or {}
    ids = {plan_id, *(waiting.keys() & terms.approved_plans(annotations))}
    kubernetes.annotate(target, terms.APPROVED_PLAN, ",".join(sorted(ids)))
    return waiting[plan_id]
