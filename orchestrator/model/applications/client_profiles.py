"""The CSI ClientProfile and clusterID of each RADOS namespace and subvolume group.

A clusterID must never change, because StorageClasses and volumes contain it. We compute it exactly
as Rook does, so volumes that were created with Rook stay usable.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.shared import kube_names

IMPLICIT = "<implicit>"
"""A special `spec.name` for a CephBlockPoolRadosNamespace. It means the default namespace."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClientProfile:
    """The content of the CSI ClientProfile for one RADOS namespace or subvolume group.

    - `cluster_id`: the `clusterID` for StorageClasses, and the name of the ClientProfile
    - `section`: the driver's section in the ClientProfile's spec, `rbd` or `cephFs`
    - `fields`: the content of that section
    """

    cluster_id: str
    section: str
    fields: Mapping[str, Any]


def for_rados_namespace(
    namespace: str, pool: str, name: str, *, chosen: str | None = None
) -> ClientProfile:
    """Return the CSI ClientProfile of a CephBlockPoolRadosNamespace.

    - `namespace`: the Kubernetes namespace
    - `pool`: the manifest's `blockPoolName`
    - `name`: the RADOS namespace
    - `chosen`: the manifest's `clusterID`, if any
    """
    name_in_ceph = "" if name == IMPLICIT else name
    return ClientProfile(
        cluster_id=chosen or kube_names.short_hash(f"{namespace}-{pool}-block-{name_in_ceph}"),
        section="rbd",
        fields={"radosNamespace": name_in_ceph},
    )


def for_subvolume_group(
    namespace: str, filesystem: str, name: str, *, chosen: str | None = None, notes: str = ""
) -> ClientProfile:
    """Return the CSI ClientProfile of a CephFilesystemSubVolumeGroup.

    - `namespace`: the Kubernetes namespace
    - `filesystem`: the manifest's `filesystemName`
    - `name`: the group's name in Ceph
    - `chosen`: the manifest's `clusterID`, if any
    - `notes`: the RADOS namespace for CSI metadata; if empty, the drivers use their default
    """
    return ClientProfile(
        cluster_id=chosen or kube_names.short_hash(f"{namespace}-{filesystem}-file-{name}"),
        section="cephFs",
        fields={"subVolumeGroup": name, **({"radosNamespace": notes} if notes else {})},
    )
