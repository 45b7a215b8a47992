"""Decides in which order mons are created, repaired and added.

The mons of a new cluster are created in one step. Each starts with the full monmap, so they find
each other and get a quorum immediately. In an existing cluster, mons are added one at a time, and
running mons are restarted one at a time. So a majority is always left.

`Mons` holds the decisions that these steps carry out. `existing` are the mons that exist, `wanted`
adds those that will be created, and `monmap_changes` are the additions to and removals from the
monmap. A `View` is the facts, plus what an upgrade or a maintenance requires of each daemon
(`directive`).
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.resources import UNLIMITED, DaemonResources
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.mons.endpoints import BOTH
from orchestrator.model.names import Fsid
from orchestrator.model.plan import (
    AbsentStep,
    Action,
    Change,
    ConfigSetting,
    MonStep,
    PlacedDaemon,
    PlacedMon,
    Reason,
)
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.daemons import postponed_edits
from orchestrator.planning.daemons.admin_hosts import admin_host, reachable_hosts
from orchestrator.planning.daemons.daemon_repair import (
    did_not_come_back,
    merge_ceph_conf_changes,
    needed_repair,
)
from orchestrator.planning.mons import (
    mon_members,
    mon_messengers,
    mon_peers,
    mon_pvcs,
    mon_removal_steps,
    mon_stores,
)
from orchestrator.planning.mons.mon_places import Mons, port_change
from orchestrator.planning.mons.monmap_order import Remove, Transition, out_of_quorum_text
from orchestrator.planning.options import full_ratios, option_values, resources
from orchestrator.planning.options.config_hashes import hash_with_settings
from orchestrator.planning.options.mutes import NO_MUTES, Mutes

__all__ = ["admin_host", "reachable_hosts"]


@dataclass(frozen=True, slots=True, kw_only=True)
class InitialSettings:
    """Settings of a new cluster: options, muted health checks, and OSD full ratios."""

    settings: tuple[ConfigSetting, ...] = ()
    muting: Mutes = NO_MUTES
    full_ratios: Mapping[str, float] = field(default_factory=dict)


def steps(
    view: View,
    fsid: Fsid | None,
    mons: Mons,
    initial_settings: InitialSettings,
) -> Iterator[MonStep | AbsentStep]:
    """Yield the steps that create, repair, add and remove mons, in their order."""
    if mons.is_new_cluster:
        yield from _new_cluster_steps(view, fsid, mons, initial_settings)
        return
    with_current_ports = mon_messengers.with_present_ports(view, mons.wanted)
    deferred_conf_changes = mon_messengers.deferred_ceph_conf_changes(with_current_ports)
    batches = _repairs(view, fsid, mons)
    main_steps: list[MonStep | AbsentStep] = [
        _repair_step(view, fsid, mons, batch) for batch in batches.before_new_mons
    ]
    # `view.cluster` is what Ceph reports, so it is missing without a quorum.
    if view.cluster:
        main_steps += _steps_needing_quorum(view, fsid, mons)
    else:
        main_steps += _restarts_of_deadlocked(view, fsid, mons)
    hosts_with_new_conf: set[str] = set()
    if deferred_conf_changes:
        # A mon does not listen on msgr2 yet, so these steps write its old ports.
        yield from (replace(step, mons=with_current_ports) for step in main_steps)
    else:
        yield from main_steps
        hosts_with_new_conf = {target.host for step in main_steps for target in _targets(step)}
    # Last, update ceph.conf on the hosts where no earlier step has written it. If mons get their
    # msgr2 port in this plan (`readdressed`), this adds the v2 addresses.
    conf_batches = (
        [deferred_conf_changes]
        if deferred_conf_changes and mons.readdressed
        else batches.after_new_mons
    )
    for batch in conf_batches:
        # `rejected_mon` is a running mon that the other mons keep out of the quorum.
        if mons.rejected_mon is not None:
            return  # first all mons must be in quorum
        unwritten = [(change, mon) for change, mon in batch if mon.host not in hosts_with_new_conf]
        if unwritten:
            yield _repair_step(view, fsid, mons, unwritten)


def _targets(step: MonStep | AbsentStep) -> tuple[PlacedDaemon, ...]:
    return step.targets if isinstance(step, MonStep) else ()


def _steps_needing_quorum(
    facts: Facts, fsid: Fsid | None, mons: Mons
) -> Iterator[MonStep | AbsentStep]:
    """Yield the steps that need a quorum: they add, remove and change mons."""
    admin = admin_host(facts, mons.admin_candidates)
    leftovers = tuple(mon_removal_steps.leftover_removal_steps(facts, fsid, mons, admin))
    must_go_first = mon_removal_steps.is_leftover_in_the_way(facts, fsid, mons)
    if must_go_first:
        yield from leftovers
    yield from _restart_of_peer(facts, fsid, mons)
    yield from (_recreate_step(facts, fsid, mons, mon) for mon in mons.recreated)
    yield from (_monmap_change_step(facts, fsid, mons, move) for move in mons.monmap_changes)
    yield from _port_change_steps(facts, fsid, mons)
    if not must_go_first:
        yield from leftovers


Batch = list[tuple[Change, PlacedMon]]


@dataclass(frozen=True, slots=True, kw_only=True)
class Batches:
    """Groups of mons. Each group is repaired in one step.

    The `waiting` mons cannot be repaired now.
    """

    before_new_mons: list[Batch]
    after_new_mons: list[Batch]
    waiting: tuple[str, ...] = ()


def _new_cluster_steps(
    facts: Facts, fsid: Fsid | None, mons: Mons, initial_settings: InitialSettings
) -> Iterator[MonStep]:
    ordered = sorted(mons.wanted, key=lambda mon: (len(mon.name), mon.name))
    begun = {mon.name for mon in mons.existing}
    creates = []
    for mon in ordered:
        why = "begun earlier, never in quorum" if mon.name in begun else "new cluster"
        creates.append(_change(Action.CREATE, mon, f"{why}, {_format_address(mon)}"))
    sets = tuple(
        Change(
            action=Action.SET,
            subject=Subject(Noun.OPTION, f"{setting.section}/{setting.name}"),
            reason=f"{option_values.display_value(setting.name, setting.value)}, new cluster",
        )
        for setting in initial_settings.settings
    )
    yield MonStep(
        changes=(
            *creates,
            *sets,
            *initial_settings.muting.changes,
            *full_ratios.changes(initial_settings.full_ratios, cluster=None),
        ),
        fsid=fsid,
        mons=tuple(ordered),
        admin_host=admin_host(facts, ordered),
        targets=tuple(_target(mons, mon) for mon in ordered),
        new_cluster=True,
        settings=initial_settings.settings,
        mutes=initial_settings.muting.to_mute,
        full_ratios=initial_settings.full_ratios,
    )


def _repairs(view: View, fsid: Fsid | None, mons: Mons) -> Batches:
    """Return all repairs that existing mons need.

    Stopped mons start together. Running mons restart one by one. Changes that concern only
    ceph.conf come last.
    """
    together: Batch = []
    one_by_one: list[Batch] = []
    conf_only: Batch = []
    waiting: list[str] = []
    has_a_restart_failed = any(_has_failed_restart(view, mons, mon) for mon in mons.existing)
    for mon in sorted(mons.existing, key=lambda mon: _is_upgraded_last(view, mon)):
        for host, daemon in _daemon_if_reachable(view, mon):
            directive = view.directive(host, daemon)
            wanted_hash = mon_config_hash(mon, mons.limits)
            repair = needed_repair(
                host, daemon, directive, record=wanted_hash, fsid=fsid, mons=mons.wanted
            )
            if repair is None or mon_stores.is_starting(daemon):
                continue
            if mon_pvcs.forbids_new_pod(view, mon.name):
                continue
            if repair.restarts and not has_a_restart_failed:
                one_by_one.append([(repair.change, mon)])
            elif repair.restarts:
                waiting.append(mon.name)
            elif repair.conf_only:
                conf_only.append((repair.change, mon))
            else:
                together.append((repair.change, mon))
    return Batches(
        before_new_mons=[together, *one_by_one] if together else one_by_one,
        after_new_mons=[conf_only] if conf_only else [],
        waiting=tuple(waiting),
    )


def postponed_changes(view: View, mons: Mons) -> Iterator[Reason]:
    """Report the mons that differ from the manifest, but are suspended, as for a maintenance."""
    wanted_hashes = {mon.name: mon_config_hash(mon, mons.limits) for mon in mons.existing}
    return postponed_edits.suspended_daemon_reasons(
        view, DaemonType.MON, lambda _host, mon: wanted_hashes.get(mon.id, mon.config_hash)
    )


def _is_upgraded_last(view: View, mon: PlacedMon) -> bool:
    """Return whether this mon must be upgraded after all other mons.

    This is true for the leader, if it runs from packages. Upgrading the leader changes
    the list of mgr modules, so all mgrs restart. A mgr on the leader's host then runs the
    new Ceph release. That mgr must not connect to a mon with the old release.
    """
    return any(
        view.directive(host, daemon).upgrade_to
        for host, daemon in _daemon_if_reachable(view, mon)
        if daemon.mon_state == "leader" and not supervisor.runs_image(host)
    )


def _has_failed_restart(view: View, mons: Mons, mon: PlacedMon) -> bool:
    """Return whether `mon` failed to come back after a restart.

    This is also checked on hosts where a task has failed in this run.
    """
    host = view.hosts.get(mon.host) if mon.host else None
    return host is not None and any(
        did_not_come_back(daemon, mon_config_hash(mon, mons.limits), view.directive(host, daemon))
        for daemon in host.daemons_of(DaemonType.MON)
        if daemon.id == mon.name
    )


def postponed_restart_reasons(view: View, fsid: Fsid | None, mons: Mons) -> Iterator[Reason]:
    """Say which mons do not restart, because another has not come back from the same restart."""
    names = () if mons.is_new_cluster else _repairs(view, fsid, mons).waiting
    if names and view.cluster:
        quorum = view.cluster.quorum_names
        outside = [member.name for member in view.cluster.mons if member.name not in quorum]
        waiting = [f"mon.{name}" for name in names]
        cause = out_of_quorum_text(outside, mon_members.maintenance_hosts(view))
        text = f"{', '.join(waiting)} cannot start again while {cause}"
        yield Reason(code="MonOutOfQuorum", message=text, transient=True)


def _repair_step(facts: Facts, fsid: Fsid | None, mons: Mons, batch: Batch) -> MonStep:
    return MonStep(
        changes=tuple(merge_ceph_conf_changes([change for change, _ in batch])),
        fsid=fsid,
        mons=mons.wanted,
        admin_host=admin_host(facts, mons.admin_candidates),
        targets=tuple(_target(mons, mon) for _, mon in batch),
        new_cluster=False,
    )


def _daemon_if_reachable(facts: Facts, mon: PlacedMon) -> Iterator[tuple[Host, Daemon]]:
    for host, daemon in facts.daemons(DaemonType.MON):
        if host.name == mon.host and daemon.id == mon.name and host.reachable:
            yield host, daemon


def _recreate_step(facts: Facts, fsid: Fsid | None, mons: Mons, mon: PlacedMon) -> MonStep:
    change = _change(Action.CREATE, mon, f"its data is gone, {mon.address}")
    return _single_mon_step(facts, fsid, mons, mon, change)


def _monmap_change_step(
    facts: Facts, fsid: Fsid | None, mons: Mons, move: Transition
) -> MonStep | AbsentStep:
    if isinstance(move, Remove):
        return mon_removal_steps.step(
            facts, fsid, mons, move, admin_host(facts, mons.admin_candidates)
        )
    # `move.monmap` is the monmap at this point of the plan. Its `faults` say why members must be
    # replaced.
    count = len(move.monmap.members)
    wanted = len(mons.wanted)
    first_fault = next(iter(move.monmap.faults.values()), "")
    reason = f"{count} of {wanted} mons exist" if count < wanted else f"a mon goes: {first_fault}"
    change = _change(Action.CREATE, move.mon, f"{reason}, {_format_address(move.mon)}")
    return _single_mon_step(facts, fsid, mons, move.mon, change)


def _restart_of_peer(facts: Facts, fsid: Fsid | None, mons: Mons) -> Iterator[MonStep]:
    """Yield a step that restarts one mon, to help another mon join the quorum.

    For example, mon.a seems to keep mon.c out of quorum, so mon.a is restarted. The next
    reconcile pass checks whether the restart has helped.
    """
    # `is_overdue` means that the mon has had enough time to join. `peers` are the suspected mons.
    if mons.rejected_mon is not None and mons.rejected_mon.is_overdue:
        why = f"mon.{mons.rejected_mon.mon.name} is kept out"
        if peers := _restartable(facts, mons.rejected_mon.peers):
            yield _restart_step(fsid, mons, peers[:1], why)


def _restartable(facts: Facts, mons: Sequence[PlacedMon]) -> list[PlacedMon]:
    """Leave out the mons whose PVC is deleted or has no volume: their new pod could not start."""
    return [mon for mon in mons if not mon_pvcs.forbids_new_pod(facts, mon.name)]


def _restarts_of_deadlocked(facts: Facts, fsid: Fsid | None, mons: Mons) -> Iterator[MonStep]:
    """Yield one step that restarts several mons together, if they cannot find each other.

    This is safe, because the cluster has no quorum anyway.
    """
    if deadlocked := _restartable(facts, mon_peers.find_deadlocked_mons(facts, mons.wanted)):
        yield _restart_step(fsid, mons, deadlocked, "the mons do not find each other")


def _restart_step(
    fsid: Fsid | None, mons: Mons, to_restart: Sequence[PlacedMon], why: str
) -> MonStep:
    reason = f"it has run since before the monmap changed, and {why}"
    targets = tuple(_target(mons, mon) for mon in to_restart)
    return MonStep(
        changes=tuple(_change(Action.RESTART, mon, reason) for mon in to_restart),
        fsid=fsid,
        mons=mons.wanted,
        admin_host=targets[0].host,
        targets=targets,
        new_cluster=False,
        restarts=tuple(mon.name for mon in to_restart),
    )


def _format_address(mon: PlacedMon) -> str:
    """Return the mon's address as text for the plan.

    The text includes non-default ports and the mon's PersistentVolumeClaim, if there are any.
    """
    claim = f", on a PVC for {mon.claim}" if mon.claim else ""
    if not mon.address:
        return f"with an address of its own{claim}"
    # `BOTH` is the default: the ports of messenger v2 and v1. `addrs` is the address with ports.
    return (mon.address if mon.ports == BOTH else mon.addrs) + claim


def _port_change_steps(facts: Facts, fsid: Fsid | None, mons: Mons) -> Iterator[MonStep]:
    """Yield one step for each mon whose ports must change to match the manifest."""
    for mon in mons.readdressed:
        yield replace(
            _single_mon_step(facts, fsid, mons, mon, port_change(mon)), readdressed=(mon.name,)
        )


def _change(action: Action, mon: PlacedMon, reason: str) -> Change:
    subject = Subject(DaemonType.MON, mon.name)
    return Change(action=action, subject=subject, host=mon.host, reason=reason)


def _single_mon_step(
    facts: Facts, fsid: Fsid | None, mons: Mons, mon: PlacedMon, change: Change
) -> MonStep:
    return MonStep(
        changes=(change,),
        fsid=fsid,
        mons=mons.wanted,
        admin_host=admin_host(facts, mons.admin_candidates),
        targets=(_target(mons, mon),),
        new_cluster=False,
    )


def _target(mons: Mons, mon: PlacedMon) -> PlacedDaemon:
    assert mon.host is not None  # noqa: S101 - only mons with a host are created or repaired
    wanted_hash = mon_config_hash(mon, mons.limits)
    return PlacedDaemon(id=mon.name, host=mon.host, config_hash=wanted_hash, resources=mons.limits)


def mon_config_hash(mon: PlacedMon, limits: DaemonResources = UNLIMITED) -> str:
    """Return the hash of a mon's configuration: its name, address, location and resources.

    The hash leaves out the ports, because a mon reads its ports from the monmap. It also
    leaves out the address, if that is the IP of a Kubernetes Service.
    """
    address = {} if mon.has_service_ip else {"address": mon.address}
    location = {"location": mon.location} if mon.location else {}
    fields = {**address, **location, **resources.config_hash_fields(limits)}
    return hash_with_settings(type="mon", id=mon.name, **fields)
