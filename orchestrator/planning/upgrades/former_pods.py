"""Adds to the report of an upgrade the Deployments whose former pods still run the old Ceph.

The planners count a Deployment as upgraded once it has the new image, because nothing is left to
change. They must not wait for its pods: one that cannot be scheduled would stall the upgrade. So
the result is only for `upgrade status`, and must never be carried out.
"""

from dataclasses import replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.upgrade import ORDER, Part, Upgrade
from orchestrator.model.facts import Daemon, Facts
from orchestrator.model.plan import Reason
from orchestrator.planning.upgrades import parts, releases, target


def add_to(planned: Upgrade | None, facts: Facts) -> tuple[Upgrade | None, tuple[Reason, ...]]:
    """Return the upgrade in which these Deployments are left, and the cause for each of them."""
    cluster, wanted = facts.cluster, target.image_version(facts)
    if cluster is None or wanted is None:
        return planned, ()
    unfinished: list[Daemon] = []
    sources: set[releases.Version] = set()
    # The other types have one pod, which stops before the next one starts.
    for kind in (kind for kind in ORDER if kind.traits.service):
        others = set(releases.count_daemons_by_version(cluster, kind)) - {wanted}
        # Ceph's count alone proves nothing: it lists stopped daemons for a while, and foreign ones.
        rolling = [
            daemon
            for host, daemon in facts.daemons(kind)
            if supervisor.has_running_pod(host, daemon)
            and daemon.not_serving
            and releases.parse_version(daemon.version) == wanted
        ]
        if others and rolling:
            unfinished += rolling
            sources |= others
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
        Reason(
            code="UpgradeWaits",
            subject=daemon.subject,
            message=f"the upgrade to Ceph {upgrade.target} waits for the new pods of "
            f"{daemon.name}: {daemon.not_serving}",
            transient=True,
        )
        for daemon in unfinished
    )
    reopened = tuple(_reopen(part, unfinished) for part in upgrade.parts)
    return replace(upgrade, parts=reopened), tuple(reasons)


def _reopen(part: Part, unfinished: list[Daemon]) -> Part:
    names = [daemon.name for daemon in unfinished if daemon.type is part.type]
    return replace(part, upgraded=part.upgraded - len(names), waiting=(*part.waiting, *names))
