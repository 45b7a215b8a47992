"""Decides which programs a host needs, and which packages provide these programs."""

from collections.abc import Collection, Iterator
from dataclasses import replace

from orchestrator.model.daemons import inventory_groups, supervisor
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.objects import Objects
from orchestrator.planning.disks.disk_inventory import DiskInventory
from orchestrator.planning.hosts import host_names
from orchestrator.planning.upgrades import known_versions

DASHBOARD = "ceph-mgr-dashboard"
CEPH_VOLUME = "ceph-volume"
GANESHA = DaemonType.NFS.traits.program  # `about.program` is the executable of a daemon type
RESOURCE_KIND_BY_DAEMON_TYPE = {
    DaemonType.MDS: "CephFilesystem",
    DaemonType.RGW: "CephObjectStore",
    DaemonType.RBD_MIRROR: "CephRBDMirror",
    DaemonType.FS_MIRROR: "CephFilesystemMirror",
    DaemonType.NFS: "CephNFS",
}
"""Maps optional daemon types to the kind of resource that needs them, such as CephFilesystem."""

_MGR_MODULES = "ceph-mgr-modules-standard"


def programs(wanted: Objects, facts: Facts) -> dict[HostName, tuple[str, ...]]:
    """Return the programs that each host needs for its present and possible future daemons.

    The programs are installed in advance. So a daemon can move to another host without
    delay, even while no package repository answers.
    """
    spec = host_names.resolve_in_spec(wanted.cluster.spec, facts)
    inventory = DiskInventory(spec=spec, facts=facts, fsid=None)
    existing_groups = inventory_groups.group_names(facts.hosts.values())
    needed_types = (
        kind
        for kind in DaemonType
        if kind not in RESOURCE_KIND_BY_DAEMON_TYPE or wanted.of(RESOURCE_KIND_BY_DAEMON_TYPE[kind])
    )
    groups_by_type = {
        kind: inventory_groups.allowed_groups(kind, existing_groups) for kind in needed_types
    }
    programs_by_host = {}
    for host in facts.hosts.values():
        daemon_types = {
            kind
            for kind in groups_by_type
            if not inventory_groups.exclusion_message(host, groups_by_type[kind])
        }
        if not inventory.selector(host):  # the host may not get new OSDs
            daemon_types.discard(DaemonType.OSD)
        is_in_daemon_group = any(groups_by_type[kind] for kind in daemon_types)
        may_get_mon_or_osd = bool(daemon_types & {DaemonType.MON, DaemonType.OSD})
        is_in_cluster = is_in_daemon_group or may_get_mon_or_osd or host.daemons
        if not is_in_cluster:
            daemon_types.clear()
        daemon_types |= {daemon.type for daemon in host.daemons}
        programs_by_host[host.name] = tuple(
            _programs_of(daemon_types, dashboard=spec.dashboard.enabled)
        )
    return programs_by_host


def _programs_of(daemon_types: Collection[DaemonType], *, dashboard: bool) -> Iterator[str]:
    if daemon_types:
        yield "ceph"
    yield from (kind.traits.program for kind in DaemonType if kind in daemon_types)
    if DaemonType.OSD in daemon_types:
        yield CEPH_VOLUME
    if DaemonType.MGR in daemon_types and dashboard:
        yield DASHBOARD


def missing_programs(host: Host, needed: Collection[str]) -> tuple[str, ...]:
    """Return the programs and mgr modules in `needed` that the host does not have."""
    modules = {f"ceph-mgr-{module}" for module in host.mgr_modules}
    return tuple(
        name for name in needed if name not in modules and not supervisor.can_run(host, name)
    )


def packages(host: Host, needed: Collection[str], release: int) -> tuple[str, ...]:
    """Return the Ceph packages that provide the `needed` programs in this major release."""
    has_volume_package = release >= known_versions.SEPARATE_CEPH_VOLUME_SINCE
    names = {
        "ceph": "ceph-common",
        "radosgw": "ceph-radosgw" if host.packages.manager == "dnf" else "radosgw",
        CEPH_VOLUME: CEPH_VOLUME if has_volume_package else "ceph-osd",
    }
    package_names = [names.get(program, program) for program in needed if program != GANESHA]
    if (
        DaemonType.MGR.traits.program in needed
        and release >= known_versions.SEPARATE_MGR_MODULES_SINCE
    ):
        package_names.append(_MGR_MODULES)
    return tuple(dict.fromkeys(package_names))


def other_packages(host: Host, needed: Collection[str]) -> tuple[str, ...]:
    """Return the non-Ceph packages that the host still needs, such as `nfs-ganesha`."""
    if GANESHA not in missing_programs(host, needed):
        return ()
    urls = ("nfs-ganesha-rados-urls",) if host.packages.manager == "dnf" else ()
    return ("nfs-ganesha", "nfs-ganesha-ceph", "nfs-ganesha-rados-grace", *urls)


def with_programs(host: Host, needed: Collection[str], version: str) -> Host:
    """Return the host's facts as they will be once the missing programs are installed."""
    added = missing_programs(host, needed)
    dashboard = ("dashboard",) if DASHBOARD in added and host.mgr_modules else ()
    return replace(
        supervisor.with_programs(host, *added),
        ceph_version=host.ceph_version or version,
        mgr_modules=(*host.mgr_modules, *dashboard),
        services=tuple(replace(service, installed=True) for service in host.services),
    )
