"""Defines the requests that take OSDs and hosts out of service.

A request describes an action that should happen, such as "remove osd.3". The mons store
the requests, and the facts show them as `Cluster.intents`. The progress of the action
is read from Ceph and from the hosts.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import Any, TypeVar

from pydantic import TypeAdapter, ValidationError

from orchestrator.model.facts import DaemonType, Facts, Outage
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.subjects import Subject

DESTROYED = "00000000-0000-0000-0000-000000000000"
"""The uuid that the OSD map shows for a destroyed OSD."""


class OsdGoal(StrEnum):
    """The requested action for an OSD. `KEEP` cancels an earlier request."""

    DRAIN = "drain"
    REMOVE = "remove"
    REPLACE = "replace"
    KEEP = "keep"


class HostGoal(StrEnum):
    """The requested action for a host. `RETURN` ends a drain or a maintenance."""

    DRAIN = "drain"
    MAINTENANCE = "maintenance"
    RETURN = "return"


class Source(StrEnum):
    """What triggered the request to drain, remove or replace an OSD."""

    COMMAND = "command"
    HOST_DRAIN = "host drain"
    ANNOTATION = "annotation"
    NODE_GONE = "node gone"


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdRequest:
    """A request to drain, remove, replace or keep one OSD.

    The request stays stored after it is `done`, so that we recognise the OSD's old disk.

    - `uuid`: identifies the OSD. The id is not enough, because Ceph reuses ids.
    - `bucket`, `weight`: the OSD's CRUSH host and CRUSH weight before the request
    - `was_in`, `was_up`: the OSD's state before the request
    - `disks`: the WWN or serial number of each data device, by path; a value may be empty
    - `size`: the size of the data device in bytes; 0 if the device was not found
    - `database`: whether the OSD's database may be on a separate device
    - `database_mb`: the size of the database
    - `force`: do not wait until all copies of the data exist again
    - `zap`: whether the user asked to wipe the OSD's devices
    - `wiped`: whether the devices were wiped
    """

    id: OsdId
    uuid: str
    goal: OsdGoal
    host: HostName
    source: Source = Source.COMMAND
    bucket: str = ""
    weight: float = 0.0
    was_in: bool = True
    was_up: bool = False
    disks: Mapping[str, str]
    size: int = 0
    database: bool = False
    database_mb: int = 0
    force: bool = False
    zap: bool = False
    wiped: bool = False
    done: bool = False

    @property
    def key(self) -> str:
        return f"osd/{self.id}/{self.uuid}"

    @property
    def name(self) -> Subject:
        return Subject(DaemonType.OSD, self.id)

    @property
    def destroys(self) -> bool:
        return self.goal in {OsdGoal.REMOVE, OsdGoal.REPLACE}

    @property
    def needs_wipe(self) -> bool:
        """Whether devices of the OSD must still be wiped.

        A replacement wipes a separate database volume even without `zap`, because the new OSD
        needs that space.
        """
        return not self.wiped and (self.zap or (self.database and self.goal is OsdGoal.REPLACE))


@dataclass(frozen=True, slots=True, kw_only=True)
class HostRequest:
    """A request to drain a host, to begin its maintenance, or to return it to service.

    These fields describe the host at the start of a maintenance:

    - `osds`, `mons`, `mds`: the daemons that were running
    - `boot_id`, `epoch`: the host's boot ID, and the epoch of the OSD map
    - `noout`: whether we set `noout` on the CRUSH `bucket`, and so must unset it later
    - `for_reboot`: whether `host reboot` has begun it, and so may end it
    """

    host: HostName
    goal: HostGoal
    bucket: str = ""
    osds: tuple[OsdId, ...] = ()
    mons: tuple[str, ...] = ()
    mds: tuple[str, ...] = ()
    boot_id: str = ""
    epoch: int = 0
    noout: bool = False
    for_reboot: bool = False
    force: bool = False
    done: bool = False

    @property
    def key(self) -> str:
        return f"host/{self.host}"


Request = OsdRequest | HostRequest
R = TypeVar("R", OsdRequest, HostRequest)

_OSD, _HOST = TypeAdapter(OsdRequest), TypeAdapter(HostRequest)


def osd_requests(facts: Facts) -> tuple[OsdRequest, ...]:
    found = (_parse(_OSD, facts, key) for key in _intents(facts) if key.startswith("osd/"))
    return tuple(sorted(filter(None, found), key=lambda one: one.id))


def host_requests(facts: Facts) -> tuple[HostRequest, ...]:
    found = (_parse(_HOST, facts, key) for key in _intents(facts) if key.startswith("host/"))
    return tuple(filter(None, found))


def host_request(facts: Facts, host: HostName) -> HostRequest | None:
    key = f"host/{host}"
    return _parse(_HOST, facts, key) if key in _intents(facts) else None


def unreadable_request_keys(facts: Facts) -> list[str]:
    """Return the key of each invalid OSD request or host request in `Cluster.intents`."""
    read: tuple[Request, ...] = (*osd_requests(facts), *host_requests(facts))
    stored = {key for key in _intents(facts) if key.startswith(("osd/", "host/"))}
    return sorted(stored - {one.key for one in read})


def are_requests_unknown(facts: Facts) -> bool:
    """Return whether some stored OSD or host requests could not be read.

    If so, we do not know which hosts are drained or in maintenance, or which disks were
    removed.
    """
    return are_requests_unanswered(facts) or bool(unreadable_request_keys(facts))


def are_requests_unanswered(facts: Facts) -> bool:
    """Return whether the mons have a quorum, but did not list the stored requests."""
    return bool(facts.cluster and facts.cluster.intents is None and facts.cluster.errors)


def maintenances(facts: Facts) -> tuple[HostRequest, ...]:
    return tuple(one for one in host_requests(facts) if one.goal is HostGoal.MAINTENANCE)


def unexpected_outages(facts: Facts) -> Mapping[str, Outage]:
    """Return the outages of those mons that are known not to be in maintenance."""
    if not facts.outages or are_requests_unknown(facts):
        return {}
    away = {mon for one in maintenances(facts) if one.host in facts.hosts for mon in one.mons}
    return {name: outage for name, outage in facts.outages.items() if name not in away}


def is_drained(facts: Facts, host: HostName) -> bool:
    request = host_request(facts, host)
    return request is not None and request.goal is HostGoal.DRAIN


def host_refusal(facts: Facts, host: HostName) -> str:
    """Return why the host must not get new daemons: it is drained, or in maintenance.

    Return "" if the host is in service.
    """
    request = host_request(facts, host)
    if request is None or request.goal is HostGoal.RETURN:
        return ""
    return "the host is drained" if request.goal is HostGoal.DRAIN else "the host is in maintenance"


def documents(requests: Iterable[Request]) -> dict[str, dict[str, Any]]:
    """Convert OSD and host requests to JSON-ready dicts, keyed as in `Cluster.intents`."""
    return {
        one.key: _OSD.dump_python(one, mode="json")
        if isinstance(one, OsdRequest)
        else _HOST.dump_python(one, mode="json")
        for one in requests
    }


def with_requests(facts: Facts, stored: Iterable[Request], removed: Iterable[str] = ()) -> Facts:
    """Return a copy of the facts with changed OSD and host requests. Nothing is saved.

    - `stored`: the requests to add or replace
    - `removed`: the keys of the requests to delete
    """
    gone = set(removed)
    kept = {key: intent for key, intent in _intents(facts).items() if key not in gone}
    cluster = facts.cluster and replace(facts.cluster, intents=kept | documents(stored))
    return replace(facts, cluster=cluster)


def _intents(facts: Facts) -> Mapping[str, Mapping[str, Any]]:
    return (facts.cluster.intents if facts.cluster else None) or {}


def _parse(adapter: TypeAdapter[R], facts: Facts, key: str) -> R | None:
    try:
        request = adapter.validate_python(_intents(facts)[key])
    except ValidationError:
        return None
    return request if request.key == key else None
