"""Decides which daemons may be upgraded now, and which must keep their version.

An upgrade has no plan steps of its own. This module only gives each daemon a `Directive`:
`upgrade_to` lets it upgrade, and `is_pinned` pins it to its version. The planner of each daemon
type then restarts those that may upgrade, with its usual checks: mons must keep their quorum, and
OSDs must pass `ceph osd ok-to-stop`.

A `Part` is the progress of one daemon type: `waiting` names our outdated daemons, `unseen` counts
outdated ones that only Ceph reports, `left` covers both, and `absent` counts daemons that need no
upgrade but that Ceph does not list as running.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from types import MappingProxyType

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.daemons.upgrade import CORE, ORDER, Part, Pause, Upgrade, UpgradeBlocker
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Facts, Host
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.upgrades import (
    former_pods,
    multisite,
    parts,
    releases,
    target,
    upgrade_blockers,
)
from orchestrator.planning.upgrades.releases import Version

_CODES_IGNORED_FOR_REPAIRS = frozenset({"OutsideRestartHours", "RolloutLimited"})


def mark_daemons_for_upgrade(
    spec: CephClusterSpec,
    facts: Facts,
    annotations: Mapping[str, str] = MappingProxyType({}),
    lenient_zones: Collection[str] = (),
    skipped_daemons: Collection[str] = (),
) -> View:
    """Return a view of the facts with the pending upgrade, if any, and each daemon's directive.

    `lenient_zones` are the zones whose manifests accept the signatures of older gateways.
    The upgrade moves on to the next type without the `skipped_daemons`.
    """
    view = View.of(facts)
    cluster = facts.cluster
    wanted = target.desired_version(spec, facts)
    if wanted is None and facts.platform.has_one_image:  # in Kubernetes
        return _with_directives(view, _pin_for_unknown_image)
    if wanted is None:
        return view
    if cluster is None:
        daemons = (daemon for host in facts.hosts.values() for daemon in host.daemons)
        is_upgrading = any(parts.is_outdated(daemon, wanted) for daemon in daemons)
        return _with_directives(
            view,
            lambda host, daemon: _pin_without_quorum(host, daemon, wanted),
            wanted if is_upgrading else None,
        )
    # `ORDER` lists the daemon types in the order in which they are upgraded.
    progress = [parts.upgrade_progress(kind, facts, cluster, wanted) for kind in ORDER]
    if not any(_has_outdated_daemons(part, facts, wanted) for part in progress):
        return view
    # Without the checks, the upgrade does not wait for absent daemons, but it still counts them.
    awaited = [replace(part, absent=0) if spec.skip_upgrade_checks else part for part in progress]
    unfinished = [part for part in awaited if part.left or part.absent]
    not_skipped = (
        part
        for part in unfinished
        if part.unseen or part.absent or set(part.waiting) - set(skipped_daemons)
    )
    current = next(not_skipped, unfinished[0])
    gateway_blockers = multisite.blockers(spec, cluster, wanted, lenient_zones)
    upgrade = Upgrade(
        sources=tuple(map(releases.format_version, sorted(set(_versions(facts)) - {wanted}))),
        target=releases.format_version(wanted),
        parts=tuple(part for part in progress if part.total),
        current=current.type,
        blockers=(
            *upgrade_blockers.pause_blockers(annotations, cluster, current.type),
            *upgrade_blockers.tag_blockers(spec, facts, wanted),
            *upgrade_blockers.safety_blockers(
                spec, facts, cluster, current, begun=bool(progress[0].upgraded)
            ),
            *(
                ()
                if spec.skip_upgrade_checks
                else former_pods.blockers(facts, wanted, current.type)
            ),
            *(gateway_blockers if current.type is DaemonType.RGW else ()),
        ),
        pauses_ahead=tuple(
            Pause(before=before, remedy=remedy)
            for before, remedy in upgrade_blockers.pauses(annotations, cluster)
            if not upgrade_blockers.is_reached(before, current.type)
        ),
        osd_release=_osd_release(cluster, wanted),
        excluded_hosts=tuple(name for name in facts.hosts if view.terms.outside_limit(name)),
    )
    if terms_blocker := upgrade_blockers.terms_blocker(view, upgrade, current):
        # The upgrade waits for an approval, for the restart hours or for a wider limit. Until
        # then, transient blockers do not matter.
        upgrade = replace(upgrade, blockers=(terms_blocker, *_lasting_blockers(upgrade.blockers)))
    view = _with_directives(
        view, lambda host, daemon: _directive(host, daemon, upgrade, wanted), wanted
    )
    return replace(view, upgrade=upgrade)


def _lasting_blockers(blockers: Iterable[UpgradeBlocker]) -> Iterator[UpgradeBlocker]:
    return (blocker for blocker in blockers if not blocker.transient)


def core_daemons_differ_from_image(facts: Facts) -> bool:
    """Return whether any mon, mgr or OSD runs a Ceph version that differs from the image's."""
    image = target.image_version(facts)
    running = {
        version
        for kind in CORE
        for version in releases.count_daemons_by_version(facts.cluster, kind)
    }
    return image is not None and bool(running - {image})


def has_version_of_image(daemon: Daemon, facts: Facts) -> bool:
    """Return whether a new pod would keep the daemon's version, as after its early repair."""
    image = target.image_version(facts)
    return image is not None and releases.parse_version(daemon.version) == image


def mons_have_version_of_image(facts: Facts) -> bool:
    running = releases.count_daemons_by_version(facts.cluster, DaemonType.MON)
    return set(running) == {target.image_version(facts)}


