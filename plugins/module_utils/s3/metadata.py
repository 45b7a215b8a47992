"""Decodes RGW's binary metadata: zones, users, accounts, buckets, topics and notifications.

Each function names the structure in Ceph's sources that it reads.

A `Reader` returns the fields in their order, and a call whose result is unused skips a field.

- `structure(N)` returns a reader for a nested structure; N is the newest version that we can read
- `number(CODE)` reads an integer; CODE is a format of the module `struct`, such as `I` for uint32
- `flag()`, `text()` and `texts()` read a bool, a string and a list of strings
- `mapping(read)` reads a map with string keys, and calls `read` for each value
"""

from __future__ import annotations

from typing import Any

from ..ceph.encoding import Reader

Place = tuple[str, str]
"""A pool, and a namespace in it."""

_RIGHTS = {1: "read", 2: "write", 3: "*"}
_OPERATIONS = {1: "read", 2: "write", 4: "delete"}
# The first version of each structure that has the named feature.
_ZONE_WITH_ACCOUNTS = 15
_USER_WITH_ACCOUNT = 23
_KEY_WITH_STATE = 3
_QUOTA_IN_BYTES = 2
_PERSISTENT_TOPICS = 5
# Bits in the flags of a bucket.
_VERSIONED = 0x2
_VERSIONS_SUSPENDED = 0x4
_OBJECT_LOCK = 0x20


def zone_id(data: bytes) -> str:
    """Decode RGWNameToId."""
    return Reader(data).structure(1).text()


def zone_pools(data: bytes, name: str) -> dict[str, Place]:
    """Decode RGWZoneParams, and return the pools for the zone's users, buckets, topics etc."""
    zone = Reader(data).structure(18)
    first_pools = [_place(zone) for __ in range(10)]
    places = {"buckets": first_pools[0], "log": first_pools[3], "users": first_pools[9]}
    if zone.version < _ZONE_WITH_ACCOUNTS:
        return places | {part: (f"{name}.rgw.meta", part) for part in ("topics", "accounts")}
    zone.skip(structures=2)  # name, system key
    zone.mapping(Reader.structure)  # placements
    zone.skip(structures=1)  # heap
    zone.skip(texts=1, structures=1)  # realm, lifecycle pool
    zone.mapping(Reader.text)  # old settings of tiers
    zone.skip(structures=6)  # five pools, settings of tiers
    return places | {"topics": _place(zone), "accounts": _place(zone)}


def zone_layout(data: bytes) -> dict[str, str]:
    """Decode RGWZoneParams, and return `POOL:NAMESPACE` for the metadata and each placement."""
    zone = Reader(data).structure(18)
    layout = {"metadata": ":".join(_place(zone))}
    zone.skip(structures=11)  # nine pools, name, system key
    for name, parts in zone.mapping(_placement).items():
        layout |= {f"{part} of {name}": place for part, place in parts.items()}
    return layout


def _placement(outer: Reader) -> dict[str, str]:
    """Decode RGWZonePlacementInfo."""
    placement = outer.structure(8)
    index, _standard, multipart_pool = placement.text(), placement.text(), placement.text()
    placement.number("I")  # type of the index
    placement.skip(texts=1)  # compression
    classes = placement.structure(1).mapping(lambda entry: entry.structure(1))
    # A storage class has an optional data pool. The flag says whether one follows.
    pools = {
        f"class {name}": ":".join(_place(entry)) for name, entry in classes.items() if entry.flag()
    }
    return {"index": index, "uploads": multipart_pool, **pools}


def _place(outer: Reader) -> Place:
    """Decode rgw_pool into the pool's name and the namespace."""
    pool = outer.structure(10)
    return pool.text(), pool.text()


def user(data: bytes) -> dict[str, Any]:
    """Decode RGWUID and RGWUserInfo. `keys` has the secret of each active key: never show it."""
    outer = Reader(data)
    outer.skip(texts=1)
    info = outer.structure(23)
    info.number("Q")  # the obsolete auid
    info.skip(texts=2)  # the first key
    fields: dict[str, Any] = {"display_name": info.text()}
    info.skip(texts=4)  # email, the first key for Swift, id
    fields["keys"] = {name: secret for name, secret in info.mapping(_secret).items() if secret}
    info.mapping(Reader.structure)  # subusers
    fields["suspended"] = info.flag()
    info.mapping(Reader.structure)  # keys for Swift
    fields["max_buckets"] = info.number("i")
    fields["caps"] = info.structure(1).mapping(lambda cap: _RIGHTS.get(cap.number("I"), ""))
    mask = info.number("I")
    fields["operations"] = ", ".join(name for bit, name in _OPERATIONS.items() if mask & bit)
    info.flag()  # system
    fields |= placement_rule(info.text())
    info.texts()  # its tags
    info.skip(structures=1)  # quota of each bucket
    for __ in range(info.number("I")):  # keys for temporary URLs
        info.number("i")
        info.skip(texts=1)
    fields |= _quota(info)
    if info.version >= _USER_WITH_ACCOUNT:
        info.skip(texts=1)  # tenant
        info.flag()  # admin
        info.number("I")  # type
        info.texts()  # MFA devices
        info.skip(texts=2)  # role, namespace
        fields["account_id"] = info.text()
    return fields


