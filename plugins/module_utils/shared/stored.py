"""The names under which both sides find things in Ceph. They are stored, so they never change."""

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
)
"""Volatile config-keys, left out of comparisons. A backup with old values is still enough."""

# Intents.
EARLIER_VALUES = "earlier/"
AUTOSCALER_INTENT = "upgrade/autoscaler"
"""The key of the note in the mons that an upgrade has set the flag `noautoscale`."""
CEPHADM_INTENT = "adoption/cephadm"
MOVE_INTENT = "move/current"
MOVE_REQUEST = "move/wish"
"""An admin's `pause` or `undo`. It has its own key, because it is written during a run."""

# The values of records.
NEW_MARK = "new"
"""The record of a resource until its creation has ended. Then a hash of its settings follows."""
TAKEN_PREFIX = "taken-"
"""Begins the record of a resource that somebody else created, and that we took over."""
DIGEST_PREFIX = "sha256:"
"""Begins the digest that stands for a secret value, in records and in the facts."""

# The kinds of records that are no kinds of manifests.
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
OBC_USER_PREFIXES = ("obc-", "ceph-user-")
"""How the names of the users of claims begin. Old releases of Rook use the second."""

# In the mgr.
ORCH_MODULE = "ceph_orchestrator"
NVMEOF_IMAGE_OPTION = "mgr/cephadm/container_image_nvmeof"
RBD_STATS_OPTION = "mgr/prometheus/rbd_stats_pools"
