"""Adopts a host: saves its original state, and cleans up its ceph.conf.

An option is removed from ceph.conf after it has moved to the mons' config database.

`as_found` reads and writes the host's state at the time of the adoption.
"""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..cluster import cluster
from ..common import as_found, layout, managed_file
from ..conf import ceph_conf
from ..shared import daemon_types
from ..systemd import unit_states
from . import container_unit, found_daemons

if TYPE_CHECKING:
    from collections.abc import Mapping

DROP_IN = "orchestrator.conf"

_OTHER_UNITS = re.compile(
    r"(ceph-(rbd-mirror|radosgw|exporter|immutable|crash@)|cephfs-mirror|nfs-ganesha|rbd-target)"
    r".*service"
)
_START_COMMAND = re.compile(r"^[ \t]*ExecStartPre\s*=\s*\S", re.MULTILINE)


def facts(errors: list[str]) -> dict[str, Any]:
    """Return the section `adoption` of the host's facts. Only files are read."""
    section: dict[str, Any] = {"recorded": as_found.record_path().exists()}
    try:
        original_state = as_found.read() or as_found.HostAsFound()
        section["moved"] = original_state.moved
        section["dependent_osds"] = osds_needing_drop_in(original_state)
        section["other_units"] = _other_units()
        section["start_commands"] = _drop_ins_with_start_commands()
    except (OSError, managed_file.HostError) as error:
        errors.append(f"adoption: {error}")
    return section


def original_state_files() -> list[managed_file.ManagedFile]:
    """Return the files that save the host's state before adoption, or [] if already saved.

    One file is a copy of ceph.conf. The other lists the daemons, keyrings and enabled units.
    """
    if as_found.read():
        return []
    keyrings = (
        *Path(cluster.CONF).parent.glob("*keyring"),
        *layout.DATA.glob("*/*/keyring"),
    )
    # Compared with an empty state, every OSD that has our drop-in counts as created by us. An
    # earlier `orchestrator release` leaves the drop-ins of such OSDs in place.
    created_by_us = osds_needing_drop_in(as_found.HostAsFound())
    original_state = as_found.HostAsFound(
        daemons={name: uuid for name, uuid in daemon_uuids().items() if name not in created_by_us},
        keyrings=sorted(map(str, keyrings)),
        links=boot_links(),
    )
    text = managed_file.read(cluster.CONF)
    return [
        managed_file.ManagedFile(str(as_found.conf_copy_path()), text, 0o600),
        original_state.file(),
    ]


def files_after_option_move(
    moved: Mapping[str, Mapping[str, str]],
) -> list[managed_file.ManagedFile]:
    """Return the files to write after options have moved from ceph.conf to the mons.

    `moved` has these options, by section. The result has two files:

    - the file with the host's original state, which now also lists the moved options
    - ceph.conf without the moved options

    An option is removed only if it has the same value in ceph.conf and in `moved`. Return [] if
    there is nothing to remove.
    """
    text = managed_file.read(cluster.CONF)
    original_state = as_found.read() or as_found.HostAsFound()
    current = ceph_conf.parse(text)
    to_remove = {
        section: dict(options.items() & current.get(section, {}).items())
        for section, options in moved.items()
    }
    if not any(to_remove.values()):
        return []
    all_moved = {
        name: {**original_state.moved.get(name, {}), **to_remove[name]} for name in to_remove
    }
    return [
        replace(original_state, moved={**original_state.moved, **all_moved}).file(),
        managed_file.ManagedFile(
            cluster.CONF, ceph_conf.remove_options(text, to_remove), keep_attributes=True
        ),
    ]


def daemon_uuids() -> dict[str, str]:
    """Return the daemons that have a data folder on this host, as a dict of name to uuid.

    Only OSDs have a uuid. Other daemons get "".
    """
    return {
        f"{place.type}.{place.id}": layout.read_text_or_empty(place.folder / "fsid").strip()
        for place in layout.daemons_with_data_folder()
    }


def boot_links() -> list[str]:
    """List the systemd symlinks that enable Ceph's units at boot."""
    return sorted(map(str, unit_states.ETC.glob("*.wants/ceph*")))


def osds_needing_drop_in(original_state: as_found.HostAsFound) -> list[str]:
    """List the OSDs that need our systemd drop-in to start.

    There are two cases:

    - The OSD was created after the adoption. The drop-in finds the OSD's disk at boot.
    - The OSD's key was rotated. The drop-in installs the new key.

    The OSDs in containers that we created are listed too.
    """
    our_containers = [
        osd.name
        for osd in layout.daemons_with_data_folder("osd")
        if container_unit.has_our_start_script(osd)
    ]
    packaged_osds = []
    for name, uuid in daemon_uuids().items():
        kind, __, number = name.partition(".")
        drop_in = unit_states.ETC / f"ceph-osd@{number}.service.d" / DROP_IN
        if kind != "osd" or not drop_in.exists():
            continue
        is_new = original_state.daemons.get(name) != uuid
        rotated_keyring = found_daemons.data_dir(kind, number) / f"keyring.{uuid}"
        if is_new or rotated_keyring.exists():
            packaged_osds.append(name)
    return our_containers + sorted(packaged_osds)


def _other_units() -> list[str]:
    names = {link.name for link in unit_states.ETC.glob("*.wants/*")}
    return sorted(
        name
        for name in names
        if _OTHER_UNITS.fullmatch(name) and not daemon_types.parse_unit_name(name)
    )


def _drop_ins_with_start_commands() -> list[str]:
    """List the systemd drop-ins of OSDs that conflict with our own drop-in.

    Our drop-in clears all earlier ExecStartPre commands. systemd reads drop-ins in
    alphabetical order. So another drop-in conflicts if it sets ExecStartPre and its file name
    sorts before ours.
    """
    return sorted(
        str(path)
        for path in unit_states.ETC.glob("ceph-osd@*.service.d/*.conf")
        if path.name < DROP_IN and _START_COMMAND.search(managed_file.read(str(path)))
    )
