"""Decides in which order hosts reboot, when the next may go, and when one is back.

The mons store a request for each host that is not done. It gets the host's boot and daemons just
before the reboot, so that a later call can tell how far the host is.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from orchestrator.model.daemons import roster, survival
from orchestrator.model.derived import grouped
from orchestrator.model.disks import retirement
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.model.stored_requests.requests import RebootRequest
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning import stop_consent
from orchestrator.planning.retirement import host_requests, work
from orchestrator.planning.retirement.proposal import NotFoundError, RefusedError, require_cluster
from orchestrator.planning.retirement.work import InCeph, RetirementChange
from orchestrator.planning.upgrades import releases
from orchestrator.shared.removal_arguments import RetirementOrder
from orchestrator.shared.wording import format_duration, join_limited, pluralize

_UNSETTLED = re.compile("recover|peering|activating|stale|unknown")

Group = tuple[HostName, ...]


def requests(facts: Facts) -> dict[HostName, RebootRequest]:
    return {HostName(name): request for name, request in facts.requests.reboots.items()}


def boot_of(host: Host) -> str:
    return f"{host.boot_id} {host.boot_ticks}"


def has_begun(facts: Facts, name: HostName) -> bool:
    """Return whether the host has gone down for its request."""
    boot, host = facts.requests.reboots.get(name, RebootRequest()).boot, facts.hosts[name]
    return bool(boot) and (not host.reachable or boot != boot_of(host))


def foreign_request(facts: Facts, name: HostName) -> str:
    """Say if somebody else has drained the host, or put it into maintenance."""
    request = retirement.host_request(facts, name)
    is_ours = request and request.for_reboot
    own = facts.requests.reboots.get(name, RebootRequest())
    is_unmarked = not own.marks_maintenance and not retirement.is_drained(facts, name)
    why = "" if is_ours or is_unmarked else retirement.host_refusal(facts, name)
    return why and f"{name}: {why}; see `orchestrator host return`"


def choose(facts: Facts, names: Sequence[HostName], *, only_asking: bool) -> list[HostName]:
    """Return what an earlier call has left, or else the named hosts, or else all with daemons."""
    require_cluster(facts)
    for name in (name for name in names if name not in facts.hosts):
        raise NotFoundError(
            f"the cluster has no host {name}; it has {join_limited([*facts.hosts])}"
        )
    if left := [name for name in facts.hosts if name in facts.requests.reboots]:
        earlier_names = facts.requests.reboots[left[0]].names
        if names and {*names} != {*left} and tuple(sorted(names)) != earlier_names:
            raise RefusedError(
                f"an earlier reboot has not ended for {join_limited(left)}; go on with --all, or "
                "give it up with --cancel"
            )
        for why in filter(None, (foreign_request(facts, name) for name in left)):
            raise RefusedError(why)
        return left
    used = (x.name for x in facts.hosts.values() if x.daemons or x.addons or not x.reachable)
    chosen = [*dict.fromkeys(names)] or [x for x in used if not retirement.is_drained(facts, x)]
    for host in (facts.hosts[name] for name in chosen):
        if not host.reachable:
            raise RefusedError(f"{host.name} is unreachable; bring it back, or name the others")
        if why := foreign_request(facts, host.name):
            raise RefusedError(why)
    return [name for name in chosen if facts.hosts[name].wants_reboot or not only_asking]


def groups(facts: Facts, names: Collection[HostName]) -> list[Group]:
    """Split the hosts into the groups that reboot together, in their order.

    Hosts of one failure domain go together, unless they have daemons of the same kind.

    The active mgr and MDS come last, so that they move only once.
    """
    cluster, rows = require_cluster(facts), roster.rows(facts)
    level = next((x for x in survival.levels(cluster) if x in cluster.failure_domains), "host")
    kinds: dict[HostName, set[str]] = {name: set() for name in names}
    for row in (*rows, *roster.addons(facts)):
        if row.host and row.host in kinds and row.type in {*DaemonType, "keepalived"} - {"osd"}:
            kinds[row.host].add(row.type)
    begun = tuple(name for name in names if has_begun(facts, name))
    others = (facts.hosts[name] for name in names if name not in begun)
    found: list[Group] = []
    for hosts in grouped(
        others, lambda x: survival.location(x, cluster).get(level, x.name)
    ).values():
        parts: list[list[HostName]] = [[] for _ in hosts]
        for host in hosts:
            free = (part for part in parts if not any(kinds[x] & kinds[host.name] for x in part))
            next(free).append(host.name)
        found += map(tuple, filter(None, parts))
    away = {request.host for request in retirement.maintenances(facts)}
    found.sort(key=lambda group: (away.isdisjoint(group), len(active_daemons(facts, group))))
    return [begun, *found] if begun else found


def active_daemons(facts: Facts, group: Group) -> list[str]:
    return [row.name for row in roster.rows(facts) if row.host in group and row.detail == "active"]


def serving(facts: Facts, group: Group) -> list[str]:
    return [
        x.name for x in (*roster.rows(facts), *roster.addons(facts)) if x.host in group and x.serves
    ]


def lines(facts: Facts, order: Sequence[Group]) -> Iterator[str]:
    rows = [row for row in roster.rows(facts) if row.serves]
    for number, group in enumerate(order, start=1):
        names = ", ".join(group)
        if has_begun(facts, group[0]):
            yield f"{number}. {names}: has begun its reboot; wait until it is back"
            continue
        yield f"{number}. {names}: {join_limited(serving(facts, group)) or 'no daemons'}"
        staying = {row.set_name for row in rows if row.host not in group}
        for service in sorted({row.set_name for row in rows} - staying):
            yield f"   warning: {service} runs nowhere else, and has no service meanwhile"
        for name in (x for host in group for x in facts.hosts[host].containers.unmanaged):
            yield f"   warning: {name} of cephadm stops with the host"
    seconds = last.seconds if (last := require_cluster(facts).requests.last_reboot) else 0
    time = f"about {format_duration(seconds * len(order))}" if seconds else "not known yet"
    yield f"{pluralize(len(order), 'round')}; time by the last reboot in this cluster: {time}"


def unsettled_reasons(facts: Facts) -> Iterator[str]:
    """Say what has not settled since the last reboot or failover."""
    if not (cluster := facts.cluster) or not cluster.requests.are_known or cluster.unanswered:
        yield "Ceph does not answer"
        return
    if not cluster.mgr.available:
        yield "no mgr is active"
    for one in cluster.filesystems or ():
        if len(one.active) < one.ranks:
            yield f"the filesystem {one.name} lacks an active MDS"
    for state in stop_consent.pgmap(cluster).get("pgs_by_state") or ():
        if _UNSETTLED.search(state["state_name"]):
            yield f"PGs are {state['state_name']}"


def other_versions(host: Host) -> Iterator[str]:
    installed = releases.parse_version(host.ceph_version)
    for daemon in host.daemons:
        if daemon.version and installed and releases.parse_version(daemon.version) != installed:
            yield (
                f"{daemon.name} runs Ceph {daemon.version}, and would come back with "
                f"{host.ceph_version}; use --cancel, and let `orchestrator run` upgrade in order"
            )


def missing(facts: Facts, before: Mapping[HostName, RebootRequest]) -> Iterator[str]:
    """Say why hosts are not back. `before` has their requests, as the mons may not answer."""
    for name, request in before.items():
        if not (host := facts.hosts.get(name)) or not host.reachable:
            yield f"{name} is unreachable"
        elif boot_of(host) == request.boot:
            yield f"{name} has not gone down yet"
        elif gone := sorted({*request.daemons} - {*serving(facts, (name,))}):
            yield f"{name} is up without {join_limited(gone)}"


def maintenance(facts: Facts, group: Group, *, force: bool) -> Iterator[RetirementChange]:
    """Yield the changes that put these hosts into maintenance.

    Storing the request asks Ceph whether the daemons may stop.
    """
    for name in group:
        (request,) = host_requests.maintenance(facts, name, force=True, for_reboot=True).stored
        order = work.store_order(replace(request, force=force))
        yield _work(Action.SET, name, "maintenance", order)


def hand_over(facts: Facts, group: Group) -> Iterator[RetirementChange]:
    key = StoredRequests.hosts.key(group[0])
    order = RetirementOrder(key=key, action="hand_over", users=serving(facts, group))
    yield _work(Action.RELEASE, group[0], "standbys take over", {"orders": order})


def return_to_service(facts: Facts, group: Collection[HostName]) -> Iterator[RetirementChange]:
    for name in (name for name in group if not foreign_request(facts, name)):
        order = RetirementOrder(key=StoredRequests.hosts.key(name), action="return")
        yield _work(Action.RELEASE, name, "it returns to service", {"orders": order})


def _work(action: Action, host: HostName, why: str, order: InCeph) -> RetirementChange:
    return RetirementChange(action, Subject(Noun.HOST, host), host, why, order)
