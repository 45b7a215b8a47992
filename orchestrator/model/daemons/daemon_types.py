"""Defines the types of Ceph daemons and their properties, for all plans and messages.

Names and ports come from `daemon_names`, a link to the table that the code on the hosts uses.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum

from orchestrator.shared import daemon_types as daemon_names

_SIDECAR = "mgr-sidecar"
"""The key in `spec.resources` for the sidecar container in a mgr's pod."""


class DaemonType(StrEnum):
    """The types of daemons that we look for on hosts. The values are Rook's names.

    The members are listed in the order in which Ceph daemons must be upgraded.
    """

    MON = "mon"
    MGR = "mgr"
    OSD = "osd"
    MDS = "mds"
    RGW = "rgw"
    RBD_MIRROR = "rbd-mirror"
    FS_MIRROR = "fs-mirror"
    NFS = "nfs"

    @property
    def traits(self) -> "Description":
        return DESCRIPTIONS[self]


@dataclass(frozen=True, slots=True, kw_only=True)
class Description:
    """The fixed properties of a daemon type.

    - `singular`: the text for one daemon in messages, such as "an OSD"
    - `names`: the type's row in the hosts' table
    - `service`: the type's name in Ceph's service map; empty if the map does not list the type
    - `group`: the inventory group whose hosts may run daemons of this type
    - `caps`: the caps of the daemon's Ceph user. If somebody changes them, we reset them.
    - `placement`, `resources`: this type's keys in `spec.placement` and `spec.resources`
    - `min_memory_mib`: a lower memory limit is refused
    - `suggested_memory_mib`: the limit that we suggest when we refuse a limit
    - `warning_memory_mib`: a lower memory limit causes a warning
    - `belongs_to_cluster`: whether the CephCluster's plan sets up and upgrades these daemons. If
      not, that plan only lists the daemons, and removes them when the cluster is removed.
    """

    singular: str
    names: daemon_names.DaemonType
    group: str
    service: str = ""
    caps: Mapping[str, str] = field(default_factory=dict)
    placement: tuple[str, ...] = ()
    resources: tuple[str, ...] = ()
    min_memory_mib: int = 0
    suggested_memory_mib: int = 0
    warning_memory_mib: int = 0
    belongs_to_cluster: bool = False

    @property
    def program(self) -> str:
        return self.names.program

    @property
    def ports(self) -> tuple[str, ...]:
        return self.names.ports

    def folder(self, daemon_id: str) -> str:
        return f"/var/lib/ceph/{self.names.folder}/{self.names.data(daemon_id)}"

    def entity(self, daemon_id: str) -> str:
        return self.names.entity(daemon_id)


def default_description(name: str) -> Description:
    """Return the default properties of a daemon type, such as the inventory group `mdss`."""
    return Description(
        singular=f"a {name}",
        names=daemon_names.TYPES[name],
        group=f"{name}s",
        placement=(name,),
        resources=(name,),
    )


DESCRIPTIONS: Mapping[DaemonType, Description] = {
    DaemonType.MON: replace(
        default_description("mon"),
        min_memory_mib=64,
        suggested_memory_mib=1024,
        warning_memory_mib=1024,
        belongs_to_cluster=True,
    ),
    DaemonType.MGR: replace(
        default_description("mgr"),
        caps={"mds": "allow *", "mon": "allow profile mgr", "osd": "allow *"},
        min_memory_mib=128,
        suggested_memory_mib=512,
        warning_memory_mib=512,
        belongs_to_cluster=True,
    ),
    DaemonType.OSD: replace(
        default_description("osd"),
        singular="an OSD",
        caps={"mgr": "allow profile osd", "mon": "allow profile osd", "osd": "allow *"},
        placement=("osd", "prepareosd"),
        resources=("osd", "osd-hdd", "osd-ssd", "osd-nvme"),
        min_memory_mib=1120,
        suggested_memory_mib=1120,
        warning_memory_mib=2048,
        belongs_to_cluster=True,
    ),
    # Placement and resources of MDS daemons come from the CephFilesystem.
    DaemonType.MDS: replace(
        default_description("mds"),
        singular="an MDS",
        caps={"mds": "allow", "mon": "allow profile mds", "osd": "allow *"},
        min_memory_mib=64,
        suggested_memory_mib=4096,
        placement=(),
        resources=(),
    ),
    # Placement and resources of gateways come from the CephObjectStore.
    DaemonType.RGW: replace(
        default_description("rgw"),
        singular="an RGW",
        service="rgw",
        caps={"mon": "allow rw", "osd": "allow rwx"},
        min_memory_mib=128,
        suggested_memory_mib=1024,
        placement=(),
        resources=(),
    ),
    DaemonType.RBD_MIRROR: Description(
        singular="an rbd-mirror",
        names=daemon_names.TYPES["rbd-mirror"],
        group="rbdmirrors",
        service="rbd-mirror",
        caps={"mon": "profile rbd-mirror", "osd": "profile rbd"},
        min_memory_mib=64,
        suggested_memory_mib=1024,
    ),
    DaemonType.FS_MIRROR: Description(
        singular="a cephfs-mirror",
        names=daemon_names.TYPES["fs-mirror"],
        group="fsmirrors",
        service="cephfs-mirror",
        caps={
            "mds": "allow r",
            "mgr": "allow r",
            "mon": "allow profile cephfs-mirror",
            "osd": "allow rw tag cephfs metadata=*, allow r tag cephfs data=*",
        },
        min_memory_mib=64,
        suggested_memory_mib=1024,
    ),
    # The caps of an NFS server contain the name of its CephNFS, so they are not listed here.
    DaemonType.NFS: replace(
        default_description("nfs"),
        singular="an NFS server",
        min_memory_mib=128,
        suggested_memory_mib=1024,
        placement=(),
        resources=(),
    ),
}


def find_by_resources_key(key: str) -> Description | None:
    """Return the description of the daemon type for a key of `spec.resources`, or None.

    For example, the keys `osd` and `osd-ssd` both give the description of OSDs.
    """
    name = "" if key == _SIDECAR else key.partition("-")[0]
    return next((kind.traits for kind in DaemonType if name in kind.traits.resources), None)
