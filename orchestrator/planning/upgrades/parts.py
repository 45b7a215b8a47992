"""Computes the upgrade progress of each daemon type, and how long its last upgrade took.

The progress is not stored. It is computed from the versions that the daemons and Ceph report.

A `Part` is the progress of one daemon type:

- `waiting`: the names of our outdated daemons
- `unseen`: the number of outdated daemons that only Ceph reports, and no host
- `absent`: the number of daemons that need no upgrade, but that Ceph does not list as running

Only the daemons that we have set up have a config hash.
"""

from collections.abc import Iterator, Sequence

from orchestrator.model.daemons import overview, supervisor
from orchestrator.model.daemons.upgrade import Duration, Part
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Facts, Host, Osd
from orchestrator.model.view import View
from orchestrator.planning.upgrades import releases
from orchestrator.planning.upgrades.releases import Version


def is_managed(host: Host, daemon: Daemon) -> bool:
    """Return whether we manage the daemon. In Kubernetes, we manage every daemon in the facts."""
    return host.platform.owns_all_daemons or bool(daemon.config_hash)


def is_outdated(daemon: Daemon, target_version: Version) -> bool:
    return releases.parse_version(daemon.version) not in {None, target_version}


def without_version(kind: DaemonType, facts: Facts) -> list[str]:
    """Return the names of our running daemons that use packages and reported no version."""
    managed = (
        daemon
        for host, daemon in facts.daemons(kind)
        if daemon.config_hash and not supervisor.runs_image(host)
    )
    return [daemon.name for daemon in managed if daemon.running and not daemon.version]


def are_all_ours(kind: DaemonType, facts: Facts) -> bool:
    """Return whether Ceph's maps name only daemons that we manage. False if they are unknown.

    `ceph versions` has no names, so it cannot tell a former process from a foreign daemon.
    """
    if facts.cluster is None:
        return False
    if kind is DaemonType.MDS:
        filesystems = facts.cluster.filesystems or ()
        names = {name for filesystem in filesystems for name in filesystem.mds_states or ()}
    else:
        listed = overview.serving_by_maps(facts.cluster).get(kind, {})
        # Ceph counts the version of a mon that is down, but not that of an OSD.
        names = {name for name, is_up in listed.items() if is_up or kind is not DaemonType.OSD}
    ours = {daemon.id for host, daemon in facts.daemons(kind) if is_managed(host, daemon)}
    return bool(names) and names <= ours


def died_before_upgrade(osd: Osd, view: View) -> bool:
    """Return whether the OSD had already failed before the upgrade came to the OSDs.

    The OSD must be `out`, and must have gone `down` before the first mgr was upgraded.
    Checking `out` alone is not enough: an OSD that crashes on the new version is `out` too.
    """
    if osd.in_ or osd.down_since is None or not (view.upgrade and view.cluster):
        return False
    target = releases.parse_version(view.upgrade.target)
    for kind in (DaemonType.MON, DaemonType.MGR):
        for ended, duration in _durations(view.cluster, kind):
            began = ended - duration.elapsed
            if releases.parse_version(duration.version) == target and osd.down_since < began:
                return True
    return False


def dead_osds(cluster: Cluster) -> set[str]:
    """Return the names of the OSDs that are down and out."""
    return {f"osd.{osd.id}" for osd in cluster.osds if not osd.up and not osd.in_}


def upgrade_progress(
    kind: DaemonType, facts: Facts, cluster: Cluster, target_version: Version
) -> Part:
    """Return the upgrade progress of one daemon type.

    OSDs that are down and out are ignored.
    """
    dead = dead_osds(cluster)
    managed = (daemon for host, daemon in facts.daemons(kind) if is_managed(host, daemon))
    daemons = [daemon for daemon in managed if daemon.name not in dead]
    waiting = [daemon.name for daemon in daemons if is_outdated(daemon, target_version)]
    not_outdated = [daemon for daemon in daemons if not is_outdated(daemon, target_version)]
    count_by_version = releases.count_daemons_by_version(cluster, kind)
    unseen = max(0, count_by_version.total() - count_by_version[target_version] - len(waiting))
    # Ceph's count is unreliable for the types in its service map (`traits.service`), such as RGW:
    # they appear late, and stay for a while after they have stopped. NFS servers never appear.
    # So for these types, trust the versions that the hosts report.
    if kind.traits.service or kind is DaemonType.NFS:
        unseen = min(unseen, len(without_version(kind, facts)))
        upgraded = sum(bool(releases.parse_version(daemon.version)) for daemon in not_outdated)
        unknown = len(not_outdated) - upgraded - unseen
        absent = 0
    else:
        # Hosts and mons answer at different times. A daemon that restarts between is in `waiting`.
        on_new_version = count_by_version[target_version]
        still_old = sum(daemon.running for daemon in daemons if is_outdated(daemon, target_version))
        counted_twice = min(
            still_old - (count_by_version.total() - on_new_version),
            on_new_version - len(not_outdated),
        )
        upgraded = on_new_version - max(0, counted_twice)
        absent = _count_absent_daemons(kind, not_outdated, cluster, upgraded)
        unknown = 0  # Ceph tells their versions, or else they are absent
    # With a host missing, the old daemon that only Ceph reports may be on that host instead.
    have_all_answered = all(host.reachable for host in facts.hosts.values())
    return Part(
        type=kind,
        upgraded=upgraded,
        waiting=tuple(sorted(waiting, key=lambda name: (len(name), name))),
        unseen=unseen,
        absent=absent,
        restarting=min(absent, unseen) if have_all_answered else 0,
        unknown=unknown,
        last_time=_previous_duration(cluster, kind, target_version),
    )


def _count_absent_daemons(
    kind: DaemonType, expected: Sequence[Daemon], cluster: Cluster, reported_count: int
) -> int:
    if kind is not DaemonType.OSD:
        return max(0, len(expected) - reported_count)
    down = {str(osd.id) for osd in cluster.osds if osd.in_ and not osd.up}
    return sum(daemon.id in down for daemon in expected)


def _previous_duration(
    cluster: Cluster, kind: DaemonType, target_version: Version
) -> Duration | None:
    recorded = _durations(cluster, kind)
    earlier = {
        end: duration
        for end, duration in recorded
        if releases.parse_version(duration.version) != target_version
    }
    return earlier[max(earlier)] if earlier else None


def _durations(cluster: Cluster, kind: DaemonType) -> Iterator[tuple[float, Duration]]:
    """Yield (end time, duration) for each recorded upgrade of this daemon type.

    The key of a stored record is `<version>/<daemon type>`. Damaged records are skipped.
    """
    for name, record in cluster.requests.upgrade_times.items():
        version, _, daemon_type = name.partition("/")
        if daemon_type == kind and (times := record.measured):
            elapsed = times.ended - times.began
            duration = Duration(
                version=version, daemons=times.daemons, seconds=times.seconds, elapsed=elapsed
            )
            yield times.ended, duration
