"""The data that every planning rule needs: the manifest, the facts, and which mons there are."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from types import MappingProxyType

from orchestrator.model.facts import Osd
from orchestrator.model.names import Fsid, HostName, OsdId
from orchestrator.model.plan import Layout, PlacedMon
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.disks.disk_inventory import DiskInventory
from orchestrator.planning.options import resources

KnownOsds = Mapping[OsdId, Osd] | None


@dataclass(frozen=True, kw_only=True)
class Context:
    """The data that every planning rule needs.

    - `view`: the facts, plus what this plan has already decided about hosts and daemons
    - `fsid`: None until a new cluster has an fsid
    - `mons`: all mons that the cluster should have
    - `admin_host`: the host on which `ceph` commands run
    - `mgrs`: the host of each mgr, by mgr id; omits pods with their own IP address
    - `droppable_certificate_names`: the DNS names that the dashboard's next certificate may omit
    """

    spec: CephClusterSpec
    view: View
    fsid: Fsid | None
    mons: tuple[PlacedMon, ...]
    admin_host: HostName
    mgrs: Mapping[str, HostName] = field(default_factory=lambda: MappingProxyType({}))
    droppable_certificate_names: frozenset[str] = frozenset()

    @property
    def layout(self) -> Layout:
        return Layout(fsid=self.fsid, mons=self.mons, admin_host=self.admin_host)

    @cached_property
    def disk_inventory(self) -> DiskInventory:
        """The decisions about which disks become OSDs, for all hosts. The result is cached."""
        return DiskInventory(spec=self.spec, facts=self.view, fsid=self.fsid)

    @cached_property
    def known_osds(self) -> KnownOsds:
        """All OSDs that Ceph lists, by id. None if Ceph did not answer."""
        if self.view.cluster is None or "osds" in self.view.cluster.failed_queries:
            return None
        return {osd.id: osd for osd in self.view.cluster.osds}

    @cached_property
    def classes_with_own_resources(self) -> Mapping[OsdId, str]:
        """Maps OSD ids to device classes, for classes with their own CPU or memory settings.

        For example, the OSDs of class `ssd` are included only if `spec.resources` has `osd-ssd`.
        """
        with_resources = resources.osd_classes(self.spec)
        osds = self.known_osds or {}
        return {
            osd_id: osd.device_class
            for osd_id, osd in osds.items()
            if osd.device_class in with_resources
        }
