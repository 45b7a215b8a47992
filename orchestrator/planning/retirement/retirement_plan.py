"""Extends the cluster's plan with steps that take OSDs and hosts out of service."""

import shlex
from collections.abc import Iterator
from dataclasses import replace
from itertools import takewhile

from orchestrator.model.disks import retirement
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.plan import MonStep, Plan, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.retirement import (
    host_steps,
    kubernetes_requests,
    osd_steps,
    retiring_osd,
    work,
)

LOOK_SECONDS = 30.0
AWAITED = frozenset({"HostDraining", "HostInMaintenance", "OsdAwaitsDisk", "ReplacementWaits"})
"""If the plan has a notice with one of these codes, we poll the cluster.

For example, an OSD waits for a new disk. No event tells us when the disk arrives.
"""


def add_to_plan(spec: CephClusterSpec, plan: Plan, facts: Facts) -> Plan:
    """Return the plan with added steps that take OSDs and hosts out of service.

    The steps that retire OSDs come early, after the plan's first mon steps. The reason is that
    a new OSD can reuse an id only after the old OSD was destroyed.
    """
    cluster = facts.cluster
    if cluster is None or plan.admin_host is None or "osds" in cluster.unanswered:
        return plan
    osds = retiring_osd.find_all(facts)
    first = tuple(takewhile(lambda step: isinstance(step, MonStep), plan.steps))
    asked = tuple(work.steps(plan, kubernetes_requests.work(spec, facts, cluster, osds)))
    notices = (
        *kubernetes_requests.notices(spec, facts, cluster, osds),
        *osd_steps.notices(plan, osds),
        *host_steps.notices(facts, cluster),
    )
    away = {("HostUnreachable", one.host) for one in notices if one.code == "HostInMaintenance"}
    awaited = any(one.code in AWAITED for one in notices)
    return replace(
        plan,
        steps=(
            *first,
            *work.steps(plan, host_steps.flag_work(facts, cluster)),
            *(asked or osd_steps.steps(plan, facts, osds)),
            *plan.steps[len(first) :],
            *host_steps.drain_steps(plan, facts, cluster),
        ),
        blocked=(
            *_unknown_request_reasons(facts, cluster),
            *osd_steps.blocked(osds),
            *(one for one in plan.blocked if (one.code, one.host) not in away),
        ),
        notices=(*plan.notices, *notices),
        again=min(plan.again or LOOK_SECONDS, LOOK_SECONDS) if awaited else plan.again,
    )


def _unknown_request_reasons(facts: Facts, cluster: Cluster) -> Iterator[Reason]:
    held = "no daemon is added or replaced, and no mon or OSD restarts"
    if retirement.are_requests_unanswered(facts):
        why = "; ".join(cluster.errors)
        text = f"the stored requests cannot be read, so stopped daemons stay stopped, {held}: {why}"
        yield Reason(code="RequestUnreadable", message=text, transient=True)
    for key in facts.requests.unreadable_keys:
        text = (
            f"the stored request {key} is not understood, so {held}; remove it with "
            f"`orchestrator dismiss {shlex.quote(key)}`"
        )
        yield Reason(code="RequestUnreadable", message=text)
