"""Locates a daemon's folder, systemd unit and sockets on this host.

A daemon from packages uses the paths of Ceph's packages. A containerized daemon uses cephadm's
paths, under /var/lib/ceph/FSID. A host can have both kinds. A daemon counts as a container if it
has a folder at cephadm's path.
"""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from ..conf import ceph_conf
from ..shared import daemon_types
from . import image_view, records

if TYPE_CHECKING:
    from collections.abc import Iterator

DATA = Path("/var/lib/ceph")
RUN = Path("/run/ceph")
UNITS = Path("/etc/systemd/system")
CONF = Path("/etc/ceph/ceph.conf")
FSID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
PODMAN = "podman"
DOCKER = "docker"
ENGINES = (PODMAN, DOCKER)
_CONTAINER_UNIT = re.compile(r"ceph-([0-9a-f-]{36})@(.+)\.service")
_CEPHADM_TYPES = {"fs-mirror": "cephfs-mirror"}
_SAME_AS_CEPHADM = ("mon", "mgr", "osd", "mds", "rgw")
"""The daemon types that cephadm sets up as we do.

For other types, cephadm uses different users and files. We manage such a container only if we
created it.
"""


@dataclass
class _Caller:
    """Values from the running Ansible module's arguments that the host's files may not provide."""

    fsid: str = ""
    runtime: str = ""


CALLER = _Caller()


@dataclass(frozen=True)
class Place:
    """Identifies one daemon and gives its paths. `fsid` is set only for a container."""

    type: str
    id: str
    fsid: str = ""

    @property
    def is_container(self) -> bool:
        return bool(self.fsid)

    @property
    def name(self) -> str:
        return f"{_CEPHADM_TYPES.get(self.type, self.type)}.{self.id}"

    @property
    def folder_in_container(self) -> Path:
        """The daemon's data folder as seen inside its container, or on the host with packages."""
        # For a mon, `kind.folder` is `mon`, and `kind.data(id)` is `ceph-<id>`.
        kind = daemon_types.by_name(self.type)
        return DATA / kind.folder / kind.data(self.id)

    @property
    def folder(self) -> Path:
        return DATA / self.fsid / self.name if self.is_container else self.folder_in_container

    @property
    def unit(self) -> str:
        packaged = daemon_types.by_name(self.type).unit(self.id)
        return f"ceph-{self.fsid}@{self.name}.service" if self.is_container else packaged

    @property
    def target(self) -> str:
        return (
            f"ceph-{self.fsid}.target"
            if self.is_container
            else daemon_types.by_name(self.type).target
        )

    @property
    def socket_folder(self) -> Path:
        return RUN / self.fsid

    @property
    def container_name(self) -> str:
        return f"ceph-{self.fsid}-{self.name.replace('.', '-')}"

    @property
    def image(self) -> str:
        """The image that a container gets at its next start."""
        return read_text_or_empty(self.folder / "unit.image").strip() if self.is_container else ""


def read_text_or_empty(path: Path) -> str:
    with suppress(OSError):
        return path.read_text("utf-8", "replace")
    return ""


def conf_fsid() -> str:
    return ceph_conf.parse(read_text_or_empty(CONF)).get("global", {}).get("fsid", "").lower()


def container_cluster_fsid() -> str:
    """Return the fsid of this host's cluster if it has cephadm's folder, and otherwise ""."""
    fsid_folders = [path.name for path in DATA.glob("*-*") if FSID.fullmatch(path.name)]
    if not fsid_folders:
        return ""
    if configured_fsid := conf_fsid() or CALLER.fsid:
        return configured_fsid if configured_fsid in fsid_folders else ""
    # cephadm writes ceph.conf only on the hosts for admins. So look for the only cluster that
    # has daemons here, and prefer one that runs.
    with_daemons = [name for name in fsid_folders if any((DATA / name).glob("*.*/unit.run"))]
    running = [name for name in with_daemons if (RUN / name).exists()]
    candidates = running or with_daemons
    return candidates[0] if len(candidates) == 1 and accepts_containers() else ""


def accepts_containers() -> bool:
    """Return whether this host is configured for containers, or we have used them here.

    `image_view.RECORD` is the file in which we note the host's container setup, such as its engine.
    """
    return CALLER.runtime in ENGINES or image_view.RECORD.exists()


