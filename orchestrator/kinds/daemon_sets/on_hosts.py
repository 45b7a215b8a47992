"""Plans a set of daemons on hosts: where to create new ones, and which to change or remove.

A set is the daemons that one resource wants, such as the gateways of an object store. It has either
fixed ids, or only a count. `view` is the facts together with what is under way, such as an upgrade.

A daemon is `stuck` if its startup has failed but its process has not exited. Its `directive` says
whether it is pinned to its version or suspended. The safety gate decides whether a daemon may stop
now.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from orchestrator.kinds import known
from orchestrator.kinds.daemon_sets import ports, rollout
from orchestrator.kinds.daemon_sets.wanted import DaemonChange, DaemonSet, HostAndDaemon, SetPlan
from orchestrator.model.daemons import supervisor
from orchestrator.model.deltas import Delta
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Daemon, DaemonType, Facts, HeldPort, Host
from orchestrator.model.names import ObjectKey
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import Placement
from orchestrator.model.subjects import Subject
from orchestrator.model.view import View
from orchestrator.planning import firewall, gate, waiting_edits
from orchestrator.planning.daemons import postponed_edits
from orchestrator.planning.daemons.daemon_repair import Repair, needed_repair, with_new_version
from orchestrator.planning.mons import mon_members
from orchestrator.planning.placement import host_choice, host_rules
from orchestrator.planning.placement.host_rules import Rules
from orchestrator.planning.users import caps
from orchestrator.shared.wording import join_limited, pluralize


def ids_with_keys(kind: DaemonType, prefix: str, facts: Facts) -> list[str]:
    """Return the daemon ids with the given prefix for which Ceph has a cephx user.

    `kind.traits.entity(id)` is the name of a daemon's cephx user, such as `mds.a`.
    """
    users = known.users(kind.traits.entity(prefix), facts.cluster)
    return [user.removeprefix(kind.traits.entity("")) for user in users]


def unreachable_ids(
    ids_with_cephx_keys: Iterable[str], present: Collection[str], facts: Facts
) -> tuple[str, ...]:
    """Return the ids of daemons that have a key but were not found, if a host is unreachable.

    Such a daemon may still run on that host, so it must not be created again. This does not apply
    in Kubernetes (`places_daemons`), or if all unreachable hosts have a request to drain them.
    """
    unreachable = (host.name for host in facts.hosts.values() if not host.reachable)
    if facts.platform.places_daemons or all(
        decommissioning.is_drained(facts, name) for name in unreachable
    ):
        return ()
    return tuple(daemon_id for daemon_id in ids_with_cephx_keys if daemon_id not in present)


def deletion_blockers(
    owner: ObjectKey,
    kind: DaemonType,
    ids_with_cephx_keys: Iterable[str],
    existing: Iterable[HostAndDaemon],
    facts: Facts,
) -> tuple[Reason, ...]:
    """Return why a resource must not be deleted now: one of its daemons may be out of reach.

    The daemon's unit would stay on its host without a key, and no later run would remove it.
    """
    # A host that has failed in this run is unreachable, but keeps its daemons in the facts.
    present = {daemon.id for host, daemon in existing if host.reachable}
    unseen = unreachable_ids(ids_with_cephx_keys, present, facts)
    if not unseen:
        return ()
    hosts = [
        host
        for host in facts.hosts.values()
        if not (host.reachable or decommissioning.is_drained(facts, host.name))
    ]
    labels = [
        host.name + (" (in maintenance)" if decommissioning.is_in_maintenance(host, facts) else "")
        for host in hosts
    ]
    text = (
        f"{owner} is not deleted while {join_limited([f'{kind}.{name}' for name in unseen])} may "
        f"be on an unreachable host: {join_limited(labels)}. Bring it back or, if it is gone for "
        f"good, run `orchestrator host drain {hosts[0].name if len(hosts) == 1 else 'HOST'}`"
    )
    return (Reason(code="ObjectNotDeleted", message=text),)


@dataclass(frozen=True, kw_only=True)
class HostSet:
    """A set of daemons on hosts.

    - `labels`: the labels of its daemons, which affinity rules match
    - `ids_with_cephx_keys`: for a set without fixed ids, the ids that have a cephx key
    - `new_ids`: for such a set, takes the ids in use and returns ids for new daemons
    - `adopted_ids`: the ids of daemons that another tool created. Their hosts and ports never
      change.
    - `may_share_hosts`: whether several daemons may run on one host, if no other host is free
    - `follows_placement`: whether a daemon is replaced elsewhere when its host stops matching the
      placement
    - `ports`: where each daemon listens; `port_field` returns the manifest field of a port
    - `changed_options`: returns the names of the options for which a daemon must restart
    - `packages`: the packages that a host needs, if they differ from the program's name
    """

    wanted: DaemonSet
    view: View
    cluster: CephClusterSpec
    placement: Placement
    labels: Mapping[str, str] = field(default_factory=dict)
    ids_with_cephx_keys: Sequence[str] = ()
    new_ids: Callable[[Collection[str]], Iterable[str]] = lambda _used: ()
    adopted_ids: Collection[str] = ()
    may_add_daemons: bool = True
    may_share_hosts: bool = False
    follows_placement: bool = True
    ports: Sequence[HeldPort] = ()
    port_field: Callable[[int], str] = lambda _port: ""
    changed_options: Callable[[Host, Daemon], Sequence[str]] = lambda _host, _daemon: ()
    packages: str = ""

    @cached_property
    def plan(self) -> SetPlan:
        """The plan for the set. `rollout.plan` decides which changes come now and which later."""
        wanted = self.wanted
        members = [self._member(host, daemon) for host, daemon in self._not_surplus]
        creations = [self._creation(daemon_id, host) for daemon_id, host in self._new_hosts.items()]
        # A key alone does not prove that a daemon is missing: keys of former daemons remain, for
        # example after a host was reinstalled.
        missing_ids = self._unreachable_ids if len(members) < wanted.count else ()
        if creations and any(map(self._serves_old_version, members)):
            # The removals wait too, as the new daemons may be meant to replace those.
            rollout_plan = rollout.plan(wanted, members, (), (), missing_ids)
            rollout_plan = _with_waiting_creations(rollout_plan, creations)
        else:
            rollout_plan = self._with_removals_gated(
                rollout.plan(wanted, members, creations, list(self._removals()), missing_ids)
            )
        placed_count = len(self._well_placed) + len(self._unreachable_ids) + len(self._new_hosts)
        count_without_host = max(0, wanted.count - placed_count)
        no_daemon_left = tuple(self._no_daemon_left_warnings(members, missing_ids))
        blocked = (*self._port_conflicts.values(), *rollout_plan.blocked)
        notices = tuple(self._port_notices())
        if any(member.serves for member in members):
            notices += no_daemon_left or tuple(self._unreachable_daemon_notices(missing_ids))
        else:
            blocked += no_daemon_left
        return replace(
            rollout_plan,
            blocked=blocked,
            notices=notices,
            plain_starts=tuple(self._plain_starts.values()),
            new_daemon_hosts=self._new_hosts,
            unplaced_count=count_without_host,
            rejected_host_reasons=tuple(self._placement_problems()) if count_without_host else (),
            unreachable_ids=self._unreachable_ids,
            has_port_conflict=bool(self._port_conflicts),
        )

    def _serves_old_version(self, member: rollout.Member) -> bool:
        """Return whether it serves, and awaits its turn in an upgrade. A new one would be ahead."""
        host = next(host for host, daemon in self._not_surplus if daemon is member.daemon)
        return member.serves and self.view.directive(host, member.daemon).is_pinned

    @property
    def view_with_ports(self) -> View:
        """The view for planning the next set, in which this set's ports count as taken.

        If a port is in conflict, the existing daemons keep their old ports and reserve no new ones.
        """
        reserving_daemons = () if self._port_conflicts else self._not_adopted
        daemons = [(host.name, str(daemon.name)) for host, daemon in reserving_daemons]
        daemons += [
            (host.name, f"{self.wanted.type}.{name}") for name, host in self._new_hosts.items()
        ]
        return ports.with_reserved_ports(self.view, daemons, self.ports)

    # Which daemons remain, and which are removed

    @cached_property
    def _rules(self) -> Rules:
        kind = self.wanted.type
        placement = {**self.cluster.placement, str(kind): self.placement}
        spec = self.cluster.model_copy(update={"placement": placement})
        return Rules(spec=spec, facts=self.view, kind=kind, labels=self.labels)

    def _eviction_reason(self, host: Host, daemon: Daemon) -> str:
        """Return why the placement no longer allows the daemon on its host, or ""."""
        return (
            self._rules.eviction_reason(host)
            if self.follows_placement and daemon.id not in self.adopted_ids
            else ""
        )

    @cached_property
    def _well_placed(self) -> Mapping[str, Host]:
        """The hosts of the daemons that need no replacement, by id."""
        ids = self.wanted.ids
        return {
            daemon.id: host
            for host, daemon in reversed(self.wanted.existing)
            if (not ids or daemon.id in ids) and not self._eviction_reason(host, daemon)
        }

    @cached_property
    def _unreachable_ids(self) -> tuple[str, ...]:
        kind = self.wanted.type
        with_keys = self.ids_with_cephx_keys or (
            name for name in self.wanted.ids if name in ids_with_keys(kind, name, self.view)
        )
        present_ids = {daemon.id for _, daemon in self.wanted.existing}
        return unreachable_ids(with_keys, present_ids, self.view)

    @cached_property
    def _surplus(self) -> Sequence[HostAndDaemon]:
        """The daemons to remove.

        With fixed ids, these are the daemons with other ids, and the old copy of a daemon that has
        moved to another host. Otherwise they are the daemons beyond the count: first the evicted
        ones, then those that are down, then the newest (with the highest ids).
        """
        wanted = self.wanted
        if wanted.ids:
            return [
                (host, daemon)
                for host, daemon in wanted.existing
                if daemon.id not in wanted.ids
                or (self.follows_placement and self._well_placed.get(daemon.id, host) is not host)
            ]

        def removal_priority(host_and_daemon: HostAndDaemon) -> tuple[bool, bool, int, str]:
            _, daemon = host_and_daemon
            is_evicted = daemon.id not in self._well_placed
            return is_evicted, _is_down(daemon), len(daemon.id), daemon.id

        not_adopted = [
            (host, daemon) for host, daemon in wanted.existing if daemon.id not in self.adopted_ids
        ]
        surplus_count = max(0, len(wanted.existing) - wanted.count)
        return sorted(not_adopted, key=removal_priority, reverse=True)[:surplus_count]

    @cached_property
    def _not_surplus(self) -> Sequence[HostAndDaemon]:
        return [placed for placed in self.wanted.existing if placed not in self._surplus]

    def _removals(self) -> Iterator[DaemonChange]:
        surplus_reason = (
            f"{self.wanted.count} wanted, {pluralize(len(self.wanted.existing), 'exists', 'exist')}"
        )
        for host, daemon in self._surplus:
            if host.reachable:
                reason = self._eviction_reason(host, daemon) or surplus_reason
                change = self._change(Action.REMOVE, daemon.id, host, reason)
                yield DaemonChange(change=change, host=host.name, role_input={"id": daemon.id})

    # Where to create new daemons

    @cached_property
    def _new_hosts(self) -> Mapping[str, Host]:
        """The host for each daemon to create, by id. A daemon that fits no host is left out."""
        wanted = self.wanted
        placed_ids = {*self._well_placed, *self._unreachable_ids}
        missing = [
            name for name in wanted.ids if name not in placed_ids and name not in self.adopted_ids
        ]
        used_host_names = [host.name for host, _ in wanted.existing]
        hosts = host_choice.choose(
            len(missing) if wanted.ids else wanted.count - len(placed_ids),
            [host for host in self._candidates if not self._why_unsuitable(host)],
            load=lambda host: used_host_names.count(host.name),
            per_host=None if self.may_share_hosts else 1,
            rules=self._rules,
        )
        ids = missing or self.new_ids({*placed_ids, *(daemon.id for _, daemon in wanted.existing)})
        return dict(zip(ids, hosts, strict=False))

    @cached_property
    def _candidates(self) -> Sequence[Host]:
        """The hosts that may get a new daemon."""
        used_hosts = () if self.may_share_hosts else {host.name for host, _ in self.wanted.existing}
        eligible = (
            host_choice.eligible_hosts(self.view, self.wanted.type) if self.may_add_daemons else ()
        )
        excluded = self.view.non_member_hosts.union(used_hosts)
        return [host for host in eligible if host.reachable and host.name not in excluded]

    def _why_unsuitable(self, host: Host) -> Reason | None:
        type_info = self.wanted.type.traits
        subject = f"{type_info.singular} of {self.wanted.owner}"
        if not supervisor.can_run(host, type_info.program):
            packages = self.packages or f"the package {type_info.program}"
            text = supervisor.missing_program_text(host, type_info.program, packages)
            text += f" to place {subject} here"
            return Reason(code="MissingPackage", host=host.name, message=text)
        conflict = ports.blocking_port(host, subject, self.ports)
        return self._port_in_use(host, f"no place for {subject}", conflict) if conflict else None

    def _creation(self, daemon_id: str, host: Host) -> DaemonChange:
        change = self._change(Action.CREATE, daemon_id, host, self.wanted.creation_reason)
        return self._daemon_change(replace(change, ports=tuple(self.ports)), daemon_id, host)

    def _placement_problems(self) -> Iterator[Reason]:
        """Yield why hosts were not chosen: a missing package, a used port or a placement rule."""
        yield from filter(None, map(self._why_unsuitable, self._candidates))
        chosen = tuple(self._new_hosts.values())
        suitable_hosts = [
            host
            for host in self._candidates
            if not self._why_unsuitable(host) and host not in chosen
        ]
        yield from host_rules.excluded_host_reasons(self._rules, suitable_hosts, chosen)

    # Changes to the remaining daemons

    @cached_property
    def _gate(self) -> gate.Gate:
        return gate.Gate(spec=self.cluster, view=self.view)

    def _with_removals_gated(self, rollout_plan: SetPlan) -> SetPlan:
        """Postpone the removals that the safety gate would not allow now.

        Otherwise the gate would delay the whole step, and with it the work of all other resources.
        """
        names = [removal.change.subject for removal in rollout_plan.to_remove]
        if not (why := self._gate.blocker_of_removal(names)):
            return rollout_plan
        later = (
            *rollout_plan.later_changes,
            *(removal.change for removal in rollout_plan.to_remove),
        )
        blocked = (*rollout_plan.blocked, gate.delay_reason(names, why))
        return replace(rollout_plan, to_remove=(), later_changes=later, blocked=blocked)

    def _member(self, host: Host, daemon: Daemon) -> rollout.Member:
        """Return the state of a daemon that remains, and the change that it needs.

        That change is a repair, or else opening the daemon's ports in the firewall.
        """
        # A daemon without a config hash is not taken over yet, and a takeover must restart nothing.
        outage = None
        if daemon.running and daemon.config_hash:
            why_not_serving = daemon.not_serving or self.wanted.why_not_working(daemon)
            if why_not_serving:
                outage = rollout.outage(host, daemon, why_not_serving, self.view.namespace)
        directive = self.view.directive(host, daemon)
        member = rollout.Member(
            daemon=daemon, is_down=_is_down(daemon), outage=outage, suspension=directive.suspension
        )
        if directive.is_pinned or directive.suspension:
            wanted_hash = self.wanted.role_input(daemon.id)["record"]
            postponed = postponed_edits.reasons(daemon, directive, wanted_hash)
            return replace(member, postponed=tuple(postponed))
        if not host.reachable or daemon.id in self._port_conflicts:
            return member
        if self._port_conflicts and daemon.id in self._plain_starts:
            return member  # it keeps the ports that its clients know
        if repair := self._repair(host, daemon):
            if self._port_conflicts and repair.restarts and not member.is_down:
                return member  # wait, or clients would see a mix of old and new ports
            needed_change = self._daemon_change(repair.change, daemon.id, host)
            blocker = None
            if repair.restarts:
                approval_or_window_blocker = waiting_edits.blocker(self.view, repair.change)
                blocker = approval_or_window_blocker or self._gate.blocker(daemon.name)
            return replace(
                member, needed_change=needed_change, restarts=repair.restarts, stop_blocker=blocker
            )
        closed = () if daemon.id in self.adopted_ids else self._closed_ports(host)
        opening = firewall.open_ports_change(host, daemon.name, closed)
        return (
            replace(member, needed_change=self._daemon_change(opening, daemon.id, host))
            if opening
            else member
        )

    @cached_property
    def _plain_starts(self) -> Mapping[str, Change]:
        """The start of each stopped daemon whose files are as we have left them, by id."""
        starts = {}
        for host, daemon in self._not_surplus:
            if self._can_start_as_it_is(host, daemon):
                reason = f"{supervisor.unit_name(daemon)} is {daemon.state_text()}"
                reason += "; it keeps the settings that it has"
                reason = with_new_version(reason, host, daemon, self.view.directive(host, daemon))
                starts[daemon.id] = self._change(Action.START, daemon.id, host, reason)
        return starts

    def _can_start_as_it_is(self, host: Host, daemon: Daemon) -> bool:
        if daemon.running or not (host.reachable and daemon.config_hash and self.view.cluster):
            return False
        directive = self.view.directive(host, daemon)
        if directive.is_pinned or directive.suspension or daemon.cannot_start:
            return False
        if not daemon.keyring or caps.with_lost_user(daemon, self.view.cluster).drifted:
            return False
        own_ports = [port for port in host.held_ports if port.daemon == daemon.name]
        if not own_ports and (last_port := ports.stored_port(daemon.hashed_settings)):
            own_ports = [HeldPort(port=last_port)]
        if not own_ports:  # unknown, so they may be the wanted ones
            return daemon.id not in self._port_conflicts
        return not ports.blocking_port(host, daemon.name, own_ports)

    def _no_daemon_left_warnings(
        self, members: Sequence[rollout.Member], unreachable_ids: Sequence[str]
    ) -> Iterator[Reason]:
        """Warn if all daemons are on hosts that are unreachable or in maintenance."""
        if any(member.serves and not member.suspension for member in members):
            return
        in_maintenance = {request.host for request in decommissioning.maintenances(self.view)}
        unavailable = [
            f"{daemon.name} is on {host.name}, which is in maintenance"
            for host, daemon in self._not_surplus
            if host.name in in_maintenance
        ]
        unavailable += [
            f"no reachable host has {self.wanted.type}.{name}" for name in unreachable_ids
        ]
        if unavailable:
            text = (
                f"{self.wanted.owner}: {'; '.join(unavailable)}. No other daemon serves its clients"
            )
            yield Reason(code="NoDaemonLeft", message=text)

    def _unreachable_daemon_notices(self, unreachable_ids: Sequence[str]) -> Iterator[Reason]:
        """Name the daemons that no edit can reach.

        This is no blocker: only their hosts know their settings, so they may lack nothing.
        """
        if unreachable_ids:
            names = join_limited([f"{self.wanted.type}.{name}" for name in unreachable_ids])
            text = (
                f"{self.wanted.owner}: no reachable host has {names}. A daemon gets no edit "
                "while its host is unreachable or in maintenance"
            )
            yield Reason(code="RestartWaits", message=text)

    def _repair(self, host: Host, daemon: Daemon) -> Repair | None:
        """Return the repair that a daemon needs, or None.

        An update for a changed port or option is shown as a restart, with that setting as its
        reason. A stuck daemon is restarted even if it needs no other repair.
        """
        fsid = self.view.cluster.fsid if self.view.cluster else None
        wanted_hash = self.wanted.role_input(daemon.id)["record"]
        mons = mon_members.members(self.view)
        # If Ceph has lost the daemon's cephx user, this marks the daemon for repair.
        daemon = caps.with_lost_user(daemon, self.view.cluster)
        directive = self.view.directive(host, daemon)
        repair = needed_repair(host, daemon, directive, record=wanted_hash, fsid=fsid, mons=mons)
        is_edit = repair and repair.restarts and repair.change.action is Action.UPDATE
        if repair and is_edit and (setting := self._changed_setting(host, daemon)):
            change = replace(
                repair.change,
                action=Action.RESTART,
                # With stored settings, the text of the repair also has the old values.
                reason=repair.change.reason if daemon.hashed_settings else setting,
                edited_settings=repair.change.edited_settings or (setting,),
            )
            return replace(repair, change=change)
        if not repair and daemon.stuck and daemon.not_serving:
            reason = with_new_version(daemon.not_serving, host, daemon, directive)
            change = self._change(Action.RESTART, daemon.id, host, reason)
            return Repair(change=replace(change, stops=daemon.name), restarts=True, conf_only=False)
        return repair

    def _changed_setting(self, host: Host, daemon: Daemon) -> str:
        """Describe the changed port or options for which the daemon must restart, or return "".

        Changed resource limits are not reported here.
        """
        if daemon.id in self.adopted_ids:
            return ""
        old = ports.current_ports(host, daemon.name)
        new = sorted({wanted_port.port for wanted_port in self.ports})
        if old and any(port not in old for port in new):
            return str(Delta("port", ", ".join(map(str, new)), ", ".join(map(str, old))))
        names = self.changed_options(host, daemon)
        return f"{', '.join(names)} changed" if names else ""

    def _change(self, action: Action, daemon_id: str, host: Host, reason: str) -> Change:
        subject = Subject(self.wanted.type, daemon_id)
        return Change(action=action, subject=subject, host=host.name, reason=reason)

    def _daemon_change(self, change: Change, daemon_id: str, host: Host) -> DaemonChange:
        return DaemonChange(
            change=change, host=host.name, role_input=self.wanted.role_input(daemon_id)
        )

    # Ports

    @property
    def _not_adopted(self) -> Sequence[HostAndDaemon]:
        return [
            (host, daemon)
            for host, daemon in self._not_surplus
            if daemon.id not in self.adopted_ids
        ]

    @cached_property
    def _port_conflicts(self) -> Mapping[str, Reason]:
        """For each daemon whose wanted port another program holds, the message about it, by id."""
        reasons = {}
        for host, daemon in self._not_adopted:
            if conflict := ports.blocking_port(host, daemon.name, self.ports):
                subject = f"{daemon.name} stays as it is"
                reasons[daemon.id] = self._port_in_use(host, subject, conflict)
        return reasons

    def _port_in_use(self, host: Host, subject: str, conflict: HeldPort) -> Reason:
        return ports.port_in_use_reason(host, subject, conflict, self.port_field(conflict.port))

    def _closed_ports(self, host: Host) -> tuple[str, ...]:
        return firewall.blocked_ports(
            host, [f"{wanted_port.port}/tcp" for wanted_port in self.ports]
        )

    def _port_notices(self) -> Iterator[Reason]:
        """Warn about ports that may cause trouble.

        These are ports that another daemon has in its configuration without listening on them, and
        ports that are closed in a firewall which we do not manage.
        """
        daemons_to_check = () if self._port_conflicts else self._not_adopted
        for host, daemon in daemons_to_check:
            conflicts = ports.conflicting_ports(host, daemon.name, self.ports)
            if conflict := next((other for other in conflicts if not other.listens), None):
                yield ports.duplicate_port_notice(host, daemon.name, conflict)
        current_hosts = [host for host, _ in self._not_adopted]
        for host in (*current_hosts, *self._new_hosts.values()):
            if not host.firewall_managed and (closed := self._closed_ports(host)):
                yield firewall.closed_ports_notice(host, closed, f"{self.wanted.owner} is served")


def _is_down(daemon: Daemon) -> bool:
    return not daemon.running or daemon.stuck


def _with_waiting_creations(plan: SetPlan, creations: Sequence[DaemonChange]) -> SetPlan:
    changes = [creation.change for creation in creations]
    text = (
        f"the creation of {join_limited([change.subject for change in changes])} waits until the "
        "upgrade of Ceph reaches such daemons, because a new one would get the new version"
    )
    why = Reason(code="RestartWaits", message=text, transient=True, awaits_upgrade=True)
    return replace(
        plan, later_changes=(*plan.later_changes, *changes), blocked=(*plan.blocked, why)
    )
