"""Finds everything on a host that belongs to a cluster: daemons, disks, keys and other files.

Two clusters may share a host, so we compare fsids. A mon or OSD has the fsid in its own data.
For a mgr, we use the fsid in the host's ceph.conf.

The `config_hash` of a daemon or service is empty if we did not set it up. `drifted` lists our
configuration files that are missing or were changed. `host.put_aside` lists removed daemons whose
data folder was renamed and kept.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from orchestrator.model.facts import Daemon, DaemonType, Facts, Host, PutAside
from orchestrator.model.names import Fsid, OsdId
from orchestrator.planning.identity.identity import fsids_on_host
from orchestrator.planning.services.host_services import BUDGETS


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterParts:
    """Everything on one host that belongs to the cluster.

    - `disks`: the path and the OSD id of each disk
    - `devices`, `volumes`: the paths of the raw OSDs, and the uuids of the LVM OSDs
    - `services`: the names of the auxiliary services that we set up, such as `crash`
    - `has_our_conf`: whether the host has a ceph.conf of this cluster that is at least partly ours
    - `removed_daemon_data`: the data of daemons that were removed earlier
    - `crash_dumps`: the number of crash dumps
    """

    host: Host
    daemons: tuple[Daemon, ...]
    disks: tuple[tuple[str, OsdId], ...]
    devices: tuple[str, ...]
    volumes: tuple[str, ...]
    services: tuple[str, ...]
    has_our_conf: bool
    has_admin_keyring: bool
    removed_daemon_data: tuple[PutAside, ...]
    crash_dumps: int

    @property
    def is_configured(self) -> bool:
        return self.has_our_conf or bool(self.services)

    @property
    def daemons_with_data(self) -> tuple[Daemon, ...]:
        return tuple(daemon for daemon in self.daemons if daemon.data)

    @property
    def holds_data(self) -> bool:
        has_disks = self.devices or self.volumes
        return bool(
            self.daemons_with_data
            or has_disks
            or self.has_admin_keyring
            or self.removed_daemon_data
            or self.crash_dumps
        )


def fsid_of(facts: Facts) -> Fsid | None:
    """Return the fsid of the cluster on these hosts, or None if there is no cluster.

    The caller must first check with `identity.fsid_conflict` that the hosts have only one
    cluster. With several clusters, this function may return the wrong fsid.
    """
    if facts.cluster and facts.cluster.fsid:
        return facts.cluster.fsid
    if facts.identity:
        return facts.identity.fsid
    return next(
        (source.fsid for host in facts.hosts.values() for source in fsids_on_host(host)), None
    )


def data_of_any_cluster(facts: Facts) -> Iterator[tuple[str, str]]:
    """Yield the fsid and a description of each disk, PVC and directory that has Ceph data."""
    for host in facts.hosts.values():
        places = (
            *((disk.osd.fsid, disk.stable_path) for disk in host.devices if disk.osd),
            *((osd.fsid, osd.path) for osd in host.osds_lvm),
            *((mon.fsid, mon.path) for mon in host.other_mons),
            *((old.fsid, f"the old folder of {old.type}.{old.id}") for old in host.put_aside),
        )
        yield from ((fsid, f"{place} on {host.name}") for fsid, place in places if fsid)
    yield from ((claim.fsid, f"PVC {claim.name}") for claim in facts.claims or () if claim.fsid)


def find_on_host(host: Host, fsid: Fsid, claimed: Collection[str] = ()) -> ClusterParts:
    """Return everything on `host` that belongs to the cluster.

    The host must be reachable. `claimed` has the uuids of OSDs on PersistentVolumeClaims.
    The disks of these OSDs are left out, because the disks belong to the PVCs.
    """
    volumes = {
        osd.uuid: osd for osd in host.osds_lvm if osd.fsid == fsid and osd.uuid not in claimed
    }
    raw_osd_id_by_path = {
        disk.stable_path: disk.osd.id
        for disk in host.devices
        if disk.osd
        and disk.osd.fsid == fsid
        and not disk.multipath_member
        and disk.osd.uuid not in volumes
        and disk.osd.uuid not in claimed
    }
    disks = (*raw_osd_id_by_path.items(), *((osd.path, osd.id) for osd in volumes.values()))
    daemons = tuple(daemon for daemon in host.daemons if _is_ours(host, daemon, fsid))
    old_data = tuple(folder for folder in host.put_aside if folder.fsid == fsid)
    has_traces_of_cluster = host.conf.fsid == fsid or bool(daemons or disks or old_data)
    is_our_host = _is_host_of(host, fsid)
    # BUDGETS stands for the PodDisruptionBudgets. Kubernetes removes them with the CephCluster.
    services = [
        service.name for service in host.services if service.config_hash and service.name != BUDGETS
    ]
    if host.addons:
        services.append("addons")
    return ClusterParts(
        host=host,
        daemons=daemons,
        disks=disks,
        devices=tuple(raw_osd_id_by_path),
        volumes=tuple(volumes),
        services=tuple(services) if is_our_host else (),
        has_our_conf=host.conf.fsid == fsid and host.conf.ours != "nothing",  # we wrote some of it
        has_admin_keyring=host.admin_keyring and is_our_host,
        removed_daemon_data=old_data,
        crash_dumps=host.crash_dumps if has_traces_of_cluster and is_our_host else 0,
    )


def _is_ours(host: Host, daemon: Daemon, fsid: Fsid) -> bool:
    """Return whether the daemon belongs to the cluster `fsid`.

    The daemon's fsid is looked up in this order: in the daemon's data, in the label of its
    OSD disk, and in the host's ceph.conf.
    """
    if daemon.fsid:
        return daemon.fsid == fsid
    if daemon.type is DaemonType.OSD:
        labels = [disk.osd for disk in host.devices if disk.osd]
        label_fsids = {label.fsid for label in labels if str(label.id) == daemon.id}
        if label_fsids:
            return label_fsids == {fsid}
    has_sign_of_owner = bool(host.conf.fsid or daemon.config_hash or daemon.data)
    return _is_host_of(host, fsid) and has_sign_of_owner


def _is_host_of(host: Host, fsid: Fsid) -> bool:
    """Return whether the host belongs to the cluster with this fsid.

    Normally, the fsid in ceph.conf decides. If ceph.conf is already removed, the daemons decide:
    a daemon of another cluster means False, and otherwise the result is True.

    The result tells us who owns the files that contain no fsid, such as keys.
    """
    if host.conf.fsid:
        return host.conf.fsid == fsid
    return all(daemon.fsid in {"", fsid} for daemon in host.daemons)


def installed_daemons(
    parts: Sequence[ClusterParts], *kinds: DaemonType
) -> list[tuple[Host, Daemon]]:
    """Return the daemons that are still set up, for each daemon type in `kinds`, in that order.

    A daemon is set up if it runs, may start again, or still has its configuration.
    """
    return [
        (host_parts.host, daemon)
        for kind in kinds
        for host_parts in parts
        for daemon in host_parts.daemons
        if daemon.type is kind and _is_set_up(daemon)
    ]


def _is_set_up(daemon: Daemon) -> bool:
    """Return whether the daemon runs, may start again, or still has its configuration."""
    return not daemon.stopped or daemon.enabled or bool(daemon.config_hash or daemon.drifted)
