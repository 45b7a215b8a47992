"""Reads the TLS certificates of a host's gateways and proxies, without their private keys."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from ..host import found_addons
from ..shared import certificates, probes
from . import endpoints, found_daemons, secret_files

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence

    from ..host.listeners import HeldPort


def collect(daemons: Iterable[found_daemons.Daemon], ports: Sequence[HeldPort]) -> dict[str, str]:
    """Return the certificate of each gateway and proxy that we have given one.

    A process reads its certificate file only when it starts or reloads, so we connect to the
    process. If it does not answer, return the certificate in the file, which it will serve next.
    `ports` lists the host's listening ports, each with the daemon that holds it.
    """
    served = {}
    for name, path in _paths(daemons):
        with suppress(OSError):
            in_file = certificates.first_in(path.read_text("ascii", "replace"))
            served[name] = _presented_certificate(name, ports) or in_file
    return served


def _presented_certificate(name: str, ports: Sequence[HeldPort]) -> str:
    for address, port in _listeners(name, ports):
        if certificate := probes.certificate_at(address, port):
            return certificate
    return ""


def _listeners(name: str, ports: Sequence[HeldPort]) -> list[tuple[str, int]]:
    """Return the addresses and ports at which a gateway or proxy accepts TLS."""
    kind, __, daemon_id = name.partition(".")
    if kind == "rgw":
        data_dir = ""  # only NFS servers have their endpoints there
        configured = endpoints.configured_endpoints(kind, daemon_id, data_dir)
        tls_ports = {port for port, __, is_tls in configured if is_tls}
        gateway_ports = (port for port in ports if port.daemon == name and port.port in tls_ports)
        return [(port.address or "127.0.0.1", port.port) for port in gateway_ports]
    # A proxy is an "add-on", a service that is no Ceph daemon. We keep a JSON state file for each.
    # Its field `probe` is a URL at which the proxy answers.
    state_file = found_addons.read_state_file(name)
    address = urlsplit(state_file.get("probe", "")).hostname
    # A proxy's state file lists its plain HTTP port first, and then its TLS port.
    return [(address, port) for port in state_file.get("ports", [])[1:] if address]


def _paths(daemons: Iterable[found_daemons.Daemon]) -> Iterator[tuple[str, Path]]:
    """Yield the name of each gateway and proxy, with the path of its certificate file."""
    for daemon in daemons:
        if daemon.type == "rgw":
            folder = found_daemons.data_dir(daemon.type, daemon.id)
            yield f"rgw.{daemon.id}", secret_files.certificate_path(folder)
    for name in found_addons.names():
        files = map(Path, found_addons.read_state_file(name).get("files", ()))
        yield from ((name, path) for path in files if path.name == "certificate.pem")
