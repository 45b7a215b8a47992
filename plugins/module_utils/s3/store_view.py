"""Gathers facts about our users, accounts, buckets and topics in RGW, without keys or passwords.

An entry is None if it does not exist in Ceph. An entry is omitted if it was not read this time,
because only a sample of a large store is read in each run (see `sampling`).
"""

from __future__ import annotations

import json
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING, Any

from ..ceph import ceph_client, owned
from ..cluster import managed_resources, sampling
from ..cluster.rgw import object_users
from ..common.failure import ANY_ERROR, Failure, report
from ..host import bucket_files
from . import topics, zone_reader

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

    Raw = Mapping[str, Any]

IN_ONE_TURN = 500
"""The most users of a store that one run reads. The limit also applies to each other kind."""
SYNC_SECONDS = 300
"""How long we allow for a change to a user to sync back from the master zone."""
_UNAVAILABLE_SECONDS = 1.0
_MAX_THREADS = 8
_MAX_ERRORS_SHOWN = 5
_KINDS_BY_PREFIX = {"realms_names": "realm", "zonegroups_names": "zone group", "zone_names": "zone"}


@dataclass
class _ManagedNames:
    """The names of the users, buckets etc. that we manage in one store.

    - `awaits_sync`: a user was recently changed in the master zone, and may not have arrived here
    - `names`: the names by kind: `users`, `accounts`, `buckets` and `topics`
    - `claims`: each ObjectBucketClaim's "binding", the JSON entry with its store, user and bucket
    """

    zone: str = ""
    awaits_sync: bool = False
    names: dict[str, set[str]] = field(default_factory=lambda: defaultdict(set))
    claims: dict[str, Raw] = field(default_factory=dict)


def query(
    client: ceph_client.CephClient,
    answers: Raw,
    records_dump: object,
    claimed: Iterable[tuple[str, str, str]] = (),
    *,
    thorough: bool,
) -> dict[str, Any]:
    """Return the facts section `object_stores`.

    `answers` has the results of earlier Ceph queries, and `records_dump` the config-key entries of
    the resources that we manage. `claimed` has the store, bucket and user of further bucket claims.
    With `thorough`, all entries are read instead of a sample.
    """
    try:
        pools = {pool["pool_name"] for pool in answers["osd dump"]["pools"]}
        stores = _by_store(managed_resources.parse_records(records_dump), claimed)
        unavailable = "PG_AVAILABILITY" in answers["status"]["health"]["checks"]
    except (AttributeError, KeyError, TypeError):
        return {"error": "the mons did not answer"}
    if zone_reader.ROOT[0] not in pools:  # without the pool .rgw.root, there is no object store
        return {"names": []}
    # A read from an inactive placement group hangs, and must not delay the repair of its OSDs.
    if thorough:
        seconds = sampling.THOROUGH_SECONDS
    elif unavailable:
        seconds = _UNAVAILABLE_SECONDS
    else:
        seconds = 0  # the client's own timeout
    try:
        return dict(client.call(partial(_read, stores, thorough=thorough), seconds))
    except ceph_client.CephError as error:
        return {"error": error.message}


def filter_bucket_claims(records_dump: object, only: Iterable[str] | None) -> object:
    """Drop the config-key entries of bucket claims not in `only`. If it is None, drop nothing."""
    if only is None or not isinstance(records_dump, dict):
        return records_dump
    prefix = f"{managed_resources.PREFIX}ObjectBucketClaim/"
    wanted_keys = {f"{prefix}{claim}" for claim in only}
    return {
        key: text
        for key, text in records_dump.items()
        if key in wanted_keys or not key.startswith(prefix)
    }


def _by_store(
    records: Mapping[str, str], claimed: Iterable[tuple[str, str, str]]
) -> dict[str, _ManagedNames]:
    stores: dict[str, _ManagedNames] = defaultdict(_ManagedNames)
    for name, bucket, user in claimed:
        stores[name].names["buckets"].add(bucket)
        stores[name].names["users"].add(user)
    for key, text in records.items():
        with suppress(ANY_ERROR):  # skip a malformed record
            _add_record(stores, key, text)
    return {name: store for name, store in stores.items() if store.names}


