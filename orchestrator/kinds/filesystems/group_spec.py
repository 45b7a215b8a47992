"""The fields of a CephFilesystemSubVolumeGroup, and its status."""

from collections.abc import Iterator, Mapping
from typing import Annotated

from pydantic import Field

from orchestrator.model.crd.status import Condition
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.spec.base import Int64, Quantity, Section, matching

_CLUSTER_ID = matching(
    "[a-zA-Z0-9_-]{1,36}",
    "must have 1 to 36 letters, digits, underscores and hyphens",
    "use a shorter name, or remove it",
)


class Pinning(Section):
    """How the directories of a group are spread over the active MDS. Only one field may be set."""

    distributed: Annotated[int, Field(ge=0, le=1)] | None = None
    export: Annotated[int, Field(ge=-1, le=256)] | None = None
    random: Annotated[float, Field(ge=0, le=1)] | None = None

    @property
    def chosen(self) -> tuple[tuple[str, float], ...]:
        """The fields that are set, as (pin type, value)."""
        pins = (("export", self.export), ("distributed", self.distributed), ("random", self.random))
        return tuple((pin_type, value) for pin_type, value in pins if value is not None)


class GroupSpec(Section):
    """A subvolume group. Its name in Ceph is `name`, or by default `metadata.name`."""

    filesystem_name: Annotated[str, Field(min_length=1)]
    cluster_id: Annotated[str, _CLUSTER_ID] | None = Field(default=None, alias="clusterID")
    csi_metadata_rados_namespace: Annotated[str, Field(min_length=1, max_length=1024)] | None = None
    data_pool_name: str = ""
    name: str = ""
    pinning: Pinning = Pinning()
    quota: Quantity | None = None


class GroupStatus(Section):
    conditions: tuple[Condition, ...] = ()
    info: Mapping[str, str] = Field(default_factory=dict)
    observed_generation: Int64 = 0
    phase: str = ""


def _check_single_pinning(spec: GroupSpec) -> Iterator[Finding]:
    chosen = [pin_type for pin_type, _ in spec.pinning.chosen]
    if len(chosen) > 1:
        message = f"has {' and '.join(chosen)}, and only one is possible"
        yield Finding(("pinning",), message, "keep one of them")


ERROR_RULES: tuple[Rule[GroupSpec], ...] = (Rule(_check_single_pinning, ("pinning.**",)),)
