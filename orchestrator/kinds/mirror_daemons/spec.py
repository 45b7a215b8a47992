"""The fields of CephRBDMirror and CephFilesystemMirror, and of their status."""

from typing import Annotated

from pydantic import Field

from orchestrator.kinds.filesystems.status import Cephx
from orchestrator.kinds.pools.spec import Peers
from orchestrator.model.crd.status import Condition
from orchestrator.model.spec.base import Int64, Section, StringMap
from orchestrator.model.spec.kube import Placement, Resources


class MirrorSpec(Section):
    """The fields that CephRBDMirror and CephFilesystemMirror have in common.

    CephFilesystemMirror has only these fields.
    """

    annotations: StringMap = Field(default_factory=dict)
    labels: StringMap = Field(default_factory=dict)
    placement: Placement = Placement()
    priority_class_name: str = ""
    resources: Resources = Resources()

    @property
    def daemons(self) -> int:
        return 1


class RbdMirrorSpec(MirrorSpec):
    count: Annotated[int, Field(ge=1)]
    peers: Peers | None = None

    @property
    def daemons(self) -> int:
        return self.count


class MirrorStatus(Section):
    cephx: Cephx = Cephx()
    conditions: tuple[Condition, ...] = ()
    observed_generation: Int64 = 0
    phase: str = ""
