"""Refuses a version of Ceph to which the cluster cannot change.

A refusal stops the whole plan, because every daemon that starts might get the refused version.
"""

from collections import Counter
from collections.abc import Collection, Iterator

from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.upgrades import (
    health_checks,
    host_target,
    known_versions,
    parts,
    passing_causes,
    releases,
    target,
)
from orchestrator.planning.upgrades.releases import Version, format_release, format_version

LONGEST_JUMP = 2
"""The maximum number of major releases in one upgrade. Ceph supports two."""


def blocking_reasons(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Report why the cluster must not change to the version that the manifest asks for."""
    cluster = facts.cluster
    wanted = target.desired_version(spec, facts)
    running = set(releases.count_daemons_by_version(cluster, "overall"))
    if wanted is None:
        return
    if cluster and running == {wanted}:
        is_new_build = _all_mons_need_new_image(facts)
        reason = _refuse_if_unhealthy(spec, facts, running, wanted) if is_new_build else None
    elif cluster and running:
        reason = _refuse_downgrade(max(running), wanted)
        # Mons are upgraded first, so the upgrade has begun once a mon runs the wanted version.
        mon_versions = releases.count_daemons_by_version(cluster, DaemonType.MON) or running
        upgrade_has_begun = wanted in mon_versions
        if reason is None and not upgrade_has_begun:
            running.discard(wanted)  # a gateway may be ahead of the mons
            reason = _refuse_new_upgrade(spec, facts, cluster, running, wanted)
    else:
        reason = _refuse_by_mon_versions(facts, wanted)
    if reason:
        yield reason


def image_refusal(facts: Facts) -> Reason | None:
    """Return why no new pod may get the image: its release cannot work with that of the mons."""
    image = target.image_version(facts)
    mons = releases.count_daemons_by_version(facts.cluster, DaemonType.MON)
    if image is None or not mons:
        return None
    return _refuse_downgrade(max(mons), image) or _refuse_too_large_jump(min(mons), image)


def _refuse_new_upgrade(
    spec: CephClusterSpec, facts: Facts, cluster: Cluster, running: set[Version], wanted: Version
) -> Reason | None:
    """Return the first reason against an upgrade that has not begun, or None."""
    reason = (
        _refuse_if_previous_unfinished(cluster, running, wanted)
        or _refuse_too_large_jump(min(running), wanted)
        or _refuse_unsupported(spec, max(running), wanted)
        or _refuse_if_unmanaged_daemons(spec, facts, max(running), wanted)
    )
    # `has_one_image` is true in Kubernetes. On hosts, upgrade_blockers.py checks the health.
    if reason is None and facts.platform.has_one_image:
        return _refuse_if_unhealthy(spec, facts, running, wanted)
    return reason


def _all_mons_need_new_image(facts: Facts) -> bool:
    """Return whether the image of every mon differs from the wanted image.

    This finds an upgrade between two builds of one version, such as 20.2.1-294 and 20.2.1-324.
    """
    # For an outdated pod, `pod_settings` has the wanted settings and the previous ones. So two
    # different image names mean that the mon's image changes.
    mons = [mon for _, mon in facts.daemons(DaemonType.MON)]
    for mon in mons:
        image_names = {str(settings.get("image", [""])[0]) for settings in mon.pod_settings}
        if len(image_names) <= 1:
            return False
    return bool(mons)


def _refuse_by_mon_versions(facts: Facts, wanted: Version) -> Reason | None:
    """Refuse an upgrade that skips too many releases, based on the oldest mon's version.

    This is the fallback if Ceph does not report its versions.
    """
    # A mon whose monmap has epoch 0 was never in quorum.
    mons = (mon for _, mon in facts.daemons(DaemonType.MON) if mon.monmap_epoch > 0)
    oldest = min(host_target.versions(mon.version for mon in mons), default=None)
    return _refuse_too_large_jump(oldest, wanted) if oldest else None


def _refuse_downgrade(newest: Version, wanted: Version) -> Reason | None:
    if wanted[0] >= newest[0]:
        return None
    # Only the release is certain: of a tag such as `v19`, the rest may be assumed.
    text = (
        f"daemons run Ceph {format_version(newest)} and spec.cephVersion.image asks for "
        f"{format_release(wanted[0])}: Ceph cannot go back to an older release; name an image of "
        f"{newest[0]} or newer"
    )
    return Reason(code="DowngradeRefused", message=text)


def _refuse_too_large_jump(oldest: Version, wanted: Version) -> Reason | None:
    if wanted[0] - oldest[0] <= LONGEST_JUMP:
        return None
    upgrade_steps = list(_advised_path(oldest[0], wanted[0]))
    path = " -> ".join(map(str, (oldest[0], *upgrade_steps)))
    text = (
        "Ceph does not support an upgrade from "
        f"{format_version(oldest)} to {format_release(wanted[0])}; first "
        f"name an image of {format_release(upgrade_steps[0])} "
        f"in spec.cephVersion.image (the path is {path})"
    )
    return Reason(code="UpgradeTooFar", message=text)


def _advised_path(release: int, wanted: int) -> Iterator[int]:
    """Yield the releases to upgrade to, one after the other."""
    while release < wanted:
        farthest = min(release + LONGEST_JUMP, wanted)
        release = release + 1 if (release, farthest) in known_versions.BAD_JUMPS else farthest
        yield release


def _refuse_unsupported(spec: CephClusterSpec, newest: Version, wanted: Version) -> Reason | None:
    """Refuse a release whose upgrade may need steps unknown to us, as it cannot be undone."""
    if wanted[0] <= max(newest[0], known_versions.NEWEST) or spec.ceph_version.allow_unsupported:
        return None
    text = (
        f"spec.cephVersion.image names Ceph {format_release(wanted[0])}, and "
        f"{format_release(known_versions.NEWEST)} is the newest that is supported; name an older "
        "one, or set spec.cephVersion.allowUnsupported"
    )
    return Reason(code="UpgradeRefused", message=text)


def _refuse_if_previous_unfinished(
    cluster: Cluster, running: Collection[Version], wanted: Version
) -> Reason | None:
    """Refuse an upgrade to another release while the upgrade to the newest one is unfinished."""
    oldest, newest = min(running), max(running)
    required = releases.major_version(cluster.required_osd_release) or oldest[0]
    if wanted[0] == newest[0]:
        return None
    if oldest[0] < newest[0]:
        why = f"some daemons still run {format_version(oldest)}"
    elif required < oldest[0] and wanted[0] - required > LONGEST_JUMP:
        why = f"require-osd-release is still {cluster.required_osd_release}"
    else:
        return None
    text = (
        f"the upgrade to {format_version(newest)} is not finished: {why}; first name an image of "
        f"{format_release(newest[0])} in spec.cephVersion.image, "
        f"then one of {format_release(wanted[0])}"
    )
    return Reason(code="UpgradeTooFar", message=text)


def _refuse_if_unmanaged_daemons(
    spec: CephClusterSpec, facts: Facts, newest: Version, wanted: Version
) -> Reason | None:
    unmanaged = sorted(_services_of_others(facts))
    if not unmanaged or wanted[0] == newest[0] or spec.skip_upgrade_checks:
        return None
    text = (
        f"the cluster has daemons that the orchestrator does not upgrade "
        f"({', '.join(unmanaged)}): they would stay at Ceph {format_version(newest)}; "
        "stop them for the time of the upgrade, or set "
        "spec.skipUpgradeChecks and upgrade them yourself after the OSDs"
    )
    return Reason(code="UpgradeRefused", message=text)


def _services_of_others(facts: Facts) -> Iterator[str]:
    """Yield the daemon types that an upgrade would not cover completely.

    For example, `ceph versions` may count three rbd-mirror daemons, while we manage only two.
    The upgrade would miss the third.
    """
    daemons = ((host, daemon) for host in facts.hosts.values() for daemon in host.daemons)
    managed_counts = Counter(
        daemon.type.traits.service for host, daemon in daemons if parts.is_managed(host, daemon)
    )
    for name in facts.cluster.versions if facts.cluster else ():
        listed = releases.count_daemons_by_version(facts.cluster, name).total()
        # In Kubernetes (`places_daemons`), a Deployment counts as one daemon, although Ceph lists
        # each of its replicas.
        are_replicas = facts.platform.places_daemons and managed_counts[name] > 0
        has_others = listed > managed_counts[name] and not are_replicas
        if has_others and name not in {"overall", *releases.ALWAYS_UPGRADED}:
            yield name


def _refuse_if_unhealthy(
    spec: CephClusterSpec, facts: Facts, running: Collection[Version], wanted: Version
) -> Reason | None:
    why = health_checks.reason_not_to_start(spec, facts.cluster) if facts.cluster else ""
    override = f"name the previous image, {health_checks.REMEDY}"
    new = "another build of it" if max(running) == wanted else format_version(wanted)
    text = (
        f"the cluster runs Ceph {format_version(max(running))} and is not upgraded to {new} "
        f"while {why}; {passing_causes.remedy_of_errors(facts, override)}"
    )
    return Reason(code="UpgradeRefused", message=text, transient=True) if why else None
