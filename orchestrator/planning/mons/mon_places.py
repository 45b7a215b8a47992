"""Finds the hosts of existing mons, and decides which mons to add or remove.

The list of existing mons comes from the monmap. So a mon is in the list even if its host does
not answer. The placement rules choose the hosts for new mons.

`Places` (in mon_hosts.py) applies these rules:

- `place(name, other_mons, ...)` returns a new mon with its host and address, or None
- `members` has the names of the mons in the monmap
- `addresses_on_disk` has the addresses that an interrupted creation gave to mons, by name
- `unfit_host_reasons()` reports the hosts that lack the package or an address, and
  `exclusion_reasons(...)` also those that the rules exclude. `missing_label_reasons()` reports that
  no host has a label that the rules ask for.

In a `Monmap`, `faults` says by name why a mon must be replaced. `healthy_members` has the other
mons, and `out_of_quorum` names those of them that are not in quorum.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.resources import UNLIMITED, DaemonResources
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.mons.endpoints import MSGR1_PORT, MSGR2_PORT, Ports
from orchestrator.model.plan import Action, Change, PlacedMon, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Subject
from orchestrator.model.view import View
from orchestrator.planning import waiting_edits
from orchestrator.planning.gate import Gate
from orchestrator.planning.identity.identity import Fresh, Known
from orchestrator.planning.mons import (
    failover_rules,
    mon_members,
    mon_peers,
    mon_pvcs,
    mon_spreading,
)
from orchestrator.planning.mons.mon_hosts import MOST_MONS, Places
from orchestrator.planning.mons.mon_peers import RejectedMon
from orchestrator.planning.mons.monmap_order import (
    Add,
    Monmap,
    Remove,
    Transition,
    out_of_quorum_reason,
    transitions,
)
from orchestrator.planning.network import addresses
from orchestrator.planning.options import resources
from orchestrator.planning.placement import host_choice
from orchestrator.shared.wording import pluralize


@dataclass(frozen=True, slots=True, kw_only=True)
class Mons:
    """The existing mons of the cluster, and the planned changes to them.

    - `existing`: each with its host and address
    - `missing`: mons that will be created
    - `recreated`: mons that lost their data and will be created again
    - `monmap_changes`: in the order in which they are made
    - `removed`: mons that will be removed from the monmap
    - `readdressed`: mons that get new ports
    - `postponed`: the changes of ports that must wait until the admin allows restarts
    - `rejected_mon`: a mon that cannot join the quorum, because the other mons reject it
    - `is_new_cluster`: whether the cluster is new, so that its mons have never had a quorum
    - `external`: the mons in quorum that somebody else manages
    - `limits`: the CPU and memory settings of each mon
    """

    existing: tuple[PlacedMon, ...] = ()
    recreated: tuple[PlacedMon, ...] = ()
    missing: tuple[PlacedMon, ...] = ()
    removed: tuple[PlacedMon, ...] = ()
    readdressed: tuple[PlacedMon, ...] = ()
    postponed: tuple[Change, ...] = ()
    monmap_changes: tuple[Transition, ...] = ()
    rejected_mon: RejectedMon | None = None
    is_new_cluster: bool = False
    external: tuple[PlacedMon, ...] = ()
    limits: DaemonResources = UNLIMITED
    blocked: tuple[Reason, ...] = ()
    notices: tuple[Reason, ...] = ()

    @property
    def wanted(self) -> tuple[PlacedMon, ...]:
        return (*self.existing, *self.recreated, *self.missing, *self.external)

    @property
    def admin_candidates(self) -> tuple[PlacedMon, ...]:
        """Mons whose hosts can run `ceph` commands. For a new cluster: all mons."""
        return (
            self.wanted if self.is_new_cluster else (*self.existing, *self.recreated, *self.removed)
        )


def locate(spec: CephClusterSpec, view: View, identity: Known | Fresh) -> Mons:
    """Find the hosts of existing mons, and choose hosts for new mons.

    `identity` is `Fresh` if the cluster must still be created.
    """
    mons = (
        _mons_of_new_cluster(Places(spec=spec, facts=view))
        if isinstance(identity, Fresh)
        else locate_in_existing_cluster(spec, view)
    )
    return replace(mons, limits=resources.for_daemon_type(spec, DaemonType.MON))


def locate_in_existing_cluster(spec: CephClusterSpec, view: View) -> Mons:
    """Return the mons in the monmap, and with a quorum also the changes that the manifest needs."""
    places, members = Places(spec=spec, facts=view), mon_members.own(view)
    with_zones = tuple(mon_spreading.with_zone(places.zones, view, mon) for mon in members)
    mons = _plan_monmap_changes(places, with_zones) if view.cluster else Mons(existing=with_zones)
    mons = replace(mons, external=mon_members.published_external(view))
    return _mark_mons_without_data(spec, view, mons)


def _mark_mons_without_data(spec: CephClusterSpec, view: View, mons: Mons) -> Mons:
    """Mark mons that have lost their data, so that they are created again.

    They move from the list `Mons.existing` to the list `Mons.recreated`.
    """
    needing_new_store = mon_pvcs.without_store(spec, view)
    without_data = tuple(
        mon
        for mon in mons.existing
        if mon_members.lacks_data(view, mon) or (mon.host and mon.name in needing_new_store)
    )
    return replace(
        mons,
        existing=tuple(mon for mon in mons.existing if mon not in without_data),
        recreated=without_data,
    )


def _mons_of_new_cluster(places: Places) -> Mons:
    """Choose the mons of a new cluster, and their hosts.

    An interrupted run may have created some mons already. They do not affect the choice of
    hosts. So this run chooses the same hosts as the interrupted run.
    """
    if places.ambiguous_network_reason:
        return Mons(blocked=(places.ambiguous_network_reason,))
    count = places.spec.mon.count
    planned: list[PlacedMon] = []
    for name in _unused_ids(places.spec, count, used=()):
        mon = places.place(name, planned)
        if mon is None:
            why = places.exclusion_reasons(planned, ())
            hosts_lacking_package = sum(reason.code == "MissingPackage" for reason in why)
            if len(planned) + hosts_lacking_package < count:
                why = (_too_few_hosts_reason(places.spec, len(planned)), *why)
            zone_reasons = mon_spreading.missing_host_reasons(places.zones, planned)
            return Mons(blocked=(*zone_reasons, *(places.missing_label_reasons() or why)))
        planned.append(_reuse_earlier_address(places, mon))
    stray = (*_stray_mon_reasons(places, planned), *_mixed_family_reasons(places.spec, planned))
    if stray:
        return Mons(blocked=stray, notices=places.unfit_host_reasons())
    already_created = {mon.id for _, mon in places.facts.daemons(DaemonType.MON) if mon.data}
    return Mons(
        is_new_cluster=True,
        existing=tuple(mon for mon in planned if mon.name in already_created),
        missing=tuple(mon for mon in planned if mon.name not in already_created),
        notices=places.unfit_host_reasons(),
    )


def _reuse_earlier_address(places: Places, mon: PlacedMon) -> PlacedMon:
    """Return the mon with the address that an interrupted run chose for it.

    That run may have created other mons, and they expect this mon at that address. If there is
    no such address, or it is no longer usable, return the mon unchanged.
    """
    earlier_address = places.addresses_on_disk.get(mon.name, "")
    host = places.facts.hosts.get(mon.host) if mon.host else None
    return (
        replace(mon, address=earlier_address)
        if host and places.may_keep(host, earlier_address)
        else mon
    )


def _stray_mon_reasons(places: Places, planned_mons: Sequence[PlacedMon]) -> Iterator[Reason]:
    """Report the mons of an interrupted creation whose host or address is no longer planned."""
    expected = {(mon.name, mon.host): mon.address for mon in planned_mons}
    for host, mon in places.facts.daemons(DaemonType.MON):
        address = expected.get((mon.id, host.name))
        if mon.data and (
            address is None or places.addresses_on_disk.get(mon.id, address) != address
        ):
            yield Reason(
                code="InterruptedCreation",
                host=host.name,
                message=f"{mon.name} was made by an earlier try that never reached quorum, and "
                "the manifest or inventory now asks for other places. It holds no data yet: "
                f"remove {supervisor.folder(mon)} there, or restore the old input",
            )


def _mixed_family_reasons(spec: CephClusterSpec, mons: Sequence[PlacedMon]) -> Iterator[Reason]:
    """Report a problem if the planned mons have a mix of IPv4 and IPv6 addresses.

    By default, a daemon uses either IPv4 or IPv6. So it would reach only some of the mons.
    """
    families = {addresses.family_of(mon.address) for mon in mons}
    if len(families) > 1 and not spec.network.dual_stack:
        listed = ", ".join(f"mon.{mon.name} {mon.address}" for mon in mons)
        text = f"mons would have IPv4 and IPv6 addresses ({listed}); set spec.network.ipFamily"
        yield Reason(code="MixedFamilies", message=text)


def _plan_monmap_changes(places: Places, members: tuple[PlacedMon, ...]) -> Mons:
    """Plan which mons to add, remove or change, so that the monmap matches the manifest.

    `transitions` yields the additions and removals in a safe order, and a `Reason` for what it
    cannot do.
    """
    spec, facts = places.spec, View.of(places.facts)
    without_address = tuple(mon.name for mon in members if not mon.address)
    if 2 * len(without_address) > len(members):
        return Mons(blocked=(_unreadable_monmap_reason(without_address),))
    if without_address:
        return Mons(existing=members)  # do not change a monmap that we cannot read completely
    evaluator = failover_rules.FailoverEvaluator(
        spec=spec, view=facts, evicted=places.eviction_reason
    )
    faults = evaluator.faults(members)
    faults = {**faults, **mon_spreading.misplaced(places.zones, members, faults)}
    monmap = Monmap(
        members=members,
        quorum=_expected_quorum(facts, members, faults),
        faults=faults,
        external=mon_members.external(facts),
        maintenance_hosts=mon_members.maintenance_hosts(facts),
        stopped_for_maintenance=Gate(spec=spec, view=facts).stopped_for_maintenance,
    )
    unused_names = iter(_unused_ids(spec, 2 * MOST_MONS, _used_ids(facts, members)))
    unjoined = _unjoined_mons(facts, members)
    outcomes = tuple(
        transitions(
            monmap,
            spec.mon.count,
            lambda current_monmap: _place_next_mon(places, current_monmap, unjoined, unused_names),
        )
    )
    moves = tuple(outcome for outcome in outcomes if not isinstance(outcome, Reason))
    reasons = tuple(outcome for outcome in outcomes if isinstance(outcome, Reason))
    removed = {move.mon.name for move in moves if isinstance(move, Remove)}
    staying = tuple(mon for mon in members if mon.name not in removed)
    with_new_ports = _with_allowed_port_changes(spec, facts, monmap, staying)
    rejected_mon = mon_peers.find_rejected_mon(facts, staying, faults)
    added = tuple(move.mon for move in moves if isinstance(move, Add))
    lacks_hosts = len(members) + len(added) < spec.mon.count and not reasons
    stuck = lacks_hosts or any(reason.code == "MonNotReplaced" for reason in reasons)
    too_few_hosts: tuple[Reason, ...] = ()
    # A missing label explains everything, so no other reason is given then.
    host_reasons = places.missing_label_reasons() if stuck else ()
    if stuck and not host_reasons:
        if lacks_hosts:
            too_few_hosts = (_too_few_hosts_reason(spec, len(members) + len(added)),)
        host_reasons = (
            *mon_spreading.missing_host_reasons(places.zones, (*monmap.healthy_members, *added)),
            *places.exclusion_reasons((*members, *added), places.members),
        )
    return Mons(
        existing=with_new_ports,
        readdressed=tuple(mon for mon in with_new_ports if mon not in staying),
        missing=tuple(mon for mon in added if mon.name not in removed),
        removed=tuple(mon for mon in members if mon.name in removed),
        postponed=tuple(_postponed_port_changes(spec, facts, staying)),
        monmap_changes=moves,
        rejected_mon=rejected_mon,
        blocked=(
            *too_few_hosts,
            *(reason for reason in reasons if reason.code != "MonSurplus"),
            *_quorum_wait_reasons(spec, monmap, staying, rejected_mon),
            *host_reasons,
        ),
        notices=(
            *mon_peers.network_problem_reasons(facts, staying),
            *(places.unfit_host_reasons() if added and not stuck else ()),
            *(reason for reason in reasons if reason.code == "MonSurplus"),
        ),
    )


def _with_allowed_port_changes(
    spec: CephClusterSpec, view: View, monmap: Monmap, mons: Sequence[PlacedMon]
) -> tuple[PlacedMon, ...]:
    """Return the mons. Those that may restart now get the ports that the manifest asks for."""
    gate = Gate(spec=spec, view=view)  # it guards all stops of daemons

    def may_restart(mon: PlacedMon) -> bool:
        if not _may_change_ports(monmap, mon) or gate.blocker(f"mon.{mon.name}"):
            return False
        if waiting_edits.blocker(view, port_change(_with_wanted_ports(spec, mon))):
            return False
        return not mon_pvcs.forbids_new_pod(view, mon.name)

    return tuple(_with_wanted_ports(spec, mon) if may_restart(mon) else mon for mon in mons)


def _postponed_port_changes(
    spec: CephClusterSpec, view: View, mons: Sequence[PlacedMon]
) -> Iterator[Change]:
    for mon in mons:
        wanted = _with_wanted_ports(spec, mon)
        if wanted != mon and mon.host and waiting_edits.blocker(view, port_change(wanted)):
            yield port_change(wanted)


def _unreadable_monmap_reason(names: Sequence[str]) -> Reason:
    """Report that the addresses of some mons cannot be read from the monmap.

    This problem stops all changes, because every step writes the mon addresses into ceph.conf.
    With an incomplete ceph.conf, clients and daemons would not find the mons.
    """
    listed = ", ".join(f"mon.{name}" for name in names)
    text = f"the monmap has no address for {listed} that can be read; nothing is changed: "
    return Reason(code="MonmapUnreadable", message=f"{text}look at `ceph mon dump`")


def _with_wanted_ports(spec: CephClusterSpec, mon: PlacedMon) -> PlacedMon:
    """Return the mon with a port for each messenger version that the manifest asks for.

    The manifest asks either for v1 and v2, or only for v2. Ports that the mon already has
    stay the same.
    """
    offset = (mon.ports.v2 or MSGR2_PORT) - MSGR2_PORT
    v1 = mon.ports.v1 or MSGR1_PORT + offset
    if spec.network.connections.only_msgr2:
        v1 = 0  # no port
    return replace(mon, ports=Ports(v2=MSGR2_PORT + offset, v1=v1))


def port_change(mon: PlacedMon) -> Change:
    subject = Subject(DaemonType.MON, mon.name)
    reason = f"its addresses become {mon.addrs}"
    return Change(action=Action.UPDATE, subject=subject, host=mon.host, reason=reason)


def _quorum_wait_reasons(
    spec: CephClusterSpec,
    monmap: Monmap,
    mons: Sequence[PlacedMon],
    rejected_mon: RejectedMon | None,
) -> Iterator[Reason]:
    """Say which changes must wait until a mon is in quorum again.

    While `rejected_mon` may still join by itself, the reason only says that we wait for it.
    """
    if rejected_mon and not rejected_mon.is_overdue:
        yield rejected_mon.waiting_reason
    elif (
        monmap.out_of_quorum
        and not rejected_mon
        and any(_with_wanted_ports(spec, mon) != mon for mon in mons)
    ):
        yield out_of_quorum_reason(monmap, "no address of a mon is changed")


def _may_change_ports(monmap: Monmap, mon: PlacedMon) -> bool:
    """Return whether the mon may get new ports now.

    The mon must restart for that. So all mons must be in quorum, and the mon's host must be known.
    """
    return (
        mon.host is not None
        and bool(mon.address)
        and not monmap.out_of_quorum
        and not monmap.faults
    )


def _place_next_mon(
    places: Places,
    monmap: Monmap,
    unjoined_mons: Iterator[tuple[str, Host]],
    unused_names: Iterator[str],
) -> PlacedMon | None:
    """Return the name, host and address of the next new mon, or None if no host is available.

    An interrupted run may have created a mon that never joined the cluster. We prefer to reuse
    the name and host of that mon.

    If the new mon replaces a mon with a wrong address, it may use the host of that old mon.
    """
    occupying_mons = [mon for mon in monmap.members if not _frees_its_host(places, monmap, mon)]
    occupying_mons += monmap.external
    for name, host in unjoined_mons:
        if placed := places.place(name, occupying_mons, places.members, host, monmap.faults):
            return placed
    # The mon is placed without a name, so that no name is used up if there is no host.
    placed = places.place("", occupying_mons, places.members, leaving=monmap.faults)
    return replace(placed, name=next(unused_names)) if placed else None


def _unjoined_mons(facts: Facts, members: Sequence[PlacedMon]) -> Iterator[tuple[str, Host]]:
    """Yield the mons of this cluster that were created, but never joined the other mons."""
    member_names = {mon.name for mon in members}
    for host, mon in facts.daemons(DaemonType.MON):
        is_of_this_cluster = facts.cluster is not None and mon.fsid == facts.cluster.fsid
        if is_of_this_cluster and mon.monmap_epoch == 0 and mon.id not in member_names:
            yield mon.id, host


def _frees_its_host(places: Places, monmap: Monmap, mon: PlacedMon) -> bool:
    """Return whether the mon's replacement may use the same host, at another address."""
    host = places.facts.hosts.get(mon.host) if mon.host else None
    if mon.has_service_ip:  # its address belongs to a Kubernetes Service, and not to the host
        return False
    return mon.name in monmap.faults and host is not None and places.address(host) != mon.address


