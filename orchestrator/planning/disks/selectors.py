"""Finds the devices of a host that the manifest asks for.

Four fields can select devices: `devices`, `deviceFilter`, `devicePathFilter`, `useAllDevices`.
If several are set, only the first in this order is used, as in Rook. A node's field overrides the
same cluster-wide field. A node's `config` map is merged with the cluster-wide `config` map.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from orchestrator.model.facts import Device as Disk
from orchestrator.model.spec import CephClusterSpec, Device, Node, patterns
from orchestrator.planning.disks.osd_settings import (
    DeviceFilters,
    OsdSettings,
    parse_device_filters,
    parse_osd_settings,
)

EVERY = "useAllDevices"
"""The value of `Request.selected_by` if the manifest selects all devices."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """One entry of `devices`. Its `name` is a kernel name, a path or a link of the device."""

    name: str
    order: int
    settings: OsdSettings


@dataclass(frozen=True, slots=True, kw_only=True)
class Request:
    """The manifest's request to use one device for OSDs.

    - `selected_by`: the manifest field that selects the device, such as `deviceFilter`
    - `name`: the device as written in the `devices` list; empty for all other fields
    """

    selected_by: str
    settings: OsdSettings
    name: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Selector:
    """The storage section of the manifest as it applies to one host.

    - `entries`: the manifest's `devices` list, by device name
    - `data_filters`: filters, such as size or model, that a selected data device must also pass
    - `filters`: the filters that select WAL and DB devices, under the keys "wal" and "metadata"
    """

    entries: Mapping[str, Entry]
    device_filter: str
    device_path_filter: str
    use_all_devices: bool
    settings: OsdSettings
    data_filters: DeviceFilters
    filters: Mapping[str, DeviceFilters]

    def request(self, disk: Disk) -> Request | None:
        """Return the manifest's request to use this device for OSDs.

        Return None if it is not selected.
        """
        if self.entries:
            return self._request_by_name(disk)
        selecting_field = self._selecting_field(disk)
        return (
            Request(selected_by=selecting_field, settings=self.settings)
            if selecting_field
            else None
        )

    def unmatched_names(self, disks: Sequence[Disk]) -> tuple[str, ...]:
        """Return the names in the manifest's `devices` list that match no disk of the host."""
        if not self.entries:
            return ()
        present = {name for disk in disks for name in device_names(disk)}
        return tuple(name for name in self.entries if name not in present)

    def _request_by_name(self, disk: Disk) -> Request | None:
        """Return the OSD request from the manifest's `devices` list.

        Return None if the device is not listed. As in Rook, the first entry that matches the
        device is used.
        """
        matching = [self.entries[name] for name in device_names(disk) if name in self.entries]
        if not matching:
            return None
        entry = min(matching, key=lambda entry: entry.order)
        selected_by = f"devices entry {entry.name}"
        return Request(selected_by=selected_by, settings=entry.settings, name=entry.name)

    def _selecting_field(self, disk: Disk) -> str:
        """Return the manifest field that selects `disk`, or "" if the disk is not selected.

        The possible fields are `deviceFilter`, `devicePathFilter` and `useAllDevices`. If several
        are set, only the first in this order is checked.
        """
        if self.device_filter:
            matches = patterns.search(self.device_filter, disk.name)
            return f"deviceFilter {self.device_filter}" if matches else ""
        if self.device_path_filter:
            matches = any(patterns.search(self.device_path_filter, path) for path in paths(disk))
            return f"devicePathFilter {self.device_path_filter}" if matches else ""
        return EVERY if self.use_all_devices else ""

    def filtered_link(self, disk: Disk) -> str:
        """Return a symlink to `disk` that matches `deviceFilter`, or "" if there is none.

        `deviceFilter` selects devices only by kernel names such as `sda`. If it matches a symlink,
        the user probably meant this disk. The result is used only to give the user a hint.
        """
        if self.entries or not self.device_filter:
            return ""
        return next((link for link in disk.links if self._filter_matches_link(link)), "")

    def _filter_matches_link(self, link: str) -> bool:
        names = (link.removeprefix("/dev/"), link.rpartition("/")[2])
        return any(patterns.search(self.device_filter, name) for name in names)

    @property
    def metadata_names(self) -> tuple[str, ...]:
        """The names of all metadata and WAL devices that the manifest has for this host."""
        all_settings = (self.settings, *(entry.settings for entry in self.entries.values()))
        return tuple(
            dict.fromkeys(
                name for settings in all_settings for name in settings.other_devices.values()
            )
        )


def paths(disk: Disk) -> tuple[str, ...]:
    """Return the device file of `disk`, such as `/dev/dm-0`, followed by all its symlinks."""
    return tuple(dict.fromkeys((f"/dev/{disk.name}", disk.path, *disk.links)))


def device_names(disk: Disk) -> tuple[str, ...]:
    return (disk.name, *paths(disk))


def find_device(name: str, disks: Sequence[Disk]) -> Disk | None:
    """Return the device that has this name, path or link."""
    return next((disk for disk in disks if name in device_names(disk)), None)


def selector(spec: CephClusterSpec, node: Node | None) -> Selector:
    """Return the effective storage settings for one entry of `storage.nodes`.

    Without an entry, the result has the settings that apply to all hosts.
    """
    storage = spec.storage
    use_all_devices = node.use_all_devices if node else None
    if use_all_devices is None:
        use_all_devices = storage.use_all_devices
    config = {**storage.config, **(node.config if node else {})}
    devices = (node.devices if node else ()) or storage.devices
    filters = {use: parse_device_filters(config, use) for use in ("wal", "metadata")}
    return Selector(
        entries=_entries(devices, config),
        device_filter=(node.device_filter if node else "") or storage.device_filter,
        device_path_filter=(node.device_path_filter if node else "") or storage.device_path_filter,
        use_all_devices=bool(use_all_devices),
        settings=parse_osd_settings(config),
        data_filters=parse_device_filters(config),
        filters={
            use: role_filters
            for use, role_filters in filters.items()
            if role_filters != DeviceFilters()
        },
    )


def _entries(devices: Sequence[Device], config: Mapping[str, str]) -> dict[str, Entry]:
    entries: dict[str, Entry] = {}
    for order, device in enumerate(devices):
        name = device.fullpath or device.name
        entry = Entry(name=name, order=order, settings=parse_osd_settings(config, device.config))
        entries.setdefault(name, entry)
    return entries
