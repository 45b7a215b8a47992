"""The URLs of gateways on hosts."""

from orchestrator.kinds.object_stores import options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.facts import Host


def advertised(spec: ObjectStoreSpec) -> str:
    """Return the URL in `advertiseEndpoint`. Empty if the store has none."""
    told = spec.hosting and spec.hosting.advertise_endpoint
    return f"http{'s' if told.use_tls else ''}://{told.dns_name}:{told.port}" if told else ""


def of_gateway(host: Host, spec: ObjectStoreSpec) -> str:
    return url("http", of_host(host), options.http_port(spec))


def of_host(host: Host) -> str:
    return host.address or host.reached_at or str(host.name)


def url(scheme: str, address: str, port: int) -> str:
    return f"{scheme}://[{address}]:{port}" if ":" in address else f"{scheme}://{address}:{port}"
