"""Builds the CRUSH rule steps for pools with `hybridStorage` or `replicasPerFailureDomain`.

No Ceph command can generate these rules. The steps are the same as in Rook, and use the syntax of a
decompiled CRUSH map. All other pools have a simple rule, which spreads replicas over failure
domains of one type.
"""

from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.facts import Cluster
from orchestrator.planning import stretch

EMIT = "emit"


def rule_steps(spec: PoolSpec) -> tuple[str, ...]:
    """Return the steps of the pool's rule. Empty if a simple rule is enough."""
    replicated = spec.replicated
    domain = spec.failure_domain
    if replicated.hybrid_storage:
        primary_class = replicated.hybrid_storage.primary_device_class
        secondary_class = replicated.hybrid_storage.secondary_device_class
        return (
            f"take {spec.crush_root} class {primary_class}",
            f"chooseleaf firstn 1 type {domain}",
            EMIT,
            f"take {spec.crush_root} class {secondary_class}",
            f"chooseleaf firstn 0 type {domain}",
            EMIT,
        )
    per_domain = replicated.replicas_per_failure_domain or 1
    if per_domain > 1:
        class_filter = f" class {spec.device_class}" if spec.device_class else ""
        return (
            f"take {spec.crush_root}{class_filter}",
            f"choose firstn 0 type {domain}",
            f"chooseleaf firstn {per_domain} type {replicated.sub_failure_domain}",
            EMIT,
        )
    return ()


def in_stretch_mode(spec: PoolSpec, cluster: Cluster | None) -> PoolSpec:
    """Return the pool spec, adapted to the CRUSH rule of a stretch cluster.

    The pool gets the failure domains of that rule, so that each site has enough copies to
    work alone. If the cluster is not a stretch cluster, the spec is returned unchanged.
    """
    if cluster is None or not cluster.tiebreaker:  # only a stretch cluster has a tiebreaker mon
        return spec
    rule = next(
        (rule for rule in cluster.crush_rules if rule.name == stretch.RULE and rule.steps), None
    )
    if rule is None:
        return spec
    in_zone = {
        "replicas_per_failure_domain": stretch.COPIES_IN_ZONE,
        "sub_failure_domain": rule.steps[-2].split()[-1],  # the type in the step before `emit`
    }
    replicated = spec.replicated.model_copy(update=in_zone)
    return spec.model_copy(update={"failure_domain": rule.failure_domain, "replicated": replicated})


def rule_name_suffix(spec: PoolSpec) -> str:
    """Return the name suffix of a custom CRUSH rule, such as `ssd-hdd`. Empty for a simple rule."""
    replicated = spec.replicated
    if replicated.hybrid_storage:
        hybrid = replicated.hybrid_storage
        return f"{hybrid.primary_device_class}-{hybrid.secondary_device_class}"
    per_domain = replicated.replicas_per_failure_domain or 1
    return f"{per_domain}-{replicated.sub_failure_domain}" if per_domain > 1 else ""