def _expected_quorum(
    view: View, members: Sequence[PlacedMon], faults: Collection[str]
) -> frozenset[str]:
    """Return the names of the mons that are expected to be in quorum.

    The result includes mons that will join after they are started or created again. No run
    starts a mon that is suspended, as for a maintenance.
    """
    present = set(view.cluster.quorum_names if view.cluster else ())
    repairable = {mon.name for mon in members if mon_members.can_be_repaired(view, mon)}
    suspended = {
        mon.id for host, mon in view.daemons(DaemonType.MON) if view.directive(host, mon).suspension
    }
    return frozenset(present | (repairable - suspended - set(faults)))


def _unused_ids(spec: CephClusterSpec, count: int, used: Collection[str]) -> list[str]:
    """Return ids for new mons. An external mon keeps its id, even before it has joined."""
    external = spec.mon.external_ids
    ids = host_choice.next_daemon_ids(count + len(external), used)
    return [mon_id for mon_id in ids if mon_id not in external][:count]


def _used_ids(facts: Facts, members: Sequence[PlacedMon]) -> tuple[str, ...]:
    """Return all mon ids that are known to be in use, or that were in use before."""
    on_hosts = [mon.id for _, mon in facts.daemons(DaemonType.MON)]
    removed = [name for host in facts.hosts.values() for name in host.removed_mons]
    return (*(mon.name for mon in members), *on_hosts, *removed)


