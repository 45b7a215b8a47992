"""Provides our alert rules, and the metrics in which the orchestrator reports on its own work."""

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

import yaml

from orchestrator.addons import wanted
from orchestrator.model import terms
from orchestrator.model.facts import Facts
from orchestrator.model.formats import prometheus
from orchestrator.model.spec import CephCluster
from orchestrator.model.stored_requests.retirements import HostGoal
from orchestrator.planning import operations

PAGE = "https://github.com/ceph-orchestrator/ceph-orchestrator/blob/main/docs/alerts.md"
"""The page that alerts link to.

It ignores the variable ORCHESTRATOR_DOCS, because all workstations must plan the same rules.
"""

LAST_GOOD_PASS = "ceph_orchestrator_last_good_pass_timestamp_seconds"  # noqa: S105 - no password
PASS_INTERVAL = "ceph_orchestrator_pass_interval_seconds"  # noqa: S105
BACKUP_SUCCEEDED = "ceph_orchestrator_backup_succeeded"
OPERATION_OPEN = "ceph_orchestrator_operation_open"
HELP = {
    LAST_GOOD_PASS: "When a pass last found nothing left to do; 0 if none has since the start",
    PASS_INTERVAL: "The longest pause between two passes",
    BACKUP_SUCCEEDED: "Whether the last automatic backup was saved, or was still current",
    OPERATION_OPEN: "An operation that has begun and is not finished, such as a drain",
}

_WITHIN_RESTART_HOURS = frozenset({"upgrade", "key rotation", "conversion"})
"""The kinds of operations that advance only in the restart hours, if the admin has set any."""

Labels = Mapping[str, str]


def rules() -> list[dict[str, Any]]:
    """Return the alert rules, each with the link to its section of the manual."""
    # `wanted.source` reads a file that is shipped with the add-ons.
    alerts: list[dict[str, Any]] = yaml.safe_load(wanted.source("alerts.yml"))
    for alert in alerts:
        alert["annotations"]["runbook_url"] = f"{PAGE}#{alert['alert'].lower()}"
    return alerts


def open_operations(cluster: CephCluster, facts: Facts, now: datetime) -> list[Labels] | None:
    """Return the labels of the operations that should advance or end, or None if they are unknown.

    An alert fires if such an operation stalls. So those that may rest are left out: a finished
    drain stays open for ever, and a throttled backfill or an upgrade may wait days for its hours.
    What only a person can resume stays in, because that person may have forgotten it.
    """
    unfinished = operations.find_open(cluster.spec, facts, cluster.annotations)
    if unfinished is None:
        return None
    # `move` is the throttled backfill. Outside its allowed hours (`is_time`), nothing is reported.
    if facts.cluster and facts.cluster.move and not facts.cluster.move.is_time:
        return []
    hours = terms.Terms(now=now, restart_hours=terms.read_hours(cluster.annotations))
    return [
        {
            "kind": str(operation.kind),
            "subject": operation.subject,
            "progress": _progress(operation),
        }
        for operation in unfinished
        if operation.resume or _waits_for_a_person(operation)
        if not (
            hours.next_hours
            and operation.kind in _WITHIN_RESTART_HOURS
            and operation.needs_only_a_run
        )
    ]


def _progress(operation: operations.Operation) -> str:
    """Return the label. Whether a host may be switched off can change before the next report."""
    return "not ended" if operation.kind == HostGoal.MAINTENANCE else operation.progress


def _waits_for_a_person(operation: operations.Operation) -> bool:
    """Return whether an operation should end, although no command continues it.

    An upgrade may need another image. Mixed versions that nobody has asked for are no upgrade.
    """
    is_upgrade = operation.kind == "upgrade" and operation.owner != "nobody"
    return is_upgrade or operation.kind == HostGoal.MAINTENANCE


def gauge_text(name: str, samples: Iterable[tuple[Labels, float]]) -> str:
    """Format one of the metrics above for Prometheus."""
    return prometheus.gauge(name, HELP[name], samples)
