"""The URLs of gateways on hosts."""

from ipaddress import ip_address

from orchestrator.kinds.daemon_sets import ports
from orchestrator.kinds.object_stores.rgw import options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model import addon_requests
from orchestrator.model.daemons import roster
from orchestrator.model.facts import Facts, Host
from orchestrator.model.objects import Child
from orchestrator.shared.ips import bracket_ipv6


def advertised_url(spec: ObjectStoreSpec) -> str:
    """Return the URL in `advertiseEndpoint`. Empty if the store has none."""
    endpoint = spec.hosting.advertise_endpoint if spec.hosting else None
    if not endpoint:
        return ""
    scheme = "https" if endpoint.use_tls else "http"
    return f"{scheme}://{endpoint.dns_name}:{endpoint.port}"


def virtual_url(store: Child[ObjectStoreSpec], facts: Facts) -> str:
    """Return the URL of the store's virtual IP address, if haproxy answers there. Otherwise "".

    The address is the installed one, because an edit of it may wait. Only the haproxy on the
    host that now has the address counts. The URL has the port with which that haproxy last started
    (from `hashed_settings`, its stored settings), or the annotation's HTTP port if that is unknown.
    """
    service, requested = f"rgw.{store.key.name}", addon_requests.address(store.annotations)
    proxy_name = f"haproxy.{service}"
    for host, address in roster.virtual_ip_holders(service, requested, facts):
        for addon in host.addons:
            if addon.name == proxy_name and addon.running and not addon.not_serving:
                wanted_port = addon_requests.ports(store.annotations)[0]
                return url("http", address, ports.stored_port(addon.hashed_settings) or wanted_port)
    return ""


def gateway_url(host: Host, spec: ObjectStoreSpec) -> str:
    return url("http", host_address(host), options.http_port(spec))


def host_address(host: Host) -> str:
    """Return the inventory's address, else the IP at which Ansible reached it, else its name."""
    return host.address or host.reached_at or str(host.name)


def is_loopback(address: str) -> bool:
    """Return whether only the host itself can reach a daemon that listens at this address."""
    try:
        return ip_address(address.removeprefix("::ffff:")).is_loopback
    except ValueError:
        return False


def url(scheme: str, address: str, port: int) -> str:
    return f"{scheme}://{bracket_ipv6(address)}:{port}"
