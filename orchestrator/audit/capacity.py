"""Checks how much capacity is left, or wasted. The checks are listed in `table.py`."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence

from orchestrator.audit import remedies, state
from orchestrator.audit.findings import CheckInputs, Problem, Remedy, Severity
from orchestrator.model.derived import grouped
from orchestrator.model.disks import rule_places
from orchestrator.model.facts import Cluster, OsdUsage
from orchestrator.model.names import OsdId
from orchestrator.shared.wording import format_bytes, join_limited

_DF_TREE_COMMAND = "ceph osd df tree"
_NEARLY_FULL = 0.8
_UNEQUAL_FACTOR = 1.5
_FILL_FOR_HINT, _FILL_FOR_WARNING = 0.1, 0.5
_LOST_SHARE_FOR_HINT, _LOST_SHARE_FOR_WARNING = 0.1, 0.2
_DEFAULT_RATIOS = {"nearfull": 0.85, "backfillfull": 0.9, "full": 0.95}
_RATIO_MARGIN = 0.05
"""How far below a ratio each OSD must be before it is lowered. A report gives only estimates."""
_WASTEFUL_FACTOR = 1.2
_NOTABLE_WASTE_BYTES = 64 << 20


def _usage_by_class(cluster: Cluster) -> dict[str, dict[OsdId, OsdUsage]]:
    """Group the OSDs' usage by CRUSH root and device class. The keys are names for messages."""
    usage = cluster.osd_usage or {}
    # The usage of a down OSD is out of date, or 0.
    measured_ids = {
        osd.id for osd in cluster.osds if osd.up and osd.id in usage and usage[osd.id].size
    }
    osds = [osd for osd in rule_places.weighted_osds(cluster) if osd.id in measured_ids]
    has_several_roots = len({osd.location.get("root") for osd in osds}) > 1

    def name(osd: rule_places.Leaf) -> str:
        root = f" in {osd.location.get('root')}" if has_several_roots else ""
        return f"the {osd.device_class or 'other'} OSDs{root}"

    return {
        group: {osd.id: usage[osd.id] for osd in members}
        for group, members in grouped(osds, name).items()
    }


def _fill(osds: Collection[OsdUsage]) -> float:
    return float(sum(osd.used for osd in osds) / sum(osd.size for osd in osds))


def nearly_full(inputs: CheckInputs) -> Iterator[Problem]:
    cluster = inputs.cluster
    fills = {name: _fill(usage.values()) for name, usage in _usage_by_class(cluster).items()}
    if len(fills) == 1:  # with one class, the cluster's total says the same, and is no estimate
        fills = {}
    if total := cluster.df.get("total_bytes"):
        fills = {"all OSDs": cluster.df.get("total_used_raw_bytes", 0) / total, **fills}
    for name, fill in fills.items():
        if fill >= _NEARLY_FULL:
            limit = cluster.full_ratios.get("full", _DEFAULT_RATIOS["full"])
            text = f"{name} are {fill:.0%} full on average, and writes stop at {limit:.0%} on one"
            yield Problem(Severity.WARNING, text, ["ceph df"])


