"""The entry for CephNVMeOFGateway in the table of kinds."""

from orchestrator.kinds import workloads
from orchestrator.kinds.nvmeof import planning, rules
from orchestrator.kinds.nvmeof.spec import NvmeofGatewaySpec, NvmeofGatewayStatus
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.manifest.support import FieldEffects

_FIELDS = (
    *("annotations", "labels", "placement", "priorityClassName", "resources"),
    *("configMapRef", "group", "hostNetwork", "image", "instances", "nvmeofConfig", "pool"),
    *("livenessProbe.disabled", "livenessProbe.probe"),
    *(f"ports.{name}Port" for name in ("discovery", "gateway", "io", "monitor")),
)

NVMEOF_GATEWAY = Kind(
    name=planning.KIND,
    short_names=("nvmeof",),
    blocks_deletion=False,
    about="Gateways that serve block devices (RBD images) with the protocol NVMe over TCP.",
    spec=NvmeofGatewaySpec,
    status=NvmeofGatewayStatus,
    error_rules=rules.ERROR_RULES,
    warnings=rules.WARNINGS,
    # The fields work only in Kubernetes (`in_pods`). On hosts, the general warning that a field has
    # no effect is left out, because the planner reports that itself (`in_plan`).
    supported_fields=FieldEffects(in_pods=_FIELDS, in_plan=_FIELDS),
    plan=planning.plan,
    remove=workloads.plan_removal,
)
