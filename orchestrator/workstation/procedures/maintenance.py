"""Waits until the protections of a host's maintenance are in force."""

from collections.abc import Callable

from orchestrator.model.names import HostName
from orchestrator.planning import budgets
from orchestrator.workstation.on_hosts import Workstation

ATTEMPTS = 10
PAUSE_SECONDS = 2.0


def await_guards(workstation: Workstation, host: HostName, sleep: Callable[[float], None]) -> str:
    """Return "" once the host may be switched off, or the protection that is still missing.

    The protections ("guards") are `noout` on the host's CRUSH bucket, and the PodDisruptionBudgets
    that protect the other nodes. The budgets are written here, because the operator may be slow,
    or not running.
    """
    cluster = workstation.cluster
    cached_facts = workstation.dependencies.cache.facts
    missing = "Ceph does not say whether its maintenance is in force"
    for _ in range(ATTEMPTS):
        if cluster.key not in cached_facts:
            workstation.plan()  # called only to gather facts into the cache
        if facts := cached_facts.get(cluster.key):
            missing = budgets.missing_guard(cluster.spec, facts, host)
            if not missing:
                break
            for step in budgets.plan(cluster.spec, facts).steps:
                workstation.request(step)  # runs the step without the cluster lock
        cached_facts.pop(cluster.key, None)
        if workstation.interruption.event.is_set():
            break
        sleep(PAUSE_SECONDS)
    return missing
