"""Refuses a version of Ceph to which the cluster cannot change.

A refusal stops the whole plan, because every daemon that starts might get the refused version.
"""

from collections.abc import Collection, Iterator

from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.upgrades import health_checks, releases, target
from orchestrator.planning.upgrades.releases import Version, dotted, title

LONGEST_JUMP = 2
"""Ceph supports upgrades from the two previous releases."""

UPGRADED = frozenset({"overall", *map(str, DaemonType)})
"""The sections of `ceph versions` whose daemons the orchestrator upgrades."""


def refused(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Reports why the cluster must not change to the version that the manifest asks for."""
    cluster, wanted = facts.cluster, target.wanted(spec, facts)
    running = set(releases.reported(cluster, "overall"))
    if wanted is None or running == {wanted}:
        return
    if cluster and running:
        found = _downgrade(max(running), wanted)
        begun = wanted in (releases.reported(cluster, DaemonType.MON) or running)
        if found is None and not begun:
            running.discard(wanted)  # a gateway may be ahead of the mons
            found = (
                _jump(min(running), wanted)
                or _unfinished(cluster, running, wanted)
                or _left_behind(spec, cluster, max(running), wanted)
                or (_unhealthy(spec, cluster, running, wanted) if facts.in_kubernetes else None)
            )
    else:
        found = _without_answer(facts, wanted)
    if found:
        yield found


def _without_answer(facts: Facts, wanted: Version) -> Reason | None:
    """Judges by the mons themselves, if Ceph does not answer."""
    mons = (mon for _, mon in facts.daemons(DaemonType.MON) if mon.monmap_epoch > 0)
    oldest = min(filter(None, (releases.version(mon.version) for mon in mons)), default=None)
    return _jump(oldest, wanted) if oldest else None


def _downgrade(newest: Version, wanted: Version) -> Reason | None:
    if wanted[0] >= newest[0]:
        return None
    text = (
        f"the cluster runs Ceph {dotted(newest)} and the image of spec.cephVersion holds "
        f"{dotted(wanted)}: Ceph cannot go back to an older release; name an image of "
        f"{newest[0]} or newer"
    )
    return Reason(code="DowngradeRefused", message=text)


def _jump(oldest: Version, wanted: Version) -> Reason | None:
    stops = range(oldest[0] + LONGEST_JUMP, wanted[0], LONGEST_JUMP)
    if not stops:
        return None
    path = " -> ".join(map(str, (oldest[0], *stops, wanted[0])))
    text = (
        f"Ceph does not support an upgrade from {dotted(oldest)} to {title(wanted[0])}; first "
        f"name an image of {title(stops[0])} in spec.cephVersion.image (the path is {path})"
    )
    return Reason(code="UpgradeTooFar", message=text)


def _unfinished(cluster: Cluster, running: Collection[Version], wanted: Version) -> Reason | None:
    oldest, newest = min(running), max(running)
    required = releases.number(cluster.required_osd_release) or oldest[0]
    if wanted[0] == newest[0]:
        return None
    if oldest[0] < newest[0]:
        why = f"some daemons still run {dotted(oldest)}"
    elif wanted[0] - required > LONGEST_JUMP:
        why = f"require-osd-release is still {cluster.required_osd_release}"
    else:
        return None
    text = (
        f"the upgrade to {dotted(newest)} is not finished: {why}; first name an image of "
        f"{title(newest[0])} in spec.cephVersion.image, then one of {title(wanted[0])}"
    )
    return Reason(code="UpgradeTooFar", message=text)


def _left_behind(
    spec: CephClusterSpec, cluster: Cluster, newest: Version, wanted: Version
) -> Reason | None:
    left = sorted(kind for kind, some in cluster.versions.items() if some and kind not in UPGRADED)
    if not left or wanted[0] == newest[0] or spec.skip_upgrade_checks:
        return None
    text = (
        f"the cluster has daemons that the orchestrator does not upgrade ({', '.join(left)}): they "
        f"would stay at Ceph {dotted(newest)}; stop them for the time of the upgrade, or set "
        "spec.skipUpgradeChecks and upgrade them yourself after the OSDs"
    )
    return Reason(code="UpgradeRefused", message=text)


def _unhealthy(
    spec: CephClusterSpec, cluster: Cluster, running: Collection[Version], wanted: Version
) -> Reason | None:
    why = health_checks.against_start(spec, cluster)
    text = (
        f"the cluster runs Ceph {dotted(max(running))} and is not upgraded to {dotted(wanted)} "
        f"while {why}; name the previous image, {health_checks.REMEDY}"
    )
    return Reason(code="UpgradeRefused", message=text, transient=True) if why else None
