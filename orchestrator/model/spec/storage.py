"""`spec.storage`: which nodes and devices store data."""

from typing import Annotated, Literal

from pydantic import Field

from orchestrator.model.spec.base import Int32, Pattern, Section, StringMap, confirmation_validator
from orchestrator.model.spec.kube import Placement, Resources, VolumeClaimTemplate

# A ratio of the cluster's capacity.
Ratio = Annotated[float, Field(ge=0, le=1)]
FULL_RATIOS = {
    "nearfull": "near_full_ratio",
    "backfillfull": "backfill_full_ratio",
    "full": "full_ratio",
}
"""Maps Ceph's name of each OSD full ratio to its field in `Storage`, lowest ratio first."""

FILTERS = ("limit", "model", "rotational", "size", "vendor")
"""cephadm's device filters. They are set in `config`, where Rook's CRD accepts any key."""

FILTER_USES = ("", "metadata", "wal")
"""What a filter selects devices for: data (""), the BlueStore DB, or the WAL."""


def filter_key(use: str, name: str) -> str:
    """Return the key of a filter in `config`, such as `size` or `metadataSize`."""
    return f"{use}{name.title()}" if use else name


class Device(Section):
    """One device. `name` is its kernel name or a link to it, and `fullpath` is its whole path."""

    name: str = ""
    fullpath: str = ""
    config: StringMap = Field(default_factory=dict)


class Selection(Section):
    """The fields that select devices for OSDs.

    The values of a node override the cluster-wide values in `Storage`.
    """

    use_all_devices: bool | None = None
    device_filter: Pattern = ""
    device_path_filter: Pattern = ""
    devices: tuple[Device, ...] = ()
    config: StringMap = Field(default_factory=dict)
    volume_claim_templates: tuple[VolumeClaimTemplate, ...] = ()


class Node(Selection):
    name: str = ""
    resources: Resources = Resources()


class StorageClassDeviceSet(Section):
    name: str
    count: Annotated[int, Field(ge=1)]
    volume_claim_templates: tuple[VolumeClaimTemplate, ...]
    config: StringMap = Field(default_factory=dict)
    encrypted: bool = False
    placement: Placement = Placement()
    portable: bool = False
    prepare_placement: Placement | None = None
    resources: Resources = Resources()
    scheduler_name: str = ""
    tune_device_class: bool = False
    tune_fast_device_class: bool = False


class Migration(Section):
    confirmation: Annotated[
        str,
        confirmation_validator("yes-really-migrate-osds"),
    ] = ""


class Store(Section):
    type: Literal["bluestore", "bluestore-rdr"] = "bluestore"
    update_store: Annotated[
        str,
        confirmation_validator("yes-really-update-store"),
    ] = ""


class Storage(Selection):
    allow_device_class_update: bool = False
    allow_osd_crush_weight_update: bool = False
    backfill_full_ratio: Ratio | None = None
    flapping_restart_interval_hours: int = 0
    full_ratio: Ratio | None = None
    migration: Migration = Migration()
    near_full_ratio: Ratio | None = None
    nodes: tuple[Node, ...] = ()
    only_apply_osd_placement: bool = Field(default=False, alias="onlyApplyOSDPlacement")
    osd_max_updates_in_parallel: Annotated[Int32, Field(ge=1)] = 20
    schedule_always: bool = False
    storage_class_device_sets: tuple[StorageClassDeviceSet, ...] = ()
    store: Store = Store()
    use_all_nodes: bool = False
