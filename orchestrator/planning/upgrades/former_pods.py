"""Finds the Deployments whose former pods still run the old Ceph.

The planners count a Deployment as upgraded once it has the new image, because nothing is left to
change. But the next daemons wait for its pods, and `upgrade status` shows it as left.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.upgrade import ORDER, Part, Upgrade, UpgradeBlocker
from orchestrator.model.facts import Daemon, DaemonType, Facts
from orchestrator.model.plan import Reason
from orchestrator.planning.upgrades import parts, releases, target
from orchestrator.planning.upgrades.releases import Version


def blockers(facts: Facts, wanted: Version, current: DaemonType) -> Iterator[UpgradeBlocker]:
    """Yield a blocker for each such Deployment whose turn has come."""
    for daemon in _unfinished(facts, wanted):
        if ORDER.index(daemon.type) <= ORDER.index(current):
            yield _blocker(daemon, wanted)


def _blocker(daemon: Daemon, wanted: Version) -> UpgradeBlocker:
    text = (
        f"the upgrade to Ceph {releases.format_version(wanted)} waits for the new pods of "
        f"{daemon.name}: {daemon.not_serving}"
    )
    return UpgradeBlocker(code="UpgradeWaits", message=text)


def _unfinished(facts: Facts, wanted: Version) -> Iterator[Daemon]:
    # The other types have one pod, which stops before the next one starts.
    for kind in (kind for kind in ORDER if kind.traits.service):
        # Ceph's count alone proves nothing: it lists stopped daemons for a while, and foreign ones.
        if _other_versions(facts, kind, wanted):
            yield from (
                daemon
                for host, daemon in facts.daemons(kind)
                if supervisor.has_running_pod(host, daemon)
                and daemon.former_pods
                and releases.parse_version(daemon.version) == wanted
            )


def _other_versions(facts: Facts, kind: DaemonType, wanted: Version) -> set[Version]:
    return set(releases.count_daemons_by_version(facts.cluster, kind)) - {wanted}


def add_to(planned: Upgrade | None, facts: Facts) -> tuple[Upgrade | None, tuple[Reason, ...]]:
    """Return the upgrade in which these Deployments are left, and the causes that it lacks.

    The result is only for `upgrade status`, and must never be carried out.
    """
    cluster, wanted = facts.cluster, target.image_version(facts)
    if cluster is None or wanted is None:
        return planned, ()
    unfinished = list(_unfinished(facts, wanted))
    sources = {old for daemon in unfinished for old in _other_versions(facts, daemon.type, wanted)}
    if not unfinished:
        return planned, ()
    progress = (parts.upgrade_progress(kind, facts, cluster, wanted) for kind in ORDER)
    upgrade = planned or Upgrade(
        sources=tuple(map(releases.format_version, sorted(sources))),
        target=releases.format_version(wanted),
        parts=tuple(part for part in progress if part.total),
        current=unfinished[0].type,
    )
    reasons = (
        Reason(code=why.code, subject=daemon.subject, message=why.message, transient=True)
        for daemon in unfinished
        if (why := _blocker(daemon, wanted)) not in upgrade.blockers
    )
    reopened = tuple(_reopen(part, unfinished) for part in upgrade.parts)
    return replace(upgrade, parts=reopened), tuple(reasons)


def _reopen(part: Part, unfinished: list[Daemon]) -> Part:
    names = [daemon.name for daemon in unfinished if daemon.type is part.type]
    return replace(part, upgraded=part.upgraded - len(names), waiting=(*part.waiting, *names))
