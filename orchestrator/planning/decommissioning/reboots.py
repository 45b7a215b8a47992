"""Plans a rolling reboot: which hosts reboot together, in which order, and when they are back.

Each host that is not done has a `RebootRequest` in the mons' config-key store. Just before the
host reboots, its boot id and its running daemons are saved there. So a command that was
interrupted can be run again, and can tell whether the host has rebooted and is fully back.

`roster.rows` has one row for each Ceph daemon, and `roster.addons` one for each add-on, such as
keepalived. A row's `set_name` names the daemons that can replace each other, such as `rgw.objects`.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from orchestrator.model.daemons import roster, survival
from orchestrator.model.derived import grouped
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.model.stored_requests.requests import RebootRequest
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning import ok_to_stop
from orchestrator.planning.decommissioning import host_requests, work
from orchestrator.planning.decommissioning.request_change import (
    NotFoundError,
    RefusedError,
    require_cluster,
)
from orchestrator.planning.decommissioning.work import DecommissionChange, InCeph
from orchestrator.planning.upgrades import releases
from orchestrator.shared.removal_arguments import RetirementOrder
from orchestrator.shared.wording import format_duration, join_limited, pluralize

_UNSETTLED_PG_STATE = re.compile("recover|peering|activating|stale|unknown")

Group = tuple[HostName, ...]
"""The hosts that reboot at the same time."""


def reboot_requests(facts: Facts) -> dict[HostName, RebootRequest]:
    return {HostName(name): request for name, request in facts.requests.reboots.items()}


def boot_marker(host: Host) -> str:
    """Return a text that identifies the host's current boot, and changes with each reboot."""
    return f"{host.boot_id} {host.boot_ticks}"


def has_begun(facts: Facts, name: HostName) -> bool:
    """Return whether the host's reboot has begun: it is unreachable, or has booted again."""
    boot_before = facts.requests.reboots.get(name, RebootRequest()).boot
    host = facts.hosts[name]
    return bool(boot_before) and (not host.reachable or boot_before != boot_marker(host))


def unreachable_before_reboot(facts: Facts, names: Iterable[HostName]) -> list[HostName]:
    """Return the hosts that are away for another cause than our reboot. They are left for later."""
    return [name for name in names if not (facts.hosts[name].reachable or has_begun(facts, name))]


def foreign_request_reason(facts: Facts, name: HostName) -> str:
    """Return a message if somebody else has drained the host or put it into maintenance, or "".

    A maintenance request that the reboot itself has stored has the flag `for_reboot`. Release 0.2
    did not write that flag, and its reboot requests have `marks_maintenance` false. For such a
    reboot, any maintenance counts as ours.
    """
    request = decommissioning.host_request(facts, name)
    if request and request.for_reboot:
        return ""
    reboot = facts.requests.reboots.get(name, RebootRequest())
    if not reboot.marks_maintenance and not decommissioning.is_drained(facts, name):
        return ""
    why = decommissioning.out_of_service_reason(facts, name)
    return f"{name}: {why}; see `orchestrator host return`" if why else ""


def choose_hosts(facts: Facts, names: Sequence[HostName], *, only_asking: bool) -> list[HostName]:
    """Return the hosts to reboot.

    If an earlier reboot is unfinished, these are its remaining hosts. Otherwise they are the
    hosts in `names`, or without names all hosts with daemons that are not drained. For a new
    reboot, `only_asking` keeps only the hosts whose operating system asks for a reboot.
    """
    require_cluster(facts)
    if unknown := [name for name in names if name not in facts.hosts]:
        raise NotFoundError(
            f"the cluster has no host {unknown[0]}; it has {join_limited([*facts.hosts])}"
        )
    if remaining := [name for name in facts.hosts if name in facts.requests.reboots]:
        _require_resumable(facts, remaining, names)
        return remaining
    in_use = (
        host.name
        for host in facts.hosts.values()
        if host.daemons or host.addons or not host.reachable
    )
    if names:
        chosen = list(dict.fromkeys(names))
    else:
        chosen = [name for name in in_use if not decommissioning.is_drained(facts, name)]
    unreachable = unreachable_before_reboot(facts, chosen)
    if unreachable and names:
        raise RefusedError(f"{unreachable[0]} is unreachable; bring it back, or name the others")
    for name in chosen:
        if name not in unreachable and (why := foreign_request_reason(facts, name)):
            raise RefusedError(why)
    # Whether an unreachable host asks for a reboot is unknown.
    return [
        name
        for name in chosen
        if not only_asking or name in unreachable or facts.hosts[name].wants_reboot
    ]


