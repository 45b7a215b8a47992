"""The description of a set of daemons that a resource wants, and the plan for that set."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Change, Reason

Placed = tuple[Host, Daemon]
"""An existing daemon with the host that it is on."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DaemonSet:
    """The daemons that one resource wants.

    - `owner`: the resource, for messages, such as "object store s3"
    - `ids`: the wanted ids; empty if any `count` daemons will do
    - `present`: the daemons of the set that exist
    - `describe`: takes a daemon's id, and returns the input for the Ansible role that sets it up.
      The key `record` of that input has the hash of the daemon's configuration.
    - `reason`: what the plan says about a new daemon
    - `last`: the ids of daemons that restart after the others
    - `blocker`: returns why Ceph's maps do not show a daemon as working, or ""
    """

    type: DaemonType
    owner: str
    count: int
    ids: Sequence[str] = ()
    present: Sequence[Placed]
    describe: Callable[[str], Mapping[str, Any]]
    reason: str
    last: Collection[str] = ()
    blocker: Callable[[Daemon], str] = lambda _daemon: ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DaemonChange:
    """A change to one daemon. The daemon's Ansible role runs on `host`, with `entry` as input."""

    change: Change
    host: HostName
    entry: Mapping[str, Any]

    @property
    def id(self) -> str:
        return str(self.entry["id"])


@dataclass(frozen=True, slots=True, kw_only=True)
class SetPlan:
    """The plan for a set of daemons.

    - `work`, `surplus`: the daemons that the next step sets up, and those that it removes
    - `restarts`: whether `work` may stop a daemon that clients use
    - `later`: the changes that follow, one at a time
    - `blocked`: why the set cannot be completed. It blocks no other work of the resource.
    - `new`: the host of each new daemon
    - `lacking`: how many daemons have no host; `rejected_host_reasons` says why hosts were rejected
    - `unseen`: the ids of daemons that may be on an unreachable host
    - `ports_taken`: whether a daemon cannot get the ports of the manifest
    """

    work: tuple[DaemonChange, ...] = ()
    surplus: tuple[DaemonChange, ...] = ()
    restarts: bool = False
    later: tuple[Change, ...] = ()
    blocked: tuple[Reason, ...] = ()
    notices: tuple[Reason, ...] = ()
    new: Mapping[str, Host] = field(default_factory=dict)
    lacking: int = 0
    rejected_host_reasons: tuple[Reason, ...] = ()
    unseen: tuple[str, ...] = ()
    ports_taken: bool = False

    @property
    def changes(self) -> tuple[Change, ...]:
        return tuple(daemon_change.change for daemon_change in (*self.work, *self.surplus))


def host_variables(**lists: Iterable[DaemonChange]) -> dict[HostName, dict[str, Any]]:
    """Return the role variables of each host. Each keyword is the name of a variable."""
    variables: dict[HostName, dict[str, Any]] = {}
    for variable, daemon_changes in lists.items():
        for daemon_change in daemon_changes:
            variables.setdefault(daemon_change.host, {}).setdefault(variable, []).append(
                dict(daemon_change.entry)
            )
    return variables


@derived
def by_resource(kind: DaemonType, separator: str, facts: Facts) -> Mapping[str, Sequence[Placed]]:
    """Group the daemons of a type by their id without its last part: `files` for `files-a`.

    `@derived` caches the result for as long as `facts` exists.
    """
    return grouped(facts.daemons(kind), lambda placed: placed[1].id.rpartition(separator)[0])