def _has_outdated_daemons(part: Part, facts: Facts, wanted: Version) -> bool:
    """Return whether daemons of this type still need the upgrade.

    The result is True if we found an outdated daemon on a host.

    Sometimes only Ceph reports an outdated daemon. This is often harmless: with an image tag
    such as `v20`, pods may run different patch releases. So Ceph's report counts only in
    these cases:
    - Ceph reports an older major version.
    - A host is unreachable.
    - One of our daemons on a bare host did not report its version.
    """
    has_older_release = any(
        version[0] < wanted[0]
        for version in releases.count_daemons_by_version(facts.cluster, part.type)
    )
    has_unreachable = not all(host.reachable for host in facts.hosts.values())
    daemons_without_version = parts.without_version(part.type, facts)
    is_report_relevant = has_older_release or has_unreachable or daemons_without_version
    return bool(part.waiting or (part.unseen and is_report_relevant))


def _with_directives(
    view: View, decide: Callable[[Host, Daemon], Directive], new_version: Version | None = None
) -> View:
    """Return the view with each daemon's directive. `new_version` is the target of an upgrade."""
    directives = {}
    for host in view.hosts.values():
        for daemon in host.daemons:
            directive = decide(host, daemon)
            is_free = not (directive.is_pinned or directive.upgrade_to)
            if new_version and is_free and _start_may_upgrade(host, daemon, new_version):
                directive = Directive(version_at_start=releases.format_version(new_version))
            directives[host.name, daemon.name] = directive
    return view.with_directives(directives)


def _start_may_upgrade(host: Host, daemon: Daemon, wanted: Version) -> bool:
    """Return whether the host has the new version, and the daemon is not known to run it.

    On a host, a daemon that is stopped or hangs cannot tell its version.
    """
    is_installed = releases.parse_version(host.ceph_version) == wanted
    return is_installed and releases.parse_version(daemon.version) != wanted


def _pin_for_unknown_image(_host: Host, daemon: Daemon) -> Directive:
    """Forbid the restart of an MDS or gateway while the image's Ceph version is unknown.

    These daemons are reconciled separately from the cluster. Without this rule, they could
    be upgraded too early, while the new image is still being pulled.
    """
    return Directive(is_pinned=bool(daemon.version) and daemon.type not in CORE)


def _pin_without_quorum(host: Host, daemon: Daemon, wanted: Version) -> Directive:
    """Forbid the restart of a working daemon if the restart would upgrade it.

    This rule applies while Ceph does not answer, because the safe order of upgrades is then
    unknown. A broken daemon may still restart, so that it can be repaired.
    """
    # `daemon.drifted` lists our configuration files that are missing or were changed.
    has_process = daemon.running_seconds >= 0
    works = has_process and daemon.keyring and not daemon.drifted
    restart_would_upgrade = (
        parts.is_outdated(daemon, wanted) and releases.parse_version(host.ceph_version) == wanted
    )
    return Directive(is_pinned=works and restart_would_upgrade)


def _directive(host: Host, daemon: Daemon, upgrade: Upgrade, wanted: Version) -> Directive:
    """Decide whether a daemon is upgraded now, is pinned, or is not affected by the upgrade.

    `host.ceph_version` is the version that a restart would give it.
    """
    is_managed = parts.is_managed(host, daemon)
    if is_managed and _would_get_third_version(host, daemon, wanted):
        return Directive(is_pinned=not supervisor.awaits_process(host, daemon))
    if not is_managed or not parts.is_outdated(daemon, wanted):
        return Directive()
    if releases.parse_version(host.ceph_version) != wanted or daemon.has_do_not_reconcile_label:
        return Directive()  # a restart would not give it the new version
    is_down = supervisor.awaits_process(host, daemon)
    if is_down and _needs_full_repair(daemon):
        return Directive()  # its repair cannot wait
    # Bad cluster health does not block the upgrade of a daemon that is already down, because the
    # new version may fix that daemon.
    # Nor does its repair wait for the admin's hours or limit.
    blockers = upgrade.blockers
    if is_down:
        blockers = tuple(
            why for why in _lasting_blockers(blockers) if why.code not in _CODES_IGNORED_FOR_REPAIRS
        )
    is_blocked = blockers or (upgrade.is_excluded(host.name, daemon.type) and not is_down)
    if daemon.type is upgrade.current and not is_blocked:
        return Directive(upgrade_to=upgrade.target)
    return Directive(is_pinned=True)


def _would_get_third_version(host: Host, daemon: Daemon, wanted: Version) -> bool:
    """Return whether a restart gives neither its version nor the target, as after an OS update."""
    running = releases.parse_version(daemon.version)
    installed = releases.parse_version(host.ceph_version)
    return running is not None and installed not in {None, running, wanted}


def _needs_full_repair(daemon: Daemon) -> bool:
    """Return whether a daemon that is down may not come back by a repair that keeps its version."""
    if daemon.scaled_down:
        return False
    return not daemon.keyring or not set(daemon.drifted) <= set(daemon.restorable)


def _versions(facts: Facts) -> Iterator[Version]:
    for kind in ORDER:
        yield from releases.count_daemons_by_version(facts.cluster, kind)
        managed = (daemon for host, daemon in facts.daemons(kind) if parts.is_managed(host, daemon))
        yield from filter(None, (releases.parse_version(daemon.version) for daemon in managed))


def _osd_release(cluster: Cluster, wanted: Version) -> str:
    """Return the release that `require-osd-release` gets at the end, or "" if it stays."""
    name = releases.NAMES.get(wanted[0], "")
    # The names of Ceph's releases are in alphabetical order, so the greater name is the newer one.
    return name if name > cluster.required_osd_release else ""