def _add_record(stores: Mapping[str, _ManagedNames], key: str, text: str) -> None:
    """Add the user, account, topic or bucket that one config-key entry names to its store.

    The key is `KIND/STORE/PATH`. Most values are fields joined by slashes, and then `-POOL_ID`.

    - ZoneStore: the fields are `REALM/ZONEGROUP/ZONE`
    - SentToMaster: the value is the time of our last change to a user, in seconds since the epoch
    - CephObjectStoreUser: the path is the user's name
    - CephObjectStoreAccount: the fields are `HASH/ACCOUNT_ID/ROOT_USER`
    - CephBucketTopic: the path is `NAMESPACE/TOPIC`
    - CephBucketNotification: the path is `NAMESPACE/NAME/TOPIC/BUCKET`
    - ObjectBucketClaim: the key has no store, but is `KIND/NAMESPACE/NAME`; the value is JSON
    """
    kind, store, *path = key.split("/")
    fields = text.rpartition("-")[0].split("/")
    if kind == "ZoneStore":
        stores[store].zone = fields[2]
    elif kind == object_users.SENT_TO_MASTER:
        stores[store].awaits_sync = abs(time.time() - float(text)) < SYNC_SECONDS
    elif kind == "CephObjectStoreUser":
        stores[store].names["users"].add(path[0])
    elif kind == "CephObjectStoreAccount":
        stores[store].names["accounts"].add(fields[1])
        stores[store].names["users"].add(fields[2])
    elif kind == "CephBucketTopic":
        stores[store].names["topics"].add(path[1])
    elif kind == "CephBucketNotification":
        stores[store].names["buckets"].add(path[3])
    elif kind == "ObjectBucketClaim":
        binding = json.loads(text)
        recorded = stores[binding["store"]]
        recorded.names["users"].add(binding["user"])
        recorded.names["buckets"].add(binding["bucket"])
        recorded.claims[key.partition("/")[2]] = binding


def _read(stores: Mapping[str, _ManagedNames], connection: object, *, thorough: bool) -> Raw:
    """Read the names of realms, zone groups and zones, each zone's layout, and each store.

    The names come from the objects in the pool .rgw.root, such as `zone_names.ZONE`.
    """
    pools = zone_reader.Pools(connection)
    in_root = [name.partition(".") for name in pools.names(zone_reader.ROOT)]
    layouts = {}
    for zone in (name for prefix, __, name in in_root if prefix == "zone_names"):
        with suppress(ArithmeticError, LookupError, TypeError, ValueError):  # then it is unknown
            layouts[zone] = zone_reader.ZoneReader(pools, zone).layout()
    return {
        "layouts": layouts,
        "names": sorted(
            f"{_KINDS_BY_PREFIX[prefix]} {name}"
            for prefix, __, name in in_root
            if prefix in _KINDS_BY_PREFIX
        ),
        "stores": {
            name: _read_store(pools, name, recorded, thorough=thorough)
            for name, recorded in stores.items()
        },
    }


def _read_store(
    pools: zone_reader.Pools, store: str, recorded: _ManagedNames, *, thorough: bool
) -> Raw:
    failures: list[Failure] = []

    def read_isolating_errors(
        read: Callable[[str], Raw | None], name: str
    ) -> dict[str, Raw | None]:
        """Read one entry. If it cannot be decoded, leave it out, so that it counts as unknown."""
        try:
            return {name: read(name)}
        except ANY_ERROR as error:
            if getattr(error, "errno", None):
                raise  # the pool is unavailable, so all other reads would fail too
            failures.append(Failure(name, error))
            return {}

    def read_sample(kind: str, read: Callable[[str], Raw | None]) -> dict[str, Raw | None]:
        """Read a sample of one kind, such as `users`. Names that are not in Ceph map to None."""
        names = recorded.names[kind]
        to_read = sampling.current_sample(names, IN_ONE_TURN, thorough=thorough)
        # If all are read now, skip the listing. It may have millions of other names.
        missing = names - zone.names(kind) if len(to_read) < len(names) else ()
        with ThreadPoolExecutor(_MAX_THREADS) as threads:
            results = threads.map(partial(read_isolating_errors, read), to_read)
            return {
                **dict.fromkeys(missing),
                **{name: result[name] for result in results for name in result},
            }

    try:
        zone = zone_reader.ZoneReader(pools, recorded.zone or store)
        users = {} if recorded.awaits_sync else read_sample("users", zone.user)
        return {
            "users": {name: _without_keys(user) if user else user for name, user in users.items()},
            "accounts": {} if recorded.awaits_sync else read_sample("accounts", zone.account),
            "buckets": read_sample("buckets", zone.bucket),
            "topics": {
                name: topics.setting_digests(topic) if topic else topic
                for name, topic in read_sample("topics", zone.topic).items()
            },
            "revoked": _revoked_claims(recorded.claims, users),
            **({"error": report(failures[:_MAX_ERRORS_SHOWN])["msg"]} if failures else {}),
        }
    except (LookupError, ValueError) as error:
        return {"error": str(error)}


def _without_keys(user: Raw) -> Raw:
    return {**user, "keys": [owned.digest(secret) for secret in user["keys"].values()]}


def _revoked_claims(claims: Mapping[str, Raw], users: Mapping[str, Raw | None]) -> list[str]:
    revoked: list[str] = []
    for claim, binding in claims.items():
        user = users.get(binding["user"])
        if user and _is_revoked(binding, user):
            revoked.append(claim)
    return revoked


def _is_revoked(binding: Raw, user: Raw) -> bool:
    """Return whether the S3 keys that were given to the claim's applications no longer work.

    `binding["file"]` is the digest of the claim's environment file, which contains these keys.
    """
    valid = {bucket_files.digest(binding, *pair) for pair in user["keys"].items()}
    return binding.get("file") not in valid
