"""Measures the creation of pools, clients and object store users, compared with plain commands.

The plain commands are the commands from Ceph's manual for one object. They run on a
host of the same cluster. They do not compare the desired state with the current state.
"""

import tempfile
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from statistics import median
from typing import Any

import yaml

from bench import orchestrator
from bench.floor import Hosts

CLUSTER = Path(__file__).with_name("cluster.yaml")
DEMO = Path(__file__).parents[1] / "examples" / "demo.yaml"
MANY_USERS, USERS_IN_ONE_RUN, MANY_EXPORTS = 1000, 250, 100
TURNS = 3
FEW_CLIENTS, MANY_CLIENTS, MANY_POOLS = 50, 500, 50
STORE = "bench"
CAPS = {"mon": "profile rbd", "osd": "profile rbd pool=bench"}

PLAIN = {
    "pool": """
ceph osd crush rule create-replicated {name} default host
ceph osd pool create {name} --pool_type replicated --rule {name} --size 3
rbd pool init {name}
""",
    "client": """
ceph auth get-or-create client.{name} mon 'profile rbd' osd 'profile rbd pool=bench' \
  -o /etc/ceph/ceph.client.{name}.keyring
""",
    "object_user": """
radosgw-admin user create --uid={name} --display-name={name} \
  --rgw-realm=bench --rgw-zonegroup=bench --rgw-zone=bench
""",
}
"""The commands that create one object of each kind without the orchestrator."""

WAIT_FOR_REST = """
until before=$(ceph osd stat | grep -o 'e[0-9]*$'); sleep 10
  ceph osd stat | grep -q "$before$" && ceph pg stat | grep -q 'pgs: [0-9]* active+clean;'
do :; done
"""
"""A script that waits until all PGs are clean and the OSD map is unchanged for ten seconds."""


def measure(hosts: Hosts) -> dict[str, float]:
    """Build a cluster with an object store. Return the seconds to create objects in it.

    Plain commands and the orchestrator take turns, so that a busy machine slows both down.
    """
    with tempfile.TemporaryDirectory(prefix="bench-objects-") as folder:
        site = _Site(hosts, Path(folder))
        site.run(store())
        found = {"unchanged": site.unchanged_run()}
        for kind, make in KINDS.items():
            turns = [_turn(site, kind, make(f"ours-{number}"), number) for number in range(TURNS)]
            found |= {f"plain_{kind}": median(plain for plain, _ in turns)}
            found |= {kind: median(ours for _, ours in turns)}
        found["few_clients"] = site.run(*map(client, _names("few", FEW_CLIENTS)))
        site.run(*map(pool, _names("many", MANY_POOLS)), *map(client, _names("many", MANY_CLIENTS)))
        found["unchanged_many"] = site.unchanged_run()
    return ratios(found)


def measure_users_and_exports(hosts: Hosts) -> dict[str, float]:
    """Compare an unchanged run of the demo with one that also has many S3 users and exports."""
    with tempfile.TemporaryDirectory(prefix="bench-users-") as folder:
        site = _Site(hosts, Path(folder))
        site.run(*demo())
        few = site.unchanged_run()
        for more in users_and_exports():
            site.run(*more)
        many = site.unchanged_run()
    return {"noop_users_exports_ratio": many / few, "noop_users_exports_seconds": many}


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


def ratios(seconds: Mapping[str, float]) -> dict[str, float]:
    """Compute the numbers for the report from the measured seconds."""
    return {
        **{f"{kind}_ratio": seconds[kind] / seconds[f"plain_{kind}"] for kind in KINDS},
        "clients_50_ratio": seconds["few_clients"] / seconds["client"],
        "noop_many_ratio": seconds["unchanged_many"] / seconds["unchanged"],
        **{f"{kind}_seconds": seconds[kind] for kind in KINDS},
    }


def _turn(site: "_Site", kind: str, ours: dict[str, Any], number: int) -> tuple[float, float]:
    plain = site.hosts.plain(PLAIN[kind].format(name=f"plain-{number}"))
    return plain, site.run(ours)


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

    def unchanged_run(self) -> float:
        """Wait until Ceph has created the pools. Return the seconds of a run without changes."""
        self.hosts.plain(WAIT_FOR_REST)
        return median(self.run() for _ in range(TURNS))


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


KINDS: Mapping[str, Callable[[str], dict[str, Any]]] = {
    "pool": pool,
    "client": client,
    "object_user": object_user,
}


def _child(kind: str, name: str, spec: Mapping[str, Any]) -> dict[str, Any]:
    meta = {"name": name, "namespace": "rook-ceph"}
    return {"apiVersion": "ceph.rook.io/v1", "kind": kind, "metadata": meta, "spec": dict(spec)}
