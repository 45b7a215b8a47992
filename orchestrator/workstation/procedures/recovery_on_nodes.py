"""Carries out `orchestrator recover` in Kubernetes. `planning.recovery` makes its decisions.

There are two kinds of plan. A `Recovery` restores the cluster from mon stores that still exist on
the nodes (`kept`), and drops the other mons (`others`). A `Rebuild` first creates a new mon store
from the OSDs.
`runner.recorded_cluster` has what the namespace still knows of the cluster; its "fsid" is empty if
the Secret rook-ceph-mon is lost.
"""

import json
import time
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field

from orchestrator.ansible.kubernetes import jobs
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.backups import operators_pod
from orchestrator.ansible.kubernetes.mon_search import recorded_fsid
from orchestrator.ansible.kubernetes.recovery import NodeRecoveryRunner
from orchestrator.backups.contents import Backup
from orchestrator.backups.inputs import gather
from orchestrator.console import escaping
from orchestrator.model import shutdown_note
from orchestrator.model.formats.raw import Raw, value_at
from orchestrator.model.manifest import parse_object
from orchestrator.model.mons.recovery import RecoveryInputs
from orchestrator.model.objects import Objects
from orchestrator.planning.recovery import losses, on_nodes
from orchestrator.planning.recovery.choice import RefusedError
from orchestrator.planning.recovery.on_nodes import Rebuild, Recovery
from orchestrator.shared.well_known import DO_NOT_RECONCILE, SHUT_DOWN
from orchestrator.shared.wording import join_limited
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes import children
from orchestrator.stores.kubernetes.clusters import is_being_deleted, key_of, uid_of
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, Kind

PAUSED = "recovery"
PAUSED_WITH_BACKUP = "recovery-from-backup"
"""Values of the do-not-reconcile label, which pauses the operator during a recovery."""

_PVC = Kind("v1", "PersistentVolumeClaim")
_SEE_DOCS = "docs/recovery-kubernetes.md says how"


@dataclass(frozen=True, kw_only=True)
class Recover:
    """One recovery in Kubernetes.

    - `declared_lost`: the names of mons, OSDs and hosts that will not come back
    - `store_copy_folder`: the name of the folder into which each mon's store is copied before it is
      changed
    """

    backup: Backup | None
    declared_lost: Sequence[str]
    operator_namespace: str
    print_line: Callable[[str], None]
    warn: Callable[[str], None]
    store_copy_folder: str = field(
        default_factory=lambda: time.strftime("before-recovery-%Y%m%dT%H%M%SZ", time.gmtime())
    )

    def run(
        self,
        connect: Callable[[], NodeRecoveryRunner],
        *,
        ask: Callable[[str], None] | None,
        check: bool,
    ) -> Raw:
        """Scan the nodes, ask the user to confirm, recover, and return the CephCluster.

        The user may take long to confirm. So the nodes are scanned again afterwards, and if the
        plan has changed, the user is asked again.

        `ask` gets the cluster's name and raises unless the user confirms; with None, nobody is
        asked. With `check`, the plan is only shown.
        """
        confirmed_plan = ""
        while True:
            runner = connect()
            if blocker := next(_blockers(runner, self.backup), None):
                raise RefusedError(blocker)
            search_purpose = "for the stores of its mons on the nodes"
            if confirmed_plan:
                search_purpose = "whether that still holds"
            self.print_line(f"{key_of(runner.cluster)}: looking {search_purpose}")
            with runner.scanning_nodes():
                plan_text, carry_out = self._plan(runner)
                if plan_text != confirmed_plan:
                    self.print_line("\n".join((plan_text, *self._warnings(runner))))
                if check:
                    return runner.cluster
                if ask is None or plan_text == confirmed_plan:
                    carry_out()
                    return runner.cluster
            ask(key_of(runner.cluster).name)
            confirmed_plan = plan_text

    def _warnings(self, runner: NodeRecoveryRunner) -> Iterator[str]:
        if _pause_label(runner.cluster) == PAUSED_WITH_BACKUP and not runner.backup:
            yield "warning: an unfinished recovery began with a backup; give it again with --from"
        elif _is_unfinished(runner):
            yield "note: this goes on with an unfinished recovery"
        try:
            operators_pod(Api(runner.api.connection, self.operator_namespace))
        except StoreError:
            where = self.operator_namespace
            yield f"warning: no operator runs in {where}; start it, or no mon will"

    def _plan(self, runner: NodeRecoveryRunner) -> tuple[str, Callable[[], None]]:
        """Return the plan's text, and the function that carries it out."""
        fsid = self.backup.fsid if self.backup else _fsid(runner)
        fsids = {fsid} if fsid else {store.fsid for store in runner.mon_stores}
        # `answers`: the store's mon runs and has a quorum. `is_blank`: no OSD was ever up in it.
        # Without a usable store, the OSDs are scanned too, since a rebuild may be needed.
        has_usable_store = any(store.answers and not store.is_blank for store in runner.mon_stores)
        if len(fsids) == 1 and not has_usable_store:
            runner.scan_osds(fsids.pop())
        self.print_line(escaping.lines(sorted(_scan_result_lines(runner))))
        inputs = RecoveryInputs(
            lost=self.declared_lost, backup_epochs=self.backup.epochs if self.backup else (0, 0)
        )
        plan = on_nodes.plan(_node_facts(runner, fsid), inputs)
        if isinstance(plan, Recovery):
            text = escaping.lines(_restore_lines(runner, plan, self.store_copy_folder))
            return text, lambda: self._restore(runner, plan, self.store_copy_folder)
        inputs = gather(_objects(runner), self.backup, self.declared_lost)
        text = escaping.lines(_rebuild_lines(runner, plan, fsid, inputs, self.store_copy_folder))
        return text, lambda: self._rebuild(runner, plan, fsid, inputs)

    def _rebuild(
        self, runner: NodeRecoveryRunner, plan: Rebuild, fsid: str, inputs: RecoveryInputs
    ) -> None:
        _set_pause_label(runner, PAUSED_WITH_BACKUP if runner.backup else PAUSED)
        self.print_line("stopping the daemons, and making the store; that takes some minutes")
        store, notes = runner.rebuild(plan, fsid, inputs, self.store_copy_folder)
        for note in notes:
            self.print_line(f"note: {note}")
        # The new store needs no copy, so no folder is named.
        self._restore(runner, Recovery(kept=(store,), others=(), forced=False), copy_folder="")

    def _restore(self, runner: NodeRecoveryRunner, recovery: Recovery, copy_folder: str) -> None:
        """Pause the operator, restore the mons' Kubernetes objects, and resume the operator."""
        keys = runner.keys(recovery.kept[0], self.warn)
        runner.reserve_addresses(recovery)
        _set_pause_label(runner, PAUSED_WITH_BACKUP if runner.backup else PAUSED)
        runner.carry_out(recovery, keys, copy_folder)
        _set_pause_label(runner, value=None)


