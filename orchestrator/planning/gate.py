"""The gate: decides whether a daemon may stop now, whichever operation wants to stop it.

Planners propose steps, and each step names the daemons that it stops. The gate then postpones the
unsafe steps. It counts the daemons that are down, and also those with a planned outage, of which
Ceph is unaware: a host in maintenance may be switched off, and a cordoned node may be drained.

The replicas of each placement group are too many to keep in the facts. They are counted during fact
gathering (`ok_to_stop.py`), and the modules run `ceph osd ok-to-stop` right before they act.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, partial

from orchestrator.model.daemons import overview, roster, supervisor
from orchestrator.model.daemons.directive import is_stopped_for_maintenance
from orchestrator.model.derived import grouped
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import (
    Daemon,
    DaemonType,
    Host,
    Restarts,
    StopAnswer,
)
from orchestrator.model.mons import without_quorum
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.plan import (
    AbsentStep,
    Action,
    Change,
    KeyStep,
    MonStep,
    Plan,
    Reason,
    RestartStep,
    Step,
)
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning import ok_to_stop, preparations, start_blockers, waiting_edits
from orchestrator.planning.daemons import deleted_pvcs, drained_nodes
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.placement import placing, tolerations
from orchestrator.shared.wording import CANCEL_RESTART, join_limited

_HOST_BOUND_TYPES = (DaemonType.MON, DaemonType.OSD)
"""Their data ties these daemons to their host. Kubernetes can start other daemons on any node."""

_MIN_REDUNDANT_MONS = 3

_RESTING_PGS = (
    r"^((active|peered|clean|undersized|degraded|scrubbing|deep|snaptrim|snaptrim_wait)(\+|$))+$"
)
"""A PG in such a state neither peers nor recovers, so time gives it no further replica."""

_transient_reason = partial(Reason, transient=True)


@dataclass(frozen=True, kw_only=True)
class Gate:
    """Finds the blockers that keep a daemon from restarting, or from being removed.

    The message of a blocker completes the sentence "The change waits while ...".

    `view` has the facts, and what is decided or under way, such as an upgrade.

    `own_maintenance_hosts` are the hosts that the caller itself has put into maintenance, as for a
    reboot. Their maintenance does not count as a planned outage.
    """

    spec: CephClusterSpec
    view: View
    own_maintenance_hosts: Collection[HostName] = ()

    def blocker(self, name: str) -> Reason | None:
        """Return why this daemon must not restart now, or None if it may.

        A daemon that is not serving clients may restart, unless it could not start again, or is one
        of the last mons that run.
        """
        return (
            next(self._restart_blockers(name), None)
            or self._upgrade_order_blocker(name)
            or self._too_few_mons_blocker(name)
            or self._last_mons_blocker(name)
        )

    def blocker_of_rescue(self, name: str) -> Reason | None:
        """Return why this mon must not restart now to let another mon into the quorum.

        The other mon being out of quorum does not block this restart, which is meant to fix that.
        """
        return next(
            (why for why in self._restart_blockers(name) if why.code != "MonOutOfQuorum"), None
        )

    def blockers_of_mgr_modules(self) -> dict[str, Reason]:
        """Return why each mgr must not restart itself now, as all do when a module is switched.

        It would start from the installed packages. In a pod it keeps its image.
        """
        mgrs = () if self.view.platform.has_one_image else self.view.daemons(DaemonType.MGR)
        return {mgr.name: why for _, mgr in mgrs if (why := self._upgrade_order_blocker(mgr.name))}

    def blocker_of_all(self, names: Sequence[str]) -> Reason | None:
        """Return the first daemon's blocker if none of these daemons can restart, or else None.

        An evicted daemon counts as blocked, because it has no process that could restart.
        """
        blockers = [self.blocker(name) or self._evicted.get(name) for name in names]
        return blockers[0] if blockers and all(blockers) else None

    def blocker_of_removal(self, names: Collection[str]) -> Reason | None:
        """Return why these daemons must not be removed now, or None if they may.

        A removal waits if it would make clients depend on a daemon with a planned outage.
        """
        for name in names:
            if name not in self._serving or name in self._planned_outages:
                continue
            if name.startswith("osd."):
                blockers = iter(self._osd_outage_blockers)
            else:
                blockers = self._last_of_service_blockers(name, names)
            if why := next(blockers, None):
                return why
        return None

    def osds_needing_ok_to_stop(self, names: Sequence[str]) -> tuple[OsdId, ...]:
        """Return the OSDs among these daemons that need an ok-to-stop check to stop together.

        Several OSDs that are up always need it. A single one needs it only while other OSDs are
        down, PGs lack replicas, or a pool has none to spare.
        """
        cluster = self.view.cluster
        osds = [OsdId(int(name.removeprefix("osd."))) for name in names if name.startswith("osd.")]
        if not osds or cluster is None:
            return ()
        if not ok_to_stop.restart_policy(self.spec, len(cluster.osds)).checks_ok_to_stop:
            return ()
        down = {osd.id for osd in cluster.osds if not osd.up}
        up = tuple(osd for osd in osds if osd not in down)
        has_spares = all(pool.size > pool.min_size for pool in cluster.pools or ())
        return (
            () if len(up) == 1 and has_spares and not down and ok_to_stop.is_whole(cluster) else up
        )

    def ok_to_stop_answer(self, osd: OsdId) -> StopAnswer | None:
        """Return Ceph's ok-to-stop answer for this OSD, or None if Ceph was not asked."""
        answers = self.view.cluster.ok_to_stop if self.view.cluster else None
        return next((answer for answer in answers or () if answer.osd == osd), None)

    @cached_property
    def stopped_for_maintenance(self) -> set[str]:
        """The names of the daemons that stay stopped until the maintenance of their host ends."""
        return {
            daemon.name
            for host in self.view.hosts.values()
            for daemon in host.daemons
            if is_stopped_for_maintenance(daemon, self.view.directive(host, daemon).suspension)
        }

    @cached_property
    def pgs_await_maintenance(self) -> bool:
        """Whether the PGs get their missing replicas back only when a maintenance ends."""
        cluster = self.view.cluster
        osds = cluster.osds if cluster else ()
        down = {f"osd.{osd.id}" for osd in osds if osd.in_ and not osd.up}
        return (
            bool(down)
            and down <= self.stopped_for_maintenance
            and ok_to_stop.are_pgs_healthy(ok_to_stop.pgmap(cluster), _RESTING_PGS)
        )

    def _restart_blockers(self, name: str) -> Iterator[Reason]:
        kind, _, daemon_id = name.partition(".")
        is_stuck = name in self._stuck_if_stopped
        cannot_start = (
            self._planned_outages[name] if is_stuck else start_blockers.of_daemon(self.view, name)
        )
        if cannot_start:
            yield cannot_start
        if name not in self._serving:
            return
        if kind in _HOST_BOUND_TYPES and decommissioning.are_requests_unknown(self.view):
            yield _transient_reason(
                code="RequestUnreadable", message="the stored requests are not known"
            )
        if name in self._planned_outages:
            yield self._planned_outages[name]
        for daemon in self._daemons_on_pvcs.get(name, ()):
            if deleted_pvcs.has_terminating_pvc(self.view, daemon):
                yield _transient_reason(code="RestartWaits", message="its PVC is deleted")
        if kind == DaemonType.MON:
            yield from self._mon_restart_blockers(daemon_id)
        elif kind == DaemonType.OSD:
            yield from self._osd_outage_blockers
            if why := self._pg_wait_message:
                yield _transient_reason(
                    code="PgsNotClean", message=why, awaits_maintenance=self.pgs_await_maintenance
                )
        else:
            yield from self._last_of_service_blockers(name, [name])

    def _last_mons_blocker(self, name: str) -> Reason | None:
        """Block a running mon's restart if the quorum is lost because too few mons run.

        No restart can bring the quorum back then, and a recovery needs this mon's store. If a
        majority runs without a quorum, an edit may be the repair.
        """
        if self.view.cluster or without_quorum.has_running_majority(self.view):
            return None
        if not any(
            mon.running and mon.name == name for _, mon in self.view.daemons(DaemonType.MON)
        ):
            return None
        why = "too few mons run for a quorum: bring the others back first"
        return _transient_reason(code="MonOutOfQuorum", message=why)

    def _upgrade_order_blocker(self, name: str) -> Reason | None:
        if name not in self._pinned_to_version or name not in self._serving:
            return None
        why = "a restart would give it another version of Ceph before its turn in the upgrade"
        if self.view.platform.has_one_image:  # a pod that is only deleted keeps its image
            why = "its turn in the upgrade has not come"
        return _transient_reason(code="RestartWaits", message=why, awaits_upgrade=True)

    @cached_property
    def _pinned_to_version(self) -> set[str]:
        # These daemons must keep their version, because their turn in the upgrade has not come.
        return {
            name for (_, name), directive in self.view.directives.items() if directive.is_pinned
        }

    @cached_property
    def _pg_wait_message(self) -> str:
        return ok_to_stop.pg_wait_message(self.spec, ok_to_stop.pgmap(self.view.cluster))

    @cached_property
    def _osd_outage_blockers(self) -> list[Reason]:
        """The first planned outage of an OSD, if there is one. It blocks the stop of any OSD.

        `ceph osd ok-to-stop` assumes that all other OSDs stay up, but a drain will evict some.
        """
        names = (name for name in (*self._serving, *self._evicted) if name.startswith("osd."))
        return list(self._planned_outages_of(names))[:1]

    def _mon_restart_blockers(self, mon: str) -> Iterator[Reason]:
        """Yield the blockers of this mon's restart, unless the other mons are a reliable majority.

        The blockers are planned outages, and mons that are out of quorum. If there are neither, the
        mon may restart even if that interrupts the quorum. Otherwise no mon of a cluster with one
        or two mons could ever restart.
        """
        quorum = {name for name, is_in in self._mons.items() if is_in}
        outages = list(self._planned_outages_of(f"mon.{name}" for name in sorted(quorum)))
        out_of_quorum = [f"mon.{name}" for name in self._mons if name not in quorum]
        if not self._has_majority(quorum - {mon}, len(self._mons)):
            yield from outages
            yield from self._out_of_quorum_blockers(out_of_quorum)

    def _out_of_quorum_blockers(self, names: Sequence[str]) -> Iterator[Reason]:
        """Yield the blockers for these mons. Those in maintenance are last, and never replaced."""
        in_maintenance = {
            name: outage.host
            for name in names
            if (outage := self._planned_outages.get(name)) and outage.awaits_maintenance
        }
        if others := [name for name in names if name not in in_maintenance]:
            why = f"{join_limited(others)} is out of quorum: bring it back, or let it be replaced"
            yield _transient_reason(code="MonOutOfQuorum", message=why)
        for name, host in in_maintenance.items():
            yield _transient_reason(
                code="MonOutOfQuorum",
                message=f"{name} is out of quorum, and {host} is in maintenance",
                awaits_maintenance=name in self.stopped_for_maintenance,
            )

    def _too_few_mons_blocker(self, name: str) -> Reason | None:
        """Block a mon's restart while there are fewer than three mons, but the manifest wants 3+.

        That happens after a recovery. Once the other mons exist, the restart keeps the quorum.
        """
        is_growing = len(self._mons) < _MIN_REDUNDANT_MONS <= self.spec.mon.count
        if not (is_growing and name.startswith("mon.") and name in self._serving):
            return None
        why = f"the quorum needs it: {len(self._mons)} of {self.spec.mon.count} mons are there"
        return _transient_reason(
            code="RestartWaits", message=f"{why}; add the others, or lower spec.mon.count"
        )

    def blocker_of_monmap(self, added: Collection[str], removed: Collection[str]) -> Reason | None:
        """Return the planned outage that blocks this change of the monmap, or None.

        The change is blocked if the quorum survives all planned outages now, but would not
        survive them afterwards.
        """
        mons = {**self._mons, **dict.fromkeys(added, True)}
        members = mons.keys() - set(removed)
        quorum = {name for name in members if mons[name]}
        outages = self._planned_outages_of(f"mon.{name}" for name in sorted(quorum))
        was_safe = self._has_majority({name for name in self._mons if mons[name]}, len(self._mons))
        is_safe = self._has_majority(quorum, len(members))
        return next(outages, None) if was_safe and not is_safe else None

    def _has_majority(self, quorum: Collection[str], monmap_size: int) -> bool:
        """Return whether the mons of `quorum` without a planned outage are a majority."""
        return 2 * sum(f"mon.{name}" not in self._planned_outages for name in quorum) > monmap_size

    def _last_of_service_blockers(self, name: str, stopping: Collection[str]) -> Iterator[Reason]:
        """Yield the planned outages of a daemon's serving peers, if every such peer has one.

        Peers are the daemons that can stand in for it, such as the gateways of one object store.
        Those in `stopping` do not count.
        """
        rows = self._daemon_rows if self._planned_outages else ()
        # `set_name` names a group of daemons that can stand in for each other.
        set_names = {row.set_name for row in rows if row.name == name}
        peers = [
            row.name
            for row in rows
            if row.set_name in set_names and row.serves and row.name not in stopping
        ]
        if all(peer in self._planned_outages for peer in peers):
            yield from self._planned_outages_of(peers)

    def _planned_outages_of(self, names: Iterable[str]) -> Iterator[Reason]:
        return (self._planned_outages[name] for name in names if name in self._planned_outages)

    @cached_property
    def _planned_outages(self) -> dict[str, Reason]:
        """The daemons that may stop at any moment because of a cordon or a maintenance, and why."""
        outages: dict[str, Reason] = {}
        for host, daemon in self._cordoned:
            why = f"{host.name} is cordoned; end that with `kubectl uncordon {host.name}`"
            outages[daemon.name] = _transient_reason(
                code="NodeCordoned", host=host.name, message=why
            )
        for request in decommissioning.maintenances(self.view):
            if request.host in self.own_maintenance_hosts:
                continue
            host = self.view.hosts.get(request.host, Host(name=request.host))
            # In Kubernetes (`places_daemons`), only the request's mons and OSDs are tied to the
            # node.
            daemons = () if host.platform.places_daemons else host.daemons
            names = (
                *(daemon.name for daemon in daemons),
                *(f"mon.{name}" for name in request.mons),
                *(f"osd.{number}" for number in request.osds),
            )
            why = f"{host.name} is in maintenance, and may be switched off at any moment"
            outage = _transient_reason(
                code="HostInMaintenance", host=host.name, message=why, awaits_maintenance=True
            )
            outages |= dict.fromkeys(names, outage)
        return outages

    @cached_property
    def _stuck_if_stopped(self) -> set[str]:
        """The running daemons on cordoned nodes whose next pod could not start.

        This includes a mon that is out of quorum, because the next quorum may need it.
        """
        # `awaits_process` means that the daemon's Deployment has no running pod.
        running = ((host, daemon) for host, daemon in self._cordoned if daemon.running)
        return {
            daemon.name for host, daemon in running if not supervisor.awaits_process(host, daemon)
        }

    @cached_property
    def _evicted(self) -> dict[str, Reason]:
        """The daemons whose pods were evicted from a cordoned node, each with that cordon."""
        names = (
            daemon.name
            for host, daemon in self._cordoned
            if drained_nodes.awaits_uncordon(host, daemon)
        )
        return {name: self._planned_outages[name] for name in names}

    @cached_property
    def _cordoned(self) -> list[tuple[Host, Daemon]]:
        """The mons and OSDs on cordoned nodes that do not tolerate the cordon."""
        cordoned: list[tuple[Host, Daemon]] = []
        for host in self.view.hosts.values():
            if host.cordon:
                cordoned += [
                    (host, daemon) for daemon in host.daemons if self._is_cordoned(host, daemon)
                ]
        return cordoned

    def _is_cordoned(self, host: Host, daemon: Daemon) -> bool:
        """Return whether a new pod of the daemon would stay Pending."""
        if daemon.type not in _HOST_BOUND_TYPES:
            return False
        placement = placing.for_daemon_type(self.spec, daemon.type)
        return bool(tolerations.blocking_taints(host.cordon, placement.tolerations))

    @cached_property
    def _mons(self) -> overview.ServingById:
        """Whether each mon of the monmap is in quorum, by name."""
        return (
            overview.serving_by_maps(self.view.cluster)[DaemonType.MON] if self.view.cluster else {}
        )

    @cached_property
    def _serving(self) -> dict[str, None]:
        """The names of the daemons that serve clients, as an ordered set.

        If Ceph did not list the daemons of a type, assume that all running ones serve.
        """
        by_type = overview.serving(self.view)
        if not by_type:  # the mons have no quorum
            return {}
        for kind in set(DaemonType) - by_type.keys():
            by_type[kind] = {daemon.id: daemon.running for _, daemon in self.view.daemons(kind)}
        return {
            f"{kind}.{daemon_id}": None
            for kind in by_type
            for daemon_id, serves in by_type[kind].items()
            if serves
        }

    @cached_property
    def _daemon_rows(self) -> list[roster.Row]:
        return roster.rows(self.view)

    @cached_property
    def _daemons_on_pvcs(self) -> Mapping[str, Sequence[Daemon]]:
        daemons = (daemon for host in self.view.hosts.values() for daemon in host.daemons)
        return grouped(
            (daemon for daemon in daemons if daemon.claim), lambda daemon: str(daemon.name)
        )


