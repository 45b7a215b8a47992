"""Warns that a mon out of quorum will be replaced (failover), and schedules the next run.

To predict a failover, we pretend that the failover timeout has already passed. We then plan the
mons a second time, and see what that plan would do.
"""

import math
from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.daemons import drained_nodes
from orchestrator.planning.mons import failover_rules, mon_places
from orchestrator.planning.mons.mon_places import Mons
from orchestrator.planning.mons.monmap_order import PAIR, Add, Transition

SHORTEST_PAUSE = 10.0
"""The minimum number of seconds between two runs while all mons are in quorum.

This minimum applies even if the failover timeout is very short.
"""

OUTAGE_PAUSE = 30.0
"""The longest normal pause, in seconds, between two runs while a mon is out of quorum.

It must be shorter than `mon_outages.MOMENT` (60 seconds). If two checks are further apart than
that, the mon may have rejoined the quorum between them. Any mon election in that time would then
reset the failover timer.
"""

LONGEST_GATHERING_SECONDS = 15.0
"""An estimate of the longest time, in seconds, that a run needs to collect facts.

It includes the 10 seconds that SSH waits for a dead host.
"""


def notices(spec: CephClusterSpec, view: View, current: Mons) -> Iterator[Reason]:
    """Report what will happen if a mon stays out of quorum until its failover timeout ends.

    `current` is the present plan for the mons. It has the mons that stay or are added (`existing`),
    those that are `removed`, and the additions and removals in their order (`monmap_changes`).
    """
    staying = {mon.name for mon in current.existing}
    seconds_left_by_mon = {
        name: seconds for name, seconds in _seconds_left(spec, view).items() if name in staying
    }
    if not seconds_left_by_mon:
        return
    seconds = max(seconds_left_by_mon.values())
    after_timeout = mon_places.locate_in_existing_cluster(spec, _view_after(view, seconds))
    names = ", ".join(f"mon.{name}" for name in seconds_left_by_mon)
    message_start = f"{names} out of quorum; if that lasts for another {seconds} s"
    if any(mon.name in seconds_left_by_mon for mon in after_timeout.removed):
        moves = ", then ".join(map(_describe, after_timeout.monmap_changes))
        yield Reason(code="MonFailoverPending", message=f"{message_start}, a run will {moves}")
    elif _lacks_a_host(after_timeout) and not _lacks_a_host(current):
        drained = drained_nodes.names(view, DaemonType.MON)
        remedy = f"uncordon {drained}" if drained else "add a host"
        text = f"{message_start}, a new mon is needed, but no other host may hold one; {remedy}"
        yield Reason(code="MonFailoverPending", message=text)


def pause_before_next_run(
    spec: CephClusterSpec, facts: Facts | None, *, usual: float, run_seconds: float
) -> float:
    """Return the seconds until the next run, so that a failed mon is replaced in time.

    While all mons are in quorum, the pause depends on their number:

    - One or two mons: use the normal pause, `usual`. A failure would end the quorum, so an
      earlier run could not replace the mon anyway.
    - Three or more mons: limit `usual` to half of the failover timeout, to report a failure early.
    """
    seconds_left_by_mon = _seconds_left(spec, facts) if facts else {}
    if seconds_left_by_mon:
        gather_seconds = min(run_seconds, LONGEST_GATHERING_SECONDS)
        return _pause_in_outage(usual, min(seconds_left_by_mon.values()), gather_seconds)
    timeout = failover_rules.timeout(spec)
    if timeout and spec.mon.count > PAIR:  # PAIR is 2
        return min(usual, max(SHORTEST_PAUSE, timeout / 2))
    return usual


def _pause_in_outage(usual: float, seconds_left: float, gather_seconds: float) -> float:
    """Return the seconds until the next run while a mon is out of quorum.

    The goal is to replace the mon as soon as its failover timeout ends. For example, the
    timeout ends in 40 seconds (`seconds_left`), and a run needs 15 seconds to collect facts
    (`gather_seconds`). Then the run that replaces the mon must start in 25 seconds.

    We use the regular, shorter pause only if there is time for one more run before that.
    """
    until_timeout = max(0.0, seconds_left - gather_seconds)
    pause = min(usual, OUTAGE_PAUSE)
    return pause if pause + gather_seconds <= until_timeout else until_timeout


def _seconds_left(spec: CephClusterSpec, facts: Facts) -> dict[str, int]:
    """Return the seconds until the failover timeout of each mon that is out of quorum, by name.

    Mons whose timeout has passed already are left out, and so are mons in maintenance.
    """
    limit = failover_rules.timeout(spec)
    return {
        name: math.floor(limit - outage.seconds) + 1
        for name, outage in sorted(decommissioning.unexpected_outages(facts).items())
        if limit and outage.seconds <= limit
    }


def _view_after(view: View, seconds: float) -> View:
    """Return the view as it will be if the outages of mons last this much longer."""
    longer = {
        name: replace(outage, seconds=outage.seconds + seconds)
        for name, outage in view.outages.items()
    }
    return replace(view, outages=longer)


def _lacks_a_host(mons: Mons) -> bool:
    return any(reason.code == "MonNotReplaced" for reason in mons.blocked)


def _describe(move: Transition) -> str:
    if isinstance(move, Add):
        return f"create mon.{move.mon.name} on {move.mon.host}"
    return f"remove mon.{move.mon.name}"
