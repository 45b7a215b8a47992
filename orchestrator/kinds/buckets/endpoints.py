"""Chooses BUCKET_HOST and BUCKET_PORT for an ObjectBucketClaim."""

from collections.abc import Iterator

from orchestrator.kinds.object_stores.rgw import (
    addresses,
    foreign_gateways,
    gateways,
    options,
    served,
)
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Daemon, Facts, Host
from orchestrator.model.objects import Child

Endpoint = tuple[str, str]
"""A host and a port."""
_GatewaysByEndpoint = dict[Endpoint, tuple[Host, Daemon]]


def choose(store: Child[ObjectStoreSpec], present: Endpoint, facts: Facts) -> Endpoint:
    """Return the host and port that applications use to reach a bucket in `store`.

    `present` is the endpoint that applications use now. We keep that endpoint if it still
    leads to the object store.

    Outside Kubernetes, the endpoint of a new store is not known yet. Host and port are then
    empty, and the Ansible module finds a gateway later.
    """
    if all(present) and served.awaits_https(store, facts):
        return present
    # Use the ports and the advertised name that are in effect. The manifest may be ahead of them.
    store = served.store_for_clients(store, facts)
    known_endpoints = list(_endpoints(store, facts))
    present_host, present_port = present
    without_cluster_domain = (present_host.removesuffix(".cluster.local"), present_port)
    if not known_endpoints or without_cluster_domain in known_endpoints:
        return present
    advertised = store.spec.hosting.advertise_endpoint if store.spec.hosting else None
    knows_all_endpoints = (
        bool(advertised)
        # In Kubernetes, a Service leads to all gateways.
        or facts.platform.has_services
        or all(host.reachable for host in facts.hosts.values())
    )
    if present_host and present_port and not knows_all_endpoints:
        return present  # it may be a gateway on an unreachable host
    return known_endpoints[0]


def answering(store: Child[ObjectStoreSpec], present: Endpoint, facts: Facts) -> Endpoint:
    """Return `present`, unless it is no gateway that answers, or its host is in maintenance.

    Then return a better gateway on a host, if there is one.
    """
    store = served.store_for_clients(store, facts)
    endpoints = set(_endpoints(store, facts))
    on_hosts = {**_adopted_gateways(store, facts), **_our_gateways(store, facts)}
    if present in endpoints and present not in on_hosts:  # such as the advertised name
        return present
    ranks = {
        endpoint: (decommissioning.is_in_maintenance(host, facts), endpoint != present)
        for endpoint, (host, gateway) in on_hosts.items()
        if endpoint in endpoints and served.answers(gateway)
    }
    return min(ranks, key=ranks.__getitem__, default=present)


def _endpoints(store: Child[ObjectStoreSpec], facts: Facts) -> Iterator[Endpoint]:
    """Yield the endpoints that lead to the store, the preferred one first."""
    spec = store.spec
    if spec.hosting and (advertised := spec.hosting.advertise_endpoint):
        yield advertised.dns_name, str(advertised.port)
    elif spec.gateway.external_rgw_endpoints or facts.platform.has_services:
        names = [other.hostname or other.ip for other in spec.gateway.external_rgw_endpoints]
        for port in (spec.gateway.secure_port, spec.gateway.port):
            if port:
                for name in names or [options.service_dns_name(store.key)]:
                    yield name, str(port)
    else:
        yield from _on_hosts(store, facts)


def _on_hosts(store: Child[ObjectStoreSpec], facts: Facts) -> Iterator[Endpoint]:
    """Yield the endpoints of gateways on hosts: first those that another tool set up, then ours.

    Among ours, the gateways that answer come first.
    """
    yield from _adopted_gateways(store, facts)
    ours = _our_gateways(store, facts)
    yield from sorted(ours, key=lambda endpoint: not served.answers(ours[endpoint][1]))


def _adopted_gateways(store: Child[ObjectStoreSpec], facts: Facts) -> _GatewaysByEndpoint:
    by_endpoint = {}
    for adopted in foreign_gateways.find_gateways(facts):
        if adopted.zone == store.key.name:
            address = adopted.bound_address or addresses.host_address(adopted.host)
            by_endpoint[address, str(adopted.ports[0])] = adopted.host, adopted.daemon
    return by_endpoint


def _our_gateways(store: Child[ObjectStoreSpec], facts: Facts) -> _GatewaysByEndpoint:
    by_endpoint = {}
    for host, gateway in gateways.existing_gateways(store.key.name, facts):
        listener = served.listener(host, gateway, store.spec)
        by_endpoint[listener.address, str(listener.port)] = host, gateway
    return by_endpoint
