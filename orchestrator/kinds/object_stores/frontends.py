"""Reads the ports in `rgw_frontends`, as `module_utils/daemon/endpoints.py` does on the hosts."""

import contextlib
import ipaddress
import re
from typing import NamedTuple


class Endpoint(NamedTuple):
    """A port of a gateway. An empty `address` stands for all addresses of the host."""

    port: int
    address: str
    tls: bool


def endpoints(frontends: str) -> list[Endpoint]:
    """Return the endpoints of beast or civetweb. Those with TLS come last."""
    settings = (word.partition("=") for word in frontends.replace(",", " ").split())
    listed = (
        _endpoint(name, value)
        for name, _, values in settings
        if name.removeprefix("ssl_") in {"port", "endpoint"}
        for value in values.split("+")
    )
    return sorted(filter(None, listed), key=lambda endpoint: endpoint.tls)


def _endpoint(name: str, value: str) -> Endpoint | None:
    tls = name.startswith("ssl_") or value.endswith("s")
    address, _, port = value.removesuffix("s").rpartition(":")
    if name.endswith("endpoint") and not port.isdecimal():
        address, port = value, "443" if tls else "80"
    address = address.strip("[]").lower() if address.strip("[]0.:") else ""
    with contextlib.suppress(ValueError):  # hosts report an IP in its shortest form
        address = str(ipaddress.ip_address(address))
    return Endpoint(int(port), address, tls) if re.fullmatch(r"[0-9]{1,5}", port) else None
