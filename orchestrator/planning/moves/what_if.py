"""Predicts how clients are affected if OSDs, hosts or racks are lost.

The commands `status`, `what-if` and `audit` use this. If Ceph was asked which OSDs each PG is on,
the effect on the PGs is computed from that. Otherwise it is estimated from the pools' CRUSH rules.

A `Damage` is that effect. Its `inactive_pgs` and `lost_pgs` count, by pool, the PGs that are
certain to stop or to lose data. `may_stop` and `may_lose` list the pools for which that is
possible. `doubt` says why harm cannot be ruled out for any pool.

A `Healing` is Ceph's recovery after the loss. `short_pgs` counts, by pool, the PGs that would still
lack replicas, and `overfull` lists the OSDs that would get too full. `held_by` says why Ceph would
not begin by itself, and `unknown` why the recovery could not be predicted.

`Cluster.failed_queries` names the facts that could not be read.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, NamedTuple

from orchestrator.model.applications import redundancy
from orchestrator.model.daemons import roster, survival
from orchestrator.model.derived import grouped
from orchestrator.model.disks.forecast import Damage, Edit, Forecast, Healing
from orchestrator.model.disks.rule_places import leaf
from orchestrator.model.facts import Cluster, DaemonType, Facts, Host
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.names import HostName, OsdId
from orchestrator.planning import start_blockers
from orchestrator.planning.crush import topology
from orchestrator.planning.placement.pods import node_labels
from orchestrator.shared import kube_matching
from orchestrator.shared.wording import join_limited, pluralize

Ask = Callable[[Mapping[str, Any]], Forecast]
"""Asks Ceph for a forecast. The argument is the option `question` of the module ceph_host_info."""

OTHER_SERVICES = "other services"
"""In `Cluster.failed_queries`, this says that the NFS servers and proxies could not be listed."""

_CLIENT_FACING_DAEMON_TYPES = frozenset({"nfs", "haproxy", "iscsi", "nvmeof", "smb"})


class UnknownPartError(Exception):
    """The cluster has no such part. The message names those that it has."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """An OSD or a CRUSH bucket (host, rack, ...) that can be lost. `item` is its CRUSH name.

    - `possible_hosts`: hosts that may be in this bucket; they are not in the CRUSH map
    - `hosts_without_facts`: the bucket's hosts in the CRUSH map for which no facts were gathered
    """

    level: str
    name: str
    item: str
    osds: frozenset[OsdId] = frozenset()
    hosts: frozenset[HostName] = frozenset()
    possible_hosts: frozenset[HostName] = frozenset()
    hosts_without_facts: tuple[str, ...] = ()

    def __str__(self) -> str:
        return self.name if self.level == "osd" else f"{self.level}/{self.name}"


class Outages(NamedTuple):
    """Texts about what is stopped, or may be stopped, without any loss."""

    certain: tuple[str, ...] = ()
    possible: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class LossResult:
    """What clients notice after the loss of some parts.

    - `pools`, `filesystems`, `gateways`: those that stop serving all or some of their data
    - `risks`: further damage that cannot be ruled out
    - `blind_spots`: information that we lack, and that could change the result
    - `mons_surely_left`: `mons_left`, without the mons whose place is unknown
    - `pools_without_domains`: those with too few failure domains left for all their replicas
    """

    lost: tuple[Part, ...]
    mons_left: int
    mons_surely_left: int
    mons: int
    has_mgr: bool | None
    pools: tuple[str, ...]
    filesystems: tuple[str, ...]
    gateways: tuple[str, ...]
    pools_losing_data: tuple[str, ...]
    risks: tuple[str, ...]
    blind_spots: tuple[str, ...]
    damage: Damage
    pools_without_domains: frozenset[str] = frozenset()
    today: Outages = field(default_factory=Outages)

    @property
    def unknown(self) -> tuple[str, ...]:
        doubts = (f"whether clients are served today: {text}" for text in self.today.possible)
        return (*self.blind_spots, *self.risks, *doubts)

    @property
    def has_quorum(self) -> bool:
        return 2 * self.mons_left > self.mons

    @property
    def is_quorum_unknown(self) -> bool:
        return self.has_quorum and 2 * self.mons_surely_left <= self.mons

    @property
    def stops(self) -> bool:
        stopped = (*self.pools, *self.filesystems, *self.gateways, *self.today.certain)
        return not self.has_quorum or bool(stopped)

    @property
    def survives(self) -> bool:
        return not (self.stops or self.unknown)

    @property
    def healing(self) -> Healing:
        return self.damage.healing or Healing(unknown="it was not worked out")

    @property
    def cannot_heal(self) -> bool:
        lacks_capacity = self.healing.short_pgs or self.healing.overfull
        return bool(not self.has_quorum or self.damage.lost_pgs or lacks_capacity)

    @property
    def can_heal(self) -> bool:
        """Whether all replicas are known to come back once the lost OSDs are out."""
        return not (self.cannot_heal or self.healing.unknown or self.damage.may_lose)

    @property
    def heals_by_itself(self) -> bool:
        return self.can_heal and not self.healing.held_by

    @property
    def rank(self) -> tuple[float, ...]:
        """A sort key: the worse the loss, the higher."""
        fullest = self.healing.fullest
        return (
            sum(self.damage.lost_pgs.values()),
            not self.has_quorum,
            len((*self.pools, *self.filesystems, *self.gateways)),
            sum(self.damage.inactive_pgs.values()),
            len(self.damage.may_lose),
            len(self.unknown),
            self.cannot_heal,
            bool(self.damage.healing and self.healing.unknown),
            bool(self.healing.held_by),
            (fullest.after or 0) if fullest else -1,
        )


class _Stopped(NamedTuple):
    mons_left: int
    pools: tuple[str, ...]
    filesystems: tuple[str, ...]
    gateways: tuple[str, ...]

    @property
    def names(self) -> list[str]:
        return [*(f"mds.{name}" for name in self.filesystems), *self.gateways]


class _Server(NamedTuple):
    """A daemon other than an OSD. Daemons with the same `set_name` can replace each other.

    `set_name` is a service such as `mds.myfs`. `serves` says whether the daemon does its work now.
    """

    type: str
    id: str
    set_name: str
    host: HostName | None
    serves: bool


def _servers(facts: Facts) -> Iterator[_Server]:
    # `roster.rows` lists Ceph's own daemons, and `roster.addons` others, such as NFS and HAProxy.
    # In Kubernetes, the RGWs of a store are one daemon with pods on several nodes.
    pod_nodes: dict[str, list[HostName | None]] = {
        rgw.name: [*map(HostName, rgw.serving_nodes)] for _, rgw in facts.daemons(DaemonType.RGW)
    }
    for row in roster.rows(facts):
        if row.type is not DaemonType.OSD:
            serves = roster.serves_clients(row, facts)
            for host in pod_nodes.get(row.name) or [row.host]:
                yield _Server(row.type, row.id, roster.failover_set(row, facts), host, serves)
    for addon in roster.addons(facts):
        if addon.type not in _CLIENT_FACING_DAEMON_TYPES or not addon.host:
            continue
        service = facts.hosts[HostName(addon.host)].containers.services.get(addon.name)
        serves = addon.state == "running" and addon.serves is not False
        serves = serves and roster.is_reachable_by_clients(addon, facts)
        set_name = service or roster.failover_set(addon, facts)
        yield _Server(addon.type, addon.id, set_name, addon.host, serves)


def _osd_ids(host: Host) -> set[OsdId]:
    return {OsdId(int(osd.id)) for osd in host.daemons_of(DaemonType.OSD) if is_whole(osd.id)}


def _risks(damage: Damage) -> Iterator[str]:
    if names := join_limited([pool for pool in damage.may_stop if pool not in damage.inactive_pgs]):
        yield f"whether these pools stop: {names}"
    if names := join_limited([pool for pool in damage.may_lose if pool not in damage.lost_pgs]):
        yield f"whether these pools lose data: {names}"


def _as_possible(damage: Damage) -> Damage:
    """Turn the outages and the data loss of an estimate into risks that cannot be ruled out."""
    return replace(
        damage,
        may_stop=tuple(sorted({*damage.may_stop, *damage.inactive_pgs})),
        may_lose=tuple(sorted({*damage.may_lose, *damage.lost_pgs})),
        inactive_pgs={},
        lost_pgs={},
        lost_bytes=0,
    )


class LossEvaluator:
    """Evaluates the loss of OSDs and CRUSH buckets, including the daemons on the lost hosts."""

    def __init__(self, facts: Facts, cluster: Cluster) -> None:
        self._facts, self._cluster = facts, cluster
        self._servers = list(_servers(facts))
        self._leaves = {osd.id: leaf(osd, cluster) for osd in cluster.osds}
        self._pools = {pool.name: pool for pool in cluster.pools or ()}
        self.rules = survival.Rules(cluster)
        self.parts = {str(part): part for part in self._parts()}

    def _parts(self) -> Iterator[Part]:
        """Yield each OSD, and each CRUSH bucket with the OSDs and hosts that are lost with it."""
        for osd in self._leaves:
            yield Part(level="osd", name=f"osd.{osd}", item=f"osd.{osd}", osds=frozenset({osd}))
        cluster, hosts = self._cluster, self._facts.hosts
        locations = {name: survival.location(host, cluster) for name, host in hosts.items()}
        osds_by_host = {name: _osd_ids(host) for name, host in hosts.items()}
        osds_by_bucket: dict[tuple[str, str], set[OsdId]] = {}
        for osd_id, osd_leaf in self._leaves.items():
            for bucket in osd_leaf.location.items():
                osds_by_bucket.setdefault(bucket, set()).add(osd_id)
        osds_on_known_hosts: set[OsdId] = set().union(*osds_by_host.values())
        hosts_outside_crush = self._hosts_outside_crush(locations)
        known_host_buckets = {place["host"] for place in locations.values()}
        # These OSDs are up, on hosts for which no facts were gathered.
        osds_on_unseen_hosts = {
            osd.id
            for osd in cluster.osds
            if osd.up and osd.id not in osds_on_known_hosts and osd.host not in known_host_buckets
        }
        crush_locations = ({**above, "host": name} for name, above in cluster.crush_hosts.items())
        all_buckets = {
            pair
            for location in (*crush_locations, *locations.values())
            for pair in location.items()
        }
        for level, item in sorted(all_buckets):
            bucket_hosts = frozenset(
                name for name in locations if locations[name].get(level) == item
            )
            osds = osds_by_bucket.get((level, item), set())
            osds_on_hosts = {osd for name in bucket_hosts for osd in osds_by_host[name]}
            unseen_osds = osds & osds_on_unseen_hosts
            unseen_hosts = {self._leaves[osd].location["host"] for osd in unseen_osds}
            yield Part(
                level=level,
                name=min(bucket_hosts) if level == "host" and bucket_hosts else item,
                item=item,
                osds=frozenset((osds | osds_on_hosts) & self._leaves.keys()),
                hosts=bucket_hosts,
                possible_hosts=frozenset(
                    name for name in hosts_outside_crush if level not in locations[name]
                ),
                hosts_without_facts=tuple(sorted(unseen_hosts)),
            )

    def _hosts_outside_crush(
        self, locations: Mapping[HostName, Mapping[str, str]]
    ) -> list[HostName]:
        return [
            name for name in locations if locations[name]["host"] not in self._cluster.crush_hosts
        ]

    def find(self, text: str) -> Part:
        """Return the part that a text such as `rack/r1` names, or raise UnknownPartError.

        The type (`rack/`) is optional, because names in the CRUSH map are unique.
        """
        level, _, name = text.replace("=", "/").replace("osd/", "osd.").rpartition("/")
        level = "osd" if name.startswith("osd.") else level
        candidates = [part for part in self.parts.values() if level in {"", part.level}]
        if matches := [part for part in candidates if name in {part.name, part.item}]:
            return matches[0]
        examples = {part.level: part for part in self.parts.values()}
        suggestions = candidates if level and candidates else examples.values()
        names = join_limited(list(map(str, suggestions)))
        raise UnknownPartError(f"the cluster has no {text}; name one such as {names}")

    def items(self, part: Part) -> list[str]:
        """Return the CRUSH items of the part. OSDs on its hosts may be elsewhere in the map."""
        osds = (self._leaves[osd] for osd in sorted(part.osds))
        return [
            part.item,
            *(f"osd.{osd.id}" for osd in osds if osd.location.get(part.level) != part.item),
        ]

    def move(self, text: str) -> Edit:
        """Parse the arguments of `ceph osd crush move`."""
        name, _, line = " ".join(text.split()).partition(" ")
        location = topology.parse_location(line)
        if not (location and all(location) and all(location.values())):
            raise UnknownPartError(
                f"{text!r} names no place; write it as 'ceph-2 root=default rack=r1'"
            )
        part = self.find(name)
        what = (
            {"osd": int(part.item[len("osd.") :])} if part.level == "osd" else {"bucket": part.item}
        )
        # `key` names the change. With `forced`, the forecast includes it even if it is harmful.
        return {"key": "move", "forced": True, **what, "location": location}

    def evaluate_loss(self, parts: Sequence[Part], ask: Ask) -> tuple[LossResult, Forecast]:
        """Evaluate the loss of these parts at the same time."""
        forecast = ask({"lose": [item for part in parts for item in self.items(part)]})
        if forecast.error:
            return self.estimate_from_rules(parts, forecast.error), forecast
        return self._from_pg_placement(parts, forecast.losses[0], forecast.estimate), forecast

    def question_about_each(self, levels: Sequence[str]) -> dict[str, Any]:
        """Return the query that simulates the loss of each part of these levels.

        `groups` lists the CRUSH items that fail together, for the parts that consist of several.
        """
        groups: dict[str, dict[str, list[str]]] = {level: {} for level in levels}
        for level in levels:
            for part in self._parts_of_level(level):
                items = self.items(part)
                if len(items) > 1:
                    groups[level][part.item] = items
        return {"each": list(levels), "groups": groups}

    def evaluate_each(self, level: str, forecast: Forecast) -> list[LossResult]:
        """Evaluate each part of a level, the worst first, by the reply to `question_about_each`."""
        damage_by_item = {damage.name: damage for damage in forecast.losses}

        def evaluate(part: Part) -> LossResult:
            if forecast.error:
                return self.estimate_from_rules([part], forecast.error)
            return self._from_pg_placement(
                [part], damage_by_item.get(part.item, Damage()), forecast.estimate
            )

        parts = self.representatives(level) if forecast.error else self._parts_of_level(level)
        return sorted(map(evaluate, parts), key=lambda result: result.rank, reverse=True)

    def _parts_of_level(self, level: str) -> list[Part]:
        return [part for part in self.parts.values() if part.level == level]

    def representatives(self, level: str) -> list[Part]:
        """Return the parts of a level, with only one OSD for each host, class and state.

        The CRUSH rules treat such OSDs alike.
        """
        if level != "osd":
            return self._parts_of_level(level)
        return [parts[0] for parts in self.osds_by_representative.values()]

    @cached_property
    def osds_by_representative(self) -> dict[str, list[Part]]:
        """Maps the name of each OSD in `representatives` to all OSDs that it represents."""
        osds = sorted(self._cluster.osds, key=lambda osd: osd.id)
        groups = grouped(osds, lambda osd: (osd.host, osd.device_class, osd.up, osd.in_)).values()
        return {
            f"osd.{group[0].id}": [self.parts[f"osd.{osd.id}"] for osd in group] for group in groups
        }

    def estimate_from_rules(self, parts: Sequence[Part], why: str = "") -> LossResult:
        """Evaluate a loss from the pools' CRUSH rules alone.

        `why` is the reason why the PGs were not queried. If it is empty, recovery is not estimated.
        """
        osds = {osd for part in parts for osd in part.osds}
        healing = self.rules.healing(osds, why) if why else None
        return self.loss_result(parts, replace(self.rules.damage(osds), healing=healing))

    def _from_pg_placement(
        self, parts: Sequence[Part], damage: Damage, estimate: str
    ) -> LossResult:
        """Evaluate a loss from a forecast. `estimate` says why that is not exact, or is "".

        `rules.damage_today` describes damage that PGs have already, which makes it uncertain too.
        """
        if damage.healing and damage.healing.unknown:
            osds = {osd for part in parts for osd in part.osds}
            damage = replace(damage, healing=self.rules.healing(osds, damage.healing.unknown))
        doubt = ", and ".join(filter(None, (self.rules.damage_today, estimate)))
        damage = replace(damage, doubt=doubt)
        return self.loss_result(parts, _as_possible(damage) if estimate else damage)

    def loss_result(self, lost: Sequence[Part], damage: Damage) -> LossResult:
        """Return what clients notice, given the `damage` to PGs and the daemons that are lost."""
        survivors = list(self._surviving_servers(lost))
        stopped = self._stopped(survivors, damage.inactive_pgs.keys())
        certain_survivors = [server for server in survivors if not self._may_be_lost(server, lost)]
        at_worst = self._stopped(certain_survivors, damage.inactive_pgs.keys())
        has_mgr = any(server.type == DaemonType.MGR for server in survivors)
        knows_mgrs = any(server.type == DaemonType.MGR for server in self._servers)
        return LossResult(
            lost=tuple(lost),
            mons=len(self._cluster.mons),
            mons_surely_left=at_worst.mons_left,
            pools_without_domains=self._pools_without_domains(lost, damage),
            has_mgr=has_mgr if knows_mgrs or "mgr" not in self._cluster.failed_queries else None,
            pools_losing_data=tuple(filter(self._has_data, sorted(damage.lost_pgs))),
            risks=tuple(_risks(damage)),
            blind_spots=tuple(self._blind_spots(lost, damage, stopped, at_worst)),
            damage=damage,
            **stopped._asdict(),
        )

    def _pools_without_domains(self, lost: Sequence[Part], damage: Damage) -> frozenset[str]:
        if not (damage.healing and damage.healing.short_pgs):
            return frozenset()
        osds = {osd for part in lost for osd in part.osds}
        return frozenset(self.rules.healing(osds, "").short_pgs)

    def _has_data(self, name: str) -> bool:
        if name not in self._pools or "pools" not in self._cluster.df:
            return True
        return redundancy.has_data(self._pools[name], self._cluster)

    def _blind_spots(
        self, lost: Sequence[Part], damage: Damage, stopped: _Stopped, at_worst: _Stopped
    ) -> Iterator[str]:
        """Yield what we do not know. `at_worst` also loses the daemons whose place is unknown."""
        if names := join_limited([host for part in lost for host in part.hosts_without_facts]):
            yield f"which daemons run on {names}, as the inventory lacks these hosts"
        is_quorum_unknown = (
            2 * at_worst.mons_left <= len(self._cluster.mons) < 2 * stopped.mons_left
        )
        if is_quorum_unknown:
            mons = (
                server
                for server in self._servers
                if server.type == DaemonType.MON and self._may_be_lost(server, lost)
            )
            yield f"where the mons {join_limited([mon.id for mon in mons])} are"
        elif more := [name for name in at_worst.names if name not in stopped.names]:
            yield f"where the daemons of {join_limited(more)} are"
        if names := self._doubtful_osds(lost):
            yield f"whether these OSDs of unreachable hosts still run: {names}"
        if damage.doubt:
            yield f"which replicas there are, as {damage.doubt}"
        if damage.recovering_pgs:
            groups = pluralize(damage.recovering_pgs, "PG")
            yield f"which replicas are whole, with {groups} in recovery"
        if OTHER_SERVICES in self._cluster.failed_queries and ".nfs" in self._pools:
            has_lost_hosts = any(part.hosts for part in lost)
            if has_lost_hosts:
                yield "where the NFS servers are"

    def _doubtful_osds(self, lost: Sequence[Part]) -> str:
        """Name the OSDs of unreachable hosts if a pool would depend on them after this loss."""
        lost_osds = {osd for part in lost for osd in part.osds}
        doubtful = self._up_on_unreachable_hosts - lost_osds
        if not doubtful:
            return ""
        at_worst = self.rules.damage(lost_osds | doubtful)
        if set(at_worst.may_stop) <= set(self.rules.damage(lost_osds).may_stop):
            return ""
        return join_limited([f"osd.{osd}" for osd in sorted(doubtful)])

    @cached_property
    def _up_on_unreachable_hosts(self) -> set[OsdId]:
        """Ceph lists the OSDs of a dead host as up until their heartbeats have timed out."""
        hosts = self._facts.hosts.values()
        unreachable = {host.name for host in hosts if not (host.reachable or host.failed_in_run)}
        parts = (part for part in self._parts_of_level("host") if part.hosts & unreachable)
        up = {osd.id for osd in self._cluster.osds if osd.up}
        return up & {osd for part in parts for osd in part.osds}

    def _surviving_servers(self, lost: Sequence[Part]) -> Iterator[_Server]:
        hosts = {host for part in lost for host in part.hosts}
        has_unreachable = not all(self._facts.hosts[host].reachable for host in hosts)
        for server in self._servers:
            # A daemon whose host is unknown is assumed to be on an unreachable host.
            is_lost = server.host in hosts if server.host else has_unreachable
            if server.serves and (not is_lost or self._is_rescheduled(server, hosts)):
                yield server

    def _can_move(self, server: _Server) -> bool:
        """Return whether Kubernetes chooses the daemon's node."""
        return self._facts.platform.places_daemons and server.type != DaemonType.MON

    def _is_rescheduled(self, server: _Server, lost_hosts: Collection[HostName]) -> bool:
        """Return whether a node would be left on which Kubernetes may start the daemon again."""
        name = f"{server.type}.{server.id}"
        if not self._can_move(server) or start_blockers.on_any_node(self._facts, name):
            return False
        affinity = self._node_affinities.get(name)
        return any(
            affinity is None or kube_matching.selects_node(affinity, host.name, node_labels(host))
            for host in self._facts.hosts.values()
            if host.reachable and not host.cordon and host.name not in lost_hosts
        )

    @cached_property
    def _node_affinities(self) -> dict[str, Mapping[str, Any]]:
        """The required nodeAffinity of each daemon that has one, by the daemon's name."""
        return {
            daemon.name: daemon.node_affinity
            for host in self._facts.hosts.values()
            for daemon in host.daemons
            if daemon.node_affinity
        }

    def _may_be_lost(self, server: _Server, lost: Sequence[Part]) -> bool:
        """Return whether the daemon may be in a lost bucket, because its place is unknown."""
        if self._can_move(server):
            return False
        buckets = (part for part in lost if part.level != "osd")
        return any(server.host is None or server.host in part.possible_hosts for part in buckets)

    def _stopped(self, survivors: Sequence[_Server], pools: Collection[str]) -> _Stopped:
        """Return what stops, given the stopped `pools`. Without a quorum, all pools stop."""
        mons = sum(server.type == DaemonType.MON for server in survivors)
        pools = pools if 2 * mons > len(self._cluster.mons) else self._pools.keys()
        filesystems = tuple(self._filesystems(survivors, pools))
        gateways = tuple(self._gateways(survivors, pools, filesystems))
        return _Stopped(mons, tuple(sorted(pools)), filesystems, gateways)

    def _filesystems(self, survivors: Sequence[_Server], pools: Collection[str]) -> Iterator[str]:
        """Yield the filesystems that lose a pool, or have too few standbys for their lost MDS."""
        all_filesystems = self._cluster.filesystems or ()
        service_by_mds = {
            server.id: server.set_name for server in survivors if server.type == DaemonType.MDS
        }
        free_standbys = service_by_mds.keys() - {
            name for filesystem in all_filesystems for name in filesystem.active
        }
        for filesystem in all_filesystems:
            states = filesystem.mds_states or {}
            vacant_ranks = filesystem.ranks - len(service_by_mds.keys() & filesystem.active)
            dedicated = sorted(
                name for name in free_standbys if service_by_mds[name] == f"mds.{filesystem.name}"
            )
            # An MDS in standby-replay follows one rank, and cannot take over another filesystem.
            others = sorted(
                name
                for name in free_standbys - {*dedicated}
                if "replay" not in states.get(name, "")
            )
            standbys = [*dedicated, *others][: max(0, vacant_ranks)]
            free_standbys -= {*standbys}
            filesystem_pools = {filesystem.metadata_pool, *filesystem.data_pools}
            if len(standbys) < vacant_ranks or not filesystem_pools.isdisjoint(pools):
                yield filesystem.name

    def _gateways(
        self, survivors: Sequence[_Server], pools: Collection[str], filesystems: Collection[str]
    ) -> Iterator[str]:
        """Yield the RGW, NFS and other gateway services that lose all daemons, or their data."""
        servers = (
            server
            for server in self._servers
            if server.type in {DaemonType.RGW, *_CLIENT_FACING_DAEMON_TYPES}
        )
        rgw_pools = {name for name, pool in self._pools.items() if "rgw" in pool.applications}
        surviving_services = {server.set_name for server in survivors}
        for service in grouped(servers, lambda server: server.set_name):
            kind, _, name = service.partition(".")
            # If no pool is named after an object store, it may use any RGW pool. An NFS server may
            # export any filesystem.
            lacks_data = False
            if kind == "rgw":
                named_pools = {pool for pool in rgw_pools if pool.startswith(f"{name}.rgw.")}
                store_pools = named_pools or rgw_pools
                lacks_data = not store_pools.isdisjoint(pools)
            elif kind == "nfs":
                lacks_data = bool(filesystems) or ".nfs" in pools
            if lacks_data or service not in surviving_services:
                yield service
