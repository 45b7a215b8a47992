"""Waits until the protections of a host's maintenance are in force."""

from collections.abc import Callable

from orchestrator.model.names import HostName
from orchestrator.planning import budgets
from orchestrator.workstation.on_hosts import Workstation

ATTEMPTS, PAUSE_SECONDS = 10, 2.0


def await_guards(workstation: Workstation, host: HostName, sleep: Callable[[float], None]) -> str:
    """Return "" once the host may be switched off, or the protection that is still missing.

    The PodDisruptionBudgets are written here, because the operator may be slow, or not running.
    """
    cluster, cache = workstation.cluster, workstation.world.cache.facts
    missing = "Ceph does not say whether its maintenance is in force"
    for _ in range(ATTEMPTS):
        if cluster.key not in cache:
            workstation.plan()
        if facts := cache.get(cluster.key):
            if not (missing := budgets.missing_guard(cluster.spec, facts, host)):
                break
            for step in budgets.plan(cluster.spec, facts).steps:
                workstation.request(step)
        cache.pop(cluster.key, None)
        if workstation.interruption.event.is_set():
            break
        sleep(PAUSE_SECONDS)
    return missing