def raised_ratios(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the full ratios that are above Ceph's defaults.

    It is a warning if recovery or clients may fill an OSD beyond the default of `full`, or if an
    OSD is past the default of a raised ratio. Ceph would warn of that OSD with the default.
    """
    ratios = {name: round(ratio, 3) for name, ratio in inputs.cluster.full_ratios.items()}
    raised = [name for name, default in _DEFAULT_RATIOS.items() if ratios.get(name, 0) > default]
    if raised:
        full = _DEFAULT_RATIOS["full"]
        fullest = max(_osd_fills(inputs.cluster), default=0)
        hides_an_osd = any(fullest >= _DEFAULT_RATIOS[name] for name in raised)
        is_serious = "full" in raised or ratios.get("backfillfull", 0) >= full or hides_an_osd
        texts = (f"{name} is {ratios[name]} instead of {_DEFAULT_RATIOS[name]}" for name in raised)
        yield Problem(
            Severity.WARNING if is_serious else Severity.HINT,
            f"the ratio {', '.join(texts)}",
            _lower_ratios(raised, inputs.cluster),
        )


def _osd_fills(cluster: Cluster) -> list[float]:
    return [osd.used / osd.size for osd in (cluster.osd_usage or {}).values() if osd.size]


def recovery_limit(cluster: Cluster) -> float:
    """Return how full a recovery may make an OSD. A raised `backfillfull` adds no capacity."""
    default = _DEFAULT_RATIOS["backfillfull"]
    return min(round(cluster.full_ratios.get("backfillfull", default), 3), default)


def _lower_ratios(names: Sequence[str], cluster: Cluster) -> list[Remedy]:
    """Return the remedies that reset the ratios, or what must come first.

    The ratios must stay in their order. So if one cannot be lowered, the higher ones stay above it.
    """
    fills = _osd_fills(cluster)
    are_fills_known = bool(fills) or cluster.osd_usage is None  # None: the pools are nearly empty
    checks = state.health_checks(cluster)
    is_over_a_ratio = bool(checks.keys() & {"OSD_NEARFULL", "OSD_BACKFILLFULL", "OSD_FULL"})
    # A recovery may need the room, and the OSDs' fill is still changing.
    is_moving = state.count_pgs(cluster, "remapped", "degraded") or state.down_osds(cluster)
    lowest_allowed = 0.0
    suggestions = []
    for name in names:
        default = _DEFAULT_RATIOS[name]
        fill_limit = default - _RATIO_MARGIN
        has_room = (
            are_fills_known
            and max(fills, default=0) < fill_limit
            and not (is_over_a_ratio or is_moving)
        )
        # `nearfull` only raises a warning, and stops nothing.
        is_safe = (has_room or name == "nearfull") and default > lowest_allowed
        lowest_allowed = default if is_safe else cluster.full_ratios[name]
        blocker = f"have all PGs clean, and all OSDs under {fill_limit:.0%} in `ceph osd df`"
        suggestions.append(
            Remedy(
                goal=f"a lower ratio {name}",
                commands=(remedies.ceph_command("osd", f"set-{name}-ratio", default),),
                blocker="" if is_safe else blocker,
            )
        )
    return suggestions


def imbalance(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the device classes whose uneven usage wastes capacity.

    Writes stop as soon as the fullest OSD is full.
    """
    cluster = inputs.cluster
    for name, usage in _usage_by_class(cluster).items():
        fills = {osd: usage[osd].used / usage[osd].size for osd in usage}
        fullest = max(fills, key=fills.__getitem__)
        mean = _fill(usage.values())
        highest_fill = fills[fullest]
        if highest_fill < _FILL_FOR_HINT:
            continue
        lost_share = 1 - mean / highest_fill
        if lost_share >= _LOST_SHARE_FOR_HINT:
            size = sum(osd.size for osd in usage.values())
            unusable_text = format_bytes(lost_share * size * cluster.full_ratios.get("full", 1))
            text = (
                f"osd.{fullest} is {highest_fill:.0%} full, {name} {mean:.0%} on "
                f"average: {unusable_text} of raw capacity cannot be used"
            )
            is_serious = highest_fill >= _FILL_FOR_WARNING and lost_share >= _LOST_SHARE_FOR_WARNING
            excess = sum(max(0.0, osd.used - mean * osd.size) for osd in usage.values())
            effect = f"up to {format_bytes(excess)} move, until {name} are near {mean:.0%} full"
            yield Problem(
                Severity.WARNING if is_serious else Severity.HINT,
                text,
                [_balance(name, effect, cluster)],
            )


def _balance(name: str, effect: str, cluster: Cluster) -> Remedy:
    details = cluster.details
    goal = f"balancing {name}"
    if details.is_balancer_on is None and details.upmap_entries:
        effect = (
            f"there are {details.upmap_entries} upmap entries, so the balancer has run. If it is "
            "still on, it needs more PGs, or a lower mgr/balancer/upmap_max_deviation"
        )
        return Remedy(goal=goal, commands=("ceph balancer status",), effect=effect)
    commands = ["ceph balancer mode upmap"]
    if details.is_balancer_on:
        commands.append("ceph config set mgr mgr/balancer/upmap_max_deviation 1")
    else:
        commands.append("ceph balancer on")
    blocker = remedies.broken_pgs_blocker(cluster)
    # Release names sort alphabetically.
    if details.oldest_client == "unknown" or "" < details.oldest_client < "luminous":
        blocker = (
            f"the cluster admits clients as old as {details.oldest_client}, which do not know "
            "upmaps. If `ceph features` lists none, raise require_min_compat_client to luminous"
        )
    return Remedy(goal=goal, commands=tuple(commands), blocker=blocker, effect=effect)


def unequal_domains(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the rules whose failure domains differ so much in weight that capacity is lost.

    `rules.alike` groups the pools that have the same rule and sizes. A `Take` is one block of a
    CRUSH rule, from `take` to `emit`. Rules with several blocks are skipped.
    """
    pools_by_take: dict[rule_places.Take, list[str]] = defaultdict(list)
    for group in inputs.evaluator.rules.alike:
        if len(group.takes) != 1:
            continue
        for pool in group.pools:
            if not state.is_mgr_pool(pool.name):
                pools_by_take[group.takes[0]].append(pool.name)
    for take, pools in pools_by_take.items():
        yield from _problems_of_take(take, pools, inputs.cluster)


def _problems_of_take(
    take: rule_places.Take, pools: Sequence[str], cluster: Cluster
) -> Iterator[Problem]:
    count, level = take.levels[0]  # the first `choose` step, such as (3, "host")
    domains_per_pg = min(count, take.copies)
    osds = [osd for osd in rule_places.weighted_osds(cluster) if take.reaches(osd)]
    weights: dict[str, float] = defaultdict(float)
    for osd in osds:
        if level in osd.location:
            weights[osd.location[level]] += cluster.crush_weights.get(osd.id, 0)
    if not any(weights.values()):
        return
    lightest = min(weights, key=lambda domain: weights[domain])
    heaviest = max(weights, key=lambda domain: weights[domain])
    weights_text = (
        f"{level} {heaviest} weighs {weights[heaviest]:.3g}, and {lightest} {weights[lightest]:.3g}"
    )
    names = join_limited(pools, state.MAX_NAMES)
    affected = [heaviest, lightest, *pools]
    usable = _usable_share(weights, domains_per_pg)
    # CRUSH draws again if it hits a domain twice. With few domains, that favors the light ones.
    has_few_domains = domains_per_pg < len(weights) <= 2 * domains_per_pg
    if usable <= 1 - _LOST_SHARE_FOR_HINT:
        usage = cluster.osd_usage or {}
        measured = [usage[osd.id] for osd in osds if osd.id in usage and usage[osd.id].size]
        is_filling = bool(measured) and _fill(measured) >= _FILL_FOR_WARNING * usable
        is_serious = is_filling and usable <= 1 - _LOST_SHARE_FOR_WARNING
        text = f"{weights_text}: {names} cannot use {1 - usable:.0%} of the disks"
        yield Problem(
            Severity.WARNING if is_serious else Severity.HINT, text, [_DF_TREE_COMMAND], affected
        )
    elif has_few_domains and weights[heaviest] >= _UNEQUAL_FACTOR * weights[lightest]:
        text = f"{weights_text}: CRUSH gives the lighter ones more than their share of {names}"
        yield Problem(Severity.HINT, text, [_DF_TREE_COMMAND], affected)


def _usable_share(weights: Mapping[str, float], domains_per_pg: int) -> float:
    """Return the share of the total weight that can be filled, however well PGs are balanced.

    A failure domain has at most one part of each PG. So none takes more than that share of the
    data, and the rest of a heavier domain stays empty.
    """
    descending = sorted(weights.values(), reverse=True)
    if len(descending) < domains_per_pg or not sum(descending):
        return 1.0
    # Find the most that one domain can be filled with. If the `capped` heaviest domains each hold
    # one part of every PG, the lighter ones must have room for the remaining parts.
    per_domain = min(
        sum(descending[capped:]) / (domains_per_pg - capped) for capped in range(domains_per_pg)
    )
    return per_domain * domains_per_pg / sum(descending)


def wasteful_pools(inputs: CheckInputs) -> Iterator[Problem]:
    cluster = inputs.cluster
    pools = {pool.name: pool for pool in cluster.pools or ()}
    for usage in cluster.details.pools:
        if usage.name not in pools:
            continue
        pool = pools[usage.name]
        # `data_chunks` is `k` of an erasure-coded pool, and 0 for a replicated one.
        expected = usage.data_bytes * pool.size / (pool.data_chunks or 1)
        waste = usage.allocated_bytes - expected
        if (
            waste >= _NOTABLE_WASTE_BYTES
            and usage.allocated_bytes >= _WASTEFUL_FACTOR * expected > 0
        ):
            text = (
                f"pool {pool.name} takes {format_bytes(usage.allocated_bytes)} on disk, where its "
                f"data and redundancy need {format_bytes(expected)}"
            )
            is_serious = waste >= _LOST_SHARE_FOR_HINT * cluster.df.get("total_bytes", 0)
            severity = Severity.WARNING if is_serious else Severity.HINT
            yield Problem(severity, text, ["ceph df detail"], [pool.name])
