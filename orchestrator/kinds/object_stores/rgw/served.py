"""Says where an object store answers now. All addresses that we give to clients come from here.

The manifest cannot tell that, because an edit of its ports may be waiting, or have failed.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import NamedTuple

from orchestrator.kinds import pod_daemons
from orchestrator.kinds.daemon_sets import ports
from orchestrator.kinds.object_stores.rgw import addresses, frontends, gateways, options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import pod_gateway_id
from orchestrator.model.objects import Child

Store = Child[ObjectStoreSpec]


class Listener(NamedTuple):
    """Where a gateway on a host accepts requests."""

    scheme: str
    address: str
    port: int

    @property
    def url(self) -> str:
        return addresses.url(*self)


def store_for_clients(store: Store, facts: Facts) -> Store:
    """Return the store with the ports, certificate and advertised name that are in effect.

    In Kubernetes, if the Service does not answer, the store is returned as the manifest has it.
    Those values never reach a client, because users and OBCs wait until the store answers.
    """
    if facts.platform.has_services:  # in Kubernetes
        return store_in_pods(store, facts) or store
    return store if advertised_on_hosts(store, facts) else _without_advertised_endpoint(store)


def awaits_https(store: Store, facts: Facts) -> bool:
    """Return whether the manifest asks for HTTPS, but clients could get only an HTTP address now.

    In Kubernetes that is so while `securePort` or the advertised name moves. No published address
    may change then, because a client must not fall back to HTTP.
    """
    if not (facts.platform.has_services and _prefers_https(store.spec)):
        return False
    return not _prefers_https(store_for_clients(store, facts).spec)


def _prefers_https(spec: ObjectStoreSpec) -> bool:
    advertised = spec.hosting.advertise_endpoint if spec.hosting else None
    return bool(advertised.use_tls if advertised else spec.gateway.secure_port)


def store_in_pods(store: Store, facts: Facts) -> Store | None:
    """Return the store as its Service serves it, or None if no port of the Service answers."""
    if store.spec.gateway.external_rgw_endpoints:
        return store  # others run these gateways, so only the manifest knows their addresses
    gateway = _deployment(store, facts)
    if gateway is None or not gateway.served_ports:
        # If the manifest sets `rgw_frontends`, clients may use a Service that the user created.
        has_own_frontends = options.custom_frontends(store.spec)
        return store if gateway and gateway.serves and has_own_frontends else None
    served_fields: dict[str, object] = {
        "port": gateway.served_ports.get("http", 0),
        "secure_port": gateway.served_ports.get("https", 0),
    }
    if gateway.served_secret or store.spec.gateway.secure_port:
        served_fields["ssl_certificate_ref"] = gateway.served_secret
    if not _is_advertised_endpoint_served(store.spec, gateway.served_ports, gateway):
        store = _without_advertised_endpoint(store)
    served_section = store.spec.gateway.model_copy(update=served_fields)
    return replace(store, spec=store.spec.model_copy(update={"gateway": served_section}))


def ready_pods(store: Store, facts: Facts) -> int:
    gateway = _deployment(store, facts)
    return gateway.ready_pods if gateway else 0


def _deployment(store: Store, facts: Facts) -> Daemon | None:
    """Return the facts about the store's RGW Deployment, or None if it does not exist."""
    placed = pod_daemons.existing_daemons(DaemonType.RGW, facts).get(pod_gateway_id(store.key.name))
    return placed[1] if placed else None  # `placed` is a (host, daemon) pair


def answers(gateway: Daemon) -> bool:
    """Return whether a gateway on a host runs, and has passed the probe of its ports."""
    return gateway.running and not (gateway.not_serving or gateway.stuck)


def listens(host: Host, gateway: Daemon) -> bool:
    """Return whether a gateway on a host has opened a port, and has not failed to start.

    `host.held_ports` has the ports on which programs listen, or which daemons take at their start.
    """
    has_port = any(port.daemon == gateway.name and port.listens for port in host.held_ports)
    return has_port and not gateway.stuck


def listener(host: Host, gateway: Daemon, spec: ObjectStoreSpec) -> Listener:
    """Return where a gateway on a host listens. HTTP is preferred to HTTPS."""
    tls_ports = _tls_ports(host, gateway)
    port = ports.served_port(host, gateway, options.http_port(spec), ignored=tls_ports)
    scheme = "http"
    if tls_ports and not port:
        scheme = "https"
        port = min(tls_ports)
    bound_addresses = (
        held_port.address
        for held_port in host.held_ports
        if (held_port.daemon, held_port.port) == (gateway.name, port)
    )
    return Listener(scheme, next(bound_addresses, "") or addresses.host_address(host), port)


