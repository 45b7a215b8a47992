"""Finds the Ceph daemons of a host.

It looks in three places: the data directories, the files that we write when we set up a daemon,
and the systemd units. Each place may be incomplete or out of date. So a daemon is listed if it
appears in at least one of them.

A daemon's `record` is the hash of the settings with which we set it up, or "" if we never did.
`described` has these settings, and `drifted` lists what has changed since. A daemon's "identity"
is its type and id. Its `place` (from `layout`) has the names of its folder and its unit.
"""

from __future__ import annotations

import errno
import re
from dataclasses import asdict, dataclass, field
from datetime import datetime, timezone
from typing import TYPE_CHECKING, Any

from ..ceph import keyring, owned
from ..ceph.ceph_client import CephError
from ..common import host_image, layout, records
from ..host import listeners
from ..mon import mon_reach, monmap, store_problem
from ..osd import osd_sizes
from ..shared import daemon_types, polling
from ..systemd import next_start, unit_states
from ..systemd.supervisor import SUPERVISOR
from . import container_facts, edits, endpoints, running_version, serving

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping, Sequence
    from pathlib import Path

ASIDE_PREFIX = "removed-"
"""When we remove a daemon but keep its data, we rename its data directory with this prefix.

The full name is `removed-<old name>-<fsid>-<number>`.
"""
_UNKNOWN = "unknown"
_REMOVED_FOLDER_NAME = re.compile(
    rf"{ASIDE_PREFIX}(.+?)(?:-([0-9a-f]{{8}}(?:-[0-9a-f]{{4,12}}){{4}}))?-\d+"
)
_STOPPED_STATES = ("inactive", "failed", _UNKNOWN)
_STARTING_SECONDS = 20.0
_PAUSE = 0.5
_NOBODY_LISTENS = (errno.ENOENT, errno.ECONNREFUSED)


@dataclass
class Daemon:
    """A daemon in the result of the module ceph_host_info. The module documents the fields."""

    type: str
    id: str
    data: bool
    keyring: bool
    active: str
    enabled: bool
    record: str
    drifted: list[str]
    fsid: str = ""
    osd_uuid: str = ""
    version: str = ""
    uptime: float = -1.0
    memory_bytes: int = 0
    unit: str = ""
    image: str = ""
    outdated: str = ""
    cannot_start: str = ""
    described: dict[str, str] = field(default_factory=dict)

    def result(self) -> dict[str, Any]:
        return asdict(self)


@dataclass
class Mon(Daemon):
    mon_state: str = ""
    monmap_epoch: int = -1
    monmap: tuple[dict[str, Any], ...] = ()
    running_seconds: float = -1.0
    monmap_age: float = -1.0
    unreached: list[str] = field(default_factory=list)
    problem: str = ""
    store: str = ""


@dataclass
class Osd(Daemon):
    key_digest: str = ""
    changed_at: float | None = None
    grown: bool = False
    growth_error: str = ""


@dataclass
class Server(Daemon):
    """An MDS, RGW, NFS server or mirror daemon, which is probed for whether it serves."""

    running_seconds: float = -1.0
    not_serving: str = ""
    stuck: bool = False


_SUBCLASSES: dict[str, type[Daemon]] = {
    "mon": Mon,
    "osd": Osd,
    **dict.fromkeys(serving.TYPES, Server),
}
"""The subclasses of `Daemon` for daemon types that have additional fields."""


def data_dir(kind: str, daemon_id: str) -> Path:
    return layout.find_daemon(kind, daemon_id).folder


def collect(errors: list[str]) -> tuple[list[Daemon], dict[str, monmap.MonView]]:
    """Return all daemons of this host, and the status of each running mon by its id."""
    known = _daemons_with_data() | records.recorded_daemons()
    names = {SUPERVISOR.unit(*identity) for identity in known} | unit_states.enabled_names()
    try:
        states: Mapping[str, unit_states.Unit] | None = _unit_states_after_start(names)
    except unit_states.UnitsError as error:
        errors.append(str(error))
        states = None
    daemons = [
        _daemon(kind, daemon_id, states) for kind, daemon_id in _all_identities(known, states)
    ]
    daemons = [daemon for daemon in daemons if daemon.record or not _needs_record(daemon)]
    stopped_mons = _stopped_mon_ids(daemons, states)
    views = {
        mon.id: _fill_mon_status(mon, stopped_mons, errors)
        for mon in daemons
        if isinstance(mon, Mon)
    }
    return daemons, {mon_id: view for mon_id, view in views.items() if view.state}


def _needs_record(daemon: Daemon) -> bool:
    """Return whether daemons of this type are reported only if we have set them up."""
    return daemon_types.by_name(daemon.type).needs_record


def _unit_states_after_start(names: set[str]) -> dict[str, unit_states.Unit]:
    """Return the states of the systemd units. If a mon is starting, first wait up to 20 s.

    The wait helps to detect a damaged mon store. With a damaged store, the mon crashes a few
    seconds after each start, and systemd restarts it. We can inspect the store only in the
    pause after a crash.
    """
    return polling.wait_until(
        lambda: unit_states.show(names),
        _STARTING_SECONDS,
        _PAUSE,
        done=lambda states: not any(map(_is_starting, states.items())),
    )


