"""The facts about the RGW realms and zones that we have set up."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum


class Sync(StrEnum):
    """The state of the sync from one source zone, according to `radosgw-admin sync status`.

    - `OTHER_PERIOD`: our zone and the master zone are on different periods
    - `UNUSED`: there is nothing to sync: our zone is the master, or does not sync from that zone
    """

    CAUGHT_UP = "caught up"
    BEHIND = "behind"
    RETRYING = "retrying"
    NOT_STARTED = "not started"
    OTHER_PERIOD = "other period"
    FAILED = "failed"
    UNREACHABLE = "unreachable"
    UNUSED = "unused"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
    """A zone from which our zone syncs objects, or (with `metadata`) users and buckets.

    `copied_until` is the time of the oldest change that is not synced yet. If the source zone is
    unreachable, it is the time of the last change received.
    """

    zone: str
    metadata: bool = False
    state: Sync = Sync.UNKNOWN
    copied_until: str = ""
    error: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Zone:
    """A zone that exists in this cluster and is in the period of its realm.

    - `checked`: the time at which the sync status was read
    - `other_keys`: the zone's system keys differ from those that we last stored for the realm
    - `lacks_user`: this is the master zone, and no RGW user has the zone's system keys
    - `storage_classes`: their names, for each placement
    - `sources`: the zones that it syncs from; None if missing keys or pools prevent the query
    """

    checked: str = ""
    endpoints: tuple[str, ...] = ()
    read_only: bool = False
    has_keys: bool = True
    other_keys: bool = False
    lacks_user: bool = False
    storage_classes: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    sources: tuple[Source, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Realm:
    """An RGW realm.

    `groups` are its zone groups in this cluster. `members` has the zone group of each zone, at all
    sites.
    """

    exists: bool = True
    default: bool = False
    groups: tuple[str, ...] = ()
    members: Mapping[str, str] = field(default_factory=dict)
    zones: Mapping[str, Zone] = field(default_factory=dict)
