"""Restarts daemons whose host has changed its runtime (packages or containers) or its image.

A directive says what an operation requires of one daemon. Such a daemon gets a directive whose
`redeploy_reason` says why it is redeployed. Each planner then restarts it by its usual rules, so no
planner has to handle containers itself. An OSD that has missed an upgrade restarts in the same way.

`daemon.config_hash` is empty if another tool set the daemon up, and we have not adopted it yet.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from orchestrator.model.daemons.containers import Runtime
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Change, OsdStep, Reason, Step
from orchestrator.model.view import Directives, View
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.proposals import Proposal
from orchestrator.planning.upgrades import osd_release, releases
from orchestrator.shared.wording import join_limited


def directives(view: View) -> Directives:
    """Return the directives for daemons that must restart with what their host has now."""
    directive_by_daemon = {}
    for host, daemon in _daemons_on_container_hosts(view):
        if why := _redeployment_reason(host, daemon, view):
            directive = replace(view.directive(host, daemon), redeploy_reason=why)
            directive_by_daemon[host.name, daemon.name] = directive
    # During an upgrade, an OSD has its turn with the others. A pod follows its Deployment.
    can_rejoin = not (view.upgrade or view.platform.has_one_image)
    for host, osd in view.daemons(DaemonType.OSD) if can_rejoin else ():
        if why := _rejoin_reason(host, osd, view):
            directive = replace(view.directive(host, osd), redeploy_reason=why)
            directive_by_daemon[host.name, osd.name] = directive
    return directive_by_daemon


def _rejoin_reason(host: Host, osd: Daemon, view: View) -> str:
    """Return why an OSD that has missed an upgrade restarts now, or "" if that would not help."""
    cluster = view.cluster
    if cluster is None:
        return ""
    if not (osd.running and osd.config_hash and osd_release.is_locked_out(host, osd, cluster)):
        return ""
    installed = releases.parse_version(host.ceph_version)
    oldest_mon = min(releases.count_daemons_by_version(cluster, DaemonType.MON), default=None)
    if not (installed and oldest_mon) or installed > oldest_mon:
        return ""  # no daemon may be newer than the mons
    if osd_release.is_too_old(host.ceph_version, cluster):
        return ""
    return "it has missed an upgrade, and is too old to join the cluster"


def waiting_daemons(facts: Facts) -> list[str]:
    """List our daemons that do not run from their host's runtime yet."""
    return [
        daemon.name
        for host, daemon in _daemons_on_container_hosts(facts)
        if _runtime_change(host, daemon)
    ]


def _daemons_on_container_hosts(facts: Facts) -> Iterator[tuple[Host, Daemon]]:
    for host in facts.hosts.values():
        if host.containers.in_use or host.containers.image:
            yield from ((host, daemon) for daemon in host.daemons if daemon.config_hash)


def _runtime_change(host: Host, daemon: Daemon) -> str:
    """Return how the daemon must restart to match its host's runtime, or "" if it matches.

    `daemon.unit` is set only for a daemon that runs in a container.
    """
    if host.containers.in_use == bool(daemon.unit):
        return ""
    if daemon.unit and host.runtime is not Runtime.PACKAGES:
        return ""  # the takeover from cephadm has not stored the host's image yet
    return "it restarts from the packages" if daemon.unit else "it restarts as a container"


def _redeployment_reason(host: Host, daemon: Daemon, view: View) -> str:
    """Return why the daemon is redeployed now, or "" if it need not or may not be.

    A running daemon is redeployed only during its upgrade, or if its Ceph version stays the same
    and Ceph has listed its OSDs.
    """
    why = _runtime_change(host, daemon)
    if not why and not view.upgrade:
        why = daemon.outdated  # why its container must be recreated although no setting changed
    version = releases.parse_version(daemon.version)
    keeps_version = version is None or version == releases.parse_version(host.ceph_version)
    is_osd_map_known = view.cluster is not None and "osds" not in view.cluster.failed_queries
    may_stop = (is_osd_map_known and keeps_version) or not daemon.running
    return why if may_stop or view.directive(host, daemon).upgrade_to else ""


def propose(inputs: Inputs) -> Proposal:
    """Report what happens to running daemons of other tools that do not match their host's runtime.

    A daemon that this plan adopts restarts in a later plan. The others are
    in no manifest, so they are not converted and get only a notice.
    """
    restarts: list[Change] = []
    unconverted = []
    for host in inputs.views.all_in_service.hosts.values():
        foreign = [daemon for daemon in host.daemons if daemon.running and not daemon.config_hash]
        for daemon in foreign:
            why = _runtime_change(host, daemon)
            if why and daemon.subject in inputs.earlier_steps.taken_over:
                restarts.append(
                    Change(
                        action=Action.RESTART, subject=daemon.subject, host=host.name, reason=why
                    )
                )
            elif why and host.runtime:
                unconverted.append(daemon.name)
    later = tuple(restarts)
    if not unconverted or not inputs.layout.admin_host:
        return Proposal(postponed=later)
    text = f"no manifest has {join_limited(unconverted)}, so ceph_runtime does not apply there"
    return Proposal(postponed=later, notices=(Reason(code="RuntimeNotFollowed", message=text),))


def mark_redeployments(steps: Sequence[Step], view: View) -> Sequence[Step]:
    """Return the steps, each with the names of its daemons that get another runtime or image."""
    if not any(directive.redeploy_reason for directive in view.directives.values()):
        return steps
    redeployed = {
        (host.name, str(daemon.name)): daemon
        for host in view.hosts.values()
        for daemon in host.daemons
        if view.directive(host, daemon).redeploy_reason
    }
    return [replace(step, redeployed=tuple(_redeployed_names(step, redeployed))) for step in steps]


def _redeployed_names(
    step: Step, redeployed: Mapping[tuple[HostName, str], Daemon]
) -> Iterator[str]:
    """Yield the step's daemons that are in `redeployed`; running OSDs only if it restarts them."""
    restarting_osds = (
        {f"osd.{osd}" for host in step.hosts for osd in host.restarts}
        if isinstance(step, OsdStep)
        else ()
    )
    for change in step.changes:
        daemon = redeployed.get((change.host, change.subject)) if change.host else None
        if daemon is None:
            continue
        is_running_osd = daemon.type is DaemonType.OSD and daemon.running
        if not is_running_osd or daemon.name in restarting_osds:
            yield str(daemon.name)