def _blockers(runner: NodeRecoveryRunner, backup: Backup | None) -> Iterator[str]:
    """Yield the reasons why this command cannot recover the cluster."""
    spec = runner.cluster["spec"]
    api = runner.api
    if value_at(spec, "external", "enable"):
        yield "the cluster is external; recover it where its mons are"
    if note := value_at(runner.cluster, "metadata", "annotations", SHUT_DOWN):
        yield shutdown_note.reason(str(note)).message
    if is_being_deleted(runner.cluster):
        yield f"the CephCluster is being deleted, and must be gone or restored first; {_SEE_DOCS}"
    if not api.connection.get(Kind("v1", "ServiceAccount"), api.namespace, "rook-ceph-osd"):
        yield f"{api.namespace} lacks the accounts of Ceph's pods; install the operator first"
    if backup and _fsid(runner) not in {"", backup.fsid}:
        yield f"the backup is of another cluster ({backup.fsid}) than {_fsid(runner)}"
    backup_namespaces = {body["metadata"]["namespace"] for body in runner.backup_objects}
    for namespace in backup_namespaces - {api.namespace}:
        yield f"the backup is of the namespace {namespace}, and volumes name their cluster by it"
    if "volumeClaimTemplate" in json.dumps(spec.get("mon")):
        yield f"mons on PVCs must be brought back by hand; {_SEE_DOCS}"
    if not runner.recorded_cluster["fsid"] and value_at(spec, "storage", "storageClassDeviceSets"):
        missing_pvcs = runner.missing_objects(lambda body: body["kind"] == _PVC.name)
        if missing_pvcs or not api.connection.list(
            _PVC, api.namespace, labels="ceph.rook.io/DeviceSet"
        ):
            claims = join_limited([body["metadata"]["name"] for body in missing_pvcs]) or "all"
            yield f"PVCs of OSDs are missing ({claims}), and must be back first; {_SEE_DOCS}"


def _fsid(runner: NodeRecoveryRunner) -> str:
    return str(runner.recorded_cluster["fsid"]) or recorded_fsid(runner.cluster)


def _node_facts(runner: NodeRecoveryRunner, fsid: str) -> on_nodes.NodeFacts:
    has_secret = bool(runner.recorded_cluster["fsid"])
    return on_nodes.NodeFacts(
        stores=runner.mon_stores,
        scans=runner.scans,
        fsid=fsid,
        mon_nodes={name: mon["node"] for name, mon in runner.recorded_cluster["mons"].items()},
        listed=runner.mons_in_endpoints,
        used=runner.recorded_cluster["used"],
        damaged=[mon for mon, _ in runner.damaged_stores],
        unreachable=runner.unreachable,
        is_whole=has_secret and bool(runner.mons_in_endpoints) and not _is_unfinished(runner),
        is_stretched=bool(value_at(runner.cluster, "spec", "mon", "stretchCluster")),
        unconfirmed_folder="" if has_secret else jobs.data_dir(runner.cluster["spec"]),
    )


