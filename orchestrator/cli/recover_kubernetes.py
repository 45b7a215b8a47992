"""`orchestrator recover` in Kubernetes: after a lost namespace, or a lost quorum."""

from __future__ import annotations

import json
import sys
import time
from typing import TYPE_CHECKING, NoReturn

import click

from orchestrator import station
from orchestrator.ansible.kubernetes import jobs
from orchestrator.ansible.kubernetes.looking import LookError
from orchestrator.ansible.kubernetes.mon_search import recorded_fsid
from orchestrator.ansible.kubernetes.recovery import Rescue
from orchestrator.ansible.kubernetes.visits import Visit, VisitorApi
from orchestrator.cli import consent, ending, kubernetes
from orchestrator.controller.object_changes import SKIP_LABEL
from orchestrator.model import operator_settings
from orchestrator.model.formats.raw import Raw, value_at
from orchestrator.model.formats.wording import join_limited
from orchestrator.planning.mons import surviving_stores
from orchestrator.planning.mons.surviving_stores import Recovery, RefusedError, Remains, names
from orchestrator.stores.kubernetes.clusters import is_being_deleted, key_of, uid_of
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, Kind, connect

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from orchestrator.backups.contents import Backup
    from orchestrator.cli import options

PAUSED = "recovery"
"""The value of the label that keeps the operator away. It marks an unfinished recovery."""

_CLAIM = Kind("v1", "PersistentVolumeClaim")
_BY_HAND = "docs/recovery-kubernetes.md says how"


def recover(
    target: options.Target, backup: Backup | None, *, check: bool, yes: bool, lost: Sequence[str]
) -> NoReturn:
    kubernetes.refuse_options_for_hosts(target)
    if not target.kubeconfig:
        raise click.UsageError("the operator's account may not recover; use --kubeconfig")
    mons = [mon.removeprefix("mon.") for mon in lost]
    try:
        _recover(target, backup, mons, check=check, yes=yes)
    except RefusedError as error:
        _exit(ending.BLOCKED, f"refused: {error}\nnothing was changed")
    except LookError as error:
        _exit(ending.FAILED, f"Error: {error}\nthe same command goes on from here")
    sys.exit(ending.PENDING if check else ending.CONVERGED)


def _recover(
    target: options.Target, backup: Backup | None, lost: Sequence[str], *, check: bool, yes: bool
) -> None:
    """An answer may take long. So a second look follows it, which must give the same plan."""
    copy, confirmed = time.strftime("before-recovery-%Y%m%dT%H%M%SZ", time.gmtime()), ""
    while True:
        rescue = _build_rescue(target, backup)
        click.echo(f"{key_of(rescue.cluster)}: looking for the stores of its mons on the nodes")
        with rescue.looking():
            click.echo("\n".join(sorted(_findings(rescue))))
            recovery = surviving_stores.decide(_remains(rescue, backup), lost)
            plan = "\n".join(_plan(rescue, recovery, copy))
            click.echo(plan)
            if check:
                return
            if yes or plan == confirmed:
                _carry_out(rescue, recovery, copy)
                return
        consent.require_name(target, key_of(rescue.cluster).name)
        confirmed = plan


def _build_rescue(target: options.Target, backup: Backup | None) -> Rescue:
    connection = connect(target.kubeconfig)
    stored = station.stored_settings(connection, target.operator_namespace)
    settings = operator_settings.read(stored)
    cluster = settings.applied(kubernetes.stored_or_given_cluster(target))
    visit = Visit(lasts=lambda: True, announce=lambda _name: None)
    if backup and "kubernetes.json" not in backup.files:
        raise RefusedError("the backup is of another cluster, which is on hosts")
    rescue = Rescue(
        api=VisitorApi(connection, key_of(cluster).namespace, visit),
        kubeconfig=target.kubeconfig,
        cluster={**cluster, "operator": settings.told},
        settings=settings,
        saved=json.loads(backup.files["kubernetes.json"])["items"] if backup else (),
    )
    for obstacle in _obstacles(rescue, backup):
        raise RefusedError(obstacle)
    return rescue


