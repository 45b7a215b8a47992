"""Answers whether a running unit could start again, before it is stopped.

A process outlives the removal of its program, its keyring and its data. Only its next start fails.
"""

from __future__ import annotations

import os
import re
from contextlib import suppress
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import child, layout
from ..conf import ceph_conf

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

_PROGRAM = re.compile(r"\{ path=(/\S+) ;")
_MON_CRITICAL_PERCENT = 5  # Ceph's default for mon_data_avail_crit
_ENGINE_FOLDERS = {layout.PODMAN: "/var/lib/containers", layout.DOCKER: "/var/lib/docker"}
_SECONDS = 30.0


def unrepairable_start_blocker(unit: str, properties: Mapping[str, str]) -> str:
    """Return why the unit could not start and how to fix that, or "". This starts no program.

    It reports only causes that `orchestrator run` cannot repair.

    `properties` are the unit's LoadState, UnitFileState and ExecStart, from `systemctl show`.
    """
    return next(chain(_unit_blockers(unit, properties), _filesystem_blockers(unit)), "")


def start_blocker(unit: str, properties: Mapping[str, str]) -> str:
    """Like `unrepairable_start_blocker`, but also report a missing keyring or image.

    `orchestrator run` may restore these two.
    """
    daemon = _daemon_of(unit)
    if blocker := unrepairable_start_blocker(unit, properties):
        return blocker
    return _missing_keyring_or_image(daemon) if daemon else ""


def _daemon_of(unit: str) -> layout.Place | None:
    """Return the type, id and paths of the unit's daemon, or None if it is no Ceph daemon."""
    identity = layout.parse_unit_name(unit)
    if identity is None:
        return None
    return (
        layout.find_daemon(*identity) if layout.is_container_unit(unit) else layout.Place(*identity)
    )


def masked_message(unit: str, properties: Mapping[str, str]) -> str:
    """Return how to unmask the unit, or "" if it is not masked."""
    states = (properties.get("LoadState", ""), properties.get("UnitFileState", ""))
    is_masked = any(state.startswith("masked") for state in states)
    return f"{unit} is masked; end that with `systemctl unmask {unit}`" if is_masked else ""


def _unit_blockers(unit: str, properties: Mapping[str, str]) -> Iterator[str]:
    load_state = properties.get("LoadState", "loaded")
    if masked := masked_message(unit, properties):
        yield masked
    elif load_state != "loaded":
        yield f"systemd cannot load {unit} ({load_state}); see `systemctl status {unit}`"
    for path in _PROGRAM.findall(properties.get("ExecStart", "")):
        if not os.access(path, os.X_OK):
            yield f"its program {path} is missing or not executable; install its package again"


def _filesystem_blockers(unit: str) -> Iterator[str]:
    daemon = _daemon_of(unit)
    if daemon and daemon.is_container:
        yield from _unwritable(Path(_ENGINE_FOLDERS[layout.engine()]), critical_percent=0)
    if daemon and daemon.type == "mon":
        if not (daemon.folder / "store.db").is_dir():
            yield f"its store {daemon.folder}/store.db is missing; replace the mon"
        yield from _unwritable(daemon.folder, _mon_critical_percent(daemon))
    if daemon and daemon.type == "osd" and not daemon.is_container:
        for link in (daemon.folder / name for name in ("block", "block.db", "block.wal")):
            if link.is_symlink() and not link.exists():
                yield f"its device {link.readlink()} is missing; bring it back, or replace the OSD"


def _unwritable(folder: Path, critical_percent: int) -> Iterator[str]:
    """Yield why the folder's filesystem is read-only or full.

    It is full without any free block or inode, or with at most `critical_percent` free, if given.
    """
    with suppress(OSError):
        stats = os.statvfs(folder)
        free_percent = 100 * stats.f_bavail // max(stats.f_blocks, 1)
        is_critical = critical_percent and free_percent <= critical_percent
        if stats.f_flag & os.ST_RDONLY:
            yield f"the filesystem of {folder} is read-only; see `dmesg`, and repair or remount it"
        elif stats.f_files and not stats.f_ffree:
            yield f"the filesystem of {folder} has no free inodes; remove files there"
        elif stats.f_blocks and (is_critical or not stats.f_bfree):
            yield (
                f"the filesystem of {folder} has {free_percent}% free, and a start needs more than "
                f"{critical_percent}%; free space there"
            )


def _mon_critical_percent(daemon: layout.Place) -> int:
    """Return the free space at which the mon refuses to start.

    Only ceph.conf can change it, because the mon checks this before it opens its store.
    """
    sections = ceph_conf.parse(layout.read_text_or_empty(layout.CONF))
    for section in (daemon.name, "mon", "global"):
        if (value := sections.get(section, {}).get("mon_data_avail_crit", "")).isdecimal():
            return int(value)
    return _MON_CRITICAL_PERCENT


def _missing_keyring_or_image(daemon: layout.Place) -> str:
    # The activation of an OSD writes its keyring anew.
    if daemon.type != "osd" and not (daemon.folder / "keyring").is_file():
        return f"its keyring {daemon.folder}/keyring is missing; `orchestrator run` restores it"
    if daemon.image and _lacks_image(daemon.image):
        return f"its image {daemon.image} is missing; use `{layout.engine()} pull {daemon.image}`"
    return ""


def _lacks_image(image: str) -> bool:
    with suppress(OSError, child.ChildGoneError):
        command = [layout.engine(), "image", "inspect", image]
        exit_code = child.run_with_timeout(command, _SECONDS)[0]
        return exit_code != 0
    return True