def _objects(runner: NodeRecoveryRunner) -> Objects:
    raw = {"apiVersion": "ceph.rook.io/v1", "kind": "CephCluster"}
    fields = {key: runner.cluster[key] for key in ("metadata", "spec")}
    cluster = parse_object(raw | fields, source="the CephCluster").cluster
    resources = children.list_valid_resources(runner.api.connection, cluster, runner.settings)
    return Objects(cluster=cluster, children=resources)


def _scan_result_lines(runner: NodeRecoveryRunner) -> Iterator[str]:
    for store in runner.mon_stores:
        # `commits` is the store's last Paxos version, and `epoch` is that of its monmap.
        state = f"version {store.commits} of {store.fsid}" if store.epoch else "nothing"
        if store.epoch and store.is_blank:
            state += ", and knows no OSD"
        yield f"  {store.node}: the store of mon.{store.mon} has {state}"
    for mon, node in runner.damaged_stores:
        # Removed mons leave their folders behind, and those are not worth a line.
        if mon in runner.mons_in_endpoints or not runner.mons_in_endpoints:
            yield f"  {node}: the store of mon.{mon} cannot be read"
    for node, scan in runner.scans.items():
        if intact := [osd.name for osd in scan.osds if not osd.problem]:
            yield f"  {node}: the data of {join_limited(intact)} is there"
        yield from (f"  {node}: {osd.name}: {osd.problem}" for osd in scan.osds if osd.problem)
    for node, why in runner.unreachable.items():
        yield f"  {node}: unknown; {why}"


def _restore_lines(
    runner: NodeRecoveryRunner, recovery: Recovery, copy_folder: str
) -> Iterator[str]:
    newest = recovery.kept[0]
    folder = jobs.data_dir(runner.cluster["spec"])
    kept = _names([store.mon for store in recovery.kept])
    yield f"cluster {newest.fsid} comes back from {kept}, with the users and options stored there:"
    for mon, address in sorted(runner.services(recovery).items()):
        yield f"  keep     the address {address} for mon.{mon}"
    yield "  stop     all mons, and the operator's work on this cluster"
    for store in recovery.kept:
        yield f"  copy     the store to {store.node}:{folder}/mon-{store.mon}/{copy_folder}"
    if recovery.forced:  # the other mons are removed from the monmap
        yield f"  remove   {_names(recovery.others)} for good; what only they knew is lost"
    for body in runner.to_restore:
        yield f"  restore  {body['kind']} {body['metadata']['name']} from the backup"
    yield "  write    ConfigMap rook-ceph-mon-endpoints"
    if not runner.recorded_cluster["fsid"]:
        yield f"  write    Secret rook-ceph-mon, with the keys in the store of mon.{newest.mon}"
        yield "not restored: your own Secrets, and the volumes and OBCs of applications"
        if not runner.backup_objects:
            yield "lost without a backup: rook-config-override, and keys of encrypted PVCs"
    if recovery.others:
        yield f"afterwards the operator replaces {_names(recovery.others)}"


def _rebuild_lines(
    runner: NodeRecoveryRunner, plan: Rebuild, fsid: str, inputs: RecoveryInputs, copy_folder: str
) -> Iterator[str]:
    # In a `Rebuild`, `kept` are the encrypted OSDs that must keep running.
    except_running_osds = (
        f" except {join_limited([osd.name for osd in plan.kept])}" if plan.kept else ""
    )
    folder = f"{plan.node}:{jobs.data_dir(runner.cluster['spec'])}/mon-{plan.mon}"
    yield f"cluster {fsid} comes back from its OSDs:"
    yield f"  stop     all daemons{except_running_osds}, and the operator's work on this cluster"
    yield f"  read     the maps of {plan.source.name} on {plan.source_node}"
    yield f"  make     a new store for mon.{plan.mon}; an old one becomes {folder}/{copy_folder}"
    yield "  start    the daemons; the operator replaces the other mons"
    for warning in losses.rebuild_warnings(runner.scans, inputs, outdated=plan.outdated):
        yield f"warning: {warning}"


def _names(mons: Collection[str]) -> str:
    return ", ".join(f"mon.{mon}" for mon in sorted(mons))


def _is_unfinished(runner: NodeRecoveryRunner) -> bool:
    return _pause_label(runner.cluster) in {PAUSED, PAUSED_WITH_BACKUP}


def _pause_label(cluster: Raw) -> object:
    return value_at(cluster, "metadata", "labels", DO_NOT_RECONCILE)


def _set_pause_label(runner: NodeRecoveryRunner, value: str | None) -> None:
    """Pause the operator, or resume it with None. Do nothing if the CephCluster is not applied."""
    if uid_of(runner.cluster):
        key = key_of(runner.cluster)
        body = {"metadata": {"labels": {DO_NOT_RECONCILE: value}}}
        runner.api.connection.patch(CEPH_CLUSTER, key.namespace, key.name, body)
