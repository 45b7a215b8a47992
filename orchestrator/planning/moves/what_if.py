"""Says what clients notice if OSDs, hosts or racks are lost."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from orchestrator.model.daemons import roster, survival
from orchestrator.model.derived import grouped
from orchestrator.model.disks.forecast import Damage, Edit, Healing
from orchestrator.model.disks.rule_places import leaf
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.formats.wording import join_limited
from orchestrator.model.names import HostName
from orchestrator.planning.crush import topology


class UnknownPartError(Exception):
    """The cluster has no such part. The message names those that it has."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """Something that can be lost. `item` is its name in the CRUSH map."""

    level: str
    name: str
    item: str
    hosts: frozenset[HostName] = frozenset()

    def __str__(self) -> str:
        return self.name if self.level == "osd" else f"{self.level}/{self.name}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Verdict:
    """`pools`, `filesystems` and `gateways` are those that stop, for all or some of their data."""

    lost: tuple[Part, ...]
    mons_left: int
    mons: int
    has_mgr: bool
    pools: tuple[str, ...]
    filesystems: tuple[str, ...]
    gateways: tuple[str, ...]
    damage: Damage

    @property
    def has_quorum(self) -> bool:
        return 2 * self.mons_left > self.mons

    @property
    def survives(self) -> bool:
        return self.has_quorum and not (self.pools or self.filesystems or self.gateways)

    @property
    def can_heal(self) -> bool:
        """Whether all copies come back once the lost OSDs are out."""
        healing = self.damage.healing or Healing()
        return self.has_quorum and not (
            self.damage.lost_pgs or healing.short_pgs or healing.overfull
        )

    @property
    def heals_by_itself(self) -> bool:
        return self.can_heal and not (self.damage.healing or Healing()).held_by

    @property
    def gravity(self) -> tuple[float, ...]:
        fullest = (self.damage.healing or Healing()).fullest
        return (
            sum(self.damage.lost_pgs.values()),
            not self.has_quorum,
            len((*self.pools, *self.filesystems, *self.gateways)),
            sum(self.damage.inactive_pgs.values()),
            not self.can_heal,
            not self.heals_by_itself,
            (fullest.after or 0) if fullest else -1,
        )


class Judge:
    """Knows the parts of a cluster, and the daemons that go with each."""

    def __init__(self, facts: Facts, cluster: Cluster) -> None:
        self._facts, self._cluster = facts, cluster
        self._rows = [row for row in roster.rows(facts) if row.type is not DaemonType.OSD]
        self.parts = {str(part): part for part in self._parts()}

    def _parts(self) -> Iterator[Part]:
        cluster = self._cluster
        yield from (Part(level="osd", name=f"osd.{x.id}", item=f"osd.{x.id}") for x in cluster.osds)
        places = {
            name: survival.location(host, cluster) for name, host in self._facts.hosts.items()
        }
        of_map = ({**above, "host": name} for name, above in cluster.crush_hosts.items())
        for level, item in sorted(
            {pair for x in (*of_map, *places.values()) for pair in x.items()}
        ):
            hosts = frozenset(name for name in places if places[name].get(level) == item)
            name = min(hosts) if level == "host" and hosts else item
            yield Part(level=level, name=name, item=item, hosts=hosts)

    def find(self, text: str) -> Part:
        """A name alone is enough, because CRUSH gives each name only once."""
        level, _, name = text.replace("=", "/").replace("osd/", "osd.").rpartition("/")
        level = "osd" if name.startswith("osd.") else level
        alike = [part for part in self.parts.values() if level in {"", part.level}]
        for part in (part for part in alike if name in {part.name, part.item}):
            return part
        known = alike if level and alike else {x.level: x for x in self.parts.values()}.values()
        names = join_limited(list(map(str, known)))
        raise UnknownPartError(f"the cluster has no {text}; name one such as {names}")

    def items(self, part: Part) -> list[str]:
        """Name the part for CRUSH. OSDs that run on its hosts may be elsewhere in the map."""
        hosts = (self._facts.hosts[name] for name in part.hosts)
        ids = {osd.id for host in hosts for osd in host.daemons_of(DaemonType.OSD)}
        osds = (leaf(osd, self._cluster) for osd in self._cluster.osds if str(osd.id) in ids)
        return [
            part.item,
            *(f"osd.{x.id}" for x in osds if x.location.get(part.level) != part.item),
        ]

    def move(self, text: str) -> Edit:
        """Parse the arguments of `ceph osd crush move`."""
        name, _, line = " ".join(text.split()).partition(" ")
        place = topology.parse_location(line)
        if not (place and all(place) and all(place.values())):
            raise UnknownPartError(
                f"{text!r} names no place; write it as 'ceph-2 root=default rack=r1'"
            )
        part = self.find(name)
        what = (
            {"osd": int(part.item[len("osd.") :])} if part.level == "osd" else {"bucket": part.item}
        )
        return {"key": "move", "forced": True, **what, "location": place}

    def worst(self, level: str, damages: Sequence[Damage]) -> Verdict:
        known = {damage.name: damage for damage in damages}
        parts = (part for part in self.parts.values() if part.level == level)
        verdicts = (self.verdict([part], known.get(part.item, Damage())) for part in parts)
        return max(verdicts, key=lambda verdict: verdict.gravity)

    def verdict(self, lost: Sequence[Part], damage: Damage) -> Verdict:
        left, cluster = list(self._staying(lost)), self._cluster
        mons = sum(row.type is DaemonType.MON for row in left)
        every = [pool.name for pool in cluster.pools or ()]
        pools = tuple(damage.inactive_pgs if 2 * mons > len(cluster.mons) else every)
        return Verdict(
            lost=tuple(lost),
            mons_left=mons,
            mons=len(cluster.mons),
            has_mgr=any(row.type is DaemonType.MGR for row in left),
            pools=tuple(sorted(pools)),
            filesystems=(filesystems := tuple(self._filesystems(left, pools))),
            gateways=tuple(self._gateways(left, pools, filesystems)),
            damage=damage,
        )

    def _staying(self, lost: Sequence[Part]) -> Iterator[roster.Row]:
        hosts = {host for part in lost for host in part.hosts}
        has_silent = not all(self._facts.hosts[host].reachable for host in hosts)
        for row in self._rows:
            comes_back = self._facts.platform.places_daemons and row.type is not DaemonType.MON
            is_lost = row.host in hosts if row.host else has_silent
            if row.serves and (comes_back or not is_lost):
                yield row

    def _filesystems(self, left: Sequence[roster.Row], pools: Collection[str]) -> Iterator[str]:
        every = self._cluster.filesystems or ()
        alive = {row.id: row.service for row in left if row.type is DaemonType.MDS}
        free = alive.keys() - {name for one in every for name in one.active}
        for one in every:
            states, vacant = one.mds_states or {}, one.ranks - len(alive.keys() & one.active)
            own = sorted(name for name in free if alive[name] == f"mds.{one.name}")
            others = sorted(x for x in free - {*own} if "replay" not in states.get(x, ""))
            heirs = [*own, *others][: max(0, vacant)]
            free -= {*heirs}
            if len(heirs) < vacant or {one.metadata_pool, *one.data_pools} & {*pools}:
                yield one.name

    def _gateways(
        self, left: Sequence[roster.Row], pools: Collection[str], filesystems: Collection[str]
    ) -> Iterator[str]:
        rows = (row for row in self._rows if row.type in {DaemonType.RGW, DaemonType.NFS})
        every = {pool.name for pool in self._cluster.pools or () if "rgw" in pool.applications}
        for service in grouped(rows, lambda row: row.service):
            kind, _, name = service.partition(".")
            # Pools with other names may belong to any store, and an export to any filesystem.
            own = {pool for pool in every if pool.startswith(f"{name}.rgw.")} or every
            lacks_data = own & {*pools} if kind == "rgw" else filesystems or ".nfs" in pools
            if lacks_data or not any(row.service == service for row in left):
                yield service
