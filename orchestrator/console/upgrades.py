"""Prints the stages of an upgrade in order. There is one stage for each daemon type.

Each stage shows its progress, and how long it took in the previous upgrade.
"""

from collections.abc import Iterable, Iterator

from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.daemons.upgrade import Duration, Part, Pause
from orchestrator.model.derived import grouped
from orchestrator.model.plan import Action, Plan
from orchestrator.shared import wording

MINUTE, HOUR = 60, 3600
METHODS = {
    DaemonType.MON: "one at a time, while the others keep the quorum",
    DaemonType.MGR: "one at a time, the active one last",
    DaemonType.OSD: "one first, then in batches that Ceph allows to stop",
    DaemonType.MDS: "standbys first; meanwhile one active MDS and no standby-replay",
    DaemonType.RGW: "one of each object store at a time",
    DaemonType.RBD_MIRROR: "one at a time",
    DaemonType.FS_MIRROR: "mirroring of filesystems pauses meanwhile",
    DaemonType.NFS: "one at a time; its clients wait until it is back",
}


def progress_lines(plan: Plan) -> Iterator[str]:
    if not (upgrade := plan.upgrade):
        return
    has_turn = any(change.action is Action.UPGRADE for change in plan.changes)
    waits = upgrade.blockers or (plan.blocked and not has_turn)
    yield f"upgrade from Ceph {' and '.join(upgrade.sources)} to {upgrade.target}"
    for part in upgrade.parts:
        if part.type is upgrade.current:
            state = "waits" if waits else "now"
        elif part.upgraded < part.total or part.left:
            state = "later"
        else:
            state = "done"
        yield f"  {state:<5}  {part.type}  {part.upgraded} of {part.total}: {METHODS[part.type]}"
        yield from (f"              {line}" for line in _details(part))
    release = f"; require-osd-release {upgrade.osd_release}" if upgrade.osd_release else ""
    yield f"  last   services such as the crash collector{release}"
    if names := _names_of_each_type(upgrade.without_version):
        yield f"  no host tells the version of: {names}"
    hosts = wording.join_limited(upgrade.unreachable_hosts)
    if names := _names_of_each_type(upgrade.uncounted):
        why = f"down, or on unreachable hosts: {hosts}" if hosts else "down"
        yield f"  not counted: {names} ({why})"
    elif hosts:
        yield f"  not counted: daemons that are down on unreachable hosts ({hosts})"
    yield from map(pause_line, upgrade.pauses_ahead)


def pause_line(pause: Pause) -> str:
    return f"upgrades pause before the next {pause.before or 'daemon'}; to end that, {pause.remedy}"


def _names_of_each_type(names: Iterable[str]) -> str:
    """Cut the list for each type, so that the many OSDs of a host do not hide its MDS."""
    by_type = grouped(names, lambda name: name.partition(".")[0])
    return ", ".join(map(wording.join_limited, by_type.values()))


def new_image_lines(plan: Plan) -> Iterator[str]:
    """Name the daemons that restart for another image of the same version, which is no upgrade."""
    changes = (*plan.changes, *plan.postponed)
    if names := [str(change.subject) for change in changes if "image" in change.edited_settings]:
        yield f"another image of the same version waits for: {wording.join_limited(names)}"


def _details(part: Part) -> Iterator[str]:
    if part.waiting:
        yield f"left: {wording.join_limited(part.waiting)}"
    if part.absent:
        yield f"down, or not back in the cluster yet: {part.absent}"
    if part.unknown:
        yield f"version unknown: {part.unknown}"
    if part.last_time:
        yield _previous_duration_text(part.last_time)


def _previous_duration_text(last: Duration) -> str:
    daemons = wording.pluralize(last.daemons, "daemon")
    text = f"last time (to {last.version}): {duration_text(last.seconds)} for {daemons}"
    waited = last.elapsed - last.seconds
    return f"{text}, and {duration_text(waited)} of waits and pauses" if waited >= MINUTE else text


def duration_text(seconds: float) -> str:
    if seconds < 2 * MINUTE:
        return f"{seconds:.0f} s"
    return f"{seconds / MINUTE:.0f} min" if seconds < 2 * HOUR else f"{seconds / HOUR:.1f} h"
