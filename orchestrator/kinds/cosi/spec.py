"""The fields of a CephCOSIDriver, and those of its status."""

from typing import Literal

from orchestrator.model.crd.status import Condition
from orchestrator.model.spec.base import Int64, Section
from orchestrator.model.spec.kube import Placement, Resources


class CosiDriverSpec(Section):
    deployment_strategy: Literal["Never", "Auto", "Always"] = "Never"
    image: str = ""
    object_provisioner_image: str = ""
    placement: Placement = Placement()
    resources: Resources = Resources()


class CosiDriverStatus(Section):
    conditions: tuple[Condition, ...] = ()
    observed_generation: Int64 = 0
    phase: str = ""
