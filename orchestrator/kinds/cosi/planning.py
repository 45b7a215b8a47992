"""Plans the Deployment of a CephCOSIDriver. COSI is the Container Object Storage Interface.

`wanted` has all resources of the manifest, and a `Child` is one of them. `workloads.existing`
finds the Deployment that a driver has now. `workloads.plan` gets the Deployments that it should
have, and removes any other.
"""

from dataclasses import replace

from orchestrator.kinds import workloads
from orchestrator.kinds.cosi.spec import CosiDriverSpec
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import ObjectPlan, Reason

KIND = "CephCOSIDriver"
IMAGE = "quay.io/ceph/cosi:v0.1.4"
SIDECAR_IMAGE = "gcr.io/k8s-staging-sig-storage/objectstorage-sidecar:v0.2.2"
_LONGEST_NAME = 63
"""The maximum length of a driver's name. The name is used as a Kubernetes label value."""


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    advice_on_hosts = "COSI is an interface of Kubernetes. An ObjectBucketClaim gives a bucket here"
    return workloads.plan_each(
        wanted.of(KIND), facts, lambda child: _plan_driver(child, wanted, facts), advice_on_hosts
    )


def _plan_driver(child: Child[CosiDriverSpec], wanted: Objects, facts: Facts) -> ObjectPlan:
    spec = child.spec
    if spec.deployment_strategy == "Never":
        return _without_driver(child, facts, "its deploymentStrategy is Never")
    if problem := _problem(child, wanted, facts):
        text = f"{workloads.label(child)}: {problem}"
        return ObjectPlan(blocked=(Reason(code="WorkloadImpossible", message=text),))
    is_unneeded = not wanted.of("CephObjectStore") and not workloads.existing(child, facts)
    if spec.deployment_strategy == "Auto" and is_unneeded:
        return _without_driver(child, facts, "it starts with the first CephObjectStore")
    images = {
        "image": spec.image or IMAGE,
        "sidecar_image": spec.object_provisioner_image or SIDECAR_IMAGE,
    }
    return workloads.plan(child, [workloads.describe(child, child.key.name, images)], facts)


def _without_driver(child: Child[CosiDriverSpec], facts: Facts, why: str) -> ObjectPlan:
    driver_plan = workloads.plan(child, (), facts)
    notice = Reason(code="CosiDriverOff", message=f"{workloads.label(child)} does not run: {why}")
    return replace(driver_plan, notices=driver_plan.notices or (notice,))


def _problem(child: Child[CosiDriverSpec], wanted: Objects, facts: Facts) -> str:
    """Return the reason why this driver cannot run, or "" if it can run.

    Only one driver may run, because all drivers use the same name in COSI.
    """
    if len(child.key.name) > _LONGEST_NAME:
        return f"its name has more than {_LONGEST_NAME} characters; shorten it"
    drivers = wanted.of(KIND)
    # Prefer the driver that already has a Deployment, then the first by name.
    chosen_driver = min(
        (driver for driver in drivers if driver.spec.deployment_strategy != "Never"),
        key=lambda driver: (not workloads.existing(driver, facts), driver.key.name),
    )
    text = f"only one driver may run, and that is {chosen_driver.key.name}; delete one of them"
    return "" if chosen_driver.key == child.key else text
