"""Checks the pools and how their data is spread, for `orchestrator audit`.

Each public function is one check of `table.py`. `inputs.evaluator.rules.alike` has groups of pools
whose CRUSH rules place data in the same way.
"""

from collections.abc import Iterator

from orchestrator.audit import remedies
from orchestrator.audit.findings import CheckInputs, Problem, Severity
from orchestrator.model.applications import redundancy
from orchestrator.model.derived import grouped
from orchestrator.model.disks import rule_places
from orchestrator.planning.osds import pg_counts
from orchestrator.shared.wording import format_bytes, pluralize

_PGS_FOR_EACH_OSD = 100  # mon_target_pg_per_osd
_FILL_FOR_HINT, _FILL_FOR_WARNING = 0.1, 0.5
_LOSS_FOR_HINT, _LOSS_FOR_WARNING = 0.1, 0.2


def few_copies(inputs: CheckInputs) -> Iterator[Problem]:
    for pool in inputs.cluster.pools or ():
        present = redundancy.of_pool(pool, inputs.cluster)
        if (fatal_losses := pool.size - (pool.data_chunks or 1) + 1) < remedies.COPIES:
            has_data = redundancy.has_data(pool, inputs.cluster)
            severity = Severity.CRITICAL if fatal_losses == 1 and has_data else Severity.WARNING
            shape = f"m={fatal_losses - 1}" if pool.erasure_coded else f"size {pool.size}"
            text = f"pool {pool.name} has {shape}: {present.loss_text(redundancy.OSD)}"
            yield Problem(
                severity, text, [*remedies.more_copies(pool)] or [_new_profile(pool.data_chunks)]
            )


def _new_profile(chunks: int) -> str:
    return remedies.ceph("osd", "erasure-code-profile", "set", f"k{chunks}m2", f"k={chunks}", "m=2")


def low_min_size(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the pools that accept writes without redundancy.

    Skip stretch mode, where the mons set `min_size`.
    """
    for pool in () if inputs.cluster.tiebreaker else inputs.cluster.pools or ():
        needed = pool.data_chunks or 1
        if pool.min_size <= needed < pool.size:
            text = f"pool {pool.name}: {redundancy.of_pool(pool, inputs.cluster).new_writes_text()}"
            has_one_coding_chunk = pool.erasure_coded and pool.size == needed + 1
            remedy = (
                _new_profile(needed)
                if has_one_coding_chunk
                else remedies.set_pool(pool, "min_size", needed + 1)
            )
            yield Problem(Severity.WARNING, text, [*remedies.more_copies(pool), remedy])


def narrow_rule(inputs: CheckInputs) -> Iterator[Problem]:
    for pool_group in inputs.evaluator.rules.alike:
        level = remedies.wider_level(pool_group.pools[0], inputs)
        for pool in pool_group.pools if level else ():
            text = f"pool {pool.name} spreads by {pool_group.domain}, and could by {level}"
            severity = Severity.WARNING if level == redundancy.HOST else Severity.HINT
            yield Problem(severity, text, list(remedies.spread(pool, level, inputs)))


def too_many_pgs(inputs: CheckInputs) -> Iterator[Problem]:
    osds, replicas = pg_counts.osds_and_replicas(inputs.cluster)
    if replicas // osds > (limit := pg_counts.usual_limit(inputs.cluster)):
        text = f"each OSD has {replicas // osds} PGs, and Ceph's default limit is {limit}"
        pools = sorted(inputs.cluster.pools or (), key=lambda pool: -pool.pg_num)
        fixed = (pool for pool in pools if pool.parameters.get("pg_autoscale_mode") != "on")
        commands = [remedies.set_pool(pool, "pg_autoscale_mode", "on") for pool in fixed]
        yield Problem(Severity.WARNING, text, commands or ["ceph osd pool autoscale-status"])


def too_few_pgs(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the pools with too few PGs for their data.

    As in Ceph's autoscaler, a pool's share of the PGs should equal its share of the capacity.
    """
    cluster, total = inputs.cluster, inputs.cluster.df.get("total_bytes", 0)
    osds, weights = rule_places.weighted(cluster), cluster.crush_weights
    for pool_group in inputs.evaluator.rules.alike if total and any(weights.values()) else ():
        pool_osds = [osd for osd in osds if any(take.reaches(osd) for take in pool_group.takes)]
        size = total * sum(weights.get(osd.id, 0) for osd in pool_osds) / sum(weights.values())
        for pool in pool_group.pools if size else ():
            ideal = (
                pool.stored / (pool.data_chunks or 1) / size * len(pool_osds) * _PGS_FOR_EACH_OSD
            )
            if ideal > pg_counts.AUTOSCALER_THRESHOLD * pool.pg_num:
                wanted = 1 << int(ideal).bit_length() - 1
                has = f"{format_bytes(pool.stored)} in {pluralize(pool.pg_num, 'PG')}"
                text = f"pool {pool.name} has {has}, and needs {wanted}"
                is_autoscaled = pool.parameters.get("pg_autoscale_mode") == "on"
                severity = Severity.HINT if is_autoscaled else Severity.WARNING
                yield Problem(severity, text, [remedies.set_pool(pool, "pg_num", wanted)])


def imbalance(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the device classes whose uneven usage wastes capacity.

    Writes stop as soon as the fullest OSD is full.
    """
    cluster, usage = inputs.cluster, inputs.cluster.osd_usage or {}
    osds = (osd for osd in rule_places.weighted(cluster) if osd.id in usage and usage[osd.id].size)
    for (_, kind), class_osds in grouped(
        osds, lambda osd: (osd.location.get("root"), osd.device_class)
    ).items():
        shares = {osd.id: usage[osd.id].used / usage[osd.id].size for osd in class_osds}
        fullest, size = max(shares, key=shares.__getitem__), sum(usage[osd].size for osd in shares)
        mean, most = sum(usage[osd].used for osd in shares) / size, shares[fullest]
        if most >= _FILL_FOR_HINT and (lost := 1 - mean / most) >= _LOSS_FOR_HINT:
            raw = format_bytes(lost * size * cluster.full_ratios.get("full", 1))
            text = (
                f"osd.{fullest} is {most:.0%} full, the {kind or 'other'} OSDs {mean:.0%} on "
                f"average: {raw} of raw capacity cannot be used"
            )
            is_serious = most >= _FILL_FOR_WARNING and lost >= _LOSS_FOR_WARNING
            commands = ["ceph balancer mode upmap", "ceph balancer on"]
            yield Problem(Severity.WARNING if is_serious else Severity.HINT, text, commands)
