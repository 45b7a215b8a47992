"""Types for the facts about a cluster that decide whether a daemon may stop.

`ceph_host_info` returns them. The orchestrator reads `PgMap` as it is, and validates the others
into the classes of `orchestrator/model/facts`, which ignore unknown keys. So
`tests/contract/test_shared_types.py` checks that both have the same keys.
"""

from __future__ import annotations

from typing import TypedDict

STOPPED_PG_STATES = ("down", "incomplete", "stale", "peered")
"""A placement group in one of these states serves no client, because it lacks OSDs."""


class _RankedMon(TypedDict):
    name: str
    rank: int
    addrs: list[str]


class MonFacts(_RankedMon, total=False):
    """A member of the monmap. Only in a stretch cluster does it have a location."""

    location: str


class _Quorum(TypedDict):
    fsid: str
    quorum_names: list[str]
    mons: list[MonFacts]


class QuorumFacts(_Quorum, total=False):
    """The quorum, from one mon's status. If it is missing, all other cluster facts are ignored.

    `ciphers` has the types of cephx keys that the mons accept.
    """

    ciphers: list[str]
    tiebreaker: str


_MappedOsd = TypedDict(
    "_MappedOsd",
    {"id": int, "uuid": str, "up": bool, "in": bool, "host": str, "device_class": str},
)


class OsdFacts(_MappedOsd, total=False):
    """An OSD in the OSD map. `down_since` is a Unix time."""

    down_since: float
    full: bool


class MgrFacts(TypedDict):
    """The active mgr and its standbys."""

    available: bool
    active: str
    address: str
    ports: list[int]
    standbys: list[str]
    services: dict[str, str]


class OkToStopFacts(TypedDict):
    """Whether `osd` may stop, and which `osds` may stop with it.

    `answered` is false if Ceph gave no answer, which is different from a refusal.
    """

    osd: int
    ok: bool
    osds: list[int]
    reason: str
    answered: bool


class RequestFacts(TypedDict, total=False):
    """The state of a stored request to remove an OSD or to put a host into maintenance.

    - `objection`: why the OSD must not be destroyed yet; empty if that is safe
    - `lacks_noout`: the host has OSDs, but its CRUSH bucket does not have the flag `noout`
    - `restarted`: every running OSD of the host was started after the maintenance began
    """

    objection: str
    lacks_noout: bool
    restarted: bool


class PgCount(TypedDict):
    """How many placement groups are in a state such as `active+clean`."""

    state_name: str
    count: int


class PgMap(TypedDict, total=False):
    """The keys of `pgmap` in `ceph status` that the safety checks use. They are not validated."""

    num_pgs: int
    pgs_by_state: list[PgCount]
    unfound_objects: int
