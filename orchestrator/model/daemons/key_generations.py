"""Reads the generation numbers of the cephx keys, and builds `status.cephx` from them.

Each rotation raises a key's generation number. A key that was never rotated has number 1, as in
Rook. Keys are rotated in groups, such as `osd` or `admin`. The mons store the rotation state of
each group. `plugins/module_utils/cluster/key_rotation.py` writes this state.
"""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from orchestrator.model.facts import Facts
from orchestrator.model.spec.security import KeyPolicy
from orchestrator.model.stored_requests.records import FIRST_GENERATION, KeyRecord
from orchestrator.shared.stored import RBD_PEER_USER

FIRST = FIRST_GENERATION
STATUS_FIELDS = {
    "admin": "admin",
    "mon": "mon",
    "mgr": "mgr",
    "osd": "osd",
    "crash": "crashCollector",
    "exporter": "cephExporter",
}
"""Maps each group of cephx keys to its field in the CephCluster's `status.cephx`.

The keys of MDS daemons and gateways are reported in the status of their own resources.
"""

CSI_USER = "client.csi-rbd-node"
"""The Ceph user from which we read the generation number of the CSI keys.

CSI has several users, but their keys are rotated together. So it is enough to read one user.
"""


def wanted_generation(policy: KeyPolicy) -> int:
    requested = policy.key_generation if policy.key_rotation_policy == "KeyGeneration" else FIRST
    return max(FIRST, requested)


def stored_rotation(facts: Facts, name: str) -> KeyRecord:
    """Return the key rotation state that the mons store under `name`, or an empty one.

    For example, the name `osd` stands for the keys of all OSDs. The name `osd/osd.3` stands
    for the key of one OSD.
    """
    return facts.requests.cephx_keys.get(name, KeyRecord())


def is_unfinished(facts: Facts, name: str) -> bool:
    """Return whether the rotation of one key, such as `osd/osd.3`, has begun and not ended."""
    return stored_rotation(facts, name).is_unfinished


def is_rotating(facts: Facts, *groups: str) -> bool:
    """Return whether a key rotation is in progress for any of `groups`, such as `mds` or `rgw`."""
    prefixes = tuple(f"{group}/" for group in groups)
    return any(name.startswith(prefixes) for name in facts.requests.cephx_keys)


def group_status(facts: Facts, group: str) -> KeyRecord:
    """Return the `status.cephx` entry for one group of keys, such as `osd` or `admin`.

    If we have rotated these keys, return our stored rotation state. Otherwise copy the entry from
    the CephCluster's previous status. Rook may have rotated the keys, and Rook records this only
    in the status.

    The groups `mds` and `rgw` have no entry in that status, so the `mgr` entry is copied for them.
    In Rook, these three groups have the same generation number.
    """
    stored = stored_rotation(facts, group)
    if stored:
        return stored
    status_group = group if group in STATUS_FIELDS else "mgr"
    inherited = None
    # If we have rotated that group, its entry shows our rotation, and not Rook's.
    if not stored_rotation(facts, status_group):
        inherited = facts.cephx_status.get(STATUS_FIELDS[status_group])
    return KeyRecord.parse(inherited or {"keyGeneration": FIRST})


def peer_status(facts: Facts) -> KeyRecord:
    """Return the `status.cephx` entry for the key that RBD mirror peers use.

    If we never rotated this key, the previous entry is kept, because Rook may have rotated the key.
    """
    inherited = facts.cephx_status.get("rbdMirrorPeer")
    stored = stored_rotation(facts, f"client/{RBD_PEER_USER}")
    return stored or KeyRecord.parse(inherited or {"keyGeneration": FIRST})


def csi_users(entities: Iterable[str], base: str) -> dict[int, str]:
    """Return the Ceph users of one CSI component by generation number, oldest first.

    For example, if `base` is `client.csi-rbd-node`, generation 2 is `client.csi-rbd-node.2`.
    The user without a number counts as generation 0.
    """
    matches = (re.fullmatch(rf"{re.escape(base)}(?:\.([1-9]\d*))?", entity) for entity in entities)
    return dict(sorted((int(match[1] or 0), match[0]) for match in matches if match))


def cluster_status(facts: Facts) -> dict[str, Any]:
    """Return `status.cephx` for a CephCluster, or {} if the generation numbers are unknown."""
    if facts.cluster is None or not facts.cluster.requests.are_known:
        return {}
    groups = {
        field: dict(group_status(facts, group).document) for group, field in STATUS_FIELDS.items()
    }
    types = {user.entity: user.key_type for user in facts.cluster.auth}
    if RBD_PEER_USER in types:
        groups["rbdMirrorPeer"] = dict(peer_status(facts).document)
    return {"cephx": {**facts.cephx_status, **groups, **_csi_status(facts, types)}}


def _csi_status(facts: Facts, key_types: Mapping[str, str]) -> dict[str, Any]:
    """Return the entry `csi` of `status.cephx`, derived from the names of the CSI users."""
    users = csi_users(key_types, CSI_USER)
    if not users:
        return {}
    newest = max(FIRST, *users)
    previous = facts.cephx_status.get("csi") or {}
    entry = dict(previous) if KeyRecord.parse(previous).generation == newest else {}
    key_type = key_types[users[max(users)]]
    if key_type:
        entry["keyType"] = key_type
    return {"csi": {**entry, "keyGeneration": newest, "priorKeyCount": len(users) - 1}}


def daemon_status(facts: Facts, group: str) -> dict[str, Any]:
    """Return `status.cephx` for a CephFilesystem (`mds`) or a CephObjectStore (`rgw`).

    The result is empty before the first key rotation.
    """
    stored = stored_rotation(facts, group)
    return {"cephx": {"daemon": dict(stored.document)}} if stored else {}
