"""The facts about the users, accounts, buckets and topics that we created in object stores."""

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True, kw_only=True)
class User:
    """An RGW user. `keys` has the digest of each active secret key. A quota of -1 is no limit."""

    display_name: str
    keys: tuple[str, ...] = ()
    caps: Mapping[str, str] = field(default_factory=dict)
    operations: str = "read, write, delete"
    max_buckets: int = 1000
    max_size: int = -1
    max_objects: int = -1
    account_id: str = ""
    suspended: bool = False
    placement: str = ""
    storage_class: str = "STANDARD"


@dataclass(frozen=True, slots=True, kw_only=True)
class Account:
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Notification:
    name: str
    topic: str
    events: tuple[str, ...] = ()
    key_filters: Mapping[str, str] = field(default_factory=dict)
    metadata_filters: Mapping[str, str] = field(default_factory=dict)
    tag_filters: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Bucket:
    """A bucket. `owner` is empty for an account. `policy` is JSON, and `lifecycle` a digest.

    `versioning` and `retention` have the form that they have in an OBC, and are empty if unset.
    """

    owner: str
    max_size: int = -1
    max_objects: int = -1
    policy: str = ""
    lifecycle: str = ""
    notifications: tuple[Notification, ...] = ()
    placement: str = ""
    storage_class: str = "STANDARD"
    versioning: str = ""
    object_lock: bool = False
    retention: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Contents:
    """The users, accounts, buckets and topics of one object store, by name.

    An entry is None if Ceph lacks it, and left out if its settings were not read this time.

    - `topics`: the digest of each setting, since any of them may be secret
    - `revoked`: the OBCs whose applications have keys that Ceph no longer knows
    - `error`: why nothing could be read
    """

    users: Mapping[str, User | None] = field(default_factory=dict)
    accounts: Mapping[str, Account | None] = field(default_factory=dict)
    buckets: Mapping[str, Bucket | None] = field(default_factory=dict)
    topics: Mapping[str, Mapping[str, str] | None] = field(default_factory=dict)
    revoked: tuple[str, ...] = ()
    error: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectStores:
    """The facts about all object stores.

    - `names`: each realm, zone group and zone, such as `zone paris`; None if unknown
    - `layouts`: the pool and the RADOS namespace of each part of each zone
    """

    layouts: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    names: tuple[str, ...] | None = None
    stores: Mapping[str, Contents] = field(default_factory=dict)
    error: str = ""
