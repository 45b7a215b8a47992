"""Asks running daemons which of their config options are set locally.

An option is set locally if its value comes from ceph.conf or the command line, for example.
Values from the mons' config database and Ceph's defaults are not local.
"""

from __future__ import annotations

import time
from typing import TYPE_CHECKING, Any

from ..ceph import admin_socket, ceph_client, owned
from ..common import layout, managed_file
from ..shared import daemon_types, redact

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping
    from pathlib import Path

SOURCES = ("cmdline", "env", "file", "override")
"""Ceph's names for the config sources that take priority over the mons' config database.

`override` means a value that was set with `ceph tell … config set`.
"""

_SECONDS = 2.0


def collect(daemons: Iterable[str]) -> dict[str, dict[str, dict[str, str]]]:
    """Return the locally set config options of each daemon, such as those from ceph.conf.

    Values from the mons' config database and Ceph's defaults are not included. A daemon that
    does not answer in time is left out.
    """
    deadline = time.monotonic() + _SECONDS
    options = {}
    for name in daemons:
        if time.monotonic() > deadline:
            break
        try:
            options[name] = parse(ask_admin_socket(name, {"prefix": "config diff"})["diff"])
        except (managed_file.HostError, KeyError, TypeError):
            continue
    return options


def parse(diff: Mapping[str, Mapping[str, Any]]) -> dict[str, dict[str, str]]:
    """Read the answer to `config diff`. A secret value is replaced by its digest."""
    options = {}
    for name, values in diff.items():
        sources = [source for source in SOURCES if source in values]
        if sources:
            options[name] = {"value": _value_or_digest(name, values["final"]), "source": sources[0]}
    return options


def set_at_runtime(daemon: str, name: str, value: str) -> None:
    """Set a Ceph option in a running daemon. The value lasts until the daemon restarts."""
    try:
        ask_admin_socket(daemon, {"prefix": "config set", "var": name, "val": [value]})
    except managed_file.HostError as error:
        problem = f"{daemon} does not accept {name} = {value} while it runs; restart it ({error})"
        raise managed_file.HostError(problem) from error


def _value_or_digest(name: str, value: object) -> str:
    text = str(value).lower() if isinstance(value, bool) else str(value)
    return owned.digest(text) if redact.is_secret(name) or redact.redact(text) != text else text


def ask_admin_socket(daemon: str, command: Mapping[str, Any]) -> Any:  # noqa: ANN401 - JSON
    """Send a command to the daemon's admin socket. Return the answer or raise HostError.

    An RGW can have several socket files: the file name contains the process id, and files of
    dead processes may remain. So we try each file until the daemon answers.
    """
    problem = "no admin socket"
    for path in admin_sockets(daemon):
        try:
            return admin_socket.send_command(str(path), command, _SECONDS / 2)
        except ceph_client.CephError as error:  # noqa: PERF203 - usually there is one
            problem = error.message
    raise managed_file.HostError(problem)


def admin_sockets(daemon: str) -> list[Path]:
    kind, __, daemon_id = daemon.partition(".")
    stem = f"ceph-{daemon_types.by_name(kind).entity(daemon_id)}"
    folder = layout.find_daemon(kind, daemon_id).socket_folder
    return [*folder.glob(f"{stem}.asok"), *folder.glob(f"{stem}.[0-9]*.[0-9]*.asok")]
