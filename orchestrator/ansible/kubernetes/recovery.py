"""Scans the nodes for mon stores and OSDs, and runs the steps of a recovery in Kubernetes.

It restores the Kubernetes objects that point to the mon stores. The operator then starts all
daemons as usual. No playbook is used, because this code handles secret keys.

A recovery is needed when the mons have lost their quorum or their data. The work is done by the
program `kubernetes_recovery` of the collection: either on the namespace's objects
(`_run_in_namespace`), or in a pod that has access to a node's disks (`_run_on_node`). Both get the
name of one of the program's steps or tasks, and its arguments.

`recovery.kept` lists the mon stores that the cluster continues with, newest first. If
`recovery.forced` is set, the mons in `recovery.others` are removed from the monmap. `node.member`
has a node's name and address.
"""

import base64
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Any

from orchestrator.ansible.kubernetes import fact_gathering, inventory, nodes
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.disks import Disks
from orchestrator.ansible.kubernetes.fact_gathering import FactsError
from orchestrator.model.formats.raw import Raw, mapping_at
from orchestrator.model.mons.recovery import HostScan, MonStore, RecoveryInputs, ScannedOsd
from orchestrator.model.names import HostName
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.planning.recovery.choice import RefusedError
from orchestrator.planning.recovery.on_nodes import Rebuild, Recovery
from orchestrator.shared.well_known import MON_ENDPOINTS, MON_SECRET
from orchestrator.stores.kubernetes.connection import Kind

_PROGRAM = "module_utils.views.kubernetes_recovery"
_CEPH_SECONDS = 200
_RESTORED_FROM_BACKUP = (
    "rook-ceph-dashboard-password",
    "rook-ceph-osd-encryption-key-",
    "rook-ceph-osd-env-override",
    "rook-config-override",
)
"""Name prefixes of the objects to restore from a backup.

The operator recreates all other objects from Ceph's state, which is newer than the backup.
"""


