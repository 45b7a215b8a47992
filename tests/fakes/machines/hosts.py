"""Simulated hosts: their disks and daemons, reported in the shape of `ceph_host_info`."""

from dataclasses import dataclass, field
from typing import Any

GIB = 1024**3


@dataclass(slots=True)
class Disk:
    """A disk. `content` is the type of its filesystem, and `osd` the label of its OSD."""

    name: str
    content: str = ""
    osd: dict[str, Any] | None = None
    size: int = 10 * GIB

    def report(self) -> dict[str, Any]:
        return {
            "name": self.name,
            "path": f"/dev/{self.name}",
            "by_id": f"/dev/disk/by-id/wwn-{self.name}",
            "links": [f"/dev/disk/by-id/wwn-{self.name}"],
            "type": "disk",
            "size": self.size,
            "filesystem": self.content,
            "osd": self.osd,
        }

    def clear(self, fsid: str) -> None:
        """Wipe the OSD's label, which must be of this cluster."""
        if self.osd:
            assert self.osd["fsid"] == fsid, f"{self.name} is of {self.osd['fsid']}"
            self.osd = None


@dataclass(slots=True)
class Unit:
    """A daemon.

    `record` is the hash of the configuration with which it was set up, and `drifted` lists the
    files that are missing or have changed since. `epoch` is that of a mon's own monmap.
    """

    type: str
    id: str
    fsid: str
    record: str = ""
    data: bool = True
    keyring: bool = True
    active: str = "inactive"
    enabled: bool = False
    drifted: list[str] = field(default_factory=list)
    osd_uuid: str = ""
    epoch: int = -1
    monmap: list[dict[str, Any]] = field(default_factory=list)
    started: float = 0.0
    version: str = ""
    store: str = ""
    """Why Ceph does not open this mon's store: "refused" or "broken"."""

    image: str | None = None
    """The version in its container's image, or "" if it runs from packages."""

    def report(self) -> dict[str, Any]:
        if self.store:
            return {**self._told(), "fsid": "", "monmap_epoch": -1, "monmap": [], "problem": "why"}
        return self._told()

    def _told(self) -> dict[str, Any]:
        values = {name: getattr(self, name) for name in ("type", "id", "fsid", "record", "data")}
        more = {name: getattr(self, name) for name in ("keyring", "active", "enabled", "osd_uuid")}
        return {
            **values,
            **more,
            "drifted": list(self.drifted),
            "monmap_epoch": self.epoch,
            "monmap": list(self.monmap),
            "store": self.store,
            "version": self.version if self.active == "active" else "",
        }


@dataclass(slots=True)
class Machine:
    """A host.

    `listed` says whether it is in the inventory. `put_aside` has the stores of removed mons that
    were moved away instead of deleted. `version` is that of its packages.
    """

    name: str
    address: str
    disks: list[Disk] = field(default_factory=list)
    units: dict[str, Unit] = field(default_factory=dict)
    conf: dict[str, Any] = field(default_factory=dict)
    reachable: bool = True
    groups: tuple[str, ...] = ()
    secrets: dict[str, dict[str, str]] = field(default_factory=dict)
    listed: bool = True
    keyrings: dict[str, dict[str, str]] = field(default_factory=dict)
    put_aside: list[dict[str, str]] = field(default_factory=list)
    crash_dumps: int = 0
    version: str = "20.2.4"
    services: list[dict[str, Any]] = field(default_factory=list)
    containers: dict[str, Any] = field(default_factory=dict)
    recovering: bool = False
    shutdown: str = ""
    prefix_length: int = 24

    @property
    def image(self) -> str:
        """The version in the image that daemons get when they are set up, or "" for packages."""
        return self.containers["image"]["version"] if self.containers.get("in_use") else ""

    @property
    def programs(self) -> str:
        """The version of Ceph's programs: that of the image in use, or else of the packages."""
        return self.image or self.version

    def report(self) -> dict[str, Any]:
        return {
            "hostname": self.name,
            "addresses": [f"{self.address}/{self.prefix_length}"],
            "ceph_version": self.programs,
            "binaries": ["ceph", "ceph-mon", "ceph-mgr", "ceph-osd", "ceph-volume", "ceph-mds"],
            "conf": {"present": bool(self.conf), "crush_location": "", **self.conf},
            "secrets": dict(self.secrets),
            "put_aside": [dict(store) for store in self.put_aside],
            "crash_dumps": self.crash_dumps,
            "daemons": [unit.report() for unit in self.units.values()],
            "devices": [disk.report() for disk in self.disks],
            "services": [dict(service) for service in self.services],
            "keyrings": [{"path": path, "keys": keys} for path, keys in self.keyrings.items()],
        }

    def daemon(self, kind: str, name: str, fsid: str) -> Unit:
        """Return the daemon with this name. Create it if it is missing."""
        return self.units.setdefault(f"{kind}.{name}", Unit(kind, name, fsid))

    def stop(self, key: str) -> None:
        unit = self.units.get(key)
        if unit:
            unit.active, unit.enabled = "inactive", False

    def forget(self, key: str, data: str) -> None:
        """Remove a stopped daemon. `data` says whether its data is kept, moved away or deleted."""
        unit = self.units.get(key)
        if unit:
            unit.record, unit.drifted = "", []
            if data != "keep":
                del self.units[key]
            if data == "aside" and unit.type == "mon":
                self.put_aside.append({"type": "mon", "id": unit.id, "fsid": unit.fsid})

    def empty(self, fsid: str) -> None:
        """Delete this cluster's stores that were put aside, and all crash dumps."""
        self.put_aside = [store for store in self.put_aside if store["fsid"] != fsid]
        self.crash_dumps = 0

    def bare(self, fsid: str) -> None:
        """Remove ceph.conf if it is of this cluster."""
        if self.conf.get("fsid") == fsid:
            self.conf.clear()