def _require_resumable(facts: Facts, remaining: list[HostName], names: Sequence[HostName]) -> None:
    """Raise RefusedError unless a command with these `names` can go on with an earlier reboot."""
    # The user may name the remaining hosts, or repeat the names of the earlier command.
    earlier_names = facts.requests.reboots[remaining[0]].names
    if names and {*names} != {*remaining} and tuple(sorted(names)) != earlier_names:
        raise RefusedError(
            f"an earlier reboot has not ended for {join_limited(remaining)}; go on with "
            "--all, or give it up with --cancel"
        )
    unreachable = unreachable_before_reboot(facts, remaining)
    if unreachable == remaining:
        raise RefusedError(
            f"an earlier reboot still waits for {join_limited(unreachable)} to be reachable; "
            "to begin a new one, give it up with --cancel"
        )
    for name in remaining:
        if name not in unreachable and (why := foreign_request_reason(facts, name)):
            raise RefusedError(why)


def reboot_groups(facts: Facts, names: Collection[HostName]) -> list[Group]:
    """Split the hosts into the groups that reboot together, in their order.

    Hosts of one CRUSH failure domain reboot together. But two hosts that have daemons of the same
    type (other than OSDs), such as two mon hosts, are put in different groups.

    Hosts whose reboot has begun come first, and then those in maintenance. The hosts of the
    active mgr and MDS come last, so that these fail over only once. Hosts that are
    unreachable for another cause are in no group.
    """
    cluster = require_cluster(facts)
    # Group by a CRUSH bucket type that the pools use as their failure domain, such as `rack`.
    domain_types = [level for level in survival.levels(cluster) if level in cluster.failure_domains]
    domain_type = domain_types[0] if domain_types else "host"
    daemon_types = _redundant_types_by_host(facts, names)
    already_rebooting = tuple(name for name in names if has_begun(facts, name))
    skipped = {*already_rebooting, *unreachable_before_reboot(facts, names)}
    others = (facts.hosts[name] for name in names if name not in skipped)
    hosts_by_domain = grouped(
        others, lambda host: survival.location(host, cluster).get(domain_type, host.name)
    )
    ordered: list[Group] = []
    for hosts in hosts_by_domain.values():
        ordered += _split_by_daemon_types([host.name for host in hosts], daemon_types)
    in_maintenance = {request.host for request in decommissioning.maintenances(facts)}
    ordered.sort(
        key=lambda group: (in_maintenance.isdisjoint(group), len(active_daemons(facts, group)))
    )
    return [already_rebooting, *ordered] if already_rebooting else ordered


def _redundant_types_by_host(facts: Facts, names: Collection[HostName]) -> dict[HostName, set[str]]:
    """Return, for each host, its types of daemons of which only one may be down at a time."""
    daemon_types: dict[HostName, set[str]] = {name: set() for name in names}
    redundant_types = {*DaemonType, "keepalived"} - {"osd"}
    for row in (*roster.rows(facts), *roster.addons(facts)):
        if row.host and row.host in daemon_types and row.type in redundant_types:
            daemon_types[row.host].add(row.type)
    return daemon_types


def _split_by_daemon_types(
    names: Iterable[HostName], daemon_types: Mapping[HostName, set[str]]
) -> list[Group]:
    """Put each host into the first group that has no daemon of its types."""
    groups: list[list[HostName]] = []
    for name in names:
        for group in groups:
            if not any(daemon_types[member] & daemon_types[name] for member in group):
                group.append(name)
                break
        else:
            groups.append([name])
    return [tuple(group) for group in groups]


def active_daemons(facts: Facts, group: Group) -> list[str]:
    return [row.name for row in roster.rows(facts) if row.host in group and row.detail == "active"]


def serving_daemons(facts: Facts, group: Group) -> list[str]:
    """Return the names of the daemons and add-ons that are in service on these hosts."""
    return [
        row.name
        for row in (*roster.rows(facts), *roster.addons(facts))
        if row.host in group and row.serves
    ]


