"""The gate: decides whether a daemon may stop now, whichever operation wants to stop it.

Planners propose steps, and each step names the daemons that it stops. The gate is asked last. It
counts what is down, and also what is promised: a host in maintenance may be switched off at any
moment, and a cordoned node may be drained. Ceph knows nothing of these promises.

The copies of each placement group are too many for the facts. The look counts them
(`stop_consent.py`), and the modules ask Ceph again right before they act.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, partial

from orchestrator.model.daemons import overview, roster, supervisor
from orchestrator.model.derived import grouped
from orchestrator.model.disks import retirement
from orchestrator.model.facts import Daemon, DaemonType, Host, Restarts, StopAnswer
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.plan import (
    AbsentStep,
    Action,
    KeyStep,
    MonStep,
    Plan,
    Reason,
    RestartStep,
    Step,
)
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning import preparations, stop_consent
from orchestrator.planning.daemons import deleted_claims, drained_nodes
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.placement import placing, tolerations
from orchestrator.shared.wording import CANCEL_RESTART, join_limited

_PINNED = (DaemonType.MON, DaemonType.OSD)
"""Their data ties them to their host. Kubernetes starts other daemons on any node."""

_SAFE_MONS = 3

_waits = partial(Reason, transient=True)


@dataclass(frozen=True, kw_only=True)
class Gate:
    """The message of an objection follows the word "while".

    `own_hosts` are those whose maintenance belongs to the operation that asks, such as a reboot.
    """

    spec: CephClusterSpec
    view: View
    own_hosts: Collection[HostName] = ()

    def objection(self, name: str) -> Reason | None:
        """Say why this daemon must not restart now. One that does not serve may, if it can."""
        return next(self._objections(name), None) or self._to_turn(name) or self._to_lone_mon(name)

    def objection_to_rescue(self, name: str) -> Reason | None:
        """Like `objection`, for the restart of a mon that lets another into the quorum."""
        return next((why for why in self._objections(name) if why.code != "MonOutOfQuorum"), None)

    def objection_to_all(self, names: Sequence[str]) -> Reason | None:
        """Say why none of these daemons can restart. One that is evicted has no process for it."""
        found = [self.objection(name) or self._evicted.get(name) for name in names]
        return found[0] if found and all(found) else None

    def objection_to_removal(self, names: Collection[str]) -> Reason | None:
        """Say why these must not stop for good: their clients would depend on a promised daemon."""
        for name in (x for x in names if x in self._serving and x not in self._promised):
            is_osd = name.startswith("osd.")
            found = self._promised_osds if is_osd else self._to_last_of_its_service(name, names)
            if why := next(iter(found), None):
                return why
        return None

    def doubtful_osd(self, name: str) -> OsdId | None:
        """Return the id of an OSD that is up while copies are missing. A look must count them."""
        cluster, (kind, _, number) = self.view.cluster, name.partition(".")
        if kind != DaemonType.OSD or cluster is None:
            return None
        osd, down = OsdId(int(number)), {one.id for one in cluster.osds if not one.up}
        is_asked = stop_consent.restart_policy(self.spec, len(cluster.osds)).asked
        lacks_copies = down or not stop_consent.is_whole(cluster)
        return osd if is_asked and osd not in down and lacks_copies else None

    def answer(self, osd: OsdId) -> StopAnswer | None:
        answers = self.view.cluster and self.view.cluster.ok_to_stop
        return next((answer for answer in answers or () if answer.osd == osd), None)

    def _objections(self, name: str) -> Iterator[Reason]:
        kind, _, daemon_id = name.partition(".")
        if name in self._stuck_if_stopped:
            yield self._promised[name]
        if name not in self._serving:
            return
        if kind in _PINNED and retirement.are_requests_unknown(self.view):
            yield _waits(code="RequestUnreadable", message="the stored requests are not known")
        if name in self._promised:
            yield self._promised[name]
        for daemon in self._on_claims.get(name, ()):
            if deleted_claims.endangers(self.view, daemon):
                yield _waits(code="RestartWaits", message="its PVC is deleted")
        if kind == DaemonType.MON:
            yield from self._to_mon_restart(daemon_id)
        elif kind == DaemonType.OSD:
            yield from self._promised_osds
            if why := self._unhealthy_pgs:
                yield _waits(code="PgsNotClean", message=why)
        else:
            yield from self._to_last_of_its_service(name, [name])

    def _to_turn(self, name: str) -> Reason | None:
        if name not in self._held or name not in self._serving:
            return None
        why = "a restart would give it another version of Ceph before its turn in the upgrade"
        return _waits(code="RestartWaits", message=why)

    @cached_property
    def _held(self) -> set[str]:
        return {name for (_, name), turn in self.view.turns.items() if turn.held}

    @cached_property
    def _unhealthy_pgs(self) -> str:
        return stop_consent.pg_wait_message(self.spec, stop_consent.pgmap(self.view.cluster))

    @cached_property
    def _promised_osds(self) -> list[Reason]:
        """Ceph's answer assumes that the other OSDs stay up. A drain takes them one by one."""
        names = (name for name in (*self._serving, *self._evicted) if name.startswith("osd."))
        return list(self._promises_of(names))[:1]

    def _to_mon_restart(self, mon: str) -> Iterator[Reason]:
        """Of one or two mons, none could ever restart if the quorum had to last."""
        quorum = {name for name, is_in in self._mons.items() if is_in}
        promises = list(self._promises_of(f"mon.{name}" for name in sorted(quorum)))
        away = [f"mon.{name}" for name in self._mons if name not in quorum]
        if not self._has_majority(quorum - {mon}, len(self._mons)):
            yield from promises
            if away:
                why = f"{join_limited(away)} is out of quorum: bring it back, or let it be replaced"
                yield _waits(code="MonOutOfQuorum", message=why)

    def _to_lone_mon(self, name: str) -> Reason | None:
        """After a recovery, the restart costs nothing once the other mons are made."""
        is_growing = len(self._mons) < _SAFE_MONS <= self.spec.mon.count
        if not (is_growing and name.startswith("mon.") and name in self._serving):
            return None
        why = f"the quorum needs it: {len(self._mons)} of {self.spec.mon.count} mons are there"
        return _waits(
            code="RestartWaits", message=f"{why}; add the others, or lower spec.mon.count"
        )

    def objection_to_monmap(
        self, added: Collection[str], removed: Collection[str]
    ) -> Reason | None:
        """Say why the quorum of the new monmap would depend on a mon that is promised."""
        mons = {**self._mons, **dict.fromkeys(added, True)}
        members = mons.keys() - set(removed)
        quorum = {name for name in members if mons[name]}
        promises = self._promises_of(f"mon.{name}" for name in sorted(quorum))
        was_safe = self._has_majority({x for x in self._mons if mons[x]}, len(self._mons))
        is_safe = self._has_majority(quorum, len(members))
        return next(promises, None) if was_safe and not is_safe else None

    def _has_majority(self, quorum: Collection[str], members: int) -> bool:
        return 2 * sum(f"mon.{name}" not in self._promised for name in quorum) > members

    def _to_last_of_its_service(self, name: str, going: Collection[str]) -> Iterator[Reason]:
        rows = self._rows if self._promised else ()
        own = {row.set_name for row in rows if row.name == name}
        peers = [x.name for x in rows if x.set_name in own and x.serves and x.name not in going]
        if all(peer in self._promised for peer in peers):
            yield from self._promises_of(peers)

    def _promises_of(self, names: Iterable[str]) -> Iterator[Reason]:
        return (self._promised[name] for name in names if name in self._promised)

    @cached_property
    def _promised(self) -> dict[str, Reason]:
        """The daemons that may stop at any moment, each with the cause."""
        found: dict[str, Reason] = {}
        for host, daemon in self._cordoned:
            why = f"{host.name} is cordoned; end that with `kubectl uncordon {host.name}`"
            found[daemon.name] = _waits(code="NodeCordoned", host=host.name, message=why)
        for request in retirement.maintenances(self.view):
            if request.host in self.own_hosts:
                continue
            host = self.view.hosts.get(request.host, Host(name=request.host))
            seen = () if host.platform.places_daemons else host.daemons
            names = (
                *(daemon.name for daemon in seen),
                *(f"mon.{name}" for name in request.mons),
                *(f"osd.{number}" for number in request.osds),
            )
            why = f"{host.name} is in maintenance, and may be switched off at any moment"
            found |= dict.fromkeys(
                names, _waits(code="HostInMaintenance", host=host.name, message=why)
            )
        return found

    @cached_property
    def _stuck_if_stopped(self) -> set[str]:
        """A mon without a quorum serves nobody, but the next quorum may need its process."""
        running = ((host, daemon) for host, daemon in self._cordoned if daemon.running)
        return {one.name for host, one in running if not supervisor.awaits_process(host, one)}

    @cached_property
    def _evicted(self) -> dict[str, Reason]:
        names = (one.name for host, one in self._cordoned if drained_nodes.waits(host, one))
        return {name: self._promised[name] for name in names}

    @cached_property
    def _cordoned(self) -> list[tuple[Host, Daemon]]:
        placed = ((x, one) for x in self.view.hosts.values() if x.cordon for one in x.daemons)
        return [(host, daemon) for host, daemon in placed if self._is_cordoned(host, daemon)]

    def _is_cordoned(self, host: Host, daemon: Daemon) -> bool:
        """Return whether a new pod of the daemon would stay Pending."""
        if daemon.type not in _PINNED:
            return False
        placement = placing.for_daemon_type(self.spec, daemon.type)
        return bool(tolerations.blocking_taints(host.cordon, placement.tolerations))

    @cached_property
    def _mons(self) -> overview.Roll:
        return overview.in_maps(self.view.cluster)[DaemonType.MON] if self.view.cluster else {}

    @cached_property
    def _serving(self) -> dict[str, None]:
        """If Ceph did not list the daemons of a type, each that runs may serve."""
        rolls = overview.serving(self.view)
        for kind in set(DaemonType) - rolls.keys() if rolls else ():
            rolls[kind] = {daemon.id: daemon.running for _, daemon in self.view.daemons(kind)}
        return {
            f"{kind}.{x}": None for kind in rolls for x, serves in rolls[kind].items() if serves
        }

    @cached_property
    def _rows(self) -> list[roster.Row]:
        return roster.rows(self.view)

    @cached_property
    def _on_claims(self) -> Mapping[str, Sequence[Daemon]]:
        daemons = (daemon for host in self.view.hosts.values() for daemon in host.daemons)
        return grouped((one for one in daemons if one.claim), lambda one: str(one.name))