def engines_in_use() -> Iterator[str]:
    """Yield the engine of each container."""
    for place in containers():
        script = read_text_or_empty(place.folder / "unit.run")
        yield from (name for name in ENGINES if f"{name} run " in script)


def engine() -> str:
    """Return the host's container engine: that of existing containers, else the configured one."""
    configured = CALLER.runtime if CALLER.runtime in ENGINES else image_view.record().get("engine")
    return next(engines_in_use(), configured or PODMAN)


def find_daemon(kind: str, daemon_id: str) -> Place:
    """Return the current location of a daemon: as a container, or as a packaged daemon."""
    container = Place(kind, daemon_id, container_cluster_fsid())
    packaged = Place(kind, daemon_id)
    if not container.is_container:
        return packaged
    if container.folder.exists():
        return container
    # A container whose folder was deleted is still recognized by its unit's drop-in folder.
    has_lost_folder = (UNITS / f"{container.unit}.d").exists() and not packaged.folder.exists()
    return container if has_lost_folder else packaged


def containers() -> list[Place]:
    """List all containers of the cluster, including those that we do not manage."""
    cluster_fsid = container_cluster_fsid()
    folders = sorted((DATA / cluster_fsid).glob("[a-z]*.*")) if cluster_fsid else ()
    return [_parse_cephadm_name(folder.name, cluster_fsid) for folder in folders if folder.is_dir()]


def _parse_cephadm_name(name: str, cluster_fsid: str) -> Place:
    kind, __, daemon_id = name.partition(".")
    our_type_names = {cephadm_name: our_name for our_name, cephadm_name in _CEPHADM_TYPES.items()}
    return Place(our_type_names.get(kind, kind), daemon_id, cluster_fsid)


def is_managed(container: Place) -> bool:
    """Return whether we manage a container.

    We do if its type is in `_SAME_AS_CEPHADM`, or if the host has the file (the record) that we
    write for each daemon that we set up.
    """
    return (
        container.type in _SAME_AS_CEPHADM
        or records.state_file_path(container.type, container.id).exists()
    )


def daemons_with_data_folder(*kinds: str) -> list[Place]:
    """List the daemons that have a data folder on this host, optionally only of some types."""
    # `kind.folders` is a glob for the data folders of a type. `extract_id` returns the part of a
    # name that stands where the pattern has its wildcard, `ANY`.
    packaged = (
        Place(kind.name, daemon_types.extract_id(folder.name, kind.data(daemon_types.ANY)))
        for kind in daemon_types.TYPES.values()
        for folder in DATA.glob(kind.folders)
    )
    by_name = {place.name: place for place in (*packaged, *filter(is_managed, containers()))}
    return [place for __, place in sorted(by_name.items()) if place.type in kinds or not kinds]


def is_container_unit(unit: str) -> bool:
    return bool(_CONTAINER_UNIT.fullmatch(unit))


def parse_unit_name(unit: str) -> tuple[str, str] | None:
    """Return the type and id of the daemon that a unit runs, if it is one of ours."""
    match = _CONTAINER_UNIT.fullmatch(unit)
    if not match:
        return daemon_types.parse_unit_name(unit)
    place = _parse_cephadm_name(match[2], match[1])
    if place.fsid == container_cluster_fsid() and is_managed(place):
        return place.type, place.id
    return None


def to_host_path(path: str) -> str:
    """Translate `path`, a file in a daemon's folder as the daemon sees it, to the host's path."""
    for kind in daemon_types.TYPES.values():
        if daemon_id := daemon_types.extract_id(str(Path(path).parent), f"{DATA}/{kind.folders}"):
            return str(find_daemon(kind.name, daemon_id).folder / Path(path).name)
    return path


def is_container_path(path: str | Path) -> bool:
    return any(FSID.fullmatch(part) for part in Path(path).parts)


def removed_daemons_folder(cluster: str) -> Path:
    """Return the folder under which the data of removed daemons is kept, in subfolders by type.

    `cluster` is the fsid for containers, and "" for daemons from packages.
    """
    return DATA / cluster / "removed" if cluster else DATA
