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
AUTOSCALER_INTENT = "upgrade/autoscaler"
"""The key of the note in the mons that an upgrade has set the flag `noautoscale`."""
CEPHADM_INTENT = "adoption/cephadm"
MOVE_INTENT = "move/current"
MOVE_REQUEST = "move/wish"
"""An admin's `pause` or `undo`. It has its own key, because it is written during a run."""

# The kinds of records that are no kinds of manifests.
NFS_EXPORT = "NfsExport"
ZONE_STORE = "ZoneStore"
"""A type of record in the mons. Each such record maps an object store to its zone."""
STORE_LAYOUT = "StoreLayout"
"""The record of a store with `sharedPools`: their hash, and the shared pool for metadata."""
EXTERNAL_STORE = "ExternalStore"
"""The record of a store whose gateways run elsewhere: a hash of their addresses and our keys."""

# Users.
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