def placement_rule(text: str) -> dict[str, str]:
    """Split `PLACEMENT/CLASS`, as rgw_placement_rule does. A missing class means STANDARD."""
    placement, __, storage_class = text.partition("/")
    return {"placement": placement, "storage_class": storage_class or "STANDARD"} if text else {}


def _secret(outer: Reader) -> str:
    """Decode RGWAccessKey, and return its secret key, or "" if the key is not active."""
    key = outer.structure(4)
    _name, secret, _subuser = key.text(), key.text(), key.text()
    return secret if key.version < _KEY_WITH_STATE or key.flag() else ""


def _quota(outer: Reader) -> dict[str, int]:
    """Decode RGWQuotaInfo. -1 means no limit. Return {} if the quota is disabled."""
    quota = outer.structure(3)
    kibibytes, objects, enabled = quota.number("q"), quota.number("q"), quota.flag()
    size = quota.number("q") if quota.version >= _QUOTA_IN_BYTES else kibibytes * 1024
    return {"max_size": max(-1, size), "max_objects": max(-1, objects)} if enabled else {}


def account(data: bytes) -> dict[str, Any]:
    """Decode RGWAccountInfo."""
    info = Reader(data).structure(2)
    info.skip(texts=2)  # id, tenant
    return {"name": info.text()}


def bucket_ids(data: bytes) -> tuple[str, str]:
    """Decode RGWBucketEntryPoint into the bucket's marker and the id of its present instance."""
    names = Reader(data).structure(10).structure(10)  # rgw_bucket
    names.skip(texts=1)  # the bucket's name
    return names.text(), names.text()


def bucket(data: bytes) -> dict[str, Any]:
    """Decode RGWBucketInfo. `owner` is empty if an account owns the bucket."""
    info = Reader(data).structure(24)
    info.skip(structures=1)  # names
    owner = info.text()
    flags = info.number("I")
    info.skip(texts=1)  # zone group
    info.number("Q")  # time of creation
    fields: dict[str, Any] = {"owner": owner, **placement_rule(info.text())}
    info.flag()  # has an instance object
    fields |= _quota(info)
    if flags & _VERSIONED:
        fields["versioning"] = "Suspended" if flags & _VERSIONS_SUSPENDED else "Enabled"
    if flags & _OBJECT_LOCK:
        fields |= {"object_lock": True, "retention": _retention(info)}
    return fields


def _retention(info: Reader) -> str:
    """Decode the rest of RGWBucketInfo after the quota, and return the default retention."""
    info.flag()  # requester pays
    info.skip(texts=1)  # tenant
    if info.flag():
        info.skip(structures=1)  # website
    if info.flag():
        info.skip(texts=1)  # Swift's versioning
    info.number("Q")  # time of creation
    info.mapping(lambda search: search.number("I"))  # settings of the metadata search
    info.number("B")  # state of the resharding
    info.skip(texts=1)  # its next instance
    lock = info.structure(1)
    lock.flag()  # enabled
    if not lock.flag():  # whether a rule with a default retention follows
        return ""
    default = lock.structure(1).structure(1)
    mode, days, years = default.text(), default.number("i"), default.number("i")
    return f"{mode} {days}d" if days else f"{mode} {years}y"


def topic(outer: Reader) -> dict[str, Any]:
    """Decode rgw_pubsub_topic as `radosgw-admin topic get` shows it. It may have a password."""
    info = outer.structure(4)
    info.skip(structures=1)  # owner
    name = info.text()
    target = info.structure(7)
    info.text()  # ARN
    opaque = info.text()
    target.skip(texts=2)  # two obsolete fields: bucket name and object prefix
    endpoint = target.text()
    arguments = target.text()
    target.text()  # topic
    target.flag()  # has a secret
    persistent = target.version >= _PERSISTENT_TOPICS and target.flag()
    dest = {"push_endpoint": endpoint, "push_endpoint_args": arguments, "persistent": persistent}
    return {"name": name, "dest": dest, "opaqueData": opaque}


def topics(data: bytes) -> dict[str, dict[str, Any]]:
    """Decode rgw_pubsub_topics: all topics in one object, as before Ceph 19."""
    all_topics = Reader(data).structure(2)
    return all_topics.mapping(
        lambda entry: topic(entry if all_topics.version > 1 else entry.structure(1))
    )


def notifications(data: bytes) -> list[dict[str, Any]]:
    """Decode rgw_pubsub_bucket_topics. The key of each entry is `NOTIFICATION_TOPIC`."""
    entries = Reader(data).structure(1).mapping(_notification)
    return [
        {**entry, "topic": key.removeprefix(f"{entry['name']}_")} for key, entry in entries.items()
    ]


def _notification(outer: Reader) -> dict[str, Any]:
    entry = outer.structure(3)
    entry.skip(structures=1)  # a copy of the topic
    events = entry.texts()
    name = entry.text()
    filters = entry.structure(2)
    key_filter = filters.structure(1)
    rules = {rule: key_filter.text() for rule in ("prefix", "suffix", "regex")}
    return {
        "name": name,
        "events": events,
        "key_filters": {rule: value for rule, value in rules.items() if value},
        "metadata_filters": filters.structure(1).mapping(Reader.text),
        "tag_filters": filters.structure(1).mapping(Reader.text),
    }
