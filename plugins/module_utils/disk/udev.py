"""Finds a device's udev symlinks, and chooses a symlink that is stable across reboots.

The links are read from /dev/disk and from udev's database, without starting a process. The database
may be missing.
"""

from __future__ import annotations

import os
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

DATABASE = Path("/run/udev/data")
DEV = Path("/dev")
BY_ID = "/dev/disk/by-id/"
# The best links come first: names from the drive itself, then names from its bus. Links that depend
# on the content (lvm-pv-uuid) come last, because they change with the content.
_PREFERENCE = ("wwn-", "nvme-eui.", "ata-", "scsi-", "nvme-", "virtio-", "dm-uuid-", "")
_CONTENT_LINK_PREFIX = "lvm-pv-uuid-"


@dataclass(frozen=True)
class UdevEntry:
    """What udev knows about a device; `known` is false if udev has no entry for it."""

    known: bool = False
    links: tuple[str, ...] = ()
    properties: Mapping[str, str] = field(default_factory=dict)


def read_record(number: str) -> UdevEntry:
    """Read udev's entry for a device number such as 8:16."""
    try:
        raw = (DATABASE / f"b{number}").read_bytes()
    except OSError:
        return UdevEntry()
    return parse(raw.decode("utf-8", "backslashreplace"))


def parse(text: str) -> UdevEntry:
    links = []
    properties = {}
    for line in text.splitlines():
        if line.startswith("S:"):
            links.append(f"/dev/{line[2:]}")
        elif line.startswith("E:"):
            name, _sign, value = line[2:].partition("=")
            properties[name] = value
    return UdevEntry(known=True, links=tuple(links), properties=properties)


def links_by_target(udev_links: Iterable[str]) -> dict[str, tuple[str, ...]]:
    """Map each device node to the links that lead to it right now."""
    by_target: dict[str, set[str]] = {}
    for link in {*_disk_links(), *udev_links}:
        target = os.path.realpath(link)
        if link.isprintable() and target != link:
            by_target.setdefault(target, set()).add(link)
    return {target: tuple(sorted(links)) for target, links in by_target.items()}


def _disk_links() -> Iterator[str]:
    for folder in (*sorted(DEV.glob("disk/*")), DEV / "mapper"):
        try:
            names = sorted(entry.name for entry in folder.iterdir() if entry.is_symlink())
        except OSError:
            continue
        yield from (str(folder / name) for name in names)


def ambiguous_links(records: Iterable[UdevEntry]) -> frozenset[str]:
    """Return the symlinks that udev lists for more than one device.

    These symlinks are unreliable: udev may point them to a different device at any time.
    """
    device_counts = Counter(link for entry in records for link in set(entry.links))
    return frozenset(link for link, count in device_counts.items() if count > 1)


def stable_name(
    path: str, links: Iterable[str], excluded_links: frozenset[str] = frozenset()
) -> str:
    """Return a link that still leads to the device after a reboot, or else the device's path."""
    stable_links = [link for link in links if link.startswith(BY_ID) and link not in excluded_links]
    return min(stable_links, key=_rank, default=path)


def _rank(link: str) -> tuple[bool, int, str]:
    name = link[len(BY_ID) :]
    kind = next(index for index, prefix in enumerate(_PREFERENCE) if name.startswith(prefix))
    return name.startswith(_CONTENT_LINK_PREFIX), kind, name
