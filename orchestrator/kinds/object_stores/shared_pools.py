"""Says where a zone with `sharedPools` stores its data and metadata.

A location has the form `POOL:NAMESPACE`, with the same names as in Rook. Each RADOS
namespace begins with the zone's name, so several zones can share a pool.
"""

from typing import Any

from orchestrator.kinds.object_stores.spec import PoolPlacement, SharedPools

DEFAULT = "default-placement"
STANDARD = "STANDARD"
_METADATA_NAMESPACES = {
    "account_pool": "meta.account",
    "bucket_logging_pool": "log.bucket-logging",
    "control_pool": "control",
    "dedup_pool": "dedup",
    "domain_root": "meta.root",
    "gc_pool": "log.gc",
    "group_pool": "meta.group",
    "intent_log_pool": "log.intent",
    "lc_pool": "log.lc",
    "log_pool": "log",
    "notif_pool": "log.notif",
    "otp_pool": "otp",
    "reshard_pool": "log.reshard",
    "restore_pool": "log.restore",
    "roles_pool": "meta.roles",
    "topics_pool": "meta.topics",
    "usage_log_pool": "log.usage",
    "user_email_pool": "meta.users.email",
    "user_keys_pool": "meta.users.keys",
    "user_swift_pool": "meta.users.swift",
    "user_uid_pool": "meta.users.uid",
}


def _default_placement(shared: SharedPools) -> PoolPlacement | None:
    return next((placement for placement in shared.pool_placements if placement.default), None)


def metadata_pool(shared: SharedPools) -> str:
    """Return the name of the shared pool for users, buckets and logs.

    Return "" if the zone needs its own pools.
    """
    default = _default_placement(shared)
    return default.metadata_pool_name if default else shared.metadata_pool_name


def pool_names(shared: SharedPools) -> list[str]:
    """Return all shared pools that the zone uses."""
    names = [shared.metadata_pool_name, shared.data_pool_name]
    for placement in shared.pool_placements:
        names += [
            placement.metadata_pool_name,
            placement.data_pool_name,
            placement.data_non_ec_pool_name,
        ]
        names += [storage.data_pool_name for storage in placement.storage_classes]
    return sorted(set(filter(None, names)))


def must_be_replicated(shared: SharedPools) -> list[str]:
    """Return the shared pools that store indexes. These must not be erasure coded."""
    names = [shared.metadata_pool_name]
    for placement in shared.pool_placements:
        names += [placement.metadata_pool_name, placement.data_non_ec_pool_name]
    return sorted(set(filter(None, names)))


def layout(zone: str, shared: SharedPools) -> dict[str, Any]:
    """Return the option `layout` of the Ansible module `ceph_object_zone`.

    The result is empty without shared pools.
    """
    placements = {
        placement.name: _placement(zone, placement) for placement in shared.pool_placements
    }
    metadata_pool_name = metadata_pool(shared)
    default = _default_placement(shared)
    if shared.metadata_pool_name:
        placements.setdefault(DEFAULT, _plain_placement(zone, shared))
    elif default:  # Ceph requires a placement with this name
        placements.setdefault(DEFAULT, placements[default.name])
    zone_layout = {
        "pools": {
            field: f"{metadata_pool_name}:{zone}.{name}"
            for field, name in _METADATA_NAMESPACES.items()
            if metadata_pool_name
        },
        "placements": placements,
        "default": default.name if default else "",
    }
    return zone_layout if placements else {}


def _plain_placement(zone: str, shared: SharedPools) -> dict[str, Any]:
    return {
        "index_pool": f"{shared.metadata_pool_name}:{zone}.buckets.index",
        "data_extra_pool": f"{shared.metadata_pool_name}:{zone}.buckets.non-ec",
        "classes": {STANDARD: f"{shared.data_pool_name}:{zone}.buckets.data"},
    }


def _placement(zone: str, placement: PoolPlacement) -> dict[str, Any]:
    prefix = f"{zone}.{placement.name}"
    index_pool = placement.metadata_pool_name
    extra_classes = {
        storage.name: f"{storage.data_pool_name}:{zone}.{storage.name}"
        for storage in placement.storage_classes
    }
    return {
        "index_pool": f"{index_pool}:{prefix}.index",
        "data_extra_pool": f"{placement.data_non_ec_pool_name or index_pool}:{prefix}.data.non-ec",
        "classes": {STANDARD: f"{placement.data_pool_name}:{prefix}.data", **extra_classes},
    }
