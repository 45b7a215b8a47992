"""Measures runs that change nothing, and runs that add pools, clients and object store users.

A pool is compared with the commands from Ceph's manual. All else takes Ceph less time than one
start of Ansible, so it is compared with `ansible all -m ping`.
"""

import itertools
import tempfile
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from bench import orchestrator, pairs
from bench.floor import Hosts

CLUSTER = Path(__file__).with_name("cluster.yaml")
DEMO = Path(__file__).parents[1] / "examples" / "demo.yaml"
MANY_USERS, USERS_IN_ONE_RUN, MANY_EXPORTS = 1000, 250, 100
POOL_TURNS = 3  # each plain pool adds the default number of placement groups to three OSDs
FEW_CLIENTS, MANY_CLIENTS, MANY_POOLS = 50, 500, 50
STORE = "bench"
CAPS = {"mon": "profile rbd", "osd": "profile rbd pool=bench"}

PLAIN_POOL = """
ceph osd crush rule create-replicated {name} default host
ceph osd pool create {name} --pool_type replicated --rule {name} --size 3
rbd pool init {name}
"""

WAIT_FOR_REST = """
until before=$(ceph osd stat | grep -o 'e[0-9]*$'); sleep 10
  ceph osd stat | grep -q "$before$" && ceph pg stat | grep -q 'pgs: [0-9]* active+clean;'
do :; done
"""
"""A script that waits until all PGs are clean and the OSD map is unchanged for ten seconds."""


def measure(hosts: Hosts) -> Iterator[dict[str, float]]:
    """Build a cluster with an object store, and add objects to it."""
    names = (f"new-{number}" for number in itertools.count())
    with tempfile.TemporaryDirectory(prefix="bench-objects-") as folder:
        site = _Site(hosts, Path(folder))

        def add(make: Callable[[str], dict[str, Any]], number: int = 1) -> Callable[[], float]:
            return lambda: site.run(*(make(next(names)) for _ in range(number)))

        site.run(store())
        few = site.unchanged_run()
        yield pairs.figures(
            unchanged=few,
            client=pairs.in_turns(site.ping, add(client)),
            object_user=pairs.in_turns(site.ping, add(object_user)),
        )
        yield pairs.figures(
            clients_50=pairs.in_turns(add(client), add(client, FEW_CLIENTS)),
            pool=pairs.in_turns(
                lambda: hosts.plain(PLAIN_POOL.format(name=next(names))), add(pool), POOL_TURNS
            ),
        )
        clients = _names("many", MANY_CLIENTS - pairs.TURNS * FEW_CLIENTS)
        site.run(*map(pool, _names("many", MANY_POOLS)), *map(client, clients))
        yield {"noop_many_ratio": site.unchanged_run().ratio / few.ratio}


def measure_users_and_exports(hosts: Hosts) -> dict[str, float]:
    """Compare an unchanged run of the demo with one that also has many S3 users and exports."""
    with tempfile.TemporaryDirectory(prefix="bench-users-") as folder:
        site = _Site(hosts, Path(folder))
        site.run(*demo())
        few = site.unchanged_run()
        for more in users_and_exports():
            site.run(*more)
        many = site.unchanged_run()
    return {
        "noop_users_exports_ratio": many.ratio / few.ratio,
        "noop_users_exports_seconds": many.ours,
    }


def demo() -> list[dict[str, Any]]:
    documents = filter(None, yaml.safe_load_all(DEMO.read_text()))
    return [document for document in documents if document["kind"] != "CephCluster"]


def users_and_exports() -> Iterator[list[dict[str, Any]]]:
    """Yield what each run adds to the demo. One run for all would pass its time limit."""
    users = [object_user(name, "objects") for name in _names("user", MANY_USERS)]
    for first in range(0, MANY_USERS, USERS_IN_ONE_RUN):
        yield users[first : first + USERS_IN_ONE_RUN]
    exports = [
        {"pseudoPath": path, "path": path, "filesystemName": "files"}
        for path in _names("/share", MANY_EXPORTS)
    ]
    yield [_child("CephNFS", "shares", {"server": {"active": 1}, "exports": exports})]


def _names(prefix: str, count: int) -> Iterator[str]:
    return (f"{prefix}-{number}" for number in range(count))


@dataclass(frozen=True)
class _Site:
    """The hosts, and the manifest with all objects so far."""

    hosts: Hosts
    folder: Path
    objects: list[dict[str, Any]] = field(default_factory=list)

    def run(self, *more: dict[str, Any]) -> float:
        """Add objects to the manifest, and call the orchestrator. Return the seconds."""
        self.objects.extend(more)
        manifest = self.folder / "cluster.yaml"
        manifest.write_text(f"{CLUSTER.read_text()}---\n{yaml.safe_dump_all(self.objects)}")
        return orchestrator.seconds("run", manifest, self.hosts.lab, str(self.folder))

    def ping(self) -> float:
        return orchestrator.ping_seconds(self.hosts.lab)

    def unchanged_run(self) -> pairs.Pair:
        """Wait until Ceph has created the pools, and compare a run without changes with the ping.

        A small and a large cluster cannot take turns with each other, so each does with the ping.
        """
        self.hosts.plain(WAIT_FOR_REST)
        return pairs.in_turns(self.ping, self.run)


def pool(name: str) -> dict[str, Any]:
    spec = {"replicated": {"size": 3}, "parameters": {"pg_num": "1", "pg_autoscale_mode": "off"}}
    return _child("CephBlockPool", name, spec)


def client(name: str) -> dict[str, Any]:
    return _child("CephClient", name, {"caps": CAPS})


def object_user(name: str, of_store: str = STORE) -> dict[str, Any]:
    return _child("CephObjectStoreUser", name, {"store": of_store})


def store() -> dict[str, Any]:
    pools = {name: {"replicated": {"size": 3}} for name in ("metadataPool", "dataPool")}
    return _child("CephObjectStore", STORE, {**pools, "gateway": {"port": 8000, "instances": 1}})


def _child(kind: str, name: str, spec: Mapping[str, Any]) -> dict[str, Any]:
    meta = {"name": name, "namespace": "rook-ceph"}
    return {"apiVersion": "ceph.rook.io/v1", "kind": kind, "metadata": meta, "spec": dict(spec)}
