"""Lists the differences between a pool and its manifest.

For each change, the plan says why it is needed and how much data moves. A `Delta` has the name of a
setting, its wanted value, and its current value (`was`).
"""

from collections.abc import Iterator, Mapping
from itertools import count

from orchestrator.kinds import takeover
from orchestrator.kinds.pools import crush_roots, crush_steps, owners, placement_groups, safety
from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.deltas import Delta
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, CrushRule, Pool
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared import pool_parameters, quantities, wording


def pool_changes(
    name: str, application: str, spec: PoolSpec, existing: Pool | None, cluster: Cluster | None
) -> Iterator[Change]:
    """Yield the creation of a new pool, or one change for each setting that differs.

    Reducing a pool with data to one replica needs the user's consent.
    """
    subject = Subject(Noun.POOL, name)
    if existing is None:
        yield Change(action=Action.CREATE, subject=subject, reason=_describe_redundancy(spec))
        return
    gets_new_rule = bool(cluster and new_crush_rule_name(spec, existing, cluster))
    risks = safety.risks(spec, existing, cluster, moves=gets_new_rule) if cluster else {}
    for delta, reason in (
        *_size_change(spec, existing),
        *_rule_change(spec, existing, cluster),
        *_parameter_changes(spec, existing),
        *_application_change(application, existing),
        *_quota_changes(spec, existing),
    ):
        setting = delta.name
        risk = risks.get(delta.name, "")
        yield Change(
            action=Action.SET,
            subject=subject.part(setting),
            reason=reason,
            differs=(delta,),
            risk=risk,
            needs_confirmation=bool(risk) and setting == safety.SIZE and spec.replicated.size == 1,
        )


def owner_tag_changes(wanted_tag: str, existing: Pool, cluster: Cluster) -> Iterator[Change]:
    """Yield the change that sets the owner tag of an existing pool, if one is needed.

    The tag names the resource that owns the pool, such as `CephBlockPool=data`. It also notes what
    stays when that resource is deleted. A pool without a tag is taken over.
    """
    subject = Subject(Noun.POOL, existing.name)
    current_tag = owners.current_tag(existing, cluster)
    if owners.interrupted_creation_tag(existing, cluster):
        yield Change(action=Action.UPDATE, subject=subject, reason="its creation is not finished")
    elif wanted_tag and not current_tag:
        yield takeover.announcement(subject)
    elif wanted_tag != current_tag:
        reason = "the manifest says something else about what stays after a deletion"
        yield Change(action=Action.SET, subject=subject.part("our note", "about"), reason=reason)


def _describe_redundancy(spec: PoolSpec) -> str:
    disks = f" on disks of the class {spec.device_class}" if spec.device_class else ""
    disks += f" in the root {spec.crush_root}" if spec.crush_root != crush_roots.DEFAULT else ""
    if spec.is_erasure_coded:
        coded = spec.erasure_coded
        coding = wording.pluralize(coded.coding_chunks, "coding chunk")
        return (
            f"{coded.data_chunks} data and {coding}, "
            f"each {spec.failure_domain} with one of them{disks}"
        )
    copies = wording.pluralize(spec.replicated.size, "replica", "replicas")
    spread = f", no two in the same {spec.failure_domain}" if spec.replicated.size > 1 else ""
    per_domain = spec.replicated.replicas_per_failure_domain or 1
    hybrid = spec.replicated.hybrid_storage
    if hybrid:
        first = hybrid.primary_device_class
        others = hybrid.secondary_device_class
        disks = f", the first on disks of the class {first} and the others on {others}"
        return f"{copies}{disks}"
    if per_domain > 1:
        spread = f", {per_domain} in each {spec.failure_domain}"
    return f"{copies}{spread}{disks}"


def _size_change(spec: PoolSpec, existing: Pool) -> Iterator[tuple[Delta, str]]:
    """Yield the change of the replica count, with its text for the plan."""
    wanted = spec.replicated.size
    if spec.is_erasure_coded or existing.erasure_coded or wanted == existing.size:
        return
    copies = wording.pluralize(wanted, "replica", "replicas")
    delta = Delta(safety.SIZE, str(wanted), str(existing.size))
    yield delta, f"{copies} instead of {existing.size}"


