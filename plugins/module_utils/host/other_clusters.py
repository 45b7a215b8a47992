"""Finds Ceph clusters that other tools set up on this host.

We do not manage these clusters, but their daemons may occupy the ports of our new cluster.

The field `keeper` of each result says which tool was found: cephadm, ceph-ansible (in containers)
or Rook. The special value "another name" means a cluster that was installed from packages and has
a cluster name other than `ceph`.
"""

from __future__ import annotations

import re
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import host_image, layout
from ..conf import ceph_conf
from ..shared import daemon_types
from ..shared.well_known import ANOTHER_NAME
from ..systemd import unit_states

if TYPE_CHECKING:
    from collections.abc import Iterator

DATA = Path("/var/lib/ceph")
ROOK = Path("/var/lib/rook")
CONF = Path("/etc/ceph/ceph.conf")
_FSID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_UNKNOWN_FSID = ""
_CEPHADM_FOLDER = re.compile(_FSID)
_CEPHADM_DAEMON = re.compile(r"[a-z][a-z-]*\..+")
_CEPHADM_UNIT = re.compile(rf"ceph-({_FSID})@(.+)\.service")
_ROOK_OSD = re.compile(rf"({_FSID})_.+")
_OUR_FOLDER_PREFIXES = ("ceph", "removed")
"""How the names of our own mon folders begin. `removed-` marks the data of a removed mon."""


@dataclass(frozen=True)
class OtherCluster:
    """A Ceph cluster that another tool set up on this host. `fsid` is "" if it is unknown."""

    fsid: str
    keeper: str
    path: str
    daemons: tuple[str, ...] = ()
    running: bool = False

    def result(self) -> dict[str, Any]:
        return {**asdict(self), "daemons": list(self.daemons)}


def collect(errors: list[str]) -> list[dict[str, Any]]:
    """List the Ceph clusters that other tools set up on this host.

    If there are none, only three folders are read and no process is started.
    """
    clusters = (
        *_find_cephadm(errors),
        *_find_ceph_ansible(errors),
        *_find_rook(),
        *_find_custom_named(),
    )
    return [cluster.result() for cluster in clusters]


def _find_cephadm(errors: list[str]) -> Iterator[OtherCluster]:
    daemons_by_fsid = _cephadm_daemons()
    # If we run containers on this host, our own cluster has cephadm's layout too. Leave it out.
    our_fsid = layout.container_cluster_fsid() if layout.accepts_containers() else ""
    for link in unit_states.ETC.glob("*.wants/ceph-*@*.service"):
        _add_cephadm_unit(daemons_by_fsid, link.name)
    daemons_by_fsid.pop(our_fsid, None)
    patterns = [f"ceph-{fsid}@*.service" for fsid in sorted(daemons_by_fsid)]
    active = _active_units(patterns, errors)
    for name in active:
        _add_cephadm_unit(daemons_by_fsid, name)
    for fsid, daemons in sorted(daemons_by_fsid.items()):
        if daemons:
            running = any(name.startswith(f"ceph-{fsid}@") for name in active)
            path = str(DATA / fsid)
            yield OtherCluster(fsid, "cephadm", path, tuple(sorted(daemons)), running)


def _cephadm_daemons() -> dict[str, set[str]]:
    """Map the fsid of each cephadm cluster to its daemons that have data on this host."""
    daemons_by_fsid = {}
    for folder in _list_folder(DATA):
        if _CEPHADM_FOLDER.fullmatch(folder.name):
            daemons_by_fsid[folder.name] = {
                entry.name
                for entry in _list_folder(folder)
                if _CEPHADM_DAEMON.fullmatch(entry.name) and entry.is_dir()
            }
    return daemons_by_fsid


def _list_folder(folder: Path) -> list[Path]:
    try:
        return sorted(folder.iterdir())
    except OSError:
        return []


def _add_cephadm_unit(daemons_by_fsid: dict[str, set[str]], unit: str) -> None:
    match = _CEPHADM_UNIT.fullmatch(unit)
    if match:
        daemons_by_fsid.setdefault(match[1], set()).add(match[2])


def _active_units(patterns: list[str], errors: list[str]) -> list[str]:
    if not patterns:
        return []
    try:
        return unit_states.active_names(patterns)
    except unit_states.UnitsError as error:
        errors.append(str(error))
        return []


def _find_ceph_ansible(errors: list[str]) -> Iterator[OtherCluster]:
    """Find the cluster that ceph-ansible runs in containers.

    ceph-ansible's systemd units have the usual names of Ceph's units, but they start containers.
    """
    all_types = daemon_types.TYPES.values()
    types = [kind for kind in all_types if host_image.ceph_ansible_unit(kind.name)]
    if not types or layout.accepts_containers():  # then we manage these containers ourselves
        return
    # A daemon counts if its data folder is not empty. `kind.data(ANY)` is the pattern of such a
    # folder's name, with a wildcard for the id.
    daemons = set()
    for kind in types:
        for folder in _list_folder(DATA / kind.folder):
            daemon_id = daemon_types.extract_id(folder.name, kind.data(daemon_types.ANY))
            if daemon_id and _list_folder(folder):
                daemons.add(f"{kind.name}.{daemon_id}")
    if daemons:
        running = bool(_active_units([kind.unit(daemon_types.ANY) for kind in types], errors))
        path = str(unit_states.ETC / types[0].template)
        yield OtherCluster(_fsid_of(CONF), "ceph-ansible", path, tuple(sorted(daemons)), running)


def _find_rook() -> Iterator[OtherCluster]:
    """Find Rook's clusters by the mons' data in Rook's folder.

    `running` is always false, because only Kubernetes knows whether the pods run.
    """
    mons = [folder for folder in _list_folder(ROOK) if (folder / "data" / "store.db").is_dir()]
    if not mons:
        return
    # The folder of a namespace has the file <namespace>.config, and a folder <fsid>_<uuid> per OSD.
    namespaces = [folder for folder in _list_folder(ROOK) if folder not in mons]
    fsids = set()
    for folder in namespaces:
        if fsid := _fsid_of(folder / f"{folder.name}.config"):
            fsids.add(fsid)
        for entry in _list_folder(folder):
            if match := _ROOK_OSD.fullmatch(entry.name):
                fsids.add(match[1])
    daemons = tuple(folder.name.replace("mon-", "mon.", 1) for folder in mons)
    for fsid in sorted(fsids) or [_UNKNOWN_FSID]:
        yield OtherCluster(fsid, "Rook", str(ROOK), daemons)


def _find_custom_named() -> Iterator[OtherCluster]:
    """Find the mons of clusters that are not called `ceph`.

    The name of a mon's folder begins with the name of its cluster.
    """
    for store in sorted((DATA / "mon").glob("*-*/store.db")):
        name, _dash, daemon_id = store.parent.name.partition("-")
        if name not in _OUR_FOLDER_PREFIXES:
            fsid = _fsid_of(CONF.with_name(f"{name}.conf"))
            yield OtherCluster(fsid, ANOTHER_NAME, str(store.parent), (f"mon.{daemon_id}",))


def _fsid_of(conf: Path) -> str:
    return ceph_conf.parse(_read(conf)).get("global", {}).get("fsid", "").lower()


def _read(path: Path) -> str:
    try:
        return path.read_bytes().decode("utf-8", "replace")
    except OSError:
        return ""