@dataclass(kw_only=True)
class NodeRecoveryRunner:
    """Scans the nodes, and runs the steps of one recovery.

    - `cluster`: the CephCluster. It has no uid if it has not been applied yet.
    - `backup_objects`: the Kubernetes objects in the backup
    - `passphrases`: the passphrases of encrypted OSDs, by the OSD's uuid
    - `mon_stores`, `damaged_stores`: the mon stores that the scan has read, and (mon, node) of
      damaged ones
    - `unreachable`: why a node could not be scanned, by the node's name
    """

    api: Api
    kubeconfig: Path | None
    cluster: Raw
    settings: OperatorSettings
    backup_objects: Sequence[Raw] = field(repr=False)
    backup: str = field(default="", repr=False)
    passphrases: Mapping[str, str] = field(default_factory=dict, repr=False)
    scans: dict[HostName, HostScan] = field(default_factory=dict)
    mon_stores: list[MonStore] = field(default_factory=list)
    damaged_stores: list[tuple[str, str]] = field(default_factory=list)
    unreachable: dict[str, str] = field(default_factory=dict)
    _pod_names: dict[str, str] = field(default_factory=dict)

    @cached_property
    def recorded_cluster(self) -> Raw:
        """The fsid, mons and OSDs stored in the namespace. The mons may come from the backup.

        `fsid` is empty if the mon Secret is gone. An OSD's `node` is empty if it is not pinned to
        one, and `on_claim` is true if it is on a PVC. `used` lists all names that mons have had.
        """
        return self._run_in_namespace("read", self._object_in_backup(MON_ENDPOINTS))

    @property
    def mons_in_endpoints(self) -> Raw:
        """The mons in the live ConfigMap rook-ceph-mon-endpoints, ignoring the backup."""
        return self.recorded_cluster["mons"] if self.recorded_cluster["has_endpoints"] else {}

    @contextmanager
    def scanning_nodes(self) -> Iterator[None]:
        """Start scan pods, scan the mon stores, and keep the pods running inside the `with` block.

        The pods run on the nodes of mons and OSDs, or on all nodes if those are unknown.
        """
        daemon_nodes = {
            daemon["node"]
            for daemon in (*self.mons_in_endpoints.values(), *self.recorded_cluster["osds"])
        }
        has_unpinned_daemon = "" in daemon_nodes
        if not self.mons_in_endpoints or has_unpinned_daemon:
            daemon_nodes = set(self._nodes)
        nodes_to_scan = [node for name, node in self._nodes.items() if name in daemon_nodes]
        tolerate_all_taints = {"placement": {"all": {"tolerations": [{"operator": "Exists"}]}}}
        cluster = {**self.cluster, "spec": {**self.cluster["spec"], **tolerate_all_taints}}
        disks = Disks(
            lambda: self.api, lambda: cluster, canceled=lambda: False, settings=self.settings
        )
        ready_nodes = [node.member.name for node in nodes_to_scan if not node.not_ready_reason]
        with disks.access_pods(ready_nodes) as pods:
            self._pod_names = {str(name): pod for name, pod in pods.items()}
            self.unreachable = {
                node.member.name: node.not_ready_reason or "no pod has started there"
                for node in nodes_to_scan
                if node.member.name not in pods
            }
            with ThreadPoolExecutor(max_workers=8) as pool:
                list(pool.map(self._scan_mon_stores, self._pod_names))
            yield

    def _scan_mon_stores(self, node: str) -> None:
        try:
            report = self._run_on_node(node, task="look")
        except FactsError as error:
            self.unreachable[node] = str(error)
            return
        self.mon_stores.extend([MonStore(node=node, **store) for store in report["stores"]])
        self.damaged_stores.extend([(mon, node) for mon in report["damaged"]])

    def scan_osds(self, fsid: str) -> None:
        """Read the OSDs on each reachable node into `scans`.

        An OSD on a PVC that no scan has found is listed under the pseudo host "claims".
        """
        pvc_osd_ids = [osd["id"] for osd in self.recorded_cluster["osds"] if osd["on_claim"]]
        arguments = {"fsid": fsid, "passphrases": self.passphrases, "on_claims": pvc_osd_ids}
        users = tuple(self._users["names"])

        def scan_node(node: str) -> tuple[HostName, HostScan]:
            osds = (
                ScannedOsd(**osd)
                for osd in self._run_on_node(node, task="osds", **arguments)["osds"]
            )
            return HostName(node), HostScan(osds=tuple(osds), users=users)

        with ThreadPoolExecutor(max_workers=8) as pool:
            self.scans = dict(
                pool.map(scan_node, sorted(self._pod_names.keys() - self.unreachable.keys()))
            )
        scanned_ids = {osd.id for scan in self.scans.values() for osd in scan.osds}
        unread = tuple(
            ScannedOsd(id=osd_id, uuid="", problem="it does not run")
            for osd_id in pvc_osd_ids
            if osd_id not in scanned_ids
        )
        if unread:
            self.scans[HostName("claims")] = HostScan(osds=unread)

    @cached_property
    def _users(self) -> Raw:
        """The `names` and `keys` of the Ceph users that the namespace's Secrets hold."""
        return self._run_in_namespace("users", {})

    def rebuild(
        self, plan: Rebuild, fsid: str, inputs: RecoveryInputs, copy_folder: str
    ) -> tuple[MonStore, list[str]]:
        """Rebuild the mon store from the OSDs. Return the new store, and notes for the user.

        All daemons stay stopped until `carry_out`, except the encrypted OSDs in `plan.kept`, which
        must keep running. `plan.source` is the OSD whose maps are used. If the mon still has an
        older store (`plan.outdated`), that store is renamed to `copy_folder`.
        """
        lost_node_addresses = [
            node.member.address for node in self._nodes.values() if node.not_ready_reason
        ]
        self._run_in_namespace("stop", {"kept": [plan.mon]})
        self._run_in_namespace(
            "stop_others", {"kept": [osd.id for osd in plan.kept], "lost": lost_node_addresses}
        )
        source = {
            "uuid": plan.source.uuid,
            "passphrase": self.passphrases.get(plan.source.uuid, ""),
        }
        maps = self._run_on_node(plan.source_node, task="export", fsid=fsid, **source)
        # Copy the file with the exported OSD maps to the mon's node. `starts` has the offsets of
        # its pieces; the task "give" reads one piece, and "take" writes it.
        if plan.source_node != plan.node:
            for start in maps["starts"]:
                piece = self._run_on_node(plan.source_node, task="give", start=start)
                self._run_on_node(plan.node, task="take", **piece)
        options = {
            "fsid": fsid,
            "epoch": plan.source.epoch,
            "backup": self.backup,
            "from_store": plan.outdated and not self.backup,
            "keys": [self._users["keys"]],
            "caps": inputs.caps,
            "several_ranks": inputs.several_ranks,
        }
        mon = {"mon": plan.mon, "addrs": self.recorded_cluster["addrs"][plan.mon]}
        report = self._run_on_node(plan.node, task="build", copy=copy_folder, given=options, **mon)
        notes = report["notes"]
        stores = {
            store["mon"]: store for store in self._run_on_node(plan.node, task="look")["stores"]
        }
        return MonStore(node=plan.node, **stores[plan.mon]), notes

    def missing_objects(self, predicate: Callable[[Raw], bool]) -> list[Raw]:
        """Return the backup's objects that match `predicate` and do not exist in the namespace."""
        get = self.api.connection.get
        namespace = self.api.namespace
        return [
            body
            for body in filter(predicate, self.backup_objects)
            if not get(Kind("v1", body["kind"]), namespace, body["metadata"]["name"])
        ]

    @cached_property
    def to_restore(self) -> list[Raw]:
        """The backup's objects that must be created again in the namespace."""
        if self.recorded_cluster["fsid"]:
            return []  # the namespace is intact, so missing objects were deleted on purpose
        return self.missing_objects(
            lambda body: body["metadata"]["name"].startswith(_RESTORED_FROM_BACKUP)
        )

    def services(self, recovery: Recovery) -> dict[str, str]:
        """Return the address of each mon that is behind a Service.

        With host networking there are none. Raises RefusedError if a mon's node then has a new
        address.
        """
        network = mapping_at(self.cluster, "spec", "network")
        mons = [mon for mon in self._mons(recovery) if mon["address"] != mon["node_address"]]
        if not (network.get("provider") == "host" or network.get("hostNetwork")):
            return {mon["name"]: mon["address"] for mon in mons}
        # On the host network, a mon's address may differ from its node's because it is in a second
        # network of the node. So refuse only if the node's own address has changed.
        for mon in mons:
            previous_node_address = mapping_at(self.recorded_cluster, "mons", mon["name"]).get(
                "node_address"
            )
            if previous_node_address != mon["node_address"]:
                raise RefusedError(
                    f"mon.{mon['name']} has the address {mon['address']}, and its node has "
                    f"{mon['node_address']} now. In Kubernetes this command cannot move mons"
                )
        return {}

    def keys(self, newest: MonStore, warn: Callable[[str], None]) -> Raw:
        """Return the keys needed to recreate the mon Secret, or {} if that Secret still exists."""
        if self.recorded_cluster["fsid"]:
            return {}
        try:
            return self._run_on_node(newest.node, task="keys", mon=newest.mon)
        except FactsError as error:
            data = self._object_in_backup(MON_SECRET).get("data", {})
            if "ceph-secret" not in data:
                raise
            warn(f"Warning: the keys are those of the backup, as the store tells none: {error}")
        fields = {"mon_key": "mon-secret", "admin_key": "ceph-secret"}
        return {key: base64.b64decode(data[name]).decode() for key, name in fields.items()}

    def reserve_addresses(self, recovery: Recovery) -> None:
        """Create the mons' Services with their old addresses. Raises FactsError if that fails."""
        try:
            self._run_in_namespace("reserve", self.services(recovery))
        except FactsError as error:
            raise FactsError(
                f"{error}\nThe mons need their old addresses: these must be in the range of "
                "Kubernetes' Services, and no other Service may have them"
            ) from error

    def carry_out(self, recovery: Recovery, keys: Raw, copy_folder: str) -> None:
        """Stop the mons, prepare the kept stores, and restore the namespace's objects.

        Each store is first copied to the folder `copy_folder`. That name is empty for a newly
        rebuilt store, which needs no copy.
        """
        self._run_in_namespace("stop", {"kept": [store.mon for store in recovery.kept]})
        if copy_folder:
            for store in recovery.kept:
                self._run_on_node(
                    store.node,
                    task="prepare",
                    mon=store.mon,
                    copy=copy_folder,
                    alone=recovery.forced,
                )
        mons_with_folders = (
            *(store.mon for store in self.mon_stores),
            *(mon for mon, _ in self.damaged_stores),
        )
        restore_arguments = {
            "objects": self.to_restore,
            "mons": self._mons(recovery),
            "used": [
                *self.recorded_cluster["used"],
                *self.recorded_cluster["mons"],
                *recovery.others,
                *mons_with_folders,
            ],
            "fsid": recovery.kept[0].fsid,
            "keys": keys,
        }
        self._run_in_namespace("restore", restore_arguments)

    def _mons(self, recovery: Recovery) -> list[dict[str, Any]]:
        """Return the name, address and node of each mon that the cluster continues with."""
        members = recovery.kept[0].members  # the newest monmap: (address, port) by mon name
        return [
            {
                **self.recorded_cluster["mons"].get(store.mon, {}),
                "name": store.mon,
                "address": members[store.mon][0],
                "port": members[store.mon][1],
                "node": store.node,
                "node_address": self._nodes[store.node].member.address,
            }
            for store in recovery.kept
        ]

    @cached_property
    def _nodes(self) -> Mapping[str, nodes.Node]:
        return {node.member.name: node for node in nodes.read(self.api.nodes(), self.settings)}

    def _object_in_backup(self, name: str) -> Raw:
        return next((body for body in self.backup_objects if body["metadata"]["name"] == name), {})

    def _run_on_node(self, node: str, **arguments: object) -> Raw:
        """Run a task of the program in the node's scan pod, and return its result."""
        container = {"namespace": self.api.namespace, "container": inventory.CONTAINER}
        try:
            return self._call(pod={**container, "pod": self._pod_names[node]}, given=arguments)
        except FactsError as error:
            raise FactsError(f"{node}, in the step `{arguments['task']}`: {error}") from error

    def _run_in_namespace(self, name: str, arguments: Raw) -> Raw:
        """Run a step of the program on the namespace's objects, and return its result."""
        return self._call(cluster=self.cluster, step=name, given=arguments)

    def _call(self, **parameters: object) -> Raw:
        return fact_gathering.call(
            _PROGRAM, self.kubeconfig, {**parameters, "timeout": _CEPH_SECONDS}
        )