def admit(plan: Plan, inputs: Inputs) -> Plan:
    """Return the plan without the steps that must wait, and with the reasons for that.

    The preparatory steps (`Step.prepared_by`) are inserted only for the steps that may run.
    """
    # This view covers all hosts of the inventory.
    gate = Gate(spec=inputs.spec, view=inputs.views.all_hosts)
    plan, waiting = _without_waiting_edits(plan, gate.view)
    added_mons: set[str] = set()
    removed_mons: set[str] = set()
    admitted: list[Step] = []
    delayed: list[Step] = []
    daemons_by_blocker: dict[Reason, list[str]] = {}
    osds_to_check: tuple[OsdId, ...] = ()
    has_batch_passed_check = False
    for step in plan.steps:
        blockers = _blockers_of_step(step, gate)
        if mons := _mons_changed_by(step):
            if isinstance(step, AbsentStep):
                removed_mons.update(mons)
            else:
                added_mons.update(mons)
            if why := gate.blocker_of_monmap(added_mons, removed_mons):
                blockers |= dict.fromkeys((f"mon.{name}" for name in mons), why)
        follows_delayed = any(_must_follow(step, earlier) for earlier in delayed)
        # Only one step runs before the facts are read again, so one batch that may stop is enough.
        if not (has_batch_passed_check or blockers or follows_delayed):
            unchecked_osds = _osds_needing_ok_to_stop(step, gate)
            blockers = _ok_to_stop_blockers(unchecked_osds, gate)
            has_batch_passed_check = bool(unchecked_osds) and not blockers
            osds_to_check = osds_to_check or unchecked_osds
        for name, why in blockers.items():
            daemons_by_blocker.setdefault(_with_cancel_advice(why, step), []).append(name)
        if blockers or follows_delayed:
            delayed.append(step)
        else:
            admitted.append(step)

    if osds_to_check:
        plan = _with_ok_to_stop_query(plan, osds_to_check, gate, has_steps=bool(admitted))
    # If a planner has already reported that the stored requests are unreadable, do not repeat it.
    reported_codes = {why.code for why in plan.blocked if why.code == "RequestUnreadable"}
    reasons = (
        delay_reason(names, why)
        for why, names in daemons_by_blocker.items()
        if why.code not in reported_codes
    )
    plan = replace(
        plan,
        steps=preparations.expand(admitted),
        postponed=(*(change for step in delayed for change in step.changes), *plan.postponed),
        blocked=(*plan.blocked, *reasons),
    )
    return waiting_edits.explain(plan, gate.view, waiting)


