"""The `Shell` for hosts. It uses the connections that the playbook connect.yml leaves open."""

import hashlib
import shlex
import subprocess
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path

from orchestrator.ansible import private
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.model.daemons.roster import Process, Row
from orchestrator.model.names import HostName
from orchestrator.workstation import on_hosts, shells
from orchestrator.workstation.procedures import mon_playbooks

_PLAYBOOK = "connect.yml"
_FIND = (
    'PATH=/usr/local/libexec/ceph-orchestrator:$PATH; command -v "$1" > /dev/null && exec "$@"; '
    'echo "The host has no $1. Until the first run, use cephadm shell." >&2; exit 127'
)
_OF_IMAGE = ("sh", "-c", _FIND, "sh")
_AS_ROOT = ("sh", "-c", '[ "$(id -u)" = 0 ] || exec sudo -- "$@"; exec "$@"', "sh")


@dataclass
class SshShell:
    station: on_hosts.Workstation
    folder: Path
    failures: dict[HostName | None, str] = field(default_factory=dict)

    def connect(self, hosts: Collection[HostName]) -> None:
        if not hosts:
            return
        variables = Variables(
            playbook=_PLAYBOOK,
            targets=tuple(hosts),
            hosts={host: {} for host in hosts},
            extra={"ceph_targets": "ceph_targets", "connect_folder": str(self.folder)},
        )
        with self.station.interruption.noticed():
            outcome = self.station.world.ansible.apply(variables)
        if outcome.canceled:
            mon_playbooks.require_ok(self.station, outcome)
        self.failures |= {failure.host: failure.message for failure in outcome.failures}

    def on_host(self, host: HostName, words: Sequence[str], *, as_root: bool = True) -> list[str]:
        if host in self.failures:
            raise shells.NoWayError(f"{host}: {self.failures[host]}")
        name = hashlib.sha1(host.encode(), usedforsecurity=False).hexdigest()[:12]
        return _through(self.folder / name, (*_AS_ROOT, *words) if as_root else words)

    def as_admin(self, words: Sequence[str], *, terminal: bool = False) -> list[str]:
        return _through(self._admin, (*_AS_ROOT, *_OF_IMAGE, *words), terminal=terminal)

    @cached_property
    def _admin(self) -> Path:
        extra = {"connect_folder": str(self.folder), "connect_name": "last"}
        quick = mon_playbooks.run_on_last_host(self.station, _PLAYBOOK, extra)
        if quick and (quick.ok or quick.canceled):
            mon_playbooks.require_ok(self.station, quick)
        else:
            extra["connect_name"] = "mon"
            text = "the mons do not answer; `orchestrator plan` says why"
            mon_playbooks.run_after_look(self.station, _PLAYBOOK, extra, without_quorum=text)
        return self.folder / extra["connect_name"]

    def log(self, daemon: Process, *, since: int, tail: int, follow: bool) -> list[str]:
        if daemon.host is None:
            raise shells.NoWayError(f"{daemon.name} is {daemon.detail}")
        names = daemon.unit, daemon.type.about.entity(daemon.id) if isinstance(daemon, Row) else ""
        return self.on_host(daemon.host, shells.program("log", *names, since, tail, int(follow)))

    def completed(self, rows: Sequence[Row]) -> list[Row]:
        return list(rows)


@contextmanager
def opened(station: on_hosts.Workstation) -> Iterator[SshShell]:
    with private.directory() as folder:
        try:
            yield SshShell(station, folder)
        finally:
            for socket in filter(Path.is_socket, folder.iterdir()):
                subprocess.run(_ssh(socket, "-Oexit"), capture_output=True, check=False)


def _through(socket: Path, words: Sequence[str], *, terminal: bool = False) -> list[str]:
    if socket.with_suffix(".local").exists():
        return list(words)
    if not socket.is_socket():
        raise shells.NoWayError("this needs a host with the connection `ssh` or `local`")
    return [*_ssh(socket, "-qtt" if terminal else "-T"), shlex.join(words)]


def _ssh(socket: Path, flag: str) -> list[str]:
    """If the connection has ended, ssh would make a new one. The proxy prevents that."""
    return ["ssh", "-F/dev/null", "-oProxyCommand=false", "-S", str(socket), flag, "host"]
