"""Types for the facts about a cluster that decide whether a daemon may stop.

`ceph_host_info` returns them. The orchestrator reads `PgMap` as it is, and validates the others
into the classes of `orchestrator/model/facts`, which ignore unknown keys. So
`tests/contract/test_shared_types.py` checks that both have the same keys.
"""

from __future__ import annotations

from typing import TypedDict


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
    """What one mon's status says. Without the required keys, no fact of the cluster is used."""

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
    standbys: list[str]
    services: dict[str, str]


class OkToStopFacts(TypedDict):
    """Whether `osd` may stop, and with which `osds`. No answer from Ceph is no refusal."""

    osd: int
    ok: bool
    osds: list[int]
    reason: str
    answered: bool


class RequestFacts(TypedDict, total=False):
    """Why an OSD must not be destroyed yet, or how far the maintenance of a host is."""

    objection: str
    lacks_noout: bool
    restarted: bool


class PgCount(TypedDict):
    """How many placement groups are in a state such as `active+clean`."""

    state_name: str
    count: int


class PgMap(TypedDict, total=False):
    """The keys of `pgmap` in `ceph status` on which a stop depends. Nobody has validated them."""

    num_pgs: int
    pgs_by_state: list[PgCount]
    unfound_objects: int
