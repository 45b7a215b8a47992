"""Waits until the operator has brought a recovered cluster so far that clients are served."""

import time
from collections.abc import Callable, Iterator

from orchestrator.console import plans
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Plan
from orchestrator.planning import ok_to_stop
from orchestrator.shared.wording import join_limited
from orchestrator.workstation import on_hosts
from orchestrator.workstation.procedures import mon_playbooks

_PAUSE_SECONDS = 10.0
_ACTIVE = r"\bactive\b"


def until_served(
    workstation: on_hosts.Workstation, patience: float, say: Callable[[str], None]
) -> list[str]:
    """Return what is still missing after `patience` seconds without progress, or nothing."""
    known: set[tuple[str, ...]] = set()
    until = 0.0
    while True:
        workstation.world.cache.facts.clear()
        plan, gathering = workstation.plan()
        mon_playbooks.require_facts(workstation, gathering)
        missing = dict(_missing(plan, workstation.world.cache.facts[workstation.cluster.key]))
        if missing and tuple(missing) not in known:
            known.add(tuple(missing))
            until = time.monotonic() + patience
            say(f"waiting: {join_limited(list(missing))}")
        if not missing or time.monotonic() >= until:
            return list(missing.values())
        time.sleep(_PAUSE_SECONDS)


def _missing(plan: Plan, facts: Facts) -> Iterator[tuple[str, str]]:
    """Yield a name and a text for each missing thing.

    The texts contain times, so only a change of the names shows progress.
    """
    for change in (change for step in plan.steps for change in step.changes):
        yield str(change.subject), f"the operator has yet to {change.action} {change.subject}"
    for reason in plan.blocked:
        yield str(reason.subject or reason.code), plans.reason_text(reason)
    if facts.cluster is None:
        yield "the mons", "the mons do not answer yet"
    elif not ok_to_stop.are_pgs_healthy(ok_to_stop.pgmap(facts.cluster), _ACTIVE):
        yield "placement groups", "PgsNotActive: some data cannot be used; see `ceph health detail`"
