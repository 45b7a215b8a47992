"""Orders the ports in `rgw_frontends`."""

from orchestrator.shared import rgw_frontends


def endpoints(frontends: str) -> list[rgw_frontends.Endpoint]:
    """Return the endpoints of beast or civetweb. Those with TLS come last."""
    return sorted(rgw_frontends.parse(frontends), key=lambda endpoint: endpoint.tls)
