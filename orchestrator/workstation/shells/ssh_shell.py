"""Builds ssh command lines that run programs on hosts: the `Shell` for bare hosts.

They reuse the connections that the playbook connect.yml leaves open.
"""

from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cached_property

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.model.daemons.roster import Process, Row
from orchestrator.model.names import HostName
from orchestrator.workstation import on_hosts, shells
from orchestrator.workstation.procedures import mon_playbooks
from orchestrator.workstation.shells import connections
from orchestrator.workstation.shells.connections import PLAYBOOK, Connections

_RUN_FROM_CEPH_PATH = (
    'PATH=/usr/local/libexec/ceph-orchestrator:$PATH; command -v "$1" > /dev/null && exec "$@"; '
    'echo "The host has no $1. Until the first run, use cephadm shell." >&2; exit 127'
)
_WITH_CEPH_PROGRAMS = ("sh", "-c", _RUN_FROM_CEPH_PATH, "sh")


@dataclass
class SshShell:
    """Returns command lines, and leaves it to the caller to run them. `argv` is a remote command.

    `failures` has the error for each host to which `connect` could not connect.
    """

    workstation: on_hosts.Workstation
    connections: Connections
    failures: dict[HostName | None, str] = field(default_factory=dict)

    def connect(self, hosts: Collection[HostName]) -> None:
        if not hosts:
            return
        variables = Variables(
            playbook=PLAYBOOK,
            targets=tuple(hosts),
            hosts={host: {} for host in hosts},
            # The playbook runs on the group that this variable names. That group has `targets`.
            extra={"ceph_targets": "ceph_targets", **self.connections.variables},
        )
        with self.workstation.interruption.catch_signals():
            outcome = self.workstation.dependencies.ansible.apply(variables)
        if outcome.canceled:
            mon_playbooks.require_ok(self.workstation, outcome)  # raises FailedError
        self.failures |= {failure.host: failure.message for failure in outcome.failures}

    def on_host(self, host: HostName, argv: Sequence[str], *, as_root: bool = True) -> list[str]:
        if host in self.failures:
            raise shells.UnreachableError(f"{host}: {self.failures[host]}")
        return self.connections.command(connections.name_of(host), argv, as_root=as_root)

    def as_admin(self, argv: Sequence[str], *, terminal: bool = False) -> list[str]:
        return self.connections.command(
            self._admin_connection, (*_WITH_CEPH_PROGRAMS, *argv), terminal=terminal
        )

    @cached_property
    def _admin_connection(self) -> str:
        """Connect to the host of a mon in quorum, and return the name of that connection.

        First try the mon host that answered last, which needs no facts (connection `last`). If that
        fails, gather facts to find a mon in quorum (connection `mon`).
        """
        extra_variables = {**self.connections.variables, "connect_name": "last"}
        first_attempt = mon_playbooks.run_on_last_host(self.workstation, PLAYBOOK, extra_variables)
        if first_attempt and (first_attempt.ok or first_attempt.canceled):
            mon_playbooks.require_ok(self.workstation, first_attempt)
        else:
            extra_variables["connect_name"] = "mon"
            text = "the mons do not answer; `orchestrator plan` says why"
            mon_playbooks.gather_and_run(
                self.workstation, PLAYBOOK, extra_variables, without_quorum=text
            )
        return extra_variables["connect_name"]

    def log(self, daemon: Process, *, since: int, tail: int, follow: bool) -> list[str]:
        """Return a command that prints a daemon's log with our script `programs/log.py`.

        `since` is in seconds, or 0 for no limit. `tail` is a number of lines, or -1 for no limit.
        A `Row` is a Ceph daemon, for which the script also gets the name in Ceph, such as `osd.3`.
        """
        if daemon.host is None:
            raise shells.UnreachableError(f"{daemon.name} is {daemon.detail}")
        entity = daemon.type.traits.entity(daemon.id) if isinstance(daemon, Row) else ""
        return self.on_host(
            daemon.host, shells.program("log", daemon.unit, entity, since, tail, int(follow))
        )

    def add_details(self, rows: Sequence[Row]) -> list[Row]:
        """Return the daemon rows unchanged. Only the Shell for pods has details to add."""
        return list(rows)


@contextmanager
def opened(workstation: on_hosts.Workstation) -> Iterator[SshShell]:
    with connections.opened() as opened_connections:
        yield SshShell(workstation, opened_connections)
