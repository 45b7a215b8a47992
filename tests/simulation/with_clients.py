"""A life on hosts whose cluster also has a filesystem, an object store and NFS servers.

Public methods are events of `Simulation`. Their `number` picks the kind of server, and the daemon.
`ceph.clients_without(hosts)` returns the clients that would be served with these hosts off.
"""

import json
from dataclasses import replace
from functools import cache

from orchestrator.kinds.object_stores.s3_users import access
from orchestrator.kinds.table import CHILDREN
from orchestrator.model import manifest
from orchestrator.reconcile import one_round
from tests.fakes.machines.serving import FATAL_OPTION, Serving
from tests.simulation import promises
from tests.simulation.life import Simulation, pick

_KINDS = ("mds", "rgw", "nfs")
_COUNT_FIELD_AND_MINIMUM = {
    "mds": ("activeCount", 1),
    "rgw": ("instances", 2),
    "nfs": ("active", 2),
}
_POOL = {"replicated": {"size": 3}}


@cache
def _children(text):
    """Return the resources of a manifest, without its CephCluster."""
    return manifest.parse_manifest(text, source="cluster.yaml", kinds=CHILDREN).children


def _document(kind, name, spec):
    metadata = {"name": name, "namespace": "rook-ceph"}
    return json.dumps(
        {"apiVersion": "ceph.rook.io/v1", "kind": kind, "metadata": metadata, "spec": spec}
    )


class SimulationWithClients(Simulation):
    MODEL = Serving

    def __init__(self, *shape, **options):
        self.servers = {}
        super().__init__(*shape, **options)
        self.servers = {
            "mds": {"activeCount": 1, "activeStandby": True},
            "rgw": {"instances": 2, "port": 80},
            "nfs": {"active": 2},
        }
        assert self.run().plan.converged
        promises.check_clients(self.ceph)

    def dependencies(self):
        children = _children(self._manifest()) if self.servers else ()
        return replace(
            super().dependencies(), children=lambda _cluster: children, has_all_children=True
        )

    def _manifest(self):
        mds = self.servers["mds"]
        gateway = self.servers["rgw"]
        server = self.servers["nfs"]
        filesystem = {"metadataPool": _POOL, "dataPools": [_POOL], "metadataServer": mds}
        store = {"metadataPool": _POOL, "dataPool": _POOL, "gateway": gateway}
        export = {"pseudoPath": "/files", "filesystemName": "files"}
        documents = (
            _document("CephCluster", "test", {"dataDirHostPath": "/var/lib/rook"}),
            _document("CephFilesystem", "files", filesystem),
            _document("CephObjectStore", "objects", store),
            _document("CephNFS", "shares", {"server": server, "exports": [export]}),
        )
        return "\n---\n".join(documents)

    def _pick_daemon(self, number):
        """Return the name of an MDS, gateway or NFS server, and its unit."""
        kind = _KINDS[number % 3]
        units = {f"{kind}.{unit.id}": unit for _, unit in self.ceph.units(kind)}
        name = pick(units, number // 3)
        return name, units[name]

    # Commands

    def run(self, number=0):
        result = super().run(number)
        if result.plan.converged and not result.failed:
            promises.check_applied(self.ceph, self.servers)
        return result

    def status(self, number=0):
        """Also ask for the store's address, as `orchestrator credentials` does."""
        super().status(number)
        dependencies = self.dependencies()
        cluster = dependencies.specs.cluster
        facts, _ = one_round.get_or_gather_facts(cluster.key, dependencies, cluster)
        object_stores = [
            child for child in dependencies.children(cluster) if child.key.name == "objects"
        ]
        (store,) = object_stores
        promises.check_endpoint(self.ceph, access.store_endpoint(store, facts))

    def maintenance(self, number):
        """Begin a maintenance. If a client needs the host, the plan must say so."""
        before = self.ceph.clients_without(self.ceph.in_maintenance())
        meets_fault = bool(self.ceph.meanwhile)
        self.ceph.is_admin_asking = True
        super().maintenance(number)
        self.ceph.is_admin_asking = False
        lost = before - self.ceph.clients_without(self.ceph.in_maintenance())
        if lost and not meets_fault:
            plan = self.workstation().plan()[0]
            codes = {reason.code for reason in (*plan.notices, *plan.blocked)}
            assert "NoDaemonLeft" in codes, f"nobody is told that {min(lost)} needs the host"

    def restart_server(self, number):
        self._store(f"restart/{self._pick_daemon(number)[0]}", {})

    def restart_service(self, number):
        for _, unit in self.ceph.units(_KINDS[number % 3]):
            self._store(f"restart/{unit.type}.{unit.id}", {})

    # Edits. Made twice, each is undone.

    def edit_servers(self, number):
        server = self.servers[_KINDS[number % 3]]
        if not server.pop("resources", None):
            server["resources"] = {"limits": {"memory": "8Gi"}}

    def edit_server_count(self, number):
        """Switch between the fewest servers and one more.

        There is always one to spare, as nobody can restart a lone daemon without an outage.
        """
        kind = _KINDS[number % 3]
        field, fewest = _COUNT_FIELD_AND_MINIMUM[kind]
        self.servers[kind][field] = fewest + 1 if self.servers[kind][field] == fewest else fewest

    def edit_gateway_port(self, _number):
        self.servers["rgw"]["port"] = 81 if self.servers["rgw"]["port"] == 80 else 80

    def break_gateways(self, _number=0):
        """Add an option with which the gateways fail, or remove it again."""
        if not self.servers["rgw"].pop("rgwConfig", None):
            self.servers["rgw"]["rgwConfig"] = {FATAL_OPTION: "1"}

    # Faults

    def server_crashes(self, number):
        self._pick_daemon(number)[1].active = "inactive"

    def end(self):
        self.servers["rgw"].pop("rgwConfig", None)
        super().end()
        promises.check_clients(self.ceph)
