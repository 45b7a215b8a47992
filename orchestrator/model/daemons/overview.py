"""Builds `status.overview`: serving daemons, unreachable hosts, and open requests.

A value that Ceph does not report this time keeps its previous value, so each count has a timestamp
(`stamp`).
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from orchestrator.model import certificates
from orchestrator.model.disks import decommissioning, pace
from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.objects import Objects
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.stored_requests.retirements import OsdGoal, OsdRequest

FIELD = "overview"
MOST_NAMES = 50

Status = Mapping[str, Any]
ServingById = dict[str, bool]
"""The ids of the daemons of one type, and whether each serves."""

SETS: Mapping[DaemonType, tuple[str, Callable[[Any], int]]] = {
    DaemonType.MDS: ("CephFilesystem", lambda spec: spec.metadata_server.daemons),
    DaemonType.RGW: (
        "CephObjectStore",
        lambda spec: 0 if spec.gateway.external_rgw_endpoints else max(1, spec.gateway.instances),
    ),
    DaemonType.RBD_MIRROR: ("CephRBDMirror", lambda spec: spec.daemons),
    DaemonType.FS_MIRROR: ("CephFilesystemMirror", lambda spec: spec.daemons),
    DaemonType.NFS: ("CephNFS", lambda spec: spec.server.active),
}


def in_maps(cluster: Cluster) -> dict[DaemonType, ServingById]:
    """Return the mons, mgrs and OSDs as the mons see them. A map that was not read is left out."""
    serving_by_type = {
        DaemonType.MON: {mon.name: mon.name in cluster.quorum_names for mon in cluster.mons}
    }
    if "mgr" not in cluster.unanswered:
        active = {cluster.mgr.active: cluster.mgr.available} if cluster.mgr.active else {}
        serving_by_type[DaemonType.MGR] = active | dict.fromkeys(cluster.mgr.standbys, True)
    if "osds" not in cluster.unanswered:
        serving_by_type[DaemonType.OSD] = {
            str(osd.id): osd.up for osd in cluster.osds if osd.uuid != decommissioning.DESTROYED
        }
    return serving_by_type


def serving(facts: Facts) -> dict[DaemonType, ServingById]:
    """Return which daemons of each type serve. Without a quorum, the result is empty."""
    if facts.cluster is None:
        return {}
    return in_maps(facts.cluster) | {
        kind: {daemon.id: host.reachable and daemon.serves for host, daemon in facts.daemons(kind)}
        for kind in SETS
    }


def wanted_by_cluster(
    spec: CephClusterSpec, facts: Facts, devices: Sequence[Decision]
) -> dict[DaemonType, int]:
    wanted = {DaemonType.MON: spec.mon.count, DaemonType.MGR: spec.mgr.count}
    if facts.cluster and (osds := in_maps(facts.cluster).get(DaemonType.OSD)) is not None:
        blank = (device.wanted for device in devices if device.state is State.SELECTED)
        on_claims = sum(group.count for group in spec.storage.storage_class_device_sets)
        new = sum(device.osds_per_device for device in blank if device)
        wanted[DaemonType.OSD] = max(len(osds), on_claims if facts.claims else 0) + new
    return wanted


def wanted_by_resources(objects: Objects) -> dict[DaemonType, int]:
    return {
        kind: sum(count(child.spec) for child in objects.of(name))
        for kind, (name, count) in SETS.items()
    }


def after_gathering_facts(
    status: Status,
    facts: Facts,
    wanted: Mapping[DaemonType, int],
    stamp: str,
    dashboard: str = certificates.DASHBOARD,
) -> dict[str, Any]:
    """Return the status with a new overview."""
    unreachable = [
        host for host in facts.hosts.values() if not (host.reachable or host.failed_in_run)
    ]
    overview = {**status.get(FIELD, {}), "silentHosts": [host.name for host in unreachable]}
    if facts.requests.are_known:
        overview["requests"] = list(_open_requests(facts))
        if (backup := facts.requests.last_backup) and backup.made:
            overview["lastBackup"] = backup.made
    if facts.cluster:
        overview = _with_backfill_progress(overview, facts.cluster, facts.pace)
    return with_counts({**status, FIELD: overview}, facts, wanted, stamp, dashboard)


def with_counts(
    status: Status,
    facts: Facts,
    wanted: Mapping[DaemonType, int],
    stamp: str,
    dashboard: str = certificates.DASHBOARD,
) -> dict[str, Any]:
    """Recount the daemons. For a type that is not in `wanted`, keep the previous wanted count."""
    counts = {kind: _count(serving_by_id, stamp) for kind, serving_by_id in serving(facts).items()}
    if facts.cluster and facts.platform.places_daemons:
        # These replicas share one Deployment in the facts, so take their number from Ceph.
        versions = status.get("ceph", {}).get("versions", {})
        for kind in (DaemonType.RGW, DaemonType.RBD_MIRROR):
            if counts[kind]["running"] and (by_version := versions.get(kind)):
                counts[kind]["running"] = sum(by_version.values())
    for kind, number in wanted.items():
        counts.setdefault(kind, {})["wanted"] = number
    if FIELD in status and facts.cluster:
        rest = {name: value for name, value in status[FIELD].items() if name != "certificates"}
        expiries = [
            {"secret": name, "expires": end}
            for name, end in certificates.expiries(facts, dashboard).items()
        ]
        status = {**status, FIELD: rest | ({"certificates": expiries} if expiries else {})}
    return _merged(status, counts)


def after_health_check(status: Status, cluster: Cluster, stamp: str) -> dict[str, Any]:
    if FIELD in status and (backup := cluster.requests.last_backup) and backup.made:
        status = {**status, FIELD: {**status[FIELD], "lastBackup": backup.made}}
    if FIELD in status:
        status = {
            **status,
            FIELD: _with_backfill_progress(
                status[FIELD], cluster, pace.average_recovery_rate(cluster, status)
            ),
        }
    return _merged(
        status,
        {kind: _count(serving_by_id, stamp) for kind, serving_by_id in in_maps(cluster).items()},
    )


def _with_backfill_progress(overview: Status, cluster: Cluster, rate: int) -> dict[str, Any]:
    fresh = {
        "move": cluster.move and pace.progress_text(cluster.move, cluster, rate),
        pace.STATUS_FIELD: rate,
    }
    return {
        name: value for name, value in {**overview, **fresh}.items() if value or name not in fresh
    }


def numbers(status: Status) -> list[Status]:
    """Return the counts without their times, and the certificates."""
    overview = status.get(FIELD, {})
    rows = (*overview.get("daemons", ()), *overview.get("certificates", ()))
    return [{**row, "lastChecked": ""} for row in rows]


def _count(serving_by_id: ServingById, stamp: str) -> dict[str, Any]:
    down = [name for name, serves in serving_by_id.items() if not serves]
    return {
        "running": len(serving_by_id) - len(down),
        "down": down[:MOST_NAMES],
        "lastChecked": stamp,
    }


def _merged(status: Status, counts: Mapping[DaemonType, Status]) -> dict[str, Any]:
    if FIELD not in status:  # no facts were gathered yet, or the cluster is external
        return dict(status)
    before = {row["type"]: row for row in status[FIELD].get("daemons", ())}
    rows = ({"type": str(k), **before.get(k, {}), **counts.get(k, {})} for k in DaemonType)
    daemons = [row for row in rows if row.get("wanted") or row.get("running")]
    return {**status, FIELD: {**status[FIELD], "daemons": daemons}}


def _open_requests(facts: Facts) -> Iterator[dict[str, Any]]:
    """Yield the open requests for hosts and OSDs.

    A drain or a maintenance stays open until a user ends it. A removal closes when it is done.
    """
    for request in decommissioning.host_requests(facts):
        if not request.done or request.host in facts.hosts:
            yield {"goal": str(request.goal), "host": request.host}
    for host in facts.requests.reboots:
        yield {"goal": "reboot", "host": host}
    for osd in decommissioning.osd_requests(facts):
        if not (osd.done and osd.goal is OsdGoal.REMOVE) and not _is_id_reused(osd, facts):
            yield {"goal": str(osd.goal), "host": osd.host, "osd": osd.id}


def _is_id_reused(request: OsdRequest, facts: Facts) -> bool:
    old = {request.uuid, decommissioning.DESTROYED}
    osds = facts.cluster.osds if facts.cluster else ()
    return any(osd.id == request.id and osd.uuid not in old for osd in osds)