def admit(plan: Plan, inputs: Inputs) -> Plan:
    """Return the plan without the steps that must wait, and with the reasons for that.

    Only the steps that are admitted get their preparations.
    """
    gate = Gate(spec=inputs.spec, view=inputs.views.inventory)
    added, removed = set[str](), set[str]()
    admitted: list[Step] = []
    delayed: list[Step] = []
    waiting: dict[Reason, list[str]] = {}
    doubted: OsdId | None = None
    is_counted = False
    for step in plan.steps:
        objections = _objections_to(step, gate)
        if mons := _mons_changed_by(step):
            (removed if isinstance(step, AbsentStep) else added).update(mons)
            if why := gate.objection_to_monmap(added, removed):
                objections |= dict.fromkeys((f"mon.{name}" for name in mons), why)
        follows = any(_follows(step, earlier) for earlier in delayed)
        # Only one step runs before the facts are read again, so one OSD that may stop is enough.
        if not (is_counted or objections or follows):
            uncounted = _uncounted_osd(step, gate)
            objections = _objection_of_copies(uncounted, gate)
            is_counted = uncounted is not None and not objections
            doubted = uncounted if doubted is None else doubted
        for name, why in objections.items():
            waiting.setdefault(_with_way_out(why, step), []).append(name)
        (delayed if objections or follows else admitted).append(step)
    is_roll_asking = plan.restarts and plan.restarts.waiting and (plan.asks or admitted)
    if doubted is not None and not is_roll_asking:
        plan = replace(plan, restarts=Restarts(waiting=(doubted,)), asks=not gate.answer(doubted))
    explained = {why.code for why in plan.blocked if why.code == "RequestUnreadable"}
    reasons = (delay(names, why) for why, names in waiting.items() if why.code not in explained)
    return replace(
        plan,
        steps=preparations.expand(admitted),
        later=(*(change for step in delayed for change in step.changes), *plan.later),
        blocked=(*plan.blocked, *reasons),
    )


