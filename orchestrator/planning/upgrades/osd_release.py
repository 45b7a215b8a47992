"""Finishes an upgrade by raising `require-osd-release`, so that Ceph refuses older OSDs.

As in Rook, the setting is changed once all OSDs run the same new release. Until then, the cluster
cannot use the features of the new release, and Ceph shows the warning OSD_UPGRADE_FINISHED.
"""

import re
from collections.abc import Iterator

from orchestrator.model.facts import Cluster, Daemon, Host, Osd
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.plan import Action, Change
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.upgrades import parts, releases

_RELEASE = re.compile(r"ceph version \S+ \(\S*\) ([a-z]+)\b")


def pending_release(cluster: Cluster | None) -> str:
    """Return the release of all running mons and OSDs if Ceph does not require it yet, or "".

    Release names are compared as strings, because they are alphabetical: reef, squid.
    """
    if cluster is None or not cluster.required_osd_release or "osds" in cluster.failed_queries:
        return ""
    osd_releases = _releases(cluster, "osd")
    if len(osd_releases) != 1 or _releases(cluster, "mon") != osd_releases:
        return ""
    release = osd_releases.pop()
    return release if release > cluster.required_osd_release else ""


def awaited_osds(cluster: Cluster | None) -> list[Osd]:
    """Return the OSDs that are `in` but `down`, for which the current value is kept.

    Such an OSD may have an older release, and must be able to start again.
    """
    return [osd for osd in cluster.osds if osd.in_ and not osd.up] if cluster else []


def release_to_require(cluster: Cluster | None) -> str:
    """Return the release that must be required now, or "" to keep the current one."""
    return "" if awaited_osds(cluster) else pending_release(cluster)


def is_locked_out(host: Host, daemon: Daemon, cluster: Cluster | None) -> bool:
    """Return whether this is an OSD that an upgrade has left out, and that is too old to join.

    It stays down and out, so no upgrade ever counts it. If it tells no version, its host's counts.
    """
    if cluster is None:
        return False
    version = daemon.version or host.ceph_version
    return is_too_old(version, cluster) and daemon.name in parts.dead_osds(cluster)


def is_too_old(version: str, cluster: Cluster) -> bool:
    """Return whether `require-osd-release` refuses OSDs of this version."""
    parsed = releases.parse_version(version)
    required = releases.major_version(cluster.required_osd_release)
    return parsed is not None and required is not None and parsed[0] < required


def changes(release: str, cluster: Cluster | None) -> Iterator[Change]:
    if release and cluster:
        reason = (
            f"{release} instead of {cluster.required_osd_release}: all OSDs run it, and OSDs "
            "of older releases can no longer start"
        )
        subject = Subject(Noun.PART, "oldest release of OSDs")
        yield Change(action=Action.SET, subject=subject, reason=reason)


def _releases(cluster: Cluster, kind: str) -> set[str]:
    """Return the names of the releases that daemons of this `kind` run.

    If a version has no release name, its whole text is used.
    """
    matches = ((text, _RELEASE.match(text)) for text in mapping_at(cluster.versions, kind))
    return {match[1] if match else text for text, match in matches}
