"""Decides which hosts need packages, at which version, and whether it is their turn."""

from collections.abc import Iterator
from dataclasses import dataclass

from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.objects import Objects
from orchestrator.model.packages import Policy
from orchestrator.model.upgrade import ORDER
from orchestrator.planning.packages import needs
from orchestrator.planning.upgrades import host_target, releases
from orchestrator.planning.upgrades.host_target import Tag, matching, versions


@dataclass(frozen=True, slots=True, kw_only=True)
class Demand:
    """A host that needs these programs at a version that matches `tag`.

    A demand that `upgrades` is part of the cluster's upgrade. It is `due` once it has its turn.
    """

    host: Host
    programs: tuple[str, ...]
    tag: Tag
    upgrades: bool = False
    due: bool = True


def of(wanted: Objects, facts: Facts) -> Iterator[Demand]:
    hosts = _managed_hosts(facts)
    if not hosts:
        return
    needed = needs.programs(wanted, facts)
    usual = _cluster_version(host_target.tag(wanted.cluster.spec), facts)
    for host in hosts:
        if needed[host.name] and (demand := _of_host(host, needed[host.name], usual, facts)):
            yield demand


def _managed_hosts(facts: Facts) -> list[Host]:
    """The hosts on which we install.

    Hosts without Ceph are among them, unless people install this cluster's packages.
    There, a host without Ceph may be meant to stay out of the cluster.
    """
    hosts = facts.hosts.values()
    fills_empty = _is_new(facts) or any(host.packages.ours for host in hosts)
    return [
        host
        for host in hosts
        if host.reachable
        and host.packages.manager
        and (
            host_target.is_managed(host)
            or (fills_empty and host.package_policy is Policy.UNSET and not host.binaries)
        )
    ]


def _is_new(facts: Facts) -> bool:
    return facts.cluster is None and not any(host.daemons for host in facts.hosts.values())


def _cluster_version(asked: Tag, facts: Facts) -> Tag:
    """The version for a host that joins. No daemon may be newer than the mons."""
    mons = facts.daemons(DaemonType.MON)
    running = versions(mon.version or host.ceph_version for host, mon in mons)
    servers = (host for host in facts.hosts.values() if "ceph-mon" in host.binaries)
    installed = matching(asked, versions(host.ceph_version for host in servers))
    return min(running, default=None) or max(installed, default=None) or asked


def _of_host(host: Host, programs: tuple[str, ...], usual: Tag, facts: Facts) -> Demand | None:
    installed, upgrade = releases.version(host.ceph_version), facts.upgrade
    if unfinished := releases.version(host.packages.unfinished):
        return Demand(host=host, programs=programs, tag=unfinished)
    if installed is None or (not matching(usual, [installed]) and _is_new(facts)):
        return Demand(host=host, programs=programs, tag=usual)
    if upgrade and (target := releases.version(upgrade.target)) and installed != target:
        # Not earlier, because a daemon that crashes would come back newer than the mons.
        first = min((ORDER.index(one.type) for one in host.daemons), default=1)
        due = not upgrade.obstacles and first <= ORDER.index(upgrade.current)
        return Demand(host=host, programs=programs, tag=target, upgrades=True, due=due)
    if not upgrade and installed < usual and not any(one.running for one in host.daemons):
        return Demand(host=host, programs=programs, tag=usual)  # it has missed an upgrade
    if needs.lacking(host, programs):
        return Demand(host=host, programs=programs, tag=installed)
    return None
