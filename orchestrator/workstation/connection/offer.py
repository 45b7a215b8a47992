"""Decides what a connection shares, and gives its users the caps for that and for no more."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.kinds.object_stores.s3_users import access
from orchestrator.kinds.pools import planning as pools
from orchestrator.model.facts import Cluster, Facts, Pool
from orchestrator.model.objects import Child
from orchestrator.workstation.procedures import BlockedError

POOL, FILESYSTEM, STORE = KINDS = ("CephBlockPool", "CephFilesystem", "CephObjectStore")
OPERATOR = "healthchecker"
CSI_USERS = ("csi-rbd-node", "csi-rbd-provisioner", "csi-cephfs-node", "csi-cephfs-provisioner")

_BLOCKLIST = "allow command 'osd blocklist'"
_VOLUME_COMMANDS = (
    *(f"subvolume {verb}" for verb in ("create", "getpath", "info", "ls", "resize", "rm")),
    *(f"subvolume metadata {verb}" for verb in ("get", "ls", "rm", "set")),
    *(f"subvolume snapshot {verb}" for verb in ("clone", "create", "getpath", "info", "ls", "rm")),
    *(f"subvolume snapshot metadata {verb}" for verb in ("rm", "set")),
    *(f"subvolumegroup {verb}" for verb in ("create", "getpath", "info", "ls", "pin")),
    *("clone cancel", "clone status", "quiesce"),
)
"""What the CephFS driver asks of the mgr. A cap for the whole module cannot name a filesystem."""

_S3_CAPS = {"buckets": "*", "users": "*", "metadata": "read", "usage": "read", "zone": "read"}
Grants = dict[str, list[str]]
"""The caps of a user, as a list of grants for each service."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """What the connection `name` shares. `endpoint` is the URL of the object store, if any."""

    name: str
    pools: tuple[Pool, ...]
    filesystems: tuple[str, ...]
    store: str = ""
    endpoint: str = ""

    def entity(self, role: str) -> str:
        return f"client.{self.name}-{role}"

    @property
    def s3_user(self) -> str:
        return f"{self.name}-admin-ops-user"

    @property
    def grants(self) -> dict[str, Grants]:
        """The caps of each user that is needed, by its role."""
        rbd = [f"profile rbd pool={pool.name}" for pool in self.pools]
        grants = {
            OPERATOR: {
                "mon": ["allow r", "allow command quorum_status", "allow command version"],
                "mgr": ["allow command config"],
                "osd": [f"profile rbd-read-only pool={pool.name}" for pool in self.pools],
            }
        }
        if rbd:
            caps = {"mon": ["profile rbd", _BLOCKLIST], "mgr": rbd, "osd": rbd}
            grants |= {"csi-rbd-node": caps, "csi-rbd-provisioner": caps}
        if self.filesystems:
            grants |= {
                "csi-cephfs-node": self._cephfs("rwx tag cephfs metadata", "rw tag cephfs data"),
                "csi-cephfs-provisioner": self._cephfs("rw tag cephfs metadata"),
            }
        return grants

    def _cephfs(self, *osd_grants: str) -> Grants:
        names = self.filesystems
        return {
            "mon": [*(f"allow r fsname={name}" for name in names), _BLOCKLIST],
            "mds": [f"allow rw fsname={name}" for name in names],
            "osd": [f"allow {grant}={name}" for name in names for grant in osd_grants],
            "mgr": [
                f"allow command 'fs {command}' with vol_name={name}"
                for name in names
                for command in _VOLUME_COMMANDS
            ],
        }


def of_resources(
    name: str, resources: Sequence[Child[Any]], facts: Facts, cluster: Cluster
) -> Offer:
    """Return the offer of these resources. Raise BlockedError if one cannot be used now."""
    existing = {
        **{(POOL, pool.name): pool for pool in cluster.pools or ()},
        **{(FILESYSTEM, filesystem.name): None for filesystem in cluster.filesystems or ()},
    }
    store = next((child for child in resources if child.key.kind == STORE), None)
    endpoint = access.store_endpoint(store, facts) if store else ""
    if store and not endpoint:
        raise BlockedError(f"Error: no RGW of {store.key} serves; `orchestrator plan` says why")
    wanted = {
        (child.key.kind, pools.pool_name(child) if child.key.kind == POOL else child.key.name)
        for child in resources
        if child is not store
    }
    if missing := wanted - existing.keys():
        kind, resource = min(missing)
        raise BlockedError(f"Error: Ceph has no {kind} {resource} yet; `orchestrator run` makes it")
    shared_pools = tuple(pool for key in sorted(wanted) if (pool := existing[key]))
    if shared_pools and all(pool.erasure_coded for pool in shared_pools):
        raise BlockedError(
            f"Error: the pool {shared_pools[0].name} is erasure-coded, and RBD keeps the headers "
            "of its images in a replicated pool; name one too"
        )
    return Offer(
        name=name,
        pools=shared_pools,
        filesystems=tuple(resource for kind, resource in sorted(wanted) if kind == FILESYSTEM),
        store=store.key.name if store else "",
        endpoint=endpoint,
    )


def lost_access(offer: Offer, cluster: Cluster) -> list[str]:
    """Describe what the connection's users may do now, and could not do afterwards."""
    return [f"{entity}: {grant}" for entity, grant in _first_lost_grants(offer, cluster)]


def _first_lost_grants(offer: Offer, cluster: Cluster) -> Iterator[tuple[str, str]]:
    caps_by_entity = {user.entity: user.caps for user in cluster.auth}
    for role in (OPERATOR, *CSI_USERS):
        wanted, present = offer.grants.get(role, {}), caps_by_entity.get(offer.entity(role), {})
        lost = (
            grant
            for service, text in sorted(present.items(), reverse=True)  # `osd` names the pool
            for grant in text.split(", ")
            if grant not in wanted.get(service, ())
        )
        if grant := next(lost, ""):
            yield offer.entity(role), grant


def other_s3_users(
    offer: Offer, resources: Sequence[Child[Any]], facts: Facts
) -> list[dict[str, str]]:
    """Return the S3 user that the connection may have in each store that it no longer names."""
    stores = (child for child in resources if child.key.kind == STORE)
    names = (store.key.name for store in stores if access.store_endpoint(store, facts))
    return [
        {"name": offer.s3_user, "store": name, **foreign_gateways.realm_input(name, facts)}
        for name in names
        if name != offer.store
    ]


def playbook_variables(offer: Offer, facts: Facts, cluster: Cluster) -> dict[str, Any]:
    """Return the variables with which `credentials.yml` creates the users and reads their keys."""
    # The kernels of the nodes may be too old for any other type of key.
    key_type = "aes" if "aes" in cluster.ciphers else ""
    users: list[dict[str, Any]] = [
        {
            "entity": offer.entity(role),
            "caps": {service: ", ".join(caps) for service, caps in grants.items() if caps},
            "key_type": key_type,
        }
        for role, grants in offer.grants.items()
    ]
    unneeded = (role for role in CSI_USERS if role not in offer.grants)
    realm = foreign_gateways.realm_input(offer.store, facts) if offer.store else {}
    s3_users = [{"name": offer.s3_user, "store": offer.store, **realm}] if offer.store else []
    return {
        "credentials_wanted_users": [
            *users,
            *({"entity": offer.entity(role), "state": "absent"} for role in unneeded),
        ],
        "credentials_wanted_object_users": [{**user, "caps": _S3_CAPS} for user in s3_users],
        "credentials_users": [user["entity"] for user in users],
        "credentials_object_users": s3_users,
    }
