"""The description of a set of daemons that a resource wants, and the plan for that set."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Change, Reason

HostAndDaemon = tuple[Host, Daemon]


@dataclass(frozen=True, slots=True, kw_only=True)
class DaemonSet:
    """The daemons that one resource wants.

    - `owner`: the resource, for messages, such as "object store s3"
    - `ids`: the wanted ids; empty if any `count` daemons will do
    - `role_input`: takes a daemon's id, and returns the input for the Ansible role that sets it up.
      The key `record` of that input has the hash of the daemon's configuration.
    - `why_not_working`: returns why Ceph's maps do not show a daemon as working, or ""
    """

    type: DaemonType
    owner: str
    count: int
    ids: Sequence[str] = ()
    existing: Sequence[HostAndDaemon]
    role_input: Callable[[str], Mapping[str, Any]]
    creation_reason: str
    restart_last: Collection[str] = ()
    why_not_working: Callable[[Daemon], str] = lambda _daemon: ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DaemonChange:
    """A change to one daemon. The daemon's Ansible role runs on `host`."""

    change: Change
    host: HostName
    role_input: Mapping[str, Any]

    @property
    def id(self) -> str:
        return str(self.role_input["id"])


@dataclass(frozen=True, slots=True, kw_only=True)
class SetPlan:
    """The plan for a set of daemons.

    - `to_set_up`, `to_remove`: the daemons that the next step changes
    - `restarts`: whether that step may stop a daemon that clients use
    - `later_changes`: the changes that follow, one at a time
    - `blocked`: why the set cannot be completed. It blocks no other work of the resource.
    - `wait_for_peers`: the entry of `blocked` that says for which daemons `later_changes` wait
    - `plain_starts`: the starts that are possible with the daemons' present files. They are for
      the case that the edit is refused, as by a port conflict.
    - `unplaced_count`: how many daemons have no host; `rejected_host_reasons` says why
    - `unreachable_ids`: the ids of daemons that may be on an unreachable host
    """

    to_set_up: tuple[DaemonChange, ...] = ()
    to_remove: tuple[DaemonChange, ...] = ()
    restarts: bool = False
    later_changes: tuple[Change, ...] = ()
    blocked: tuple[Reason, ...] = ()
    wait_for_peers: Reason | None = None
    plain_starts: tuple[Change, ...] = ()
    notices: tuple[Reason, ...] = ()
    new_daemon_hosts: Mapping[str, Host] = field(default_factory=dict)
    unplaced_count: int = 0
    rejected_host_reasons: tuple[Reason, ...] = ()
    unreachable_ids: tuple[str, ...] = ()
    has_port_conflict: bool = False

    @property
    def changes(self) -> tuple[Change, ...]:
        return tuple(daemon_change.change for daemon_change in (*self.to_set_up, *self.to_remove))


def host_variables(**lists: Iterable[DaemonChange]) -> dict[HostName, dict[str, Any]]:
    """Return the role variables of each host. Each keyword is the name of a variable."""
    variables: dict[HostName, dict[str, Any]] = {}
    for variable, daemon_changes in lists.items():
        for daemon_change in daemon_changes:
            variables.setdefault(daemon_change.host, {}).setdefault(variable, []).append(
                dict(daemon_change.role_input)
            )
    return variables


@derived
def by_resource(
    kind: DaemonType, separator: str, facts: Facts
) -> Mapping[str, Sequence[HostAndDaemon]]:
    """Group the daemons of a type by their id without its last part: `files` for `files-a`.

    `@derived` caches the result for as long as `facts` exists.
    """

    def resource_name(host_and_daemon: HostAndDaemon) -> str:
        _, daemon = host_and_daemon
        return daemon.id.rpartition(separator)[0]

    return grouped(facts.daemons(kind), resource_name)
