"""Converts Ceph's mirroring status into Rook's status fields and into notices.

A `Target` is the mirrored pool, RADOS namespace or filesystem. `target.stored_settings` returns the
mirroring settings that we last applied, and `target.state` what Ceph reports now.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.kinds.mirroring.target import POOL, Target
from orchestrator.model.applications.mirroring import Mirrored
from orchestrator.model.facts import Facts
from orchestrator.model.formats import durations
from orchestrator.model.plan import Reason
from orchestrator.model.spec.health import DaemonCheck

FIELDS = ("mirroringInfo", "mirroringStatus", "snapshotScheduleStatus")
_MIN_POLL_SECONDS = 10.0
_DEFAULT_CHECK = DaemonCheck()


def poll_seconds(check: DaemonCheck = _DEFAULT_CHECK) -> float | None:
    seconds = float(durations.seconds(check.interval) or durations.seconds(_DEFAULT_CHECK.interval))
    return None if check.disabled else max(_MIN_POLL_SECONDS, seconds)


def image_status_fields(target: Target, facts: Facts) -> dict[str, Any]:
    """Return the mirroring status fields of a pool or RADOS namespace."""
    state = target.state(facts)
    info = _pick(state.info, "mode", "site_name")
    peer_fields = ("uuid", "direction", "site_name", "client_name", "mirror_uuid")
    peers = [_pick(peer, *peer_fields) for peer in state.info.get("peers") or ()]
    items = [_pick(schedule, "interval", "start_time") for schedule in state.schedules]
    scheduled = {"pool": target.name, "namespace": target.namespace or "-", "image": "-"}
    summary = _pick(state.summary, "health", "daemon_health", "image_health", "states")
    return _with_check_time(
        target,
        facts,
        mirroringInfo={**info, "peers": peers},
        mirroringStatus={"summary": summary},
        snapshotScheduleStatus={
            "snapshotSchedules": [{**scheduled, "items": items}] if items else []
        },
    )


def filesystem_status_fields(target: Target, facts: Facts) -> dict[str, Any]:
    state = target.state(facts)
    daemons = [
        {
            "daemon_id": daemon.get("daemon_id"),
            "filesystems": list(_filesystems_of_target(daemon, target)),
        }
        for daemon in state.daemons
    ]
    schedule_fields = ("fs", "path", "rel_path", "schedule", "retention")
    return _with_check_time(
        target,
        facts,
        mirroringStatus={"daemonsStatus": daemons},
        snapshotScheduleStatus={
            "snapshotSchedules": [_pick(schedule, *schedule_fields) for schedule in state.schedules]
        },
    )


def notices(target: Target, facts: Facts) -> Iterator[Reason]:
    """Yield a notice if there is a peer, and no mirror daemon."""
    state = target.state(facts)
    peers = target.stored_settings(facts).peers
    kind = "CephRBDMirror" if target.kind == POOL else "CephFilesystemMirror"
    if peers and not state.error and not _has_daemon(target, state, facts):
        text = f"the {target.subject} has a peer, and no daemon of a {kind} runs here yet"
        yield Reason(code="MirrorDaemonMissing", message=text)


def _has_daemon(target: Target, state: Mirrored, facts: Facts) -> bool:
    if target.kind != POOL:
        return bool(state.daemons)
    return bool(facts.cluster and facts.cluster.versions.get("rbd-mirror"))


def _filesystems_of_target(daemon: Mapping[str, Any], target: Target) -> Iterator[dict[str, Any]]:
    for filesystem in daemon.get("filesystems") or ():
        if filesystem.get("name") == target.name:
            peers = [_peer(peer) for peer in filesystem.get("peers") or ()]
            yield {**_pick(filesystem, "filesystem_id", "name", "directory_count"), "peers": peers}


def _peer(peer: Mapping[str, Any]) -> dict[str, Any]:
    remote = _pick(peer.get("remote") or {}, "client_name", "cluster_name", "fs_name")
    return {**_pick(peer, "uuid", "stats"), "remote": remote}


def _with_check_time(target: Target, facts: Facts, **fields: Mapping[str, Any]) -> dict[str, Any]:
    """Return the given status fields, each with the time of the last check.

    If Ceph did not answer, each field has the error message instead of its values.
    """
    if not target.stored_settings(facts):
        return {}
    state = target.state(facts)
    check_time = {"lastChecked": state.checked} if state.checked else {}
    if state.error:
        return {name: {"details": state.error, **check_time} for name in fields}
    return {name: {**values, **check_time} for name, values in fields.items()}


def _pick(values: Mapping[str, Any], *names: str) -> dict[str, Any]:
    return {name: values[name] for name in names if values.get(name) is not None}
