"""Reads from the stored requests which OSDs and hosts are taken out of service.

Commands such as `orchestrator osd remove` and `host drain` store these requests in the mons'
config-key store. A `View` is the facts together with what the current run has decided.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from orchestrator.model.facts import Facts, Host, Outage
from orchestrator.model.names import HostName
from orchestrator.model.stored_requests.retirements import (
    HostGoal,
    HostRequest,
    OsdGoal,
    OsdRequest,
    Request,
)
from orchestrator.model.view import View

DESTROYED = "00000000-0000-0000-0000-000000000000"
"""The uuid that the OSD map shows for a destroyed OSD."""


def osd_requests(facts: Facts) -> tuple[OsdRequest, ...]:
    return tuple(sorted(facts.requests.osds.values(), key=lambda request: request.id))


def host_requests(facts: Facts) -> tuple[HostRequest, ...]:
    return tuple(facts.requests.hosts.values())


def host_request(facts: Facts, host: HostName) -> HostRequest | None:
    return facts.requests.hosts.get(host)


def are_requests_unknown(facts: Facts) -> bool:
    """Return whether some stored OSD or host requests could not be read.

    If so, we do not know which hosts are drained or in maintenance, or which disks were
    removed.
    """
    return are_requests_unanswered(facts) or bool(facts.requests.unreadable_keys)


def are_requests_unanswered(facts: Facts) -> bool:
    """Return whether the mons have a quorum, but did not list the stored requests."""
    return bool(facts.cluster and not facts.cluster.requests.are_known and facts.cluster.errors)


def maintenances(facts: Facts) -> tuple[HostRequest, ...]:
    return tuple(
        request for request in host_requests(facts) if request.goal is HostGoal.MAINTENANCE
    )


def is_in_maintenance(host: Host, facts: Facts) -> bool:
    return any(request.host == host.name for request in maintenances(facts))


def unexpected_outages(facts: Facts) -> Mapping[str, Outage]:
    """Return the mons that are out of quorum, by name, except those on hosts in maintenance.

    The result is empty if we cannot tell which hosts are in maintenance.
    """
    if not facts.outages or are_requests_unknown(facts):
        return {}
    in_maintenance = {
        mon
        for request in maintenances(facts)
        if request.host in facts.hosts
        for mon in request.mons
    }
    return {name: outage for name, outage in facts.outages.items() if name not in in_maintenance}


def is_drained(facts: Facts, host: HostName) -> bool:
    request = host_request(facts, host)
    return request is not None and request.goal is HostGoal.DRAIN


def unknown_hosts(names: Iterable[str], facts: Facts) -> list[str]:
    """Return the names that match no host. A drained host is known, even if `facts` omits it."""
    hosts = map(HostName, names)
    return [name for name in hosts if name not in facts.hosts and not is_drained(facts, name)]


def hosts_awaiting_disks(facts: Facts) -> set[HostName]:
    """Return the hosts on which an OSD is being replaced. They may have no daemon meanwhile."""
    return {
        request.host
        for request in osd_requests(facts)
        if request.goal is OsdGoal.REPLACE
        and not request.done
        and not is_drained(facts, request.host)
    }


def out_of_service_reason(facts: Facts, host: HostName) -> str:
    """Return why the host must not get new daemons: it is drained, or in maintenance.

    Return "" if the host is in service.
    """
    request = host_request(facts, host)
    if request is None or request.goal is HostGoal.RETURN:
        return ""
    return "the host is drained" if request.goal is HostGoal.DRAIN else "the host is in maintenance"


def with_requests(facts: Facts, added: Iterable[Request], removed: Iterable[str] = ()) -> View:
    """Return a view with changed OSD and host requests. Nothing is saved.

    - `added`: the requests to add or replace
    - `removed`: the keys of the requests to delete

    `Cluster.intents` holds the stored documents from which `facts.requests` is parsed.
    """
    documents = facts.requests.documents_after(added, removed)
    cluster = replace(facts.cluster, intents=documents) if facts.cluster else None
    return replace(View.of(facts), cluster=cluster)