def _too_few_hosts_reason(spec: CephClusterSpec, possible: int) -> Reason:
    why = (
        "no other host is fit"
        if spec.mon.allow_multiple_per_node
        else "allowMultiplePerNode is false"
    )
    return Reason(
        code="MonPlacement",
        message=f"cannot start {pluralize(spec.mon.count, 'mon')} on {possible} node(s) "
        f"when {why}; add hosts or lower spec.mon.count",
    )


def electing(facts: Facts) -> bool:
    """Return whether queries to Ceph have failed because the mons are in an election.

    We assume an election in two cases:
    - Ceph did not answer at all, although a majority of the mons is running.
    - Some queries failed, and Ceph's list of the mons in quorum is out of date. For example, the
      list includes a mon that has stopped.
    """
    if facts.cluster:
        return bool(facts.cluster.errors) and _is_quorum_outdated(facts, facts.cluster.quorum_names)
    with_data = [mon for _, mon in facts.daemons(DaemonType.MON) if mon.fsid]
    newest = max(with_data, key=lambda mon: mon.monmap_epoch, default=None)
    if newest is None:
        return False
    members = {member.name for member in newest.monmap}
    running = {mon.id for mon in with_data if mon.running and mon.mon_state}
    return 2 * len(running & members) > len(members)


def _is_quorum_outdated(facts: Facts, quorum: Collection[str]) -> bool:
    """Return whether the reported quorum is out of date, judging by each mon's own state.

    For example, the quorum still lists a mon that has stopped. The leader needs about ten
    seconds to notice that. Meanwhile, queries wait for the next election and can time out.
    """
    for _, mon in facts.daemons(DaemonType.MON):
        if mon.id in quorum and mon.mon_state not in ("leader", "peon"):
            return True
        if mon.id not in quorum and mon.mon_state == "electing":
            return True
    return False
