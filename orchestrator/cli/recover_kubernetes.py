"""`orchestrator recover` in Kubernetes: after a lost namespace, a lost quorum, or lost mons."""

from __future__ import annotations

import json
import sys
import time
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, NoReturn

import click

from orchestrator import station
from orchestrator.ansible.kubernetes import jobs
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.backups import operators_pod
from orchestrator.ansible.kubernetes.looking import LookError
from orchestrator.ansible.kubernetes.mon_search import recorded_fsid
from orchestrator.ansible.kubernetes.recovery import Rescue
from orchestrator.ansible.kubernetes.visits import Visit, VisitorApi
from orchestrator.backups.given import gather
from orchestrator.cli import backup as backups
from orchestrator.cli import (
    consent,
    ending,
    kubernetes,
    reading,
    recover_waiting,
)
from orchestrator.controller.object_changes import SKIP_LABEL
from orchestrator.model import operator_settings
from orchestrator.model.formats.raw import Raw, value_at
from orchestrator.model.formats.wording import join_limited
from orchestrator.model.manifest import parse_object
from orchestrator.model.objects import Objects
from orchestrator.planning.recovery import losses, node_rebuild, surviving_stores
from orchestrator.planning.recovery.surviving_stores import Recovery, RefusedError, Remains, names
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes import children
from orchestrator.stores.kubernetes.clusters import is_being_deleted, key_of, uid_of
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, Kind, connect

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Sequence

    from orchestrator.backups.contents import Backup
    from orchestrator.cli import options

PAUSED, PAUSED_WITH_BACKUP = "recovery", "recovery-from-backup"
"""The values of the label that keeps the operator away. They mark an unfinished recovery."""

_CLAIM = Kind("v1", "PersistentVolumeClaim")
_GOES_ON = "the same command goes on from here. What it has stopped stays stopped until then"
_BY_HAND = "docs/recovery-kubernetes.md says how"


def recover(  # noqa: PLR0913 - one for each option
    target: options.Target,
    backup: Backup | None,
    *,
    check: bool,
    yes: bool,
    lost: Sequence[str],
    patience: float,
) -> NoReturn:
    kubernetes.refuse_options_for_hosts(target)
    if not target.kubeconfig:
        raise click.UsageError("the operator's account may not recover; use --kubeconfig")
    try:
        cluster = _recover(target, backup, lost, check=check, yes=yes)
    except RefusedError as error:
        _exit(ending.BLOCKED, f"refused: {error}\nnothing was changed")
    except LookError as error:
        _exit(ending.FAILED, f"Error: {error}\n{_GOES_ON}")
    except KeyboardInterrupt:
        ending.print_to_stderr(f"interrupted; {_GOES_ON}")
        raise
    if check:
        sys.exit(ending.PENDING)
    if not uid_of(cluster):
        then = "the operator starts all daemons, and `orchestrator plan` says what is left"
        click.echo(f"the mons are ready to start. Apply your manifests now; {then}")
        sys.exit(ending.CONVERGED)
    key = key_of(cluster)
    _await_operator(
        replace(target, manifest=None, namespace=key.namespace, name=key.name), backup, patience
    )


def _await_operator(target: options.Target, backup: Backup | None, patience: float) -> NoReturn:
    click.echo(
        "the mons are ready to start. The operator does the rest, also if you interrupt this"
    )
    looker = kubernetes.build_workstation(
        target, reading.quiet_progress_view(), preview=False, on_job=lambda _name: None
    )
    if missing := recover_waiting.until_served(looker, patience):
        lines = "".join(f"blocked: {text}\n" for text in missing)
        lines += "if the operator runs, it goes on. `orchestrator plan` says what is left"
        later = ", and `orchestrator backup verify` what is newer than the backup" if backup else ""
        _exit(ending.BLOCKED, f"{lines}{later}")
    if backup:
        backups.list_what_is_newer(backup, target)
    _exit(ending.CONVERGED, f"{looker.cluster.key}: recovered; all placement groups are active")


def _recover(
    target: options.Target, backup: Backup | None, lost: Sequence[str], *, check: bool, yes: bool
) -> Raw:
    """Return the CephCluster. An answer may take long, so a second look must give the same plan."""
    copy, confirmed = time.strftime("before-recovery-%Y%m%dT%H%M%SZ", time.gmtime()), ""
    while True:
        rescue = _build_rescue(target, backup)
        aim = "whether that still holds" if confirmed else "for the stores of its mons on the nodes"
        click.echo(f"{key_of(rescue.cluster)}: looking {aim}")
        with rescue.looking():
            plan, carry_out = _choose(rescue, backup, lost, copy)
            if plan != confirmed:
                click.echo("\n".join((plan, *_warnings(rescue, target))))
            if check:
                return rescue.cluster
            if yes or plan == confirmed:
                carry_out()
                return rescue.cluster
        consent.require_name(target, key_of(rescue.cluster).name)
        confirmed = plan


def _warnings(rescue: Rescue, target: options.Target) -> Iterator[str]:
    if _label(rescue.cluster) == PAUSED_WITH_BACKUP and not rescue.backup:
        yield "warning: an unfinished recovery began with a backup; give it again with --from"
    elif _is_unfinished(rescue):
        yield "note: this goes on with an unfinished recovery"
    try:
        operators_pod(Api(rescue.api.connection, target.operator_namespace))
    except StoreError:
        yield f"warning: no operator runs in {target.operator_namespace}; start it, or no mon will"


