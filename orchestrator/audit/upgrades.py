"""Chooses the one upgrade that all findings about versions suggest, and what must come first."""

from collections.abc import Iterator

from orchestrator.audit import state
from orchestrator.audit.findings import Remedy
from orchestrator.model.facts import Cluster
from orchestrator.planning.upgrades import health_checks, known_versions, releases
from orchestrator.planning.upgrades.known_versions import RELEASES, Fault
from orchestrator.planning.upgrades.releases import Version, format_version
from orchestrator.shared.wording import join_limited


def running_versions(cluster: Cluster) -> list[Version]:
    """Return the versions that daemons run, the oldest first."""
    return sorted(releases.count_daemons_by_version(cluster, "overall"))


def describe_fault(version: Version, fault: Fault) -> str:
    fixed = format_version(fault.fixed)
    return f"Ceph {format_version(version)} {fault.effect}; fixed in {fixed} ({fault.source})"


def upgrade(cluster: Cluster) -> Remedy:
    """Return the next upgrade as a remedy. Only a cluster of cephadm has a command for it."""
    versions = running_versions(cluster)
    oldest = versions[0]
    target = _target(oldest, versions[-1], cluster)
    name = format_version(target)
    has_cephadm = oldest[0] >= known_versions.FIRST_WITH_CEPHADM
    return Remedy(
        goal=f"the upgrade to {name}",
        commands=(f"ceph orch upgrade start --ceph-version {name}",) if has_cephadm else (),
        blocker="; ".join(_blockers(target, cluster)),
        effect=f"the next version to take is {name}; an upgrade moves no data",
    )


def _target(oldest: Version, newest: Version, cluster: Cluster) -> Version:
    """Return the last version of the release to take next.

    An upgrade that has begun is finished first, and a supported release is kept. Otherwise go as
    far as one upgrade can, but not beyond `DEFAULT`, the release of a new cluster. FileStore limits
    the release too. A version is a tuple such as (18, 2, 4). `CHECKED_ON` is the day as of which
    our table `RELEASES` is complete.
    """
    major = newest[0]
    if major not in RELEASES:
        return newest
    is_outdated = RELEASES[major].end_of_life <= known_versions.CHECKED_ON
    # A development version has another minor number than its release's stable ones.
    is_development = newest > RELEASES[major].latest and newest[1] != RELEASES[major].latest[1]
    if oldest[0] == major and (is_outdated or is_development):
        required = releases.major_version(cluster.required_osd_release) or major
        furthest_major = min(required, major) + known_versions.LONGEST_JUMP
        next_major = min(furthest_major, known_versions.DEFAULT)
        # Stop one release earlier if this jump is known to be unsafe, as from 16 to 18.
        if (major, next_major) in known_versions.BAD_JUMPS:
            next_major -= 1
        if _filestore_osds(cluster) and major < known_versions.LAST_WITH_FILESTORE:
            next_major = min(next_major, known_versions.LAST_WITH_FILESTORE)
        major = max(major, next_major)
    return max(newest, RELEASES[major].latest)


def _filestore_osds(cluster: Cluster) -> list[int]:
    return [osd.id for osd in cluster.details.osds if osd.store == "filestore"]


def _blockers(target: Version, cluster: Cluster) -> Iterator[str]:
    """Yield all that must be done before the upgrade."""
    if target[0] > known_versions.LAST_WITH_FILESTORE and (osds := _filestore_osds(cluster)):
        yield f"create {state.list_osds(osds)} again with BlueStore"
    if tiers := [pool.name for pool in cluster.details.pools if pool.cache_of]:
        yield f"flush and remove the cache tier {join_limited(tiers, state.MAX_NAMES)}"
    if repair := _repair_before_upgrade(cluster):
        yield repair


def _repair_before_upgrade(cluster: Cluster) -> str:
    if down := state.down_osds(cluster):
        return f"bring back or remove {state.list_osds(down)}"
    # The codes of the health checks that also hold back the orchestrator's own upgrades.
    blocking = {*health_checks.OF_CLUSTER, *health_checks.OF_FILESYSTEMS}
    codes = [
        check.code
        for check in state.health_checks(cluster).values()
        if check.code in blocking or (check.is_error and not check.code.startswith("AUTH_"))
    ]
    if codes:
        return f"end {', '.join(codes)}"
    is_degraded = state.count_pgs(cluster, "degraded", "undersized", "down", "incomplete", "stale")
    return "let all PGs recover" if is_degraded else ""