def _with_ok_to_stop_query(
    plan: Plan, osds: tuple[OsdId, ...], gate: Gate, *, has_steps: bool
) -> Plan:
    """Return the plan that makes the next fact gathering ask ok-to-stop for these OSDs.

    A rolling restart takes precedence if it needs an answer itself, or if there are steps to run.
    """
    has_rolling_restart = plan.restarts is not None and bool(plan.restarts.waiting)
    if has_rolling_restart and (plan.needs_ok_to_stop or has_steps):
        return plan
    return replace(
        plan,
        restarts=Restarts(waiting=osds, at_once=len(osds)),
        needs_ok_to_stop=not gate.ok_to_stop_answer(osds[0]),
    )


def _without_waiting_edits(
    plan: Plan, view: View
) -> tuple[Plan, list[tuple[Step, Change, Reason]]]:
    """Return the plan without what the admin's terms hold back, and the changes that they hold."""
    if not view.terms:
        return plan, []
    steps: list[Step] = []
    delayed_steps: list[Step] = []
    postponed: list[Change] = []
    waiting: list[tuple[Step, Change, Reason]] = []
    for step in plan.steps:
        allowed_part, blockers = waiting_edits.split(step, view)
        if any(_must_follow(step, earlier) for earlier in delayed_steps):
            allowed_part = None
        waiting += [(step, change, why) for change, why in blockers.items()]
        if allowed_part:
            steps.append(allowed_part)
            postponed += [change for change in step.changes if change not in allowed_part.changes]
        else:
            delayed_steps.append(step)
            postponed += step.changes
    subjects_by_blocker: dict[Reason, list[str]] = {}
    for _, change, why in waiting:
        subjects_by_blocker.setdefault(why, []).append(change.subject)
    reasons = (delay_reason(subjects, why) for why, subjects in subjects_by_blocker.items())
    plan = replace(
        plan,
        steps=tuple(steps),
        postponed=(*postponed, *plan.postponed),
        blocked=(*plan.blocked, *reasons),
    )
    return plan, waiting