def delay(names: Sequence[str], objection: Reason) -> Reason:
    text = f"the change of {join_limited(names)} waits while {objection.message}"
    return replace(objection, message=text)


def _with_way_out(why: Reason, step: Step) -> Reason:
    is_requested = isinstance(step, RestartStep)
    return replace(why, message=f"{why.message}. {CANCEL_RESTART}") if is_requested else why


def _objections_to(step: Step, gate: Gate) -> dict[str, Reason]:
    is_rescue = isinstance(step, MonStep) and step.restarts
    ask = gate.objection_to_rescue if is_rescue else gate.objection
    found = {name: why for name in step.stops if (why := ask(name))}
    ending = [change.ends for change in step.changes if change.ends]
    why = gate.objection_to_removal(ending)
    return found | dict.fromkeys(ending, why) if why else found


def _uncounted_osd(step: Step, gate: Gate) -> OsdId | None:
    """A roll needs no count here, because the look has chosen its batch."""
    names = step.stops if isinstance(step, KeyStep | RestartStep) else ()
    return next((osd for osd in map(gate.doubtful_osd, names) if osd is not None), None)


def _objection_of_copies(osd: OsdId | None, gate: Gate) -> dict[str, Reason]:
    if osd is None or ((answer := gate.answer(osd)) and answer.ok):
        return {}
    why = answer.reason if answer else "Ceph has not said yet whether it may stop"
    return {f"osd.{osd}": _waits(code="RestartWaits", message=why)}


def _mons_changed_by(step: Step) -> Sequence[str]:
    """List the mons that a step adds to the monmap, or takes out of it."""
    if isinstance(step, AbsentStep):
        return step.unmapped
    is_joining = isinstance(step, MonStep) and not step.new_cluster
    return [x.subject.name for x in step.changes if is_joining and x.action is Action.CREATE]


def _follows(step: Step, earlier: Step) -> bool:
    """Keys, and members of the monmap, change only in their order."""
    if isinstance(earlier, KeyStep):
        return isinstance(step, KeyStep)
    return bool(_mons_changed_by(earlier) and _mons_changed_by(step))
