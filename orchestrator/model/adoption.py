"""Facts and names for the adoption of a cluster that somebody else has built."""

from collections.abc import Mapping
from dataclasses import dataclass, field

INTENT = "adoption/cluster"
"""The record in the mons' store that says how the cluster was found."""

DAEMONS = "ceph-orchestrator/adopted-daemons"
"""An annotation of filesystems and object stores: the ids of daemons that keep their own names."""

KEEP_NAME = "ceph-orchestrator/keep-name"
"""An annotation that allows a name which Kubernetes would refuse, such as `my_pool`."""

Sections = Mapping[str, Mapping[str, str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class HostAdoption:
    """What an adoption or a release must know about a host.

    - `recorded`: the host has a copy of ceph.conf from before the adoption
    - `moved`: options that have moved from ceph.conf to the mons, by section and name
    - `dependent_osds`: OSDs that cannot start without our drop-in
    - `other_units`: enabled units of services that we do not manage, such as NFS
    - `start_commands`: drop-ins of OSDs whose ExecStartPre our drop-in resets
    """

    recorded: bool = False
    moved: Sections = field(default_factory=dict)
    dependent_osds: tuple[str, ...] = ()
    other_units: tuple[str, ...] = ()
    start_commands: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class RunningOption:
    """A value that a running daemon has from its `file`, `cmdline`, `env` or an `override`."""

    value: str
    source: str


def daemon_ids(annotations: Mapping[str, str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(annotations.get(DAEMONS, "").replace(",", " ").split()))
