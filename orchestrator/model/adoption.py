"""Facts and names for the adoption of a cluster that somebody else has built."""

from collections.abc import Mapping
from dataclasses import dataclass, field

DAEMONS = "ceph-orchestrator/adopted-daemons"
"""The annotation that lists the adopted daemons of a filesystem or an object store.

Its value has the daemon ids. These daemons keep their original names.
"""

KEEP_NAME = "ceph-orchestrator/keep-name"
"""An annotation that allows a name which Kubernetes would refuse, such as `my_pool`."""

Sections = Mapping[str, Mapping[str, str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class HostAdoption:
    """The facts about a host that are needed to adopt a cluster, or to undo the adoption.

    - `recorded`: the host has a copy of ceph.conf from before the adoption
    - `moved`: options that have moved from ceph.conf to the mons, by section and name
    - `dependent_osds`: OSDs that cannot start without our systemd drop-in
    - `other_units`: enabled units of services that we do not manage, such as NFS
    - `start_commands`: paths of other systemd drop-ins that set ExecStartPre for OSDs; our
      drop-in resets that setting
    """

    recorded: bool = False
    moved: Sections = field(default_factory=dict)
    dependent_osds: tuple[str, ...] = ()
    other_units: tuple[str, ...] = ()
    start_commands: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class RunningOption:
    """A running daemon's value for a Ceph option, and where this value comes from.

    `source` is `file`, `cmdline`, `env` or `override`, as in `ceph config show`.
    """

    value: str
    source: str


def daemon_ids(annotations: Mapping[str, str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(annotations.get(DAEMONS, "").replace(",", " ").split()))