def _is_starting(name_and_unit: tuple[str, unit_states.Unit]) -> bool:
    """Return whether a systemd unit is a newly started mon that does not answer yet."""
    name, unit = name_and_unit
    kind, daemon_id = layout.parse_unit_name(name) or ("", "")
    if kind != "mon" or not 0 <= unit.running_seconds() < _STARTING_SECONDS:
        return False
    try:
        monmap.read_from_socket(daemon_id)
    except CephError as error:
        return error.errno in _NOBODY_LISTENS
    return False


def _stopped_mon_ids(
    daemons: Iterable[Daemon], states: Mapping[str, unit_states.Unit] | None
) -> set[str]:
    """Return the ids of the mons that have no process.

    A mon's store may be opened only while the mon has no process.
    """
    # A unit is `awaits_restart` while systemd waits to restart its process.
    pausing = {name for name, unit in (states or {}).items() if unit.awaits_restart}
    return {
        daemon.id
        for daemon in daemons
        if daemon.type == "mon"
        and (daemon.active in _STOPPED_STATES or SUPERVISOR.unit(daemon.type, daemon.id) in pausing)
    }


def _daemons_with_data() -> set[tuple[str, str]]:
    return {
        (place.type, place.id)
        for place in layout.daemons_with_data_folder()
        if _has_content(place.folder)
    }


def removed_with_kept_data() -> list[dict[str, str]]:
    """List the removed daemons whose data was kept on this host under a new name.

    Each entry also has the fsid of the daemon's cluster, if it is known.
    """
    removed = set()
    for daemon_type in daemon_types.TYPES.values():
        # The cluster is "" for packaged daemons, and the fsid for containers.
        for cluster in ("", layout.container_cluster_fsid()):
            parent = layout.removed_daemons_folder(cluster) / daemon_type.folder
            for folder in parent.glob(f"{ASIDE_PREFIX}*"):
                match = _REMOVED_FOLDER_NAME.fullmatch(folder.name)
                if not match:
                    continue
                daemon_id = daemon_types.extract_id(match[1], daemon_type.data(daemon_types.ANY))
                if daemon_id:
                    removed.add((daemon_type.name, daemon_id, match[2] or ""))
    return [{"type": kind, "id": name, "fsid": fsid} for kind, name, fsid in sorted(removed)]


def _has_content(folder: Path) -> bool:
    """Return whether a data folder has more than a container's `unit.*` and `config` files."""
    try:
        return any(not path.name.startswith(("unit.", "config")) for path in folder.iterdir())
    except (FileNotFoundError, NotADirectoryError):
        return False
    except OSError:  # an unreadable folder may have data
        return True


def _is_mkfs_unfinished(folder: Path) -> bool:
    """Return whether `folder` holds a mon whose mkfs was interrupted.

    In that case the staging folder `.mkfs` exists, but `store.db` is missing. `store.db` is
    the last item that is moved out of the staging folder.
    """
    return (folder / ".mkfs").is_dir() and not (folder / "store.db").exists()


def _all_identities(
    identities: Iterable[tuple[str, str]], states: Mapping[str, unit_states.Unit] | None
) -> list[tuple[str, str]]:
    """Return `identities`, and those of the daemons whose unit is enabled or in use (`wanted`)."""
    identities_of_used_units = {
        layout.parse_unit_name(name) for name, unit in (states or {}).items() if unit.wanted
    }
    return sorted({*identities, *(identity for identity in identities_of_used_units if identity)})


def _daemon(kind: str, daemon_id: str, states: Mapping[str, unit_states.Unit] | None) -> Daemon:
    place = layout.find_daemon(kind, daemon_id)
    record = records.read(kind, daemon_id)
    folder = place.folder
    fallback_unit = unit_states.Unit(
        active=_UNKNOWN if states is None else "inactive", enabled=False
    )
    unit = (states or {}).get(place.unit, fallback_unit)
    daemon = _SUBCLASSES.get(kind, Daemon)(
        type=kind,
        id=daemon_id,
        data=_has_content(folder) and not _is_mkfs_unfinished(folder),
        keyring=(folder / "keyring").is_file(),
        active=unit.active or _UNKNOWN,
        enabled=unit.enabled,
        record=record.config_hash,
        described=record.applied_settings,
        drifted=[*record.describe_drift(), *edits.in_ceph_conf(kind, daemon_id)],
        uptime=unit.running_seconds(),
        memory_bytes=unit.resident_bytes(),
        version=running_version.ask_daemon(kind, daemon_id) if unit.active == "active" else "",
    )
    if place.is_container:
        daemon.unit = place.unit
        daemon.image = place.image
        daemon.drifted += container_facts.drift(place) if record.config_hash else []
    elif kind == "osd" and host_image.is_ceph_ansible_container(place):
        daemon.data = daemon.keyring = True  # only its container sees the folder's content
    daemon.outdated = container_facts.why_outdated(place, unit)
    if unit.active == "active":
        daemon.cannot_start = next_start.unrepairable_start_blocker(place.unit, unit.properties)
    else:
        daemon.cannot_start = next_start.masked_message(place.unit, unit.properties)
    if isinstance(daemon, (Mon, Server)):
        daemon.running_seconds = unit.running_seconds()
    if isinstance(daemon, Osd):
        _fill_osd_fields(daemon, folder, record)
    return daemon