def _obstacles(rescue: Rescue, backup: Backup | None) -> Iterator[str]:
    spec, api = rescue.cluster["spec"], rescue.api
    if value_at(spec, "external", "enable"):
        yield "the cluster is external; recover it where its mons are"
    if is_being_deleted(rescue.cluster):
        yield f"the CephCluster is being deleted, and must be gone or restored first; {_BY_HAND}"
    if not api.connection.get(Kind("v1", "ServiceAccount"), api.namespace, "rook-ceph-osd"):
        yield f"{api.namespace} lacks the accounts of Ceph's pods; install the operator first"
    if backup and _fsid(rescue) not in {"", backup.fsid}:
        yield f"the backup is of another cluster ({backup.fsid}) than {_fsid(rescue)}"
    for namespace in {body["metadata"]["namespace"] for body in rescue.saved} - {api.namespace}:
        yield f"the backup is of the namespace {namespace}, and volumes name their cluster by it"
    if "volumeClaimTemplate" in json.dumps(spec.get("mon")):
        yield f"mons on claims must be brought back by hand; {_BY_HAND}"
    if not rescue.known["fsid"] and value_at(spec, "storage", "storageClassDeviceSets"):
        gone = rescue.missing(lambda body: body["kind"] == _CLAIM.name)
        if gone or not api.connection.list(_CLAIM, api.namespace, labels="ceph.rook.io/DeviceSet"):
            claims = join_limited([body["metadata"]["name"] for body in gone]) or "all"
            yield f"claims of OSDs are missing ({claims}), and must be back first; {_BY_HAND}"


def _fsid(rescue: Rescue) -> str:
    return str(rescue.known["fsid"]) or recorded_fsid(rescue.cluster)


def _remains(rescue: Rescue, backup: Backup | None) -> Remains:
    def epoch(name: str) -> int:
        return int(json.loads(backup.files[name])["epoch"]) if backup else 0

    return Remains(
        stores=rescue.stores,
        fsid=backup.fsid if backup else _fsid(rescue),
        listed=rescue.listed,
        used=rescue.known["used"],
        is_whole=bool(rescue.known["fsid"] and rescue.listed) and _label(rescue.cluster) != PAUSED,
        is_stretched=bool(value_at(rescue.cluster, "spec", "mon", "stretchCluster")),
        saved_epochs=(epoch("mons.json"), epoch("osds.json")),
        silent=rescue.silent,
    )


def _findings(rescue: Rescue) -> Iterator[str]:
    for store in rescue.stores:
        state = f"version {store.commits} of {store.fsid}" if store.epoch else "nothing"
        yield f"  {store.node}: the store of mon.{store.mon} has {state}"
    for mon, node in rescue.damaged:
        yield f"  {node}: the store of mon.{mon} cannot be read"
    for node, why in rescue.silent.items():
        yield f"  {node}: unknown; {why}"


def _plan(rescue: Rescue, recovery: Recovery, copy: str) -> Iterator[str]:
    newest, folder = recovery.kept[0], jobs.data_dir(rescue.cluster["spec"])
    kept = names([store.mon for store in recovery.kept])
    yield f"cluster {newest.fsid} comes back from {kept}, with the users and options stored there:"
    for mon, address in sorted(rescue.services(recovery).items()):
        yield f"  keep     the address {address} for mon.{mon}"
    yield "  stop     all mons, and the operator's work on this cluster"
    for store in recovery.kept:
        yield f"  copy     the store to {store.node}:{folder}/mon-{store.mon}/{copy}"
    if recovery.forced:
        yield f"  remove   {names(recovery.others)} for good; what only they knew is lost"
    for body in rescue.to_restore:
        yield f"  restore  {body['kind']} {body['metadata']['name']} from the backup"
    yield "  write    ConfigMap rook-ceph-mon-endpoints"
    if not rescue.known["fsid"]:
        yield f"  write    Secret rook-ceph-mon, with the keys in the store of mon.{newest.mon}"
        yield "not restored: your own Secrets, and the volumes and bucket claims of applications"
        if not rescue.saved:
            yield "lost without a backup: rook-config-override, and keys of encrypted claims"
    if recovery.others:
        yield f"afterwards the operator replaces {names(recovery.others)}"


def _carry_out(rescue: Rescue, recovery: Recovery, copy: str) -> None:
    keys = rescue.keys(recovery.kept[0], ending.print_to_stderr)
    rescue.reserve_addresses(recovery)
    _set_label(rescue, PAUSED)
    rescue.carry_out(recovery, keys, copy)
    _set_label(rescue, None)
    click.echo(
        "the mons are ready to start. "
        f"{'The' if uid_of(rescue.cluster) else 'Apply your manifests now; the'} operator starts "
        "all daemons, and `orchestrator status --wait 900` waits for that"
    )


def _label(cluster: Raw) -> object:
    return value_at(cluster, "metadata", "labels", SKIP_LABEL)


def _set_label(rescue: Rescue, value: str | None) -> None:
    if uid_of(rescue.cluster):
        key, body = key_of(rescue.cluster), {"metadata": {"labels": {SKIP_LABEL: value}}}
        rescue.api.connection.patch(CEPH_CLUSTER, key.namespace, key.name, body)


def _exit(code: int, text: str) -> NoReturn:
    ending.print_to_stderr(text)
    sys.exit(code)
