"""Reads from its configuration where a gateway or an NFS server is meant to listen."""

from __future__ import annotations

import re
from pathlib import Path
from typing import NamedTuple

from ..cluster import cluster
from ..common import daemon_types, managed_file
from ..conf import ceph_conf
from ..host import listeners

TYPES = ("rgw", "nfs")
FRONTENDS = "rgw_frontends"


class Endpoint(NamedTuple):
    """A TCP port. An empty `address` stands for all addresses of the host."""

    port: int
    address: str = ""
    tls: bool = False

    def overlaps(self, port: int, address: str) -> bool:
        return port == self.port and (address == self.address or not (address and self.address))


def configured(kind: str, daemon_id: str, data_dir: str) -> list[Endpoint]:
    """Return the endpoints that the daemon's files on this host give it at its next start."""
    if kind == "nfs":
        text = managed_file.read(f"{data_dir}/ganesha.conf")
        return [Endpoint(int(port)) for port in re.findall(r"NFS_Port = (\d{1,5});", text)]
    if kind != "rgw":
        return []
    sections = ceph_conf.parse(managed_file.read(cluster.CONF))
    options = sections.get(daemon_types.by_name(kind).entity(daemon_id), {})
    return of_frontends(options.get(FRONTENDS, ""))


def of_frontends(frontends: str) -> list[Endpoint]:
    """Return the endpoints in a value of `rgw_frontends`, for beast or civetweb."""
    endpoints = []
    for name, values in _settings(frontends):
        for value in values.split("+") if name.removeprefix("ssl_") in ("port", "endpoint") else ():
            tls = name.startswith("ssl_") or value.endswith("s")
            address, __, port = value.removesuffix("s").rpartition(":")
            if name.endswith("endpoint") and not port.isdecimal():
                address, port = value, "443" if tls else "80"
            if re.fullmatch(r"[0-9]{1,5}", port):
                endpoints.append(Endpoint(int(port), listeners.plain_address(address), tls))
    return endpoints


def missing_files(frontends: str) -> list[str]:
    """Return the certificates and keys that `rgw_frontends` names, and that this host lacks."""
    return [
        path
        for name, path in _settings(frontends)
        if name in ("ssl_certificate", "ssl_private_key")
        # Other values are in the mons' store, or have variables that only the gateway knows.
        and path.startswith("/")
        and "$" not in path
        and not Path(path).exists()
    ]


def _settings(frontends: str) -> list[tuple[str, str]]:
    return [word.partition("=")[::2] for word in frontends.replace(",", " ").split()]
