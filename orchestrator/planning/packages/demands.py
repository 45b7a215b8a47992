"""Decides which hosts need packages, at which version, and whether to install now.

A `Tag` is a Ceph version that may be incomplete, such as `(20,)` for any version of Ceph 20.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.packages import Policy
from orchestrator.model.daemons.upgrade import ORDER, Upgrade
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.objects import Objects
from orchestrator.model.stored_requests.retirements import HostGoal
from orchestrator.model.view import View
from orchestrator.planning.packages import lost_mons, needs
from orchestrator.planning.packages.lost_mons import Failover
from orchestrator.planning.upgrades import host_target, osd_release, releases
from orchestrator.planning.upgrades.host_target import Tag, matching, versions

MON_PROGRAM = DaemonType.MON.traits.program


@dataclass(frozen=True, slots=True, kw_only=True)
class Demand:
    """A request to install `programs` on one host, at a Ceph version that matches `tag`.

    - `upgrades`: whether the installation is part of a cluster upgrade
    - `install_now`: whether to install now; false until it is this host's turn in the upgrade
    - `failover`: the state of the failover of a lost mon, if this host may run a mon
    """

    host: Host
    programs: tuple[str, ...]
    tag: Tag
    upgrades: bool = False
    install_now: bool = True
    failover: Failover | None = None


def find_demands(wanted: Objects, view: View) -> Iterator[Demand]:
    """Yield what each host on which we manage packages must install."""
    hosts = _managed_hosts(view)
    if not hosts:
        return
    needed = needs.programs(wanted, view)
    requested_tag = host_target.image_tag(wanted.cluster.spec)
    cluster_tag = _cluster_version(requested_tag, view)
    installable = {host.name: needed[host.name] for host in hosts}
    failover = lost_mons.failover(wanted.cluster.spec, view, installable)
    for host in hosts:
        programs = needed[host.name]
        fresh_install = Demand(
            host=host,
            programs=programs,
            tag=cluster_tag,
            failover=failover if MON_PROGRAM in programs else None,
        )
        if fresh_install.programs and (demand := _host_demand(fresh_install, requested_tag, view)):
            yield demand


def _managed_hosts(facts: Facts) -> list[Host]:
    """Return the hosts on which we may install packages.

    Unreachable hosts and hosts in maintenance are left out. For the other hosts, the inventory
    variable `ceph_packages` decides.

    A host may have neither this variable nor Ceph. We include such a host in two cases:

    - The cluster is new.
    - We have installed packages on some host before.

    Otherwise we assume that the admins install the packages themselves. In a new cluster, a host
    with only Ceph's client counts as having no Ceph. In an existing cluster, such a host probably
    runs an application, and is left out.
    """
    hosts = facts.hosts.values()
    hosts_in_maintenance = in_maintenance(facts)
    is_new_cluster = is_new(facts)
    installs_on_empty_hosts = is_new_cluster or any(host.packages.ours for host in hosts)

    def may_install(host: Host) -> bool:
        if host_target.is_managed(host):
            return True
        if not installs_on_empty_hosts or host.package_policy is not Policy.UNSET:
            return False
        return supervisor.has_no_programs(host) or (
            is_new_cluster and supervisor.has_only_client(host)
        )

    return [
        host
        for host in hosts
        if host.reachable
        and host.name not in hosts_in_maintenance
        and host.packages.manager
        and not host.runtime.has_containers
        and may_install(host)
    ]


def in_maintenance(facts: Facts) -> set[str]:
    requests = decommissioning.host_requests(facts)
    return {request.host for request in requests if request.goal is HostGoal.MAINTENANCE}


def is_new(facts: Facts) -> bool:
    """Return whether the cluster is yet to be created: no mon answers, and no daemon exists."""
    return facts.cluster is None and not any(host.daemons for host in facts.hosts.values())


def _cluster_version(requested_tag: Tag, facts: Facts) -> Tag:
    """Return the Ceph version to install on a host that joins the cluster.

    Use the first of these that exists:

    1. The lowest version among the mons, because no daemon may be newer than the mons.
    2. The highest installed version that matches `requested_tag`.
    3. `requested_tag` itself.
    """
    mons = facts.daemons(DaemonType.MON)
    running = versions(mon.version or host.ceph_version for host, mon in mons)
    servers = (host for host in facts.hosts.values() if supervisor.can_run(host, MON_PROGRAM))
    installed = matching(requested_tag, versions(host.ceph_version for host in servers))
    return min(running, default=None) or max(installed, default=None) or requested_tag


def _host_demand(fresh_install: Demand, requested_tag: Tag, view: View) -> Demand | None:
    """Return the programs and the Ceph version to install on one host.

    Return None if the host needs nothing. `fresh_install` is the Demand for a first installation on
    this host.
    """
    host = fresh_install.host
    cluster_tag = fresh_install.tag
    upgrade = view.upgrade
    installed = releases.parse_version(host.ceph_version)
    # An interrupted installation is completed, unless the manifest now asks for another patch
    # version of that release.
    if unfinished := releases.parse_version(host.packages.unfinished):
        tag = requested_tag if _is_other_patch(requested_tag, unfinished) else unfinished
        return replace(fresh_install, tag=tag)
    has_cluster_version = installed is not None and bool(matching(cluster_tag, [installed]))
    is_suitable = has_cluster_version and not supervisor.has_only_client(host)
    if installed is None or (is_new(view) and not is_suitable):
        return fresh_install
    target = releases.parse_version(upgrade.target) if upgrade else None
    if upgrade and target and installed != target:
        install_now = is_reached_by_upgrade(host, upgrade) or _cannot_wait(fresh_install, upgrade)
        return replace(fresh_install, tag=target, upgrades=True, install_now=install_now)
    # An old daemon that runs is left to an upgrade, unless it is an OSD that no upgrade counts.
    runs_from_packages = any(
        daemon.running
        and not daemon.image
        and not osd_release.is_locked_out(host, daemon, view.cluster)
        for daemon in host.daemons
    )
    if not upgrade and installed < cluster_tag and not runs_from_packages:
        return fresh_install  # the host has missed an upgrade
    if not upgrade and view.cluster and _may_be_fixed_by_patch(host, requested_tag):
        return replace(fresh_install, tag=requested_tag)
    # The version stays. Install only if the host lacks one of the programs.
    return (
        replace(fresh_install, tag=installed)
        if needs.missing_programs(host, fresh_install.programs)
        else None
    )


def is_reached_by_upgrade(host: Host, upgrade: Upgrade) -> bool:
    """Return whether it is this host's turn to get the new packages of an upgrade.

    An upgrade handles one daemon type after another, mons first. A host gets the packages when
    the upgrade reaches any of the host's daemon types. A host without daemons gets them after
    the mons. While the upgrade is blocked, all hosts wait.

    Installing earlier is unsafe: a daemon could crash and restart with a newer version than
    the mons.
    """
    turn_after_mons = 1
    earliest_turn = min(
        (ORDER.index(daemon.type) for daemon in host.daemons), default=turn_after_mons
    )
    is_excluded = host.daemons and upgrade.is_excluded(host.name, ORDER[earliest_turn])
    return not (upgrade.blockers or is_excluded) and earliest_turn <= ORDER.index(upgrade.current)


def _cannot_wait(demand: Demand, upgrade: Upgrade) -> bool:
    """Return whether the host needs the new packages early, to get a stuck upgrade going.

    There are two cases:
    - A lost mon is replaced after all mons were upgraded. The new mon needs the new Ceph release.
    - A daemon on the host is down, and the new patch version may fix it.
    """
    if demand.failover is Failover.DUE:
        return True
    if any(not blocker.transient for blocker in upgrade.blockers):
        return False  # the upgrade is paused
    return _may_be_fixed_by_patch(demand.host, releases.parse_version(upgrade.target) or ())


def _may_be_fixed_by_patch(host: Host, wanted: Tag) -> bool:
    """Return whether a daemon on `host` is down, and installing `wanted` might fix the daemon.

    `wanted` must be another patch version of the installed Ceph release.
    """
    installed = releases.parse_version(host.ceph_version)
    has_stopped_daemon = any(not daemon.running for daemon in host.daemons)
    return has_stopped_daemon and installed is not None and _is_other_patch(wanted, installed)


def _is_other_patch(tag: Tag, version: releases.Version) -> bool:
    """Return whether `tag` asks for another version of the same major release."""
    return tag[:1] == version[:1] and not matching(tag, [version])
