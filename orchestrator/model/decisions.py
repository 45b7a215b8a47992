"""The verdict on every device of a host: how the cluster uses it, and why.

The verdicts are part of a plan and can also be listed alone. They tell a user why a disk is not
used, with a code and a sentence.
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
    """A blank device that will get `osds_per_device` OSDs.

    If `database_size_mb` is 0, ceph-volume decides the size. `initial_weight` and
    `primary_affinity` are numbers as the manifest writes them; if they are empty, Ceph's defaults
    apply. `size` is in bytes. It is only set for a device without a permanent name, to notice if
    another device has this name later.
    """

    path: str
    size: int = 0
    device_class: str = ""
    mode: Mode = Mode.RAW
    osds_per_device: int = 1
    encrypted: bool = False
    metadata_device: str = ""
    database_size_mb: int = 0
    initial_weight: str = ""
    primary_affinity: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Decision:
    """The verdict on one device. `code` never changes its meaning, `reason` is for people.

    - `osds`: the OSDs on the device
    - `wanted`: what a selected device will become
    - `asked_by`: the field of the manifest that asks for the device
    - `device_class`: the class that the field `asked_by` gives to its OSDs, or empty
    - `missed`: a user who reads the manifest would expect that the device is used
    - `mistaken`: the manifest asks for something that is impossible
    """

    host: HostName
    disk: Device
    state: State
    code: str
    reason: str
    osds: tuple[OsdId, ...] = ()
    wanted: WantedDevice | None = None
    asked_by: str = ""
    device_class: str = ""
    missed: bool = False
    mistaken: bool = False

    @property
    def standing(self) -> str:
        """The state for people: `osd.3`, `selected` or `skipped`."""
        return ", ".join(f"osd.{osd}" for osd in self.osds) or str(self.state)