def plan_lines(facts: Facts, order: Sequence[Group]) -> Iterator[str]:
    """Yield the text that shows the user each group, its warnings and the estimated time."""
    serving = [
        (roster.failover_set(row, facts), row.host)
        for row in roster.rows(facts)
        if row.serves and roster.is_reachable_by_clients(row, facts)
    ]
    for number, group in enumerate(order, start=1):
        names = ", ".join(group)
        if has_begun(facts, group[0]):
            yield f"{number}. {names}: has begun its reboot; wait until it is back"
            continue
        yield f"{number}. {names}: {join_limited(serving_daemons(facts, group)) or 'no daemons'}"
        served_elsewhere = {service for service, host in serving if host not in group}
        for service in sorted({service for service, _ in serving} - served_elsewhere):
            yield f"   warning: {service} runs nowhere else, and has no service meanwhile"
        for host in group:
            for name in facts.hosts[host].containers.unmanaged_names:
                yield f"   warning: {name} of cephadm stops with the host"
    last_reboot = require_cluster(facts).requests.last_reboot
    seconds = last_reboot.seconds if last_reboot else 0
    time = f"about {format_duration(seconds * len(order))}" if seconds else "not known yet"
    yield f"{pluralize(len(order), 'round')}; time by the last reboot in this cluster: {time}"


def unsettled_reasons(facts: Facts) -> Iterator[str]:
    """Yield why the next group must wait: Ceph has not recovered from the last reboot yet."""
    cluster = facts.cluster
    if not cluster or not cluster.requests.are_known or cluster.failed_queries:
        yield "Ceph does not answer"
        return
    if not cluster.mgr.available:
        yield "no mgr is active"
    for filesystem in cluster.filesystems or ():
        if len(filesystem.active) < filesystem.ranks:
            yield f"the filesystem {filesystem.name} lacks an active MDS"
    for state in ok_to_stop.pgmap(cluster).get("pgs_by_state") or ():
        if _UNSETTLED_PG_STATE.search(state["state_name"]):
            yield f"PGs are {state['state_name']}"


def version_change_reasons(host: Host) -> Iterator[str]:
    """Yield a message for each daemon that a reboot would start with another Ceph version."""
    installed = releases.parse_version(host.ceph_version)
    for daemon in host.daemons:
        if daemon.version and installed and releases.parse_version(daemon.version) != installed:
            yield (
                f"{daemon.name} runs Ceph {daemon.version}, and would come back with "
                f"{host.ceph_version}; first let `orchestrator run` upgrade in order, after "
                "`orchestrator upgrade resume` if the upgrade is paused"
            )


def not_back_reasons(facts: Facts, before: Mapping[HostName, RebootRequest]) -> Iterator[str]:
    """Yield why hosts are not back from their reboot.

    `before` has their requests as they were read earlier, because the mons may be down now.
    """
    for name, request in before.items():
        host = facts.hosts.get(name)
        if not host or not host.reachable:
            yield f"{name} is unreachable"
        elif boot_marker(host) == request.boot:
            yield f"{name} has not gone down yet"
        elif not_back := sorted({*request.daemons} - {*serving_daemons(facts, (name,))}):
            yield f"{name} is up without {join_limited(not_back)}"


def maintenance(facts: Facts, group: Group, *, force: bool) -> Iterator[DecommissionChange]:
    """Yield the changes that put these hosts into maintenance.

    Ceph's `ok-to-stop` checks run later, when the request is stored, unless `force` is set.
    """
    for name in group:
        # `force=True` only skips the checks while the request is built. The stored request gets
        # the user's `force`.
        (request,) = host_requests.maintenance(facts, name, force=True, for_reboot=True).to_store
        in_ceph = work.store_task(replace(request, force=force))
        yield _host_change(Action.SET, name, "maintenance", in_ceph)


def hand_over(facts: Facts, group: Group) -> Iterator[DecommissionChange]:
    """Yield the change that makes the active daemons of these hosts fail over to standbys."""
    key = StoredRequests.hosts.key(group[0])
    # A RetirementOrder is an item of the option `orders` of the module `ceph_retirement`. For this
    # action, `users` lists daemons.
    task = RetirementOrder(key=key, action="hand_over", users=serving_daemons(facts, group))
    yield _host_change(Action.RELEASE, group[0], "standbys take over", {"orders": task})


def return_to_service(facts: Facts, group: Collection[HostName]) -> Iterator[DecommissionChange]:
    """Yield the changes that end the maintenance of these hosts, unless somebody else began it."""
    for name in group:
        if foreign_request_reason(facts, name):
            continue
        task = RetirementOrder(key=StoredRequests.hosts.key(name), action="return")
        yield _host_change(Action.RELEASE, name, "it returns to service", {"orders": task})


def _host_change(action: Action, host: HostName, why: str, in_ceph: InCeph) -> DecommissionChange:
    return DecommissionChange(action, Subject(Noun.HOST, host), host, why, in_ceph)
