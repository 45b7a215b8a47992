"""The decision about each device of a host: whether the cluster uses it, and why.

The decisions are part of a plan and can also be listed separately. For an unused disk, they give
the reason as a code and as a sentence.
"""

from dataclasses import dataclass
from enum import StrEnum

from orchestrator.model.facts import Device
from orchestrator.model.names import HostName, OsdId


class State(StrEnum):
    """How the cluster uses a device."""

    OSD = "osd"
    SELECTED = "selected"
    SKIPPED = "skipped"


class Mode(StrEnum):
    """How ceph-volume prepares a device. The values are ceph-volume's own words."""

    RAW = "raw"
    LVM = "lvm"


@dataclass(frozen=True, slots=True, kw_only=True)
class WantedDevice:
    """A blank device on which we will create OSDs, with the settings for these OSDs.

    - `database_size_mb`: 0 means that the OSDs get equal shares of the metadata device
    - `wal_size_mb`: 0 means the default size
    - `initial_weight`, `primary_affinity`: numbers as written in the manifest; if they are empty,
      Ceph's defaults apply
    - `osd_ids`: ids of destroyed OSDs; the new OSDs reuse these ids
    - `size`: the device size in bytes. It is set only if the device has no persistent path. A path
      such as `/dev/sdb` may later point to another device, and a different size shows this.
    """

    path: str
    size: int = 0
    device_class: str = ""
    mode: Mode = Mode.RAW
    osds_per_device: int = 1
    encrypted: bool = False
    metadata_device: str = ""
    database_size_mb: int = 0
    wal_device: str = ""
    wal_size_mb: int = 0
    initial_weight: str = ""
    primary_affinity: str = ""
    osd_ids: tuple[OsdId, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Decision:
    """The decision about one device. `code` is a stable identifier; `reason` is readable text.

    - `osds`: the OSDs on the device
    - `wanted`: the OSD settings for a selected device
    - `selected_by`: the field of the manifest that asks for the device
    - `device_class`: the device class that the manifest sets for these OSDs, or empty
    - `is_impossible`: the manifest asks for something that is impossible
    """

    host: HostName
    disk: Device
    state: State
    code: str
    reason: str
    osds: tuple[OsdId, ...] = ()
    wanted: WantedDevice | None = None
    selected_by: str = ""
    device_class: str = ""
    is_skipped_despite_selection: bool = False
    is_impossible: bool = False

    @property
    def state_text(self) -> str:
        """The device's state as it is shown to the user: `osd.3`, `selected` or `skipped`."""
        return ", ".join(f"osd.{osd}" for osd in self.osds) or str(self.state)
