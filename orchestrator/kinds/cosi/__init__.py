"""The entry for CephCOSIDriver in the table of kinds."""

from orchestrator.kinds import workloads
from orchestrator.kinds.cosi import planning
from orchestrator.kinds.cosi.spec import CosiDriverSpec, CosiDriverStatus
from orchestrator.model.manifest.checks import resource_rules
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.manifest.support import FieldEffects

_FIELDS = ("deploymentStrategy", "image", "objectProvisionerImage", "placement", "resources")

COSI_DRIVER = Kind(
    name=planning.KIND,
    short_names=("cephcosi",),
    blocks_deletion=False,
    about="Ceph's driver for COSI, the interface with which pods in Kubernetes ask for buckets.",
    spec=CosiDriverSpec,
    status=CosiDriverStatus,
    # A `Rule` is a validation function, and the spec fields that it reads (`**`: all nested ones).
    error_rules=(
        Rule(
            lambda spec: resource_rules.check_limits(("resources",), spec.resources),
            ("resources.**",),
        ),
    ),
    # These fields have an effect only in Kubernetes (`in_pods`). On hosts they get no generic
    # warning about that, because the planner gives its own (`in_plan`).
    supported_fields=FieldEffects(in_pods=_FIELDS, in_plan=_FIELDS),
    plan=planning.plan,
    remove=workloads.plan_removal,
    has_finalizer=False,
)
