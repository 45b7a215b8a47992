"""Gives each part of a pool or filesystem its own clusterID, through which CSI drivers reach it.

StorageClasses and volumes contain this clusterID, so it must never change. It is exactly the same
as Rook's, and volumes that were made with Rook stay usable.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.model import kube_names

IMPLICIT = "<implicit>"
"""With this name, a CephBlockPoolRadosNamespace means the part of a pool that has no name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClientProfile:
    """What the ClientProfile of one object says.

    `cluster_id` is also the name of the ClientProfile. `section` is the part of its spec for one
    type of driver, `rbd` or `cephFs`. `fields` are the fields of this section.
    """

    cluster_id: str
    section: str
    fields: Mapping[str, Any]


def of_rados_namespace(
    namespace: str, pool: str, name: str, *, chosen: str | None = None
) -> ClientProfile:
    """The profile of a CephBlockPoolRadosNamespace.

    `namespace` is that of the object. `pool` is its `blockPoolName`, and `name` is the name in
    Ceph. `chosen` is the `clusterID` that the user has set.
    """
    inner = "" if name == IMPLICIT else name
    return ClientProfile(
        cluster_id=chosen or kube_names.hashed(f"{namespace}-{pool}-block-{inner}"),
        section="rbd",
        fields={"radosNamespace": inner},
    )


def of_subvolume_group(
    namespace: str, filesystem: str, name: str, *, chosen: str | None = None, notes: str = ""
) -> ClientProfile:
    """The profile of a CephFilesystemSubVolumeGroup.

    `namespace` is that of the object. `filesystem` is its `filesystemName`, and `name` is the name
    in Ceph. `chosen` is the `clusterID` that the user has set. `notes` is the namespace in RADOS
    where the drivers keep their notes about volumes; if it is empty, they choose it.
    """
    return ClientProfile(
        cluster_id=chosen or kube_names.hashed(f"{namespace}-{filesystem}-file-{name}"),
        section="cephFs",
        fields={"subVolumeGroup": name, **({"radosNamespace": notes} if notes else {})},
    )
