"""Measures how long the choice of a batch takes among 1,000 OSDs with 100,000 placement groups.

The cluster is made up. The time includes reading the answers from JSON, but not the mgr's work.
"""

import importlib
import json
import random
import time

from tests import collection
from tests.fakes.pg_maps import NO_OSD, FakeMaps

HOSTS, OSDS_PER_HOST = 50, 20
POOLS = ((80_000, 3, 2), (20_000, 6, 5))
"""The number of placement groups, size and min_size: three copies, and erasure coding of 4+2."""

COUNTERS = {f"num_objects_of_{number}": 123_456 for number in range(135)}
"""They make the report of a placement group 4 kB long. In an idle Ceph 20 it has 2.5 kB."""

ROUNDS = 3
STOPPABLE = "ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds.stoppable"


class _Recording:
    """Keeps each answer as JSON, so that only the first round pays for making it up."""

    def __init__(self, maps: FakeMaps) -> None:
        self._maps = maps
        self._texts: dict[str, str] = {}

    def command(self, prefix: str, **arguments: object) -> object:
        question = f"{prefix} {arguments}"
        if question not in self._texts:
            answer = self._maps.command(prefix, **arguments)
            if "pg_stats" in answer:
                answer["pg_stats"] = [pg | COUNTERS for pg in answer["pg_stats"]]
            self._texts[question] = json.dumps(answer)
        return json.loads(self._texts[question])


def _maps(down: int | None) -> FakeMaps:
    maps, chance = FakeMaps(HOSTS, OSDS_PER_HOST), random.Random(0)  # noqa: S311 - it only places copies
    for osd in maps.osds:
        osd["up"] = osd["osd"] != down
    for count, size, min_size in POOLS:
        maps.add_pool(min_size)
        for _ in range(count):
            osds = [chance.choice(host) for host in chance.sample(maps.hosts, size)]
            state = "active+undersized" if down in osds else "active+clean"
            maps.add_pg([NO_OSD if osd == down else osd for osd in osds], state)
    return maps


def seconds() -> float:
    """Return the slower of two cases: all OSDs are up, or one is down."""
    return max(_fastest_round(_maps(down)) for down in (None, 0))


def _fastest_round(maps: FakeMaps) -> float:
    collection.register()
    stoppable = importlib.import_module(STOPPABLE)  # it has this name only now
    held = {osd for pg in maps.pgs if NO_OSD in pg["acting"] for osd in pg["acting"]}
    worst_order = sorted(range(HOSTS * OSDS_PER_HOST), key=lambda osd: osd not in held)
    client = _Recording(maps)
    times = []
    for _ in range(ROUNDS):
        started = time.perf_counter()
        answer = stoppable.check_until_ok(client, worst_order, OSDS_PER_HOST, 600)[-1]
        times.append(time.perf_counter() - started)
        if answer["osds"] != maps.hosts[0]:
            raise SystemExit(f"the batch is not the first host: {answer}; the measure is void")
    return min(times)


if __name__ == "__main__":
    print(f"{seconds():.2f} s")