def started_ports(gateway: Daemon) -> dict[int, str]:
    """Return the ports of the gateway's last successful start, each with its scheme, if known."""
    settings = gateway.hashed_settings
    if endpoints := frontends.endpoints(str(settings.get(options.FRONTENDS, ""))):
        return {each.port: "https" if each.tls else "http" for each in endpoints if each.port}
    fields = {"port": "http", "securePort": "https"}
    schemes = {ports.stored_port(settings, field): scheme for field, scheme in fields.items()}
    return {port: scheme for port, scheme in schemes.items() if port}


def _tls_ports(host: Host, gateway: Daemon) -> set[int]:
    """Return the gateway's HTTPS ports, in ceph.conf and at its last successful start."""
    section = host.conf.sections.get(DaemonType.RGW.traits.entity(gateway.id), {})
    endpoints = frontends.endpoints(section.get(options.FRONTENDS, ""))
    # `hashed_settings` has the settings of the gateway's last successful start.
    last_started = ports.stored_port(gateway.hashed_settings, "securePort")
    in_conf = (endpoint.port for endpoint in endpoints if endpoint.tls)
    return {port for port in (last_started, *in_conf) if port}  # 0 means that it is unknown


def advertised_on_hosts(store: Store, facts: Facts) -> str:
    """Return the URL in `advertiseEndpoint`, or "" if the gateways cannot serve it yet.

    That is the case if gateways exist, but none has the port and DNS name that the URL relies on.
    """
    existing = list(gateways.existing_gateways(store.key.name, facts))
    # A gateway that has failed to start with an edit has its ports only in ceph.conf.
    serving = [pair for pair in existing if answers(pair[1]) or listens(*pair)]
    checks = [
        _is_advertised_endpoint_served(store.spec, ports_on_host(host, gateway, store), gateway)
        for host, gateway in serving or existing
    ]
    return addresses.advertised_url(store.spec) if any(checks) or not checks else ""


def ports_on_host(host: Host, gateway: Daemon, store: Store) -> dict[str, int]:
    """Return the gateway's present ports as `http` and `https`; 0 or missing if it has none."""
    scheme, _, port = listener(host, gateway, store.spec)
    return {"https": min(_tls_ports(host, gateway), default=0), scheme: port}


def ending_https_ports(store: Store, existing: Iterable[tuple[Host, Daemon]]) -> set[int]:
    """Return the HTTPS ports of our gateways, if the manifest no longer asks for HTTPS."""
    has_https = store.spec.gateway.secure_port and options.certificate_secret_name(store.spec)
    if has_https or options.custom_frontends(store.spec):
        return set()
    started = (
        gateway.served_ports.get("https")
        or ports.stored_port(gateway.hashed_settings, "securePort")
        for _, gateway in existing
    )
    return {port for port in started if port}


def _is_advertised_endpoint_served(
    spec: ObjectStoreSpec, served_ports: Mapping[str, int], gateway: Daemon
) -> bool:
    """Return False if `advertiseEndpoint` relies on a port or a name that the gateway lacks.

    The endpoint itself is the user's, such as an Ingress, so we cannot probe it.
    """
    endpoint = spec.hosting.advertise_endpoint if spec.hosting else None
    if not endpoint:
        return True
    scheme = "https" if endpoint.use_tls else "http"
    wanted_port = spec.gateway.secure_port if endpoint.use_tls else options.http_port(spec)
    lacks_port = endpoint.port == wanted_port and served_ports.get(scheme) != wanted_port
    if "rgw_dns_name" in options.given_options(spec):
        return not lacks_port  # the user has chosen the names, and no rollout will add this one
    # If `rgw_dns_name` is set, a gateway treats any other host name as the name of a bucket.
    dns_names = str(gateway.hashed_settings.get("rgw_dns_name", endpoint.dns_name)).split(",")
    return not lacks_port and endpoint.dns_name in dns_names


def _without_advertised_endpoint(store: Store) -> Store:
    if not store.spec.hosting:
        return store
    hosting = store.spec.hosting.model_copy(update={"advertise_endpoint": None})
    return replace(store, spec=store.spec.model_copy(update={"hosting": hosting}))
