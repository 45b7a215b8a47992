"""A made-up cluster that answers questions about its maps and placement groups as Ceph does."""

from collections.abc import Callable, Sequence
from typing import Any

# CRUSH_ITEM_NONE: no OSD or bucket.
NO_OSD = 2**31 - 1
TYPES = {"osd": 0, "host": 1, "zone": 9, "root": 11}
# The CRUSH ids of the two zones.
SITES = (-2, -3)
BOOT_EPOCH, CURRENT_EPOCH = 10, 20
"""Epochs: when the OSDs came up, and when the placement groups reported."""


class FakeMaps:
    """OSDs are numbered host by host. Even hosts are in one zone, odd hosts in the other.

    Its `ok-to-stop` always says yes, so a refusal is the caller's own.

    `sent` logs the commands. `answers` has a function for each command, which a test may replace;
    if it returns an exception, that is raised.
    """

    def __init__(self, hosts: int, osds_per_host: int = 1) -> None:
        self.hosts = [
            list(range(host * osds_per_host, (host + 1) * osds_per_host)) for host in range(hosts)
        ]
        self.osds = [
            {"osd": osd, "up": 1, "up_from": BOOT_EPOCH} for osds in self.hosts for osd in osds
        ]
        self.pools: list[dict[str, Any]] = []
        self.rules: list[dict[str, Any]] = []
        self.pgs: list[dict[str, Any]] = []
        self.sent: list[tuple[str, dict[str, Any]]] = []
        self.answers: dict[str, Callable[..., Any]] = {
            "osd dump": lambda: {"epoch": CURRENT_EPOCH, "osds": self.osds, "pools": self.pools},
            "osd tree": self._tree,
            "osd crush rule dump": lambda: self.rules,
            "config-key dump": lambda **_: {},
            "pg stat": self._counts,
            "pg ls": lambda states, **_: self._listing("state", states[0]),
            "pg ls-by-osd": lambda osd, **_: self._listing("acting", osd),
            "osd ok-to-stop": lambda ids, **_: {"ok_to_stop": True, "osds": list(map(int, ids))},
        }

    def add_pool(self, min_size: int = 2, domain: str = "host", *, stretched: bool = False) -> None:
        steps = [
            {"op": "take", "item_name": "default~ssd"},
            *([{"op": "choose_firstn", "num": 0, "type": "zone"}] if stretched else []),
            {"op": "chooseleaf_firstn", "num": 2 if stretched else 0, "type": domain},
            {"op": "emit"},
        ]
        number = len(self.pools) + 1
        self.rules.append({"rule_id": number, "steps": steps})
        self.pools.append(
            {
                "pool": number,
                "crush_rule": number,
                "size": min_size + 1,
                "min_size": min_size,
                "peering_crush_bucket_count": 2 if stretched else 0,
                "peering_crush_bucket_barrier": TYPES["zone"] if stretched else 0,
                "peering_crush_bucket_mandatory_member": NO_OSD,
            }
        )

    def add_pg(
        self, acting: Sequence[int], state: str = "active+clean", whole: Sequence[str] = ()
    ) -> None:
        """Add a placement group to the last pool.

        `whole` names the copies that miss no object.
        """
        self.pgs.append(
            {
                "pgid": f"{len(self.pools)}.{len(self.pgs):x}",
                "state": state,
                "acting": list(acting),
                "acting_primary": next(iter(acting), -1),
                "avail_no_missing": list(whole),
                "reported_epoch": CURRENT_EPOCH,
            }
        )

    def command(self, prefix: str, **arguments: Any) -> Any:
        self.sent.append((prefix, arguments))
        answer = self.answers[prefix](**arguments)
        if isinstance(answer, Exception):
            raise answer
        return answer

    def questions(self, prefix: str) -> list[dict[str, Any]]:
        """Return the arguments of each time that this command was sent."""
        return [arguments for sent, arguments in self.sent if sent == prefix]

    def _listing(self, field: str, member: object) -> dict[str, Any]:
        """Answer as `pg ls` does, with the PGs whose `field` contains `member`."""
        listed = [pg for pg in self.pgs if member in pg[field]]
        return {"pg_ready": True, **({"pg_stats": listed} if listed else {})}

    def _counts(self, **_: object) -> dict[str, Any]:
        states = [pg["state"] for pg in self.pgs]
        counts = [{"name": state, "num": states.count(state)} for state in set(states)]
        return {"pg_summary": {"num_pg_by_state": counts}}

    def _tree(self) -> dict[str, Any]:
        hosts = [-4 - number for number in range(len(self.hosts))]
        nodes = [
            {**_node(-1, "root", SITES), "name": "default"},
            *(_node(site, "zone", hosts[index::2]) for index, site in enumerate(SITES)),
            *(_node(host, "host", osds) for host, osds in zip(hosts, self.hosts, strict=True)),
            *(_node(osd["osd"], "osd") for osd in self.osds),
        ]
        return {"nodes": nodes}


def _node(number: int, kind: str, children: Sequence[int] = ()) -> dict[str, Any]:
    node = {"id": number, "name": f"{kind}{number}", "type": kind, "type_id": TYPES[kind]}
    return node if kind == "osd" else {**node, "children": list(children)}


def maps_with_pgs(*acting_sets: Sequence[int], osds_per_host: int = 1, **pool: Any) -> FakeMaps:
    """Return eight hosts with one pool, whose placement groups are clean."""
    maps = FakeMaps(8, osds_per_host)
    maps.add_pool(**pool)
    for acting in acting_sets:
        maps.add_pg(acting)
    return maps
