"""Tracks which changes of the plan are done during a run, and prints a line for each.

A successful playbook does not prove that a change is done. A change counts as done when a plan from
fresh facts no longer contains it. If it sets up a daemon, those facts must also show that the
daemon serves. For an add-on, such as haproxy, it is enough that its host has what the step set up.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass

from orchestrator.addons import planning as addons
from orchestrator.ansible.results.events import Progress
from orchestrator.console import phrases
from orchestrator.console.tally import Tally
from orchestrator.console.upgrades import duration_text
from orchestrator.model import deltas
from orchestrator.model.daemons import overview
from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.names import HostName
from orchestrator.model.plan import (
    Action,
    AddonStep,
    Change,
    ConfigStep,
    DecommissionStep,
    ObjectStep,
    OsdStep,
    Plan,
    Step,
)
from orchestrator.model.subjects import Noun, Subject
from orchestrator.reconcile.one_round import Result

_STARTS = {Action.CREATE, Action.START, Action.PREPARE, Action.ACTIVATE}
_REDEPLOYS = {Action.REPAIR, Action.UPDATE, Action.UPGRADE, Action.RESTART}
_SINGLE_HOST_BLOCKERS = {"HostUnreachable", "HostFailed"}
LARGE_RUN = 80
"""In a run with more changes than this, the finished ones are summed up instead of listed."""
_SERVING_STATES = {DaemonType.MON: "in quorum", DaemonType.MGR: "up", DaemonType.OSD: "up"}


@dataclass(slots=True)
class _BegunChange:
    """A change whose step has begun. `applied` means that its playbook has succeeded."""

    change: Change
    step: Step
    began: float
    verb: str
    applied: bool = False


class Checklist:
    """The changes of one run. Their total grows if a later plan finds more work."""

    def __init__(self, clock: Callable[[], float], *, verbose: bool = False) -> None:
        self._clock, self._verbose = clock, verbose
        self._unfinished: dict[tuple[str, Action], _BegunChange] = {}
        self._first_batches: dict[DaemonType, tuple[float, int]] = {}
        self.done = self.total = 0
        self.time_left = ""
        self._tally = Tally(clock)

    @property
    def is_large(self) -> bool:
        return self.total > LARGE_RUN and not self._verbose

    def summary(self, *, force: bool = False) -> Iterator[str]:
        """Yield one line about the changes of a large run that are done, if it is time for one."""
        if finished := self._tally.take(self.done, self.total, force=force):
            yield "; ".join(filter(None, (f"{self._position} {finished}", self.time_left)))

    @property
    def _position(self) -> str:
        return f"[{self.done:>{len(str(self.total))}}/{self.total}]"

    @property
    def pending_labels(self) -> list[str]:
        """The labels of the changes that have begun and are not done yet."""
        # Copy, because another thread may modify the dict.
        return [name for name, _ in tuple(self._unfinished)]

    def begin(self, plan: Plan, step: Step) -> None:
        verb = phrases.verbs_of(plan)
        for change in phrases.shown_changes(step, verbose=self._verbose):
            self._unfinished[_key(change)] = _BegunChange(change, step, self._clock(), verb(change))
        self._count(plan)
        self.time_left = self._estimate(plan, step)

    def after_task(self, task: Progress) -> Iterator[str]:
        """Mark new daemons as done once they are up, because their playbook may run much longer.

        `task.ready` has the daemons that the task saw ready; for an OSD, the value is its device.
        PREPARE creates OSDs on a disk, and that disk is the parent (`of`) of the change's subject.
        """
        up = {*(Subject(DaemonType.MON, name) for name in task.quorum), *task.ready}
        if not up:
            return
        for begun in tuple(self._unfinished.values()):
            change, disk = begun.change, begun.change.subject.of
            if change.action is Action.CREATE and change.subject in up:
                yield from self._mark_done(begun, [change.subject])
            elif change.action is Action.PREPARE and disk and change.host == task.host:
                names = [name for name, path in task.ready.items() if path == disk.name]
                if osds := [Subject(DaemonType.OSD, name.removeprefix("osd.")) for name in names]:
                    yield from self._mark_done(begun, osds)

    def after_round(self, result: Result) -> Iterator[str]:
        """Yield a text for each change that the facts after a playbook prove to be done."""
        for begun in self._unfinished.values():
            begun.applied |= begun.step is result.step and not result.failed
        if result.facts is None or not self._unfinished:
            return
        plan = result.plan
        serving = overview.serving(result.facts)
        self._count(plan)
        pending = {_key(change): change for change in self._changes(plan)}
        queued = {name for names in _restart_queues(plan).values() for name in names}
        if not queued:
            self.time_left = ""
        blocked = {reason.subject for reason in plan.blocked if reason.subject}
        unfinished_subjects = {*blocked, *(change.subject for change in self._changes(plan))}
        # `lineage` has a subject and everything that it is part of, such as the pool of a quota.
        unfinished_lineage = {whole for subject in unfinished_subjects for whole in subject.lineage}
        osds = {(device.host, device.disk.stable_path): device.osds for device in plan.devices}
        for key, begun in tuple(self._unfinished.items()):
            subject = begun.change.subject
            daemons = _daemons_that_must_serve(begun, osds)
            if isinstance(begun.step, AddonStep) and addons.is_applied(
                begun.change, begun.step, result.facts
            ):
                self.total += key in pending  # its next change was counted as this one
                yield from self._mark_done(begun, [])
                continue
            if key in pending or subject in blocked or daemons is None:
                continue
            if subject in queued and begun.change.action in {Action.RESTART, Action.UPGRADE}:
                continue
            # Even if its playbook has failed, the facts may prove that the change was applied.
            started_daemons = bool(daemons) and begun.change.action in _STARTS
            matches_manifest = (
                bool(serving)
                and unfinished_lineage.isdisjoint(subject.lineage)
                and _was_compared(begun, plan)
            )
            is_applied = begun.applied or started_daemons or matches_manifest
            if is_applied and all(
                serving.get(DaemonType(daemon.noun), {}).get(daemon.name) for daemon in daemons
            ):
                yield from self._mark_done(begun, daemons)

    def _mark_done(self, begun: _BegunChange, daemons: list[Subject]) -> Iterator[str]:
        """Count the change as done, and yield its line. In a large run, `summary` reports it.

        `daemons` are those that had to serve first. `change.differs` lists the changed settings.
        """
        change = begun.change
        del self._unfinished[_key(change)]
        self.done += 1
        if self.is_large:
            self._tally.add(_participle(begun.verb), change)
            return
        name = label(change)
        details = [_participle(begun.verb)]
        if change.differs:
            text = deltas.text(change.differs)
            first = change.differs[0].label
            # The label of an option already ends with the setting's name, so do not repeat it.
            is_named = name.endswith(f"/{first}")
            details[0] += f" ({text.removeprefix(f'{first} ') if is_named else text})"
        elif change.action in {Action.REPAIR, Action.SET, Action.RELEASE} and not daemons:
            details[0] += f" ({change.reason})"
        if daemons:
            state = _SERVING_STATES.get(DaemonType(daemons[0].noun), "serves")
            if change.action in _STARTS:
                details = []
            details += [state, duration_text(self._clock() - begun.began)]
        if daemons and change.action is Action.PREPARE:
            name = f"{', '.join(daemons)} on {change.host} ({change.subject.of})"
        yield f"{self._position} {name}: {', '.join(details)}"

    def _changes(self, plan: Plan) -> list[Change]:
        """Return the changes to show, with those that wait for another daemon."""
        by_step = (phrases.shown_changes(step, verbose=self._verbose) for step in plan.steps)
        return [*(change for changes in by_step for change in changes), *plan.postponed]

    def _count(self, plan: Plan) -> None:
        """Update `total`: the changes that are done, begun or planned, and the queued restarts."""
        changes = (*(begun.change for begun in self._unfinished.values()), *self._changes(plan))
        queued = {name for names in _restart_queues(plan).values() for name in names}
        queued_without_change = queued - {change.subject for change in changes}
        self.total = self.done + len(set(map(_key, changes))) + len(queued_without_change)

    def _estimate(self, plan: Plan, step: Step) -> str:
        """Estimate the time left for rolling restarts, from this run or the last upgrade.

        An upgrade has one part for each daemon type, and `last_time` is how long that part took in
        the last upgrade. `_first_batches` has, for each type, the time and the length of the queue
        when its first restart of this run began.
        """
        parts = plan.upgrade.parts if plan.upgrade else ()
        for kind, queue in _restart_queues(plan).items():
            if any(change.subject in queue for change in step.changes):
                began, initial_queue_length = self._first_batches.setdefault(
                    kind, (self._clock(), len(queue))
                )
                seconds = self._clock() - began
                finished_count = initial_queue_length - len(queue)
                last_upgrade = next((part.last_time for part in parts if part.type is kind), None)
                if last_upgrade and finished_count <= 0:
                    seconds, finished_count = last_upgrade.seconds, last_upgrade.daemons
                if finished_count > 0:
                    left = duration_text(seconds / finished_count * len(queue))
                    return f"about {left} left for the {kind} daemons"
        return ""


def label(change: Change) -> str:
    needs_host_name = change.host and change.subject != Subject(Noun.HOST, change.host)
    return (
        f"{phrases.subject(change)} on {change.host}"
        if needs_host_name
        else phrases.subject(change)
    )


def _was_compared(begun: _BegunChange, plan: Plan) -> bool:
    """Return whether the planner has compared the change's subject with its desired state.

    Only then does the change's absence from the plan prove that a failed playbook applied it. A
    change can also be absent because the plan is blocked.

    So the plan may only have blockers that cannot hide this change. For an OSD, these are problems
    of other hosts. For a pool or a client, they are waits for daemons, which neither needs.
    """
    change = begun.change
    kind = type(begun.step)
    causes = [reason for reason in plan.blocked if reason.code != "StepFailed"]
    if kind is OsdStep and plan.restarts is not None and not plan.upgrade:
        return all(why.code in _SINGLE_HOST_BLOCKERS and why.host != change.host for why in causes)
    if change.object and change.object.kind in {"CephBlockPool", "CephClient"}:  # need no daemon
        return all(why.code in {"NotServing", "RestartWaits"} for why in causes)
    return kind in {ObjectStep, ConfigStep} and not causes


def _key(change: Change) -> tuple[str, Action]:
    return label(change), change.action


def _participle(action: str) -> str:
    if action == Action.REBUILD:  # this step only stores the request for the following ones
        return "its rebuild has begun"
    return action if action in {Action.SET, Action.UNSET} else f"{action.removesuffix('e')}ed"


def _restart_queues(plan: Plan) -> dict[DaemonType, set[str]]:
    """Return the daemons that await a rolling restart, even those with no planned change yet."""
    queues = {part.type: set(part.waiting) for part in plan.upgrade.parts} if plan.upgrade else {}
    for osd in plan.restarts.waiting if plan.restarts else ():
        queues.setdefault(DaemonType.OSD, set()).add(Subject(DaemonType.OSD, osd))
    return queues


def _daemons_that_must_serve(
    begun: _BegunChange, osds: Mapping[tuple[HostName, str], Collection[int]]
) -> list[Subject] | None:
    """Return the daemons that must serve before a change is done. None if none exists yet."""
    change, subject = begun.change, begun.change.subject
    if change.action is Action.PREPARE and change.host and subject.of:
        created = osds.get((change.host, subject.of.name), ())
        return [Subject(DaemonType.OSD, osd) for osd in created] or None
    starts_daemon = change.action in _STARTS | _REDEPLOYS and not isinstance(
        begun.step, DecommissionStep
    )
    return [subject] if starts_daemon and isinstance(subject.noun, DaemonType) else []
