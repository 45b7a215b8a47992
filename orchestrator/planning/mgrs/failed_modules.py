"""Reports mgr modules that cannot load. Only the work that needs such a module is blocked."""

from collections.abc import Collection, Iterator, Mapping

from orchestrator.model.derived import grouped
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason

FEATURE_BY_MODULE = {
    "balancer": "balancing of data",
    "crash": "crash reports",
    "dashboard": "the dashboard",
    "mirroring": "mirroring of filesystems",
    "nfs": "NFS exports",
    "pg_autoscaler": "autoscaling of placement groups",
    "prometheus": "metrics",
    "rbd_support": "snapshot schedules of images",
    "snap_schedule": "snapshot schedules of filesystems",
    "volumes": "subvolumes and their group csi",
}
REMEDY = "Install what the mgr lacks, or another build of Ceph, and restart the mgrs"


def errors(facts: Facts) -> Mapping[str, str]:
    return facts.cluster.mgr_modules.failed if facts.cluster else {}


def blocking_reasons(facts: Facts, module: str, work: str) -> tuple[Reason, ...]:
    """Return the reason why `work` cannot be done, if `module` cannot load."""
    if module not in errors(facts):
        return ()
    text = f"{work} needs the mgr module {module}, which cannot load: {errors(facts)[module]}"
    return (Reason(code="MgrModuleFailed", message=f"{text}. {REMEDY}"),)


def notices(facts: Facts, wanted: Collection[str]) -> Iterator[Reason]:
    """Name the `wanted` modules that cannot load, in one notice for each cause."""
    failing = sorted(errors(facts).keys() & set(wanted))
    for error, modules in grouped(failing, errors(facts).get).items():
        missing = ", ".join(
            FEATURE_BY_MODULE[module] for module in modules if module in FEATURE_BY_MODULE
        )
        text = f"the mgr cannot load {', '.join(modules)} ({error}). "
        text += f"So the cluster lacks: {missing}. " if missing else ""
        yield Reason(code="MgrModuleFailed", message=text + REMEDY)