def _choose(
    rescue: Rescue, backup: Backup | None, lost: Sequence[str], copy: str
) -> tuple[str, Callable[[], None]]:
    """Return the plan, and the function that carries it out."""
    fsid = _remains(rescue, backup).fsid
    fsids = {fsid} if fsid else {store.fsid for store in rescue.stores}
    if len(fsids) == 1 and not any(one.answers and not one.is_blank for one in rescue.stores):
        rescue.look_at_osds(fsids.pop())
    click.echo("\n".join(sorted(_findings(rescue))))
    others = {osd.name for left in rescue.left.values() for osd in left.osds if osd.problem}
    mons = [name.removeprefix("mon.") for name in lost if name not in {*others, *rescue.silent}]
    mons += [name for name, mon in rescue.listed.items() if mon["node"] in lost]
    try:
        recovery = surviving_stores.decide(_remains(rescue, backup), mons)
    except surviving_stores.StoresLostError as why:
        click.echo(why)
        _doubt_folder(rescue, mons)
        return _choose_rebuild(rescue, backup, lost, copy)
    return "\n".join(_plan(rescue, recovery, copy)), partial(_carry_out, rescue, recovery, copy)


def _doubt_folder(rescue: Rescue, lost: Sequence[str]) -> None:
    """With the namespace lost, only the manifest says where the stores are. It may be wrong."""
    unsaid = sorted(rescue.known["mons"].keys() - set(lost))
    if unsaid and not (rescue.known["fsid"] or rescue.stores or rescue.damaged):
        raise RefusedError(
            f"no node has a store in {jobs.data_dir(rescue.cluster['spec'])}. Is that the old "
            f"spec.dataDirHostPath? If it is, add --lost mon.{' --lost mon.'.join(unsaid)}"
        )


def _choose_rebuild(
    rescue: Rescue, backup: Backup | None, lost: Sequence[str], copy: str
) -> tuple[str, Callable[[], None]]:
    raw = {"apiVersion": "ceph.rook.io/v1", "kind": "CephCluster"}
    own = {key: rescue.cluster[key] for key in ("metadata", "spec")}
    cluster = parse_object(raw | own, source="the CephCluster").cluster
    found = children.list_valid_resources(rescue.api.connection, cluster, rescue.settings)
    given = gather(Objects(cluster=cluster, children=found), backup, lost)
    remains, unread = _remains(rescue, backup), [mon for mon, _ in rescue.damaged]
    homes = {name: mon["node"] for name, mon in rescue.known["mons"].items()}
    plan = node_rebuild.decide(remains, rescue.left, homes, unread, given)

    def carry_out() -> None:
        _set_label(rescue, PAUSED_WITH_BACKUP if rescue.backup else PAUSED)
        click.echo("stopping the daemons, and making the store; that takes some minutes")
        store, notes = rescue.rebuild(plan, remains.fsid, given, copy)
        click.echo("".join(f"note: {note}\n" for note in notes), nl=False)
        _carry_out(rescue, Recovery(kept=(store,), others=(), forced=False), "")

    but = f" except {join_limited([osd.name for osd in plan.kept])}" if plan.kept else ""
    folder = f"{plan.node}:{jobs.data_dir(rescue.cluster['spec'])}/mon-{plan.mon}"
    warnings = losses.of_rebuild(rescue.left, given, outdated=plan.outdated)
    lines = (
        f"cluster {remains.fsid} comes back from its OSDs:",
        f"  stop     all daemons{but}, and the operator's work on this cluster",
        f"  read     the maps of {plan.source.name} on {plan.source_node}",
        f"  make     a new store for mon.{plan.mon}; an old one becomes {folder}/{copy}",
        "  start    the daemons; the operator replaces the other mons",
        *(f"warning: {warning}" for warning in warnings),
    )
    return "\n".join(lines), carry_out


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
        backup=backup.as_text if backup else "",
        passphrases=backup.passphrases if backup else {},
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
        is_whole=bool(rescue.known["fsid"] and rescue.listed) and not _is_unfinished(rescue),
        is_stretched=bool(value_at(rescue.cluster, "spec", "mon", "stretchCluster")),
        saved_epochs=(epoch("mons.json"), epoch("osds.json")),
        osd_epoch=max((osd.epoch for left in rescue.left.values() for osd in left.osds), default=0),
        silent=rescue.silent,
    )


def _findings(rescue: Rescue) -> Iterator[str]:
    for store in rescue.stores:
        state = f"version {store.commits} of {store.fsid}" if store.epoch else "nothing"
        state += ", and knows no OSD" if store.epoch and store.is_blank else ""
        yield f"  {store.node}: the store of mon.{store.mon} has {state}"
    for mon, node in rescue.damaged:
        if mon in rescue.listed or not rescue.listed:  # former mons leave their folders
            yield f"  {node}: the store of mon.{mon} cannot be read"
    for node, left in rescue.left.items():
        if whole := [osd.name for osd in left.osds if not osd.problem]:
            yield f"  {node}: the data of {join_limited(whole)} is there"
        yield from (f"  {node}: {osd.name}: {osd.problem}" for osd in left.osds if osd.problem)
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
    _set_label(rescue, PAUSED_WITH_BACKUP if rescue.backup else PAUSED)
    rescue.carry_out(recovery, keys, copy)
    _set_label(rescue, None)


def _is_unfinished(rescue: Rescue) -> bool:
    return _label(rescue.cluster) in {PAUSED, PAUSED_WITH_BACKUP}


def _label(cluster: Raw) -> object:
    return value_at(cluster, "metadata", "labels", SKIP_LABEL)


def _set_label(rescue: Rescue, value: str | None) -> None:
    if uid_of(rescue.cluster):
        key, body = key_of(rescue.cluster), {"metadata": {"labels": {SKIP_LABEL: value}}}
        rescue.api.connection.patch(CEPH_CLUSTER, key.namespace, key.name, body)


def _exit(code: int, text: str) -> NoReturn:
    ending.print_to_stderr(text)
    sys.exit(code)
