"""The URLs of gateways on hosts."""

from orchestrator.kinds.daemon_sets import ports
from orchestrator.kinds.object_stores.rgw import options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model import addon_requests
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

    The store's annotations give the address and its HTTP and HTTPS ports. Only the haproxy on the
    host that now has the address counts. The URL has the port with which that haproxy last started
    (from `hashed_settings`, its stored settings), or the annotation's HTTP port if that is unknown.
    """
    address = addon_requests.address(store.annotations)
    proxy_name = f"haproxy.rgw.{store.key.name}"
    hosts_with_address = (
        host for host in facts.hosts.values() if addon_requests.has_virtual_ip(host, address)
    )
    for host in hosts_with_address:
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


def url(scheme: str, address: str, port: int) -> str:
    return f"{scheme}://{bracket_ipv6(address)}:{port}"