def _fill_osd_fields(osd: Osd, folder: Path, record: records.SetupRecord) -> None:
    osd.fsid = _read_text(folder / "ceph_fsid")
    osd.osd_uuid = _read_text(folder / "fsid")
    key = keyring.key_of(_read_text(folder / "keyring"), f"osd.{osd.id}")
    osd.key_digest = owned.digest(key) if key else ""
    osd.changed_at = record.unit_changed_at()
    osd.grown, osd.growth_error = osd_sizes.check_growth(osd.id)


def _read_text(path: Path) -> str:
    try:
        return path.read_text("utf-8", "replace").strip()
    except OSError:
        return ""


def _fill_mon_status(mon: Mon, stopped_mon_ids: set[str], errors: list[str]) -> monmap.MonView:
    """Fill in a mon's status fields from its admin socket, or from its store if it is stopped.

    If neither is possible, the fields keep the values that mean "unknown".
    """
    try:
        view = _read_mon_view(mon, stopped_mon_ids)
    except CephError as error:
        errors.append(f"mon.{mon.id}: {error.message}")
        mon.problem = error.message
        mon.store = store_problem.classify_errno(error.errno)
        return monmap.MonView()
    mon.fsid = view.fsid
    mon.mon_state = view.state
    mon.monmap_epoch = view.epoch
    mon.unreached = mon_reach.unreachable_peers(mon.id, view)
    mon.monmap_age = view.age(datetime.now(timezone.utc))
    mon.monmap = tuple(
        {"name": member.name, "addr": member.address, "addrs": list(member.addrs)}
        for member in view.members
    )
    return view


def _read_mon_view(mon: Mon, stopped_mon_ids: set[str]) -> monmap.MonView:
    try:
        return monmap.read_from_socket(mon.id)
    except CephError as error:
        if error.errno not in _NOBODY_LISTENS or mon.id not in stopped_mon_ids:
            raise
    folder = data_dir("mon", mon.id)
    if (folder / "store.db").is_dir():
        return monmap.read_from_store(mon.id)
    if mon.data and (folder / "kv_backend").is_file():  # mkfs writes it, so there was a store
        raise CephError(store_problem.BROKEN, f"its store {folder}/store.db is missing")
    return monmap.MonView()


def fill_serving(daemons: Iterable[Daemon], listening: Sequence[listeners.HeldPort]) -> None:
    """Probe each running MDS, RGW, NFS server and mirror daemon, and set its `not_serving`."""
    for daemon in daemons:
        if isinstance(daemon, Server) and daemon.active == "active":
            folder = str(data_dir(daemon.type, daemon.id))
            process = serving.Process(daemon.type, daemon.id, folder, daemon.running_seconds)
            result = serving.probe_serving(process, listening)
            daemon.not_serving, daemon.stuck = result.why, result.stuck


def reserved_ports(
    daemons: Iterable[Daemon], listening: Sequence[listeners.HeldPort]
) -> Iterator[listeners.HeldPort]:
    """Yield the ports that daemons are configured to use, but do not listen on at the moment."""
    open_ports = {(listener.daemon, listener.port) for listener in listening}
    for daemon in daemons:
        if not daemon.enabled and daemon.active != "active":
            continue
        name = f"{daemon.type}.{daemon.id}"
        folder = str(data_dir(daemon.type, daemon.id))
        for port, address, _tls in endpoints.configured_endpoints(daemon.type, daemon.id, folder):
            if (name, port) not in open_ports:
                yield listeners.HeldPort(port, address, daemon=name, listens=False)


def fill_osd_uuids(
    daemons: Iterable[Daemon], labels: Iterable[Mapping[str, Any]], fsid: str
) -> None:
    """Fill in the missing uuids of OSDs from the BlueStore labels on the disks.

    A uuid is missing if the OSD's directory is empty, for example after a reboot.

    A label must match both the OSD's id and the cluster's fsid, because two clusters on one host
    may each have an osd.0. If several labels match and their uuids differ, the uuid stays empty.
    """
    all_labels = list(labels)
    for daemon in daemons:
        if daemon.type == "osd" and not daemon.osd_uuid:
            uuids = {
                label["uuid"]
                for label in all_labels
                if str(label["id"]) == daemon.id and label["fsid"] == fsid
            }
            if len(uuids) == 1:
                daemon.osd_uuid, daemon.fsid = uuids.pop(), fsid
