"""The fields of the status that only CephObjectStores have: how clients reach the store."""

from collections.abc import Mapping
from typing import Any

from orchestrator.kinds.object_stores.rgw import options, served
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.daemons import key_generations
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child
from orchestrator.shared.ips import bracket_ipv6


def status_fields(child: Child[ObjectStoreSpec], facts: Facts) -> Mapping[str, Any]:
    """Return the status fields that are specific to a CephObjectStore.

    They are the endpoints that answer, plus `replicas` and `selector` for the scale subresource.
    """
    # The store with the ports on which its Service answers now, or None if none answers.
    served_store = served.store_in_pods(child, facts)
    http_urls, https_urls = endpoints(served_store) if served_store else ([], [])
    urls = {"endpoint": http_urls, "secureEndpoint": https_urls}
    return {
        "info": {name: listed[0] for name, listed in urls.items() if listed},
        "endpoints": {"insecure": http_urls, "secure": https_urls},
        "replicas": served.ready_pods(child, facts),
        "selector": "" if is_external(child.spec) else _selector(child),
        # The field `cephx`, with the generation of the gateways' keys.
        **({} if is_external(child.spec) else key_generations.daemon_status(facts, "rgw")),
    }


def endpoints(child: Child[ObjectStoreSpec]) -> tuple[list[str], list[str]]:
    """Return two lists: the store's HTTP URLs and its HTTPS URLs.

    An `advertiseEndpoint` comes first in its list. For an external store, the addresses come from
    `externalRgwEndpoints`.
    """
    gateway = child.spec.gateway
    external_addresses = [
        endpoint.hostname or endpoint.ip for endpoint in gateway.external_rgw_endpoints
    ]
    names = [bracket_ipv6(address) for address in external_addresses] or [
        options.service_dns_name(child.key)
    ]
    http_urls = [f"http://{name}:{gateway.port}" for name in names if gateway.port]
    https_urls = [f"https://{name}:{gateway.secure_port}" for name in names if gateway.secure_port]
    advertised = child.spec.hosting.advertise_endpoint if child.spec.hosting else None
    if advertised and advertised.use_tls:
        return http_urls, [f"https://{advertised.dns_name}:{advertised.port}", *https_urls]
    if advertised:
        return [f"http://{advertised.dns_name}:{advertised.port}", *http_urls], https_urls
    return http_urls, https_urls


def is_external(spec: ObjectStoreSpec) -> bool:
    """Return whether the gateways run outside this cluster. If so, we only report their URLs."""
    return bool(spec.gateway.external_rgw_endpoints)


def _selector(child: Child[ObjectStoreSpec]) -> str:
    store = child.key.name
    labels = {
        "app": "rook-ceph-rgw",
        "ceph_daemon_id": store,
        "rgw": store,
        "rook_cluster": child.key.namespace,
        "rook_object_store": store,
    }
    return ",".join(f"{name}={value}" for name, value in labels.items())