def _rule_change(
    spec: PoolSpec, existing: Pool, cluster: Cluster | None
) -> Iterator[tuple[Delta, str]]:
    if cluster and (wanted := new_crush_rule_name(spec, existing, cluster)):
        delta = Delta(safety.RULE, wanted, existing.rule)
        yield delta, f"{wanted} instead of {existing.rule}"


def new_crush_rule_name(spec: PoolSpec, existing: Pool, cluster: Cluster) -> str:
    """Return a name for the pool's new CRUSH rule, or "" if the pool keeps its current rule.

    We build the name as Rook does, such as `rbd_host_ssd`. If a different rule already has
    that name, we append a number. For example, a change of `crushRoot` needs a new rule but
    gives the same name.
    """
    can_move = spec.enable_crush_updates and not (existing.erasure_coded or spec.is_erasure_coded)
    if not can_move or _rule_matches_spec(spec, _rule_of(existing, cluster)):
        return ""
    parts = (
        existing.name,
        spec.failure_domain,
        spec.device_class,
        crush_steps.rule_name_suffix(spec),
    )
    base_name = "_".join(part for part in parts if part)
    rules = _rules_by_name(cluster)
    names = (f"{base_name}_{number}" if number > 1 else base_name for number in count(1))
    return next(
        name for name in names if name not in rules or _rule_matches_spec(spec, rules[name])
    )


def _rule_of(pool: Pool, cluster: Cluster | None) -> CrushRule | None:
    return _rules_by_name(cluster).get(pool.rule)


@derived
def _rules_by_name(cluster: Cluster | None) -> Mapping[str, CrushRule]:
    return {rule.name: rule for rule in cluster.crush_rules} if cluster else {}


def _rule_matches_spec(spec: PoolSpec, rule: CrushRule | None) -> bool:
    """Return whether a CRUSH rule does what the manifest asks for.

    An unknown rule (None) counts as a match, so that the pool keeps it. So does any rule if
    `parameters` names one: the pool would otherwise move back and forth between the two.
    """
    if rule is None or "crush_rule" in spec.parameters:
        return True
    steps = () if spec.is_erasure_coded else crush_steps.rule_steps(spec)
    # Only custom rules, as for `hybridStorage`, have steps here. Simple ones are compared by field.
    if steps or (rule.steps and not spec.is_erasure_coded):
        return steps == rule.steps
    wanted = (spec.crush_root, spec.device_class, spec.failure_domain)
    return wanted == (rule.root, rule.device_class, rule.failure_domain)


def parameters(spec: PoolSpec) -> Mapping[str, str]:
    """Merge `spec.parameters` with the older fields `targetSizeRatio` and `compressionMode`.

    `spec.parameters` takes precedence.
    """
    ratio = spec.replicated.target_size_ratio
    mode = spec.compression_mode
    from_older_fields = {
        "target_size_ratio": f"{ratio:g}" if ratio else "",
        "compression_mode": mode,
    }
    return {
        **{name: value for name, value in from_older_fields.items() if value},
        **spec.parameters,
    }


def _parameter_changes(spec: PoolSpec, existing: Pool) -> Iterator[tuple[Delta, str]]:
    present = {**existing.parameters, "crush_rule": existing.rule}
    for name, value in sorted(pool_parameters.differing(parameters(spec), present).items()):
        moved = _data_movement_text(existing, name, value)
        delta = Delta(name, value, present.get(name, ""))
        yield delta, f"{value} instead of {delta.was or 'nothing'}{moved}"


def _data_movement_text(existing: Pool, parameter: str, value: str) -> str:
    if parameter in {"pg_num", "pgp_num"}:
        moved = placement_groups.estimate_moved_bytes(existing, parameter, value)
        return f"; about {wording.format_bytes(moved)} move"
    return ""


def _application_change(application: str, existing: Pool) -> Iterator[tuple[Delta, str]]:
    if application and application not in existing.applications:
        others = f" beside {', '.join(existing.applications)}" if existing.applications else ""
        yield Delta("application", application, ""), f"{application}{others}"


