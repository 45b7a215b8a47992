"""Reads the TLS certificates of a host's gateways and proxies, without their private keys."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING

from ..host import found_addons
from ..shared import certificates
from . import found_daemons, given_files

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator


def collect(daemons: Iterable[found_daemons.Daemon]) -> dict[str, str]:
    served = {}
    for name, path in _paths(daemons):
        with suppress(OSError):
            served[name] = certificates.first_in(path.read_text("ascii", "replace"))
    return served


def _paths(daemons: Iterable[found_daemons.Daemon]) -> Iterator[tuple[str, Path]]:
    for daemon in (daemon for daemon in daemons if daemon.type == "rgw"):
        folder = found_daemons.data_dir(daemon.type, daemon.id)
        yield f"rgw.{daemon.id}", given_files.certificate_path(folder)
    for name in found_addons.names():
        files = map(Path, found_addons.stored(name).get("files", ()))
        yield from ((name, path) for path in files if path.name == "certificate.pem")
