"""Builds `status.overview`: serving daemons, unreachable hosts, and open requests.

A value that Ceph does not report this time keeps its previous value, so each count has a timestamp
(`stamp`). A row of `overview.daemons` looks like this:

    {"type": "mon", "wanted": 3, "running": 2, "down": ["c"], "lastChecked": "..."}

The parameter `dashboard` is the name of the Secret with the dashboard's certificate.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from orchestrator.model import certificates
from orchestrator.model.daemons import mgr_report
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

# For each daemon type of a resource: the resource's kind, and how many daemons its spec asks for.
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


def serving_by_maps(cluster: Cluster) -> dict[DaemonType, ServingById]:
    """Return the mons, mgrs and OSDs as the mons see them. A map that was not read is left out."""
    serving_by_type = {
        DaemonType.MON: {mon.name: mon.name in cluster.quorum_names for mon in cluster.mons}
    }
    if "mgr" not in cluster.failed_queries:
        active = {cluster.mgr.active: cluster.mgr.available} if cluster.mgr.active else {}
        serving_by_type[DaemonType.MGR] = active | dict.fromkeys(cluster.mgr.standbys, True)
    if "osds" not in cluster.failed_queries:
        serving_by_type[DaemonType.OSD] = {
            str(osd.id): osd.up for osd in cluster.osds if osd.uuid != decommissioning.DESTROYED
        }
    return serving_by_type


def serving(facts: Facts) -> dict[DaemonType, ServingById]:
    """Return which daemons of each type serve. Without a quorum, the result is empty."""
    if facts.cluster is None:
        return {}
    serving_by_type = serving_by_maps(facts.cluster)
    for name in mgr_report.stopped_ids(facts) & serving_by_type.get(DaemonType.MGR, {}).keys():
        serving_by_type[DaemonType.MGR][name] = False
    for kind in SETS:
        serving_by_type[kind] = {
            daemon.id: host.reachable and daemon.serves for host, daemon in facts.daemons(kind)
        }
    return serving_by_type


def wanted_by_cluster(
    spec: CephClusterSpec, facts: Facts, devices: Sequence[Decision]
) -> dict[DaemonType, int]:
    """Return how many mons, mgrs and OSDs the CephCluster asks for.

    The wanted OSDs are those that exist, plus those that the selected blank disks will get. If
    there are PVCs (`facts.claims`), the device sets' total count replaces a lower existing number.
    """
    wanted = {
        DaemonType.MON: spec.mon.count + len(spec.mon.external_ids),
        DaemonType.MGR: spec.mgr.count,
    }
    osds = serving_by_maps(facts.cluster).get(DaemonType.OSD) if facts.cluster else None
    if osds is not None:
        blank_devices = (device.wanted for device in devices if device.state is State.SELECTED)
        pvc_osds = sum(group.count for group in spec.storage.storage_class_device_sets)
        new_osds = sum(device.osds_per_device for device in blank_devices if device)
        wanted[DaemonType.OSD] = max(len(osds), pvc_osds if facts.claims else 0) + new_osds
    return wanted


def wanted_by_resources(objects: Objects) -> dict[DaemonType, int]:
    """Return how many daemons of each type the filesystems and other resources ask for."""
    wanted = {}
    for daemon_type, (resource_kind, count_in_spec) in SETS.items():
        wanted[daemon_type] = sum(count_in_spec(child.spec) for child in objects.of(resource_kind))
    return wanted


def after_gathering_facts(
    status: Status,
    facts: Facts,
    wanted: Mapping[DaemonType, int],
    stamp: str,
    dashboard: str = certificates.DASHBOARD,
) -> dict[str, Any]:
    """Return the status with a new overview.

    `silentHosts` lists the unreachable hosts, but not those on which only a task has failed.
    """
    unreachable = [
        host for host in facts.hosts.values() if not (host.reachable or host.failed_in_run)
    ]
    overview = {**status.get(FIELD, {}), "silentHosts": [host.name for host in unreachable]}
    if facts.requests.are_known:
        overview["requests"] = list(_open_requests(facts))
        if (backup := facts.requests.last_backup) and backup.made:  # `made` is its time
            overview["lastBackup"] = backup.made
    if facts.cluster:
        overview = _with_backfill_progress(overview, facts.cluster, facts.pace)
    return with_counts({**status, FIELD: overview}, facts, wanted, stamp, dashboard)


def with_counts(
    status: Status,
    facts: Facts,
    wanted: Mapping[DaemonType, int | None],
    stamp: str,
    dashboard: str = certificates.DASHBOARD,
) -> dict[str, Any]:
    """Recount the daemons. For a type that is not in `wanted`, keep the previous wanted count.

    None in `wanted` is an unknown count. This also updates the expiry times of the certificates.
    """
    counts = {kind: _count(serving_by_id, stamp) for kind, serving_by_id in serving(facts).items()}
    if facts.cluster and facts.platform.places_daemons:
        # In Kubernetes, several RGW or rbd-mirror pods share one Deployment, which the facts list
        # as one daemon. So take the number of running ones from `ceph versions` in the status.
        versions = status.get("ceph", {}).get("versions", {})
        for kind in (DaemonType.RGW, DaemonType.RBD_MIRROR):
            if counts[kind]["running"] and (by_version := versions.get(kind)):
                counts[kind]["running"] = sum(by_version.values())
        gateways = [daemon for _, daemon in facts.daemons(DaemonType.RGW)]
        if pods := sum(gateway.serving_pods for gateway in gateways):
            serving_by_id = {gateway.id: gateway.serves_clients for gateway in gateways}
            counts[DaemonType.RGW] = _count(serving_by_id, stamp) | {"running": pods}
    for kind, number in wanted.items():
        counts.setdefault(kind, {})["wanted"] = number
    if FIELD in status and facts.cluster:
        overview = {name: value for name, value in status[FIELD].items() if name != "certificates"}
        # If the mons have ceased to answer meanwhile, a missing date is unknown and not gone.
        earlier = status[FIELD].get("certificates", ()) if facts.cluster.failed_queries else ()
        expiries = {row["secret"]: row["expires"] for row in earlier}
        expiries |= certificates.expiries(facts, dashboard)
        if expiries:
            overview["certificates"] = [
                {"secret": name, "expires": end} for name, end in expiries.items()
            ]
        status = {**status, FIELD: overview}
    return _with_daemon_rows(status, counts)


def with_last_backup(status: Status, cluster: Cluster) -> dict[str, Any]:
    backup = cluster.requests.last_backup
    if FIELD not in status or not (backup and backup.made):
        return dict(status)
    return {**status, FIELD: {**status[FIELD], "lastBackup": backup.made}}


def after_health_check(status: Status, cluster: Cluster, stamp: str) -> dict[str, Any]:
    """Update what the mons alone can tell: the last backup, the backfill, mons, mgrs and OSDs."""
    if FIELD in status:
        overview = with_last_backup(status, cluster)[FIELD]
        rate = pace.average_recovery_rate(cluster, status)
        status = {**status, FIELD: _with_backfill_progress(overview, cluster, rate)}
    counts = {kind: _count(by_id, stamp) for kind, by_id in serving_by_maps(cluster).items()}
    return _with_daemon_rows(status, counts)


def _with_backfill_progress(overview: Status, cluster: Cluster, rate: int) -> dict[str, Any]:
    """Set the progress text of a throttled backfill and the recovery rate. Omit empty values."""
    updates = {
        "move": pace.progress_text(cluster.move, cluster, rate) if cluster.move else None,
        pace.STATUS_FIELD: rate,
    }
    return {
        name: value
        for name, value in {**overview, **updates}.items()
        if value or name not in updates
    }


def comparable_counts(status: Status) -> list[Status]:
    """Return the daemon counts and certificates without `lastChecked`, to compare two statuses."""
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


def _with_daemon_rows(status: Status, counts: Mapping[DaemonType, Status]) -> dict[str, Any]:
    """Merge new counts into `daemons`. A type with no wanted or running daemon gets no row."""
    if FIELD not in status:  # no facts were gathered yet, or the cluster is external
        return dict(status)
    previous_rows = {row["type"]: row for row in status[FIELD].get("daemons", ())}
    rows = (
        {"type": str(kind), **previous_rows.get(kind, {}), **counts.get(kind, {})}
        for kind in DaemonType
    )
    daemons = [
        {name: value for name, value in row.items() if value is not None}
        for row in rows
        if row.get("wanted") or row.get("running")
    ]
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
    """Return whether a new OSD, with another uuid, now has the id that the request names."""
    original_or_destroyed = {request.uuid, decommissioning.DESTROYED}
    osds = facts.cluster.osds if facts.cluster else ()
    return any(osd.id == request.id and osd.uuid not in original_or_destroyed for osd in osds)