def _quota_changes(spec: PoolSpec, existing: Pool) -> Iterator[tuple[Delta, str]]:
    """Yield the changes to the pool's quotas.

    If the spec omits a quota, that quota is not changed. The value 0 removes the quota.
    """
    for wanted, present, format_quota in (
        (quota_bytes(spec), existing.max_bytes, _byte_quota_text),
        (spec.quotas.max_objects, existing.max_objects, _object_quota_text),
    ):
        if wanted is not None and wanted != present:
            delta = Delta("quota", format_quota(wanted), format_quota(present))
            yield delta, f"{delta.wanted} instead of {delta.was}"


def quota_bytes(spec: PoolSpec) -> int | None:
    if spec.quotas.max_size is not None:
        return quantities.whole(spec.quotas.max_size)
    return spec.quotas.max_bytes


def _byte_quota_text(size: int) -> str:
    return wording.format_bytes(size) if size else "no limit"


def _object_quota_text(objects: int) -> str:
    return wording.pluralize(objects, "object") if objects else "no limit of objects"


def unapplied_setting_notices(
    name: str, spec: PoolSpec, existing: Pool, cluster: Cluster
) -> Iterator[Reason]:
    """Report the settings of the manifest that will not be applied to the existing pool."""
    if why := immutable_difference(spec, existing):
        yield _difference_notice(name, why)
    rule = _rule_of(existing, cluster)
    can_move = not existing.erasure_coded
    will_move = can_move and spec.enable_crush_updates
    if rule and not _rule_matches_spec(spec, rule) and not will_move:
        disks = f", class {rule.device_class}" if rule.device_class else ""
        remedy = ". Set spec.enableCrushUpdates to true to move them" if can_move else ""
        yield _difference_notice(
            name,
            f"its {'replicas' if can_move else 'chunks'} stay where they are (root {rule.root}, "
            f"failure domain {rule.failure_domain}{disks}){remedy}",
        )


def immutable_difference(spec: PoolSpec, existing: Pool) -> str:
    """Return a text if the pool's type or chunk count differs from the manifest, or else ""."""
    if spec.is_erasure_coded != existing.erasure_coded:
        pool_type = "erasure coded" if existing.erasure_coded else "replicated"
        return (
            f"it is {pool_type}, and Ceph cannot convert a pool. Create a new one and copy the data"
        )
    chunks = spec.erasure_coded.data_chunks + spec.erasure_coded.coding_chunks
    if existing.erasure_coded and chunks != existing.size:
        return f"it has {existing.size} chunks, and their number never changes"
    # The facts have 0 data chunks for a replicated pool, or if its profile is unknown.
    if existing.data_chunks not in {0, spec.erasure_coded.data_chunks}:
        return f"it has {existing.data_chunks} data chunks, and their number never changes"
    return ""


def raises_min_size(spec: PoolSpec, existing: Pool, cluster: Cluster) -> bool:
    """Return whether the pool will need more of the manifest's failure domains to take writes."""
    follows_spec = "crush_rule" not in spec.parameters and _rule_matches_spec(
        spec, _rule_of(existing, cluster)
    )
    return follows_spec and safety.next_min_size(spec, existing, cluster) > existing.min_size


def autoscaler_notice(pool: Pool) -> Reason:
    return _difference_notice(
        pool.name,
        f"its pg_num stays {pool.pg_num}, because the autoscaler is on. To choose the number "
        'yourself, add the parameter pg_autoscale_mode: "off"',
    )


def _difference_notice(name: str, why: str) -> Reason:
    return Reason(code="PoolDiffers", message=f"pool {name} is not as the manifest says: {why}")


def ignored_field_notices(name: str, spec: PoolSpec) -> Iterator[Reason]:
    """Yield a notice if a pool of a filesystem or an object store asks for mirroring."""
    if spec.mirroring.enabled:
        text = f"pool {name} is made without its section mirroring, which is only for RBD images"
        yield Reason(code="PoolIncomplete", message=text)
