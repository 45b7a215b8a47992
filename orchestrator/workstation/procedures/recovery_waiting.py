"""Waits after a recovery until the operator has finished, and the PGs are active."""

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
_ACTIVE_STATE_PATTERN = r"\bactive\b"


def wait_until_serving(
    workstation: on_hosts.Workstation, timeout_seconds: float, print_line: Callable[[str], None]
) -> list[str]:
    """Wait until the cluster serves clients, and return an empty list.

    After `timeout_seconds` seconds without progress, return messages about what is still missing.
    """
    seen_states: set[tuple[str, ...]] = set()
    deadline = 0.0
    while True:
        workstation.dependencies.cache.facts.clear()
        plan, gathering = workstation.plan()
        mon_playbooks.require_facts(workstation, gathering)
        missing = dict(
            _missing(plan, workstation.dependencies.cache.facts[workstation.cluster.key])
        )
        names = tuple(missing)
        if names and names not in seen_states:  # a new state is progress
            seen_states.add(names)
            deadline = time.monotonic() + timeout_seconds
            print_line(f"waiting: {join_limited(list(missing))}")
        if not missing or time.monotonic() >= deadline:
            return list(missing.values())
        time.sleep(_PAUSE_SECONDS)


def _missing(plan: Plan, facts: Facts) -> Iterator[tuple[str, str]]:
    """Yield a name and a message for each thing that is not ready yet.

    Progress is detected by comparing the names only, because the messages contain times.
    """
    for step in plan.steps:
        for change in step.changes:
            yield str(change.subject), f"the operator has yet to {change.action} {change.subject}"
    for reason in plan.blocked:
        yield str(reason.subject or reason.code), plans.reason_text(reason)
    if facts.cluster is None:
        yield "the mons", "the mons do not answer yet"
    elif not ok_to_stop.are_pgs_healthy(ok_to_stop.pgmap(facts.cluster), _ACTIVE_STATE_PATTERN):
        yield "placement groups", "PgsNotActive: some data cannot be used; see `ceph health detail`"