def delay_reason(names: Sequence[str], blocker: Reason) -> Reason:
    """Return the message that the change of these daemons waits for `blocker`."""
    text = f"the change of {join_limited(names)} waits while {blocker.message}"
    return replace(blocker, message=text)


def _with_cancel_advice(why: Reason, step: Step) -> Reason:
    is_requested = isinstance(step, RestartStep)
    return replace(why, message=f"{why.message}. {CANCEL_RESTART}") if is_requested else why


def _blockers_of_step(step: Step, gate: Gate) -> dict[str, Reason]:
    """Return the blocker of each daemon that the step must not restart or remove now."""
    # A MonStep with `restarts` restarts a mon to let another mon into the quorum.
    is_rescue = isinstance(step, MonStep) and step.restarts
    find_blocker = gate.blocker_of_rescue if is_rescue else gate.blocker
    blockers = {name: why for name in step.stops if (why := find_blocker(name))}
    if any(waiting_edits.restarts_mgrs(gate.view, change) for change in step.changes):
        blockers |= gate.blockers_of_mgr_modules()
    # `ends` names the daemon that a change stops permanently.
    removed_daemons = [change.ends for change in step.changes if change.ends]
    if removal_blocker := gate.blocker_of_removal(removed_daemons):
        blockers |= dict.fromkeys(removed_daemons, removal_blocker)
    return blockers


