"""Finds what blocks the upgrade of the next daemon: a pause, bad health, or a lost daemon."""

from collections.abc import Iterator, Mapping

from orchestrator.model import descriptions, terms
from orchestrator.model.daemons.upgrade import (
    CORE,
    ORDER,
    PAUSE_ANNOTATION,
    Part,
    Upgrade,
    UpgradeBlocker,
)
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.upgrades import (
    health_checks,
    host_target,
    mds_ranks,
    parts,
    passing_causes,
    releases,
)
from orchestrator.shared import wording


def pauses(annotations: Mapping[str, str], cluster: Cluster | None) -> Iterator[tuple[str, str]]:
    """Yield for each pause the daemon type before which the upgrade stops, and how to resume.

    A pause comes from the annotation `ceph-orchestrator/pause-upgrade`, or from
    `orchestrator upgrade pause`. A plain pause has the type "", and stops the whole upgrade.
    """
    if (value := annotations.get(PAUSE_ANNOTATION, "false")) != "false":
        before = value if value in ORDER else ""
        yield before, f"remove the annotation {PAUSE_ANNOTATION}"
    if cluster and (pause := cluster.requests.upgrade_pause):
        yield pause.before, "run `orchestrator upgrade resume`"


def is_reached(before: str, current: DaemonType) -> bool:
    """Return whether a pause applies in the turn of `current`. One before a later type does not."""
    return before not in ORDER[ORDER.index(current) + 1 :]


def pause_blockers(
    annotations: Mapping[str, str], cluster: Cluster, kind: DaemonType
) -> Iterator[UpgradeBlocker]:
    """Yield a blocker for each pause that stops the upgrade of this daemon type."""
    for before, remedy in pauses(annotations, cluster):
        if is_reached(before, kind):
            text = f"the upgrade is paused before the next {kind}; to go on, {remedy}"
            yield UpgradeBlocker(code="UpgradePaused", message=text, transient=False)


def tag_blockers(
    spec: CephClusterSpec, facts: Facts, wanted: releases.Version
) -> Iterator[UpgradeBlocker]:
    """Yield a blocker if the manifest no longer names the version of the unfinished upgrade."""
    tag = host_target.asked_version(spec, facts)
    if facts.platform.has_one_image or host_target.matching(tag, [wanted]):
        return
    version = releases.format_version(wanted)
    text = (
        f"the upgrade to Ceph {version} is not finished, but spec.cephVersion.image names "
        f"{releases.format_version(tag)}; name {version} again"
    )
    if tag[0] < wanted[0]:
        text += ", because Ceph cannot go back to an older release"
        yield UpgradeBlocker(code="DowngradeRefused", message=text, transient=False)
    else:
        text += ", or install the other version on all hosts"
        yield UpgradeBlocker(code="UpgradeRefused", message=text, transient=False)


def terms_blocker(view: View, upgrade: Upgrade, part: Part) -> UpgradeBlocker | None:
    """Return why the admin's terms let no daemon of the current type upgrade now.

    The terms say which changes need approval, and where and when daemons may restart.
    """
    waiting = set(part.waiting)
    hosts = {host.name for host, daemon in view.daemons(part.type) if daemon.name in waiting}
    are_all_hosts_excluded = bool(hosts) and all(
        upgrade.is_excluded(host, part.type) for host in hosts
    )
    why = (
        view.terms.conflicts.get(descriptions.CLUSTER)
        or view.terms.lacks_approval(terms.upgrade_signature(upgrade.target))
        or (view.terms.outside_limit(None) if are_all_hosts_excluded else None)
        or (view.terms.outside_hours() if waiting else None)
    )
    if why is None:
        return None
    text = f"the upgrade of the next {part.type} to Ceph {upgrade.target} waits while {why.message}"
    return UpgradeBlocker(code=why.code, message=text, transient=False)


def safety_blockers(
    spec: CephClusterSpec, facts: Facts, cluster: Cluster, part: Part, *, begun: bool
) -> Iterator[UpgradeBlocker]:
    """Yield the reasons why it is not safe to restart the next daemon for the upgrade.

    `part` is the progress of the daemon type that is upgraded now. `begun` is true if at least
    one mon already has the new version. `part.absent` counts the upgraded daemons that have not
    rejoined the cluster yet.

    `requests.are_known` says whether we could read the users' requests, such as a pause, from the
    mons.
    """
    if not cluster.requests.are_known or not cluster.versions:
        text = "Ceph did not tell which versions run, or whether the upgrade is paused"
        yield UpgradeBlocker(code="UpgradeWaits", message=text)
        return
    if not begun and (why := health_checks.reason_not_to_start(spec, cluster)):
        advice = passing_causes.remedy_of_errors(facts, health_checks.REMEDY)
        text = f"the cluster is not upgraded while {why}; {advice}"
        yield UpgradeBlocker(code="UpgradeRefused", message=text)
    # The operator changes no daemon of a resource during HEALTH_ERR, whatever the manifest accepts.
    can_skip = part.type in CORE or not facts.platform.has_api_server
    remedy = health_checks.REMEDY if can_skip else health_checks.REMEDY_WITHOUT_SKIPPING
    for check in health_checks.checks_blocking_restart(spec, cluster, part.type):
        text = f"the upgrade waits while Ceph reports {check}; {remedy}"
        if cause := passing_causes.health_check_cause(check, facts):
            text = f"the upgrade waits while {cause}, and Ceph reports {check}"
        yield UpgradeBlocker(code="UpgradeUnhealthy", message=text)
    yield from mds_ranks.health_blockers(spec, cluster, part)
    if part.absent:
        daemons = wording.pluralize(part.absent, f"{part.type} daemon")
        text = f"the upgrade waits until Ceph lists {daemons} again, with the new version"
        yield UpgradeBlocker(code="UpgradeWaits", message=text)


def awaits_maintenance(spec: CephClusterSpec, view: View, part: Part) -> bool:
    """Return whether the upgrade cannot go on without a daemon that is stopped for a maintenance.

    `safety_blockers` cannot tell, because the daemons are suspended only after it has run.
    """
    cluster = view.cluster
    if cluster is None:
        return False
    stopped = passing_causes.stopped_for_maintenance(part.type, view) - parts.dead_osds(cluster)
    if stopped and part.absent and not spec.skip_upgrade_checks:
        return True
    checks = health_checks.checks_blocking_restart(spec, cluster, part.type)
    return any(passing_causes.check_awaits_maintenance(check, view, cluster) for check in checks)
