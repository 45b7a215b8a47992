"""Plans the steps that take OSDs and hosts out of service.

Commands such as `orchestrator osd remove` store a request in the mons' config-key store. In
Kubernetes, an annotation or a deleted Node can cause a request too. This planner carries the stored
requests out.
"""

import shlex
from collections.abc import Iterator, Sequence

from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.plan import DecommissionStep, Reason
from orchestrator.planning.context import Context
from orchestrator.planning.decommissioning import (
    host_steps,
    kubernetes_requests,
    leaving_osd,
    osd_steps,
    rebuilds,
)
from orchestrator.planning.decommissioning.leaving_osd import LeavingOsd
from orchestrator.planning.decommissioning.work import steps as steps_from_changes
from orchestrator.planning.inputs import Inputs, needs_admin_host
from orchestrator.planning.proposals import NOTHING, Proposal

POLL_SECONDS = 30.0
POLLED_NOTICE_CODES = frozenset(
    {"HostDraining", "HostInMaintenance", "OsdAwaitsDisk", "ReplacementWaits"}
)
"""If the plan has a notice with one of these codes, we poll the cluster.

For example, an OSD waits for a new disk. No event tells us when the disk arrives.
"""


@needs_admin_host
def propose(inputs: Inputs, context: Context) -> Proposal:
    """Propose the steps that drain, remove or replace OSDs, and for host drains and maintenance."""
    layout = inputs.layout
    facts = inputs.views.cluster_hosts  # this view includes the hosts that are leaving
    cluster = facts.cluster
    if cluster is None or "osds" in cluster.failed_queries:  # Ceph did not report its OSDs
        return NOTHING
    requested_osds = leaving_osd.find_all(facts)
    reused_ids = _ids_reused_by_new_osds(inputs)
    steps_storing_requests = _steps_storing_requests(inputs, context, cluster, requested_osds)
    notices = (
        *kubernetes_requests.notices(context.spec, facts, cluster, requested_osds),
        *osd_steps.notices(requested_osds, reused_ids),
        *host_steps.notices(facts, cluster),
    )
    hosts_in_maintenance = (notice.host for notice in notices if notice.code == "HostInMaintenance")
    noout_steps = steps_from_changes(layout, host_steps.maintenance_changes(facts, cluster))
    # New requests are stored first. The steps for OSDs then follow in the next plan.
    steps_for_osds = steps_storing_requests or osd_steps.steps(
        layout, facts, requested_osds, reused_ids
    )
    must_poll = any(notice.code in POLLED_NOTICE_CODES for notice in notices)
    return Proposal(
        steps=(*noout_steps, *steps_for_osds, *host_steps.drain_steps(layout, facts, cluster)),
        blocked=(*_unknown_request_reasons(facts, cluster), *osd_steps.blocked(requested_osds)),
        report_first=True,  # list these blockers before those of other planners
        # A host in maintenance may be switched off, so hide the blocker that it is unreachable.
        hidden_reasons=frozenset(("HostUnreachable", host) for host in hosts_in_maintenance),
        notices=notices,
        replan_seconds=POLL_SECONDS if must_poll else None,
    )


def _ids_reused_by_new_osds(inputs: Inputs) -> set[int]:
    """Return the ids of destroyed OSDs that the planned new OSDs will get."""
    disk_decisions = inputs.earlier_steps.devices
    planned_osds = [decision.wanted for decision in disk_decisions if decision.wanted]
    return {osd_id for planned in planned_osds for osd_id in planned.osd_ids}


def _steps_storing_requests(
    inputs: Inputs, context: Context, cluster: Cluster, requested_osds: Sequence[LeavingOsd]
) -> tuple[DecommissionStep, ...]:
    """Return the steps that store new requests and cancel obsolete ones."""
    facts = inputs.views.cluster_hosts
    changes = (
        *kubernetes_requests.request_changes(context.spec, facts, cluster, requested_osds),
        *rebuilds.cancellations(rebuilds.Rebuild(spec=context.spec, view=facts, cluster=cluster)),
    )
    return tuple(steps_from_changes(inputs.layout, changes))


def _unknown_request_reasons(facts: Facts, cluster: Cluster) -> Iterator[Reason]:
    consequence = "no daemon is added or replaced, and no mon or OSD restarts"
    if decommissioning.are_requests_unanswered(facts):
        why = "; ".join(cluster.errors)
        text = (
            "the stored requests cannot be read, so stopped daemons stay stopped, "
            f"{consequence}: {why}"
        )
        yield Reason(code="RequestUnreadable", message=text, transient=True)
    for key in facts.requests.unreadable_keys:
        text = (
            f"the stored request {key} is not understood, so {consequence}; remove it with "
            f"`orchestrator dismiss {shlex.quote(key)}`"
        )
        yield Reason(code="RequestUnreadable", message=text)
