"""Messages about OSDs and disks: problems that block work, and notices.

`context.disk_inventory` has the decisions about all disks. Its `selector(host)` is the part of the
manifest that selects the host's disks, or None if the host gets no new OSDs. Its `assignment`
matches the entries of `storage.nodes` with hosts. Its `moved_osds` are those whose disk is in
another host now, each with the `daemon` that is left on the old host.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from orchestrator.model.applications import pool_outages
from orchestrator.model.daemons import supervisor
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Device, Host, Osd
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.plan import Change, Reason
from orchestrator.planning import ok_to_stop
from orchestrator.planning.context import Context
from orchestrator.planning.crush import crush_line, topology
from orchestrator.planning.daemons import postponed_edits
from orchestrator.planning.disks import osd_places, unused_disks
from orchestrator.planning.osds import osd_moves
from orchestrator.planning.placement import host_rules, placing
from orchestrator.shared.wording import join_limited, pluralize

PROGRAMS = frozenset({"ceph-osd", "ceph-volume"})


def hosts_ready_for_osds(hosts: Iterable[Host]) -> tuple[Host, ...]:
    """Return the hosts that are reachable and have `ceph-osd` and `ceph-volume` installed."""
    return tuple(host for host in hosts if host.reachable and supervisor.can_run(host, *PROGRAMS))


def has_uuid(osd: Osd | None, uuid: str) -> bool:
    return osd is not None and osd.uuid == uuid


def blocking_reasons(context: Context) -> Iterator[Reason]:
    """Report problems that prevent work on OSDs, such as an OSD that is on two devices."""
    inventory = context.disk_inventory
    yield from inventory.assignment.ambiguous_entries
    yield from _conflict_reasons(context)
    yield from osd_places.duplicate_osd_reasons(inventory.place_by_uuid)
    yield from (
        osd_places.moved_osd_notice(moved)
        for moved in _moved_osds_keeping_old_unit(context)
        if moved.daemon.running
    )
    for decisions in inventory.decisions.values():
        yield from unused_disks.impossible_setting_reasons(decisions)


def bucket_taken(host: HostName, why: str) -> Reason:
    return Reason(code="CrushHostTaken", host=host, message=f"no OSD is made on this host: {why}")


def _conflict_reasons(context: Context) -> Iterator[Reason]:
    """Report the hosts that get no OSD because of their labels, CRUSH bucket or addresses."""
    for name, why in context.disk_inventory.topology_conflicts.items():
        text = f"{why}; no OSD is made on this host until its labels agree with the others'"
        yield Reason(code="TopologyConflict", host=name, message=text)
    for name, why in context.disk_inventory.bucket_conflicts.items():
        yield bucket_taken(name, why)
    for name, why in context.disk_inventory.lacking_address.items():
        yield Reason(code="NoOsdAddress", host=name, message=f"no OSD is made on this host: {why}")


def _moved_osds_keeping_old_unit(context: Context) -> list[osd_places.Moved]:
    """Return the OSDs whose disk is in another host now, and whose old unit cannot be removed."""
    return [
        moved
        for moved in context.disk_inventory.moved_osds
        if not osd_moves.is_obsolete(context, moved)
    ]


def running_elsewhere_reason(
    context: Context, host: Host, osd: OsdId, uuid: str, osd_map_entry: Osd | None
) -> Reason | None:
    """Return a reason not to start an OSD here, if it may still be running on another host.

    If we started it, two daemons would write to the same disk. Return None if it is safe to start.
    """
    if any(
        moved.daemon.osd_uuid == uuid and moved.daemon.running
        for moved in context.disk_inventory.moved_osds
    ):
        text = f"osd.{osd} still runs on the host that its disk came from"
        return Reason(code="OsdStillUp", host=host.name, message=text)
    buckets = context.disk_inventory.buckets
    if osd_map_entry is None or not osd_map_entry.up:
        return None
    buckets_of_this_host = {buckets.bucket_name(host), *buckets.buckets_with_osds(host)}
    if not osd_map_entry.host or osd_map_entry.host in buckets_of_this_host:
        return None
    text = (
        f"the disk of osd.{osd} is here, and Ceph says that it still runs on {osd_map_entry.host}"
    )
    return Reason(code="OsdStillUp", host=host.name, message=text, transient=True)


def notices(context: Context, osd_map: Mapping[OsdId, Osd] | None) -> Iterator[Reason]:
    """Report unused devices, OSDs that are unknown to Ceph, and OSDs without a disk.

    `osd_map` has the OSDs in Ceph's OSD map, or is None if that map is unknown.
    """
    inventory = context.disk_inventory
    yield from inventory.assignment.unmatched_entries
    yield from _excluded_host_notices(context)
    yield from topology.notices(context.spec, inventory.buckets)
    yield from crush_line.notices(inventory.buckets)
    yield from (
        osd_places.moved_osd_notice(moved)
        for moved in _moved_osds_keeping_old_unit(context)
        if not moved.daemon.running
    )
    moved_uuids = {moved.daemon.osd_uuid for moved in inventory.moved_osds}
    for host in inventory.hosts:
        if host.reachable:
            yield from _unused_disk_notices(context, host)
            yield from _orphan_notices(context, host, osd_map)
            yield from _lost_disk_notices(host, moved_uuids)
            yield from _ignored_volume_notices(host, osd_map or {})


def _ignored_volume_notices(host: Host, osd_map: Mapping[OsdId, Osd]) -> Iterator[Reason]:
    """Report the down OSDs whose disks are missing from LVM's devices file.

    If such an OSD is up, it runs on another host that shares the disk, and LVM hides the disk on
    this host on purpose.
    """
    for group, uuids in host.system.ignored_groups.items():
        names = [f"osd.{osd.id}" for osd in osd_map.values() if osd.uuid in uuids and not osd.up]
        if names:
            text = (
                f"LVM does not see {', '.join(names)}, because its devices file lacks the disks of "
                f"{group}; run `lvm vgimportdevices {group}` and `vgchange -ay {group}` there"
            )
            yield Reason(code="VolumesIgnored", host=host.name, message=text)


def _excluded_host_notices(context: Context) -> Iterator[Reason]:
    """Report hosts that are selected in `spec.storage`, but excluded by the placement rules.

    With `useAllNodes`, report nothing as long as at least one host can get OSDs.
    """
    inventory = context.disk_inventory
    uses_all_nodes = context.spec.storage.use_all_nodes
    if uses_all_nodes and any(inventory.selector(host) for host in inventory.hosts):
        return
    placements = (
        placing.for_daemon_type(context.spec, DaemonType.OSD),
        placing.for_osd_preparation(context.spec),
    )
    hosts = tuple(context.view.hosts.values())
    missing_label_reasons = [
        reason
        for placement in placements
        for reason in host_rules.missing_label_reasons(placement, hosts)
    ]
    yield from missing_label_reasons[:1]
    hosts_by_reason: dict[str, list[str]] = {}
    for host in inventory.hosts:
        if host.name in inventory.excluded_hosts and host.name in inventory.assignment.selectors:
            hosts_by_reason.setdefault(inventory.excluded_hosts[host.name], []).append(
                str(host.name)
            )
    for why, names in hosts_by_reason.items():
        yield Reason(code="HostExcluded", message=f"no OSD is made on {', '.join(names)}: {why}")


def _unused_disk_notices(context: Context, host: Host) -> Iterator[Reason]:
    if decommissioning.out_of_service_reason(context.view, host.name):
        return
    if host.platform.examines_disks_late and not host.devices and context.view.cluster is None:
        return  # the disks of a Kubernetes node are scanned only once the mons answer
    selector = context.disk_inventory.selector(host)
    decisions = context.disk_inventory.decisions[host.name]
    if selector and supervisor.can_run(host, *PROGRAMS):
        yield from unused_disks.unused_device_notices(
            host, selector, decisions, context.disk_inventory.disks_of_few_hosts
        )
    elif selector:
        text = "ceph-osd or ceph-volume is not installed; install the packages to use its disks"
        yield Reason(code="MissingPackage", host=host.name, message=text)
    yield from unused_disks.unlisted_osd_notices(
        host, decisions, context.disk_inventory.excluded_hosts.get(host.name, "")
    )


def _orphan_notices(
    context: Context, host: Host, osd_map: Mapping[OsdId, Osd] | None
) -> Iterator[Reason]:
    """Report the disks that have an OSD of this cluster that is missing from the OSD map."""
    # An OSD with a stored request, such as `osd remove`, is expected to leave the OSD map.
    uuids_with_request = {request.uuid for request in context.disk_inventory.requests}
    for disk in host.devices:
        if disk.osd and disk.osd.uuid in uuids_with_request:
            continue
        if disk.osd and osd_map is not None and disk.osd.fsid == context.fsid:
            yield from _notice_if_orphan(host, disk, osd_map)


def _notice_if_orphan(host: Host, disk: Device, osd_map: Mapping[OsdId, Osd]) -> Iterator[Reason]:
    if disk.osd and disk.osd.id >= 0 and not has_uuid(osd_map.get(disk.osd.id), disk.osd.uuid):
        text = (
            f"{disk.stable_path} holds osd.{disk.osd.id} with uuid {disk.osd.uuid}, which "
            "the cluster does not know; it is left alone"
        )
        yield Reason(code="OrphanOsd", host=host.name, message=text)


def _lost_disk_notices(host: Host, moved_uuids: set[str]) -> Iterator[Reason]:
    """Report the stopped OSDs whose disk is gone. `moved_uuids` were found on other hosts."""
    if host.volumes_error:
        yield volumes_unknown_reason(host)
        return
    present_uuids = {disk.osd.uuid for disk in host.devices if disk.osd}
    present_uuids |= {osd.uuid for osd in host.osds_lvm} | moved_uuids
    for daemon in host.daemons_of(DaemonType.OSD):
        if daemon.osd_uuid and daemon.osd_uuid not in present_uuids and not daemon.running:
            text = (
                f"{daemon.name}: no device of this host carries its uuid {daemon.osd_uuid}; if the "
                f"disk is dead, use `orchestrator osd replace {daemon.id}` before you add a new "
                f"one, or `orchestrator osd remove {daemon.id}`"
            )
            yield Reason(code="OsdDiskMissing", host=host.name, message=text)


def still_starting_reason(context: Context, host: Host, daemon: Daemon) -> Reason:
    """Report an OSD that is out and does not come up. No PG waits for it."""
    log = supervisor.log_command(host, DaemonType.OSD, daemon.id, context.view.namespace)
    text = (
        f"{daemon.name} is down and out, and systemd keeps starting it; `{log}` says why. If the "
        f"disk is dead, use `orchestrator osd replace {daemon.id}`"
    )
    return Reason(
        code="OsdStarting", host=host.name, message=text, transient=True, is_isolated=True
    )


def excluded_host_wait(
    context: Context, host: Host, daemon: Daemon, change: Change
) -> Reason | None:
    """Return why an OSD's change waits on a host that the placement or a taint excludes.

    If only a taint does, the manifest still means the host, so every change counts. Otherwise only
    a repair does.
    """
    inventory = context.disk_inventory
    cause = inventory.exclusion_reason(host)
    is_only_tainted = (
        host.name in inventory.assignment.selectors
        and cause == host_rules.osd_exclusion_reason(context.spec, host)
        and not host_rules.osd_exclusion_reason(context.spec, replace(host, taints=()))
    )
    subject = f"{daemon.name} on {host.name} ({change.reason})"
    if is_only_tainted:
        remedy = "remove the taint or the cordon, or tolerate it"
        return postponed_edits.reason(subject, f"of the {cause}; {remedy}")
    if daemon.drifted and supervisor.awaits_process(host, daemon):
        text = f"the manifest excludes its host ({cause}); let it include the host again"
        return postponed_edits.reason(subject, text)
    return None


def volumes_unknown_reason(host: Host) -> Reason:
    text = f"it is unknown which OSDs are on its logical volumes: {host.volumes_error}"
    return Reason(code="VolumesNotListed", host=host.name, message=text)


def pause_notices(cluster: Cluster | None) -> Iterator[Reason]:
    if text := cluster and pool_outages.pause(cluster):
        yield Reason(code="ClientsPaused", message=text)


def stopped_pg_notices(cluster: Cluster | None) -> Iterator[Reason]:
    """Yield a notice if OSDs are down and PGs have stopped. It explains steps that wait or fail."""
    down = [f"osd.{osd.id}" for osd in cluster.osds if not osd.up] if cluster else []
    if down and (stopped := ok_to_stop.count_stopped_pgs(ok_to_stop.pgmap(cluster))):
        text = (
            f"clients cannot use {pluralize(stopped, 'PG')}, and work on their pools waits or "
            f"fails; these OSDs are down: {join_limited(down)}"
        )
        yield Reason(code="PgsNotActive", message=text)
