"""A cluster with many failure domains on one lab host. Its OSDs are real, but have no disks."""

import json
import shlex
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

import yaml

from lab.hosts import INSIDE
from tests.e2e.site import Site, temporary_lab
from tests.waiting import eventually

HOST = "ceph-1"
_WRITE = """
import rados
with rados.Rados(conffile="", conf={"rados_osd_op_timeout": "120"}) as cluster:
    for name in set(cluster.list_pools()) - {".mgr"}:
        with cluster.open_ioctx(name) as pool:
            for write in [pool.aio_write_full(str(number), b"data") for number in range(128)]:
                write.wait_for_complete()
                assert write.get_return_value() == 0, name
"""


@dataclass(frozen=True, slots=True)
class WideCluster:
    """OSDs are numbered host by host. Even hosts are in the zone site-0, odd ones in site-1."""

    site: Site
    hosts: int
    osds_per_host: int

    @property
    def osds(self) -> list[int]:
        return list(range(self.hosts * self.osds_per_host))

    def host_of(self, osd: int) -> int:
        return osd // self.osds_per_host

    def osds_on(self, host: int) -> list[int]:
        return [osd for osd in self.osds if self.host_of(osd) == host]

    def run(self, *commands: str) -> str:
        """Run shell commands on the lab host, and return their output. All must succeed."""
        return self.site.ssh(HOST, " && ".join(commands))

    def module(self, name: str, **arguments: Any) -> Any:
        """Run a module of the collection on the host. Return its result, also if it fails."""
        words = ("-m", f"ceph_orchestrator.ceph.{name}", "-a", json.dumps(arguments))
        done = self.site.ansible("ansible", HOST, *words)
        _, arrow, result = done.out.partition(" => ")
        assert arrow, done.text
        return yaml.safe_load(result)

    def add(self, osd: int, location: str) -> None:
        """Create an OSD at this CRUSH location, and wait until it is up."""
        self.run(f"{INSIDE}/wide-osd.sh {osd} '{location}'")
        self.wait_until_up([osd])

    def pgs(self) -> list[dict[str, Any]]:
        return list(self.site.ceph("pg", "dump", "pgs_brief").get("pg_stats", ()))

    def wait_until_clean(self) -> None:
        expected = sum(pool["pg_num"] for pool in self.site.ceph("osd", "dump")["pools"])
        eventually(
            lambda: [pg["state"] for pg in self.pgs()],
            600,
            until=lambda states: len(states) >= expected and set(states) == {"active+clean"},
            describe=set,
            pause=2,
        )

    def write(self) -> None:
        """Write objects to all pools as a client."""
        self.run(f"python3 -c {shlex.quote(_WRITE)}")

    @contextmanager
    def stopped(self, osds: Collection[int]) -> Iterator[set[str]]:
        """Stop OSDs for the block. Yield the PGs that are not active after they have peered.

        The OSDs are frozen and marked down, because a process that ends would lose its data.
        """
        ids, units = " ".join(map(str, osds)), " ".join(f"wide-osd-{osd}" for osd in osds)
        self.run(f"systemctl kill -s STOP {units}", f"ceph osd down {ids} --definitely-dead")
        try:
            pgs = eventually(
                self.pgs,
                until=lambda pgs: not _unsettled(pgs, osds),
                describe=lambda pgs: _unsettled(pgs, osds),
                pause=1,
            )
            yield {pg["pgid"] for pg in pgs if "active" not in pg["state"].split("+")}
        finally:
            self.run(f"systemctl kill -s CONT {units}")
            self.wait_until_up(osds)

    def wait_until_up(self, osds: Collection[int]) -> None:
        eventually(
            lambda: {osd["osd"] for osd in self.site.ceph("osd", "dump")["osds"] if osd["up"]},
            until=set(osds).issubset,
            pause=1,
        )


def _unsettled(pgs: list[dict[str, Any]], down: Collection[int]) -> list[dict[str, Any]]:
    """Return the PGs that still list a stopped OSD as acting, or have not finished peering.

    A stale PG whose OSDs are all down is left out, because nobody will report it again.
    """
    peered = {"active", "peered", "down", "incomplete"}
    return [
        pg
        for pg in pgs
        if not ("stale" in pg["state"] and set(down) >= set(pg["acting"]))
        if set(down) & set(pg["acting"]) or peered.isdisjoint(pg["state"].split("+"))
    ]


@contextmanager
def temporary_cluster(
    name: str, *options: str, hosts: int, osds_per_host: int, ceph: str = "20"
) -> Iterator[WideCluster]:
    """Make a wide cluster in a lab of its own, with `options` in its ceph.conf.

    Each OSD takes about 64 MiB.
    """
    with temporary_lab(name, "--hosts", "1", ceph=ceph) as site:
        cluster = WideCluster(site, hosts, osds_per_host)
        words = shlex.join(map(str, (hosts, osds_per_host, *options)))
        cluster.run(f"test -d /srv/wide || {INSIDE}/wide-cluster.sh {words}")
        cluster.wait_until_up(cluster.osds)
        yield cluster
