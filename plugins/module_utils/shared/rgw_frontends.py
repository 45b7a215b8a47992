"""Builds and parses the option `rgw_frontends`, which says where a gateway listens."""

from __future__ import annotations

import contextlib
import ipaddress
import re
from typing import NamedTuple

OPTION = "rgw_frontends"


class Endpoint(NamedTuple):
    """A TCP port. An empty `address` stands for all addresses of the host."""

    port: int
    address: str = ""
    tls: bool = False

    def overlaps(self, port: int, address: str) -> bool:
        either_has_all_addresses = not address or not self.address
        return port == self.port and (address == self.address or either_has_all_addresses)


def build(port: int | None, tls_port: int | None, certificate: str, key: str, tls: str) -> str:
    """Return the value of `rgw_frontends` for the frontend beast.

    `certificate` and `key` are paths. `key` is empty if the certificate's file has the key too.
    `tls` has further TLS settings, which are appended as they are.

    Any change of this text restarts the gateways of existing clusters.
    """
    parts = ["beast"] if port is None else ["beast", f"port={port}"]
    if tls_port:
        parts += [f"ssl_port={tls_port}", f"ssl_certificate={certificate}"]
        parts += [f"ssl_private_key={key}", tls] if key else [tls]
    return " ".join(parts).strip()


def parse(frontends: str) -> list[Endpoint]:
    """Return the endpoints in a value of `rgw_frontends`, for beast or civetweb."""
    endpoints = []
    for name, values in settings(frontends):
        if name.removeprefix("ssl_") not in ("port", "endpoint"):
            continue
        for value in values.split("+"):  # civetweb writes `80+443s`, where `s` means TLS
            tls = name.startswith("ssl_") or value.endswith("s")
            address, __, port = value.removesuffix("s").rpartition(":")
            if name.endswith("endpoint") and not port.isdecimal():
                address = value
                port = "443" if tls else "80"
            if re.fullmatch(r"[0-9]{1,5}", port):
                endpoints.append(Endpoint(int(port), plain_address(address), tls))
    return endpoints


def settings(frontends: str) -> list[tuple[str, str]]:
    """Split the value into (name, value) pairs. A word without `=`, such as `beast`, gets ""."""
    parts = (word.partition("=") for word in frontends.replace(",", " ").split())
    return [(name, value) for name, __, value in parts]


def plain_address(address: str) -> str:
    """Return an IP in its shortest form, or "" for `0.0.0.0` and `::`, which mean all addresses."""
    bare = address.strip("[]").lower()
    with contextlib.suppress(ValueError):  # civetweb takes host names too
        bare = str(ipaddress.ip_address(bare))
    return bare if bare.strip("0.:") else ""
