"""Converts the state of Kubernetes nodes into an Outcome, like that of an Ansible run.

This module does no I/O.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.ansible.kubernetes import nodes
from orchestrator.ansible.kubernetes.disk_notes import NO_SCAN, CachedScan
from orchestrator.ansible.kubernetes.disks import disk_fields
from orchestrator.model.formats.raw import Raw
from orchestrator.model.names import HostName
from orchestrator.model.outcome import CONTROLLER, Failure, Outcome

FACTS_PLAYBOOK = "facts.yml"
"""The playbook name that marks an Outcome as the result of gathering facts.

An Outcome gets this name even if the facts were gathered without Ansible.
"""

DISK_ACCESS_TASK = "Reach the disks of the node"
"""The task name that is shown for a failure that happened before the first task."""


def ready_nodes(all_nodes: Sequence[nodes.Node]) -> list[nodes.Node]:
    """Return the nodes that are ready."""
    return [node for node in all_nodes if not node.not_ready_reason]


def build_outcome(
    all_nodes: Sequence[nodes.Node], answer: Raw, cached_scans: Mapping[HostName, CachedScan]
) -> Outcome:
    """Build an Outcome with a report for each node, including the node's cached disk scan.

    `answer` has the gathered facts: `hosts` by node name, `cluster` for Ceph, and `of_all_nodes`,
    such as those about Secrets. The report of the first ready node also has the state of Ceph.
    `cached_scans` has the cached disk scan of each node.
    """
    ready = ready_nodes(all_nodes)
    reports = {
        HostName(name): {
            "host": {
                **host,
                **disk_fields(cached_scans.get(HostName(name), NO_SCAN).report),
                **answer.get("of_all_nodes", {}),
            },
            "cluster": answer["cluster"] if name == ready[0].member.name else None,
        }
        for name, host in answer["hosts"].items()
    }
    failures = nodes.not_ready_failures(all_nodes)
    return Outcome(
        ok=not failures, run="", playbook=FACTS_PLAYBOOK, reports=reports, failures=failures
    )


def missing_report_failures(names: Sequence[HostName], outcome: Outcome) -> tuple[Failure, ...]:
    """Return a Failure for each given node that sent no report.

    If the Ansible run failed as a whole, each Failure gets the run's error message.
    """
    messages = {failure.host: failure.message for failure in outcome.failures}
    run_error = "; ".join(text for host, text in messages.items() if host not in names)
    return tuple(
        Failure(
            host=name,
            task=DISK_ACCESS_TASK,
            message=messages.get(name) or run_error or "unreachable",
        )
        for name in names
        if name not in outcome.reports
    )


def add_foreign_mons(
    outcome: Outcome,
    names: Iterable[HostName],
    mons_by_node: Mapping[HostName, list[dict[str, str]]],
    why_stuck: Mapping[HostName, str],
) -> Outcome:
    """Extend each node's report with the mon data that other clusters have left there.

    `names` lists the nodes that were searched, and `mons_by_node` has the results. A node without
    a result is marked as unreachable, because its search failed. `why_stuck` says why the node's
    pod did not start, if that is known.
    """
    extended = {
        name: {**report, "host": {**report["host"], "other_mons": mons_by_node[name]}}
        for name, report in outcome.reports.items()
        if name in mons_by_node
    }
    text = "no pod came up to look for mons of another cluster; see the events of the node's Job"
    unreachable = tuple(
        Failure(host=name, task=DISK_ACCESS_TASK, message=why_stuck.get(name) or text)
        for name in names
        if name not in mons_by_node
    )
    updated = replace(outcome, reports={**outcome.reports, **extended})
    return mark_failed_scans(updated, unreachable) if unreachable else updated


def mark_failed_scans(outcome: Outcome, failures: Sequence[Failure]) -> Outcome:
    """Mark a host as unreachable if its disk scan failed.

    Otherwise the plan would assume that the host's disks are empty.
    """
    unreachable = {
        failure.host: _mark_unreachable(outcome.reports[failure.host], failure)
        for failure in failures
        if failure.host in outcome.reports
    }
    all_failures = (*outcome.failures, *failures)
    reports = {**outcome.reports, **unreachable}
    return replace(outcome, ok=not all_failures, failures=all_failures, reports=reports)


def _mark_unreachable(report: Raw, failure: Failure) -> dict[str, Any]:
    unreachable_fields = {
        "reachable": False,
        "error": f"its disks are not known: {failure.message}",
        # the reason code that the plan shows for this host
        "refusal": "HostFailed",
    }
    return {**report, "host": {**report["host"], **unreachable_fields}}


def missing_pod_outcome(
    playbook: str, reasons: Mapping[HostName, str], *, canceled: bool
) -> Outcome:
    """Return an Outcome with a failure for each node whose pod didn't start. A reason may be ""."""
    text = "no pod came up to look into the disks; see the events of the node's Job"
    failures = tuple(
        Failure(host=name, task=DISK_ACCESS_TASK, message=why or text)
        for name, why in reasons.items()
    )
    return Outcome(ok=False, run="", playbook=playbook, failures=failures, canceled=canceled)


def failed_outcome(playbook: str, message: str) -> Outcome:
    """Return the Outcome of a run that failed before it had any result."""
    failure = Failure(host=CONTROLLER, task="", message=message)
    return Outcome(ok=False, run="", playbook=playbook, failures=(failure,))
