"""Names that we store in Ceph, shared by the orchestrator and the modules. Never change them.

A "record" is a config-key entry for a resource that we manage. A "stored request" is a config-key
entry for work that takes several runs.
"""

from __future__ import annotations

# Keys in the mons' store.
PASSPHRASES = "dm-crypt/osd/"
VOLATILE_KEYS = (
    "ceph-orchestrator/intents/backup/",
    "ceph-orchestrator/snapshot/",
    "device/",
    "mgr/crash/",
    "mgr/dashboard/jwt_token_block_list",
    "mgr/devicehealth/",
    "mgr/insights/",
    "mgr/progress/",
    "mgr/prometheus/health_history",
    "mgr/telemetry/",
    "rook/",
)
"""Config-keys that change often. They are ignored when checking whether a backup is current."""

# The keys of stored requests, below `ceph-orchestrator/intents/`.
EARLIER_VALUES = "earlier/"
"""The prefix of the entries with the values that settings had before we changed them."""
AUTOSCALER_KEY = "upgrade/autoscaler"
"""The entry that shows that an upgrade has set the flag `noautoscale`."""
CEPHADM_KEY = "adoption/cephadm"
MOVE_STATE_KEY = "move/current"
"""The entry with the progress of throttled rebalancing."""
MOVE_REQUEST = "move/wish"
"""An admin's request to `pause` or `undo` throttled rebalancing.

It has its own key, because the admin may write it while a run updates `MOVE_STATE_KEY`.
"""

# The values of records.
NEW_MARK = "new"
"""A record's value while its resource is being created. Later it is a hash of the settings."""
TAKEN_PREFIX = "taken-"
"""The prefix of a record's value if somebody else created the resource and we adopted it."""
DIGEST_PREFIX = "sha256:"
"""The prefix of a digest that replaces a secret value, in records and in the facts."""

# Kinds of records that do not correspond to a manifest kind.
NFS_EXPORT = "NfsExport"
ZONE_STORE = "ZoneStore"
"""A type of record in the mons. Each such record maps an object store to its zone."""
STORE_LAYOUT = "StoreLayout"
"""The record of a store with `sharedPools`: their hash, and the shared pool for metadata."""
EXTERNAL_STORE = "ExternalStore"
"""The record of a store whose gateways run elsewhere: a hash of their addresses and our keys."""

# In the OSD map.
RGW_ROOT_POOL = ".rgw.root"
"""The pool with the realms and zones of all object stores."""
DEFAULT_RULE = "replicated_rule"
"""Ceph's own CRUSH rule. It is never removed, because other pools use it."""
POOL_QUOTAS = ("max_bytes", "max_objects")
RATIO_DIGITS = 6
"""Full ratios are rounded to this many digits, because Ceph does not store them exactly."""

# Users.
RGW_ADMIN_USER = "rgw-admin-ops-user"
"""Rook's RGW user, which owns new topics. Rook's import script gives its Secret the same name."""
FS_MIRROR_USER = "client.mirror"
RBD_PEER_USER = "client.rbd-mirror-peer"
"""The Ceph user in the peer token. Other clusters use this token to mirror pools."""
OSD_CLEANER = "client.ceph-orchestrator-osd"
"""The Ceph user that cleans up after failed attempts to create OSDs."""
OBC_USER_PREFIXES = ("obc-", "ceph-user-")
"""The name prefixes of the S3 users of bucket claims. Old releases of Rook use the second."""

# In the mgr.
ORCH_MODULE = "ceph_orchestrator"
ORCH_MODULE_FOLDER = f"/usr/share/ceph/mgr/{ORCH_MODULE}"
NVMEOF_IMAGE_OPTION = "mgr/cephadm/container_image_nvmeof"
RBD_STATS_OPTION = "mgr/prometheus/rbd_stats_pools"

SHUTDOWN_KEY = "shutdown/current"
"""The request that a shutdown stores. It lists what the start must give back."""