def _osds_needing_ok_to_stop(step: Step, gate: Gate) -> tuple[OsdId, ...]:
    """Return the OSDs that the step stops and that need an ok-to-stop check.

    Rolling restarts are left out, because their batches were checked during fact gathering.
    """
    is_unchecked = isinstance(step, KeyStep | RestartStep)
    return gate.osds_needing_ok_to_stop(step.stops) if is_unchecked else ()


def _ok_to_stop_blockers(osds: Sequence[OsdId], gate: Gate) -> dict[str, Reason]:
    """Return a blocker for each of these OSDs, unless Ceph lets all of them stop together."""
    answer = gate.ok_to_stop_answer(osds[0]) if osds else None
    if answer and answer.ok and {*osds} <= {answer.osd, *answer.osds}:
        return {}
    no_answer_text = f"Ceph has not said yet whether {'it' if len(osds) == 1 else 'they'} may stop"
    why = answer.reason if answer and not answer.ok else no_answer_text
    is_refused = bool(answer and answer.answered and not answer.ok)
    blocker = _transient_reason(
        code="RestartWaits",
        message=why,
        awaits_maintenance=is_refused and gate.pgs_await_maintenance,
    )
    return {f"osd.{osd}": blocker for osd in osds}


def _mons_changed_by(step: Step) -> Sequence[str]:
    """List the mons that a step adds to the monmap, or takes out of it."""
    if isinstance(step, AbsentStep):
        return step.removed_from_monmap
    if not isinstance(step, MonStep) or step.new_cluster:
        return []
    return [change.subject.name for change in step.changes if change.action is Action.CREATE]


def _must_follow(step: Step, earlier: Step) -> bool:
    """Return whether `step` must wait for `earlier`: keys and the monmap change only in order."""
    if isinstance(earlier, KeyStep):
        return isinstance(step, KeyStep)
    return bool(_mons_changed_by(earlier) and _mons_changed_by(step))
