"""Announces the replacement of a mon that is out of quorum, and says when to look at mons again.

The announcement comes from the rules that will plan the replacement. They get the present facts,
but with outages that have lasted until the timeout.
"""

import math
from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.mons import mon_faults, mon_places
from orchestrator.planning.mons.mon_places import Mons
from orchestrator.planning.mons.monmap_order import PAIR, Add, Transition

SHORTEST_PAUSE = 10.0
"""While all mons are in quorum, even a very short timeout leaves this many seconds between runs."""

OUTAGE_PAUSE = 30.0
"""While a mon is missing, runs follow each other so closely that they see one outage.

Otherwise each election would start the timeout again: see `mon_outages.MOMENT`.
"""

LONGEST_LOOK = 15.0
"""A run that only reads facts takes at most about this long. SSH waits 10 s for a dead host."""


def notices(spec: CephClusterSpec, facts: Facts, now: Mons) -> Iterator[Reason]:
    """Say what will happen to missing mons after their timeout. `now` is today's plan for mons."""
    staying = {mon.name for mon in now.placed}
    left = {name: rest for name, rest in _seconds_left(spec, facts).items() if name in staying}
    if not left:
        return
    seconds = max(left.values())
    then = mon_places.of_existing_cluster(spec, _later(facts, seconds))
    names = ", ".join(f"mon.{name}" for name in left)
    start = f"{names} out of quorum; if that lasts for another {seconds} s"
    if any(mon.name in left for mon in then.removed):
        moves = ", then ".join(map(_describe, then.moves))
        yield Reason(code="MonFailoverPending", message=f"{start}, a run will {moves}")
    elif _lacks_a_host(then) and not _lacks_a_host(now):
        text = f"{start}, a new mon is needed, but no other host may hold one; add a host"
        yield Reason(code="MonFailoverPending", message=text)


def pause_before_next_run(
    spec: CephClusterSpec, facts: Facts | None, *, usual: float, run_seconds: float
) -> float:
    """Adjust the `usual` pause after a run, so that a lost mon is replaced in time.

    A mon may fail right now. A run after half of its timeout announces the replacement early. One
    or two mons need no such run: a failure leaves no quorum that could replace a mon.
    """
    if left := _seconds_left(spec, facts) if facts else {}:
        return _pause_in_outage(usual, min(left.values()), min(run_seconds, LONGEST_LOOK))
    limit = mon_faults.timeout(spec)
    return min(usual, max(SHORTEST_PAUSE, limit / 2)) if limit and spec.mon.count > PAIR else usual


def _pause_in_outage(usual: float, seconds_left: float, look_seconds: float) -> float:
    """Start a run when the timeout ends, and none that would still be at work then.

    Ceph answers at the start of a look, which then waits for the dead host. So that much of
    `seconds_left` has passed already.
    """
    until_timeout = max(0.0, seconds_left - look_seconds)
    pause = min(usual, OUTAGE_PAUSE)
    return pause if pause + look_seconds <= until_timeout else until_timeout


def _seconds_left(spec: CephClusterSpec, facts: Facts) -> dict[str, int]:
    """For each missing mon whose timeout is still running, the seconds until it has passed."""
    limit = mon_faults.timeout(spec)
    return {
        name: math.floor(limit - outage.seconds) + 1
        for name, outage in sorted(facts.outages.items())
        if limit and outage.seconds <= limit
    }


def _later(facts: Facts, seconds: float) -> Facts:
    longer = {
        name: replace(outage, seconds=outage.seconds + seconds)
        for name, outage in facts.outages.items()
    }
    return replace(facts, outages=longer)


def _lacks_a_host(mons: Mons) -> bool:
    return any(reason.code == "MonNotReplaced" for reason in mons.blocked)


def _describe(move: Transition) -> str:
    if isinstance(move, Add):
        return f"create mon.{move.mon.name} on {move.mon.host}"
    return f"remove mon.{move.mon.name}"
