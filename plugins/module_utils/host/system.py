"""Detects OS features that can interfere with Ceph: needrestart, SELinux and LVM's devices file."""

from __future__ import annotations

import re
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import child

if TYPE_CHECKING:
    from collections.abc import Iterable

    from ..disk import lsblk

_NEEDRESTART = Path("/usr/sbin/needrestart")
_SELINUX = Path("/sys/fs/selinux")
_LVM_DEVICES = Path("/etc/lvm/devices/system.devices")
_LVM_SECONDS = 10.0
_OSD_UUID = re.compile(r"ceph\.osd_fsid=([0-9a-f-]{36})")


def collect(disks: Iterable[lsblk.Device], errors: list[str]) -> dict[str, Any]:
    """Return the facts about these features. A failure of `lvs` is appended to `errors`.

    `limits_haproxy` means that SELinux lets haproxy use only the standard HTTP ports.
    """
    enforces = _selinux_switch("enforce") == "1"
    return {
        "needrestart": _NEEDRESTART.exists(),
        "selinux": enforces,
        "limits_haproxy": enforces and _selinux_switch("booleans/haproxy_connect_any") == "0",
        "ignored_groups": _ignored_groups(disks, errors),
    }


def _selinux_switch(name: str) -> str:
    """Return `0` or `1`, or "" if SELinux is off or its policy has no such switch."""
    try:
        return (_SELINUX / name).read_text("ascii")[:1]
    except OSError:
        return ""


def _ignored_groups(disks: Iterable[lsblk.Device], errors: list[str]) -> dict[str, list[str]]:
    """Map each volume group that LVM's devices file hides to the uuids of its OSDs.

    Such a group is not active, so its disk shows no volumes.
    """
    has_inactive_pv = any(disk.filesystem == "LVM2_member" and not disk.children for disk in disks)
    if not (has_inactive_pv and _LVM_DEVICES.exists()):
        return {}
    try:
        visible_groups = _osds_by_group()
        # An empty `--devicesfile` turns the devices file off, so that LVM sees all disks.
        all_groups = _osds_by_group("--devicesfile", "")
    except (OSError, child.ChildGoneError) as error:
        errors.append(f"lvs: {error}")
        return {}
    return {group: uuids for group, uuids in all_groups.items() if group not in visible_groups}


def _osds_by_group(*options: str) -> dict[str, list[str]]:
    command = ["lvs", *options, "--readonly", "--noheadings", "--options", "vg_name,lv_tags"]
    code, out, stderr = child.run_with_timeout(command, _LVM_SECONDS)
    if code:
        raise OSError(stderr.strip())
    by_group: dict[str, list[str]] = {}
    for line in out.splitlines():
        for uuid in _OSD_UUID.findall(line):
            by_group.setdefault(line.split()[0], []).append(uuid)
    return by_group
