"""Checks the pools and how their data is spread, for `orchestrator audit`.

Each public function is one check of `table.py`. `inputs.evaluator.rules.alike` has groups of pools
whose CRUSH rules place data in the same way. A group's `domain` is its failure domain, and its
`takes` are the blocks of its rule, from `take` to `emit`. A block `reaches` the OSDs that it can
choose.

`pool.data_chunks` is `k` of an erasure-coded pool, and 0 for a replicated one. So
`pool.data_chunks or 1` is the number of chunks or replicas that are needed to read the data.
"""

from collections.abc import Iterator, Sequence

from orchestrator.audit import crush, remedies, state
from orchestrator.audit.findings import CheckInputs, Problem, Remedy, Severity
from orchestrator.model.applications import redundancy
from orchestrator.model.disks import rule_places
from orchestrator.model.facts import Pool
from orchestrator.planning.osds import pg_counts
from orchestrator.shared.wording import format_bytes, pluralize

_PGS_FOR_EACH_OSD = 100  # mon_target_pg_per_osd


def few_copies(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the pools that can lose data if fewer than three (`remedies.COPIES`) OSDs fail."""
    for pool in inputs.cluster.pools or ():
        pool_redundancy = redundancy.pool_redundancy(pool, inputs.cluster)
        failures_to_lose_data = pool.size - (pool.data_chunks or 1) + 1
        if failures_to_lose_data < remedies.COPIES:
            is_mgr_pool = state.is_mgr_pool(pool.name)
            has_data = redundancy.has_data(pool, inputs.cluster) and not is_mgr_pool
            severity = (
                Severity.CRITICAL if failures_to_lose_data == 1 and has_data else Severity.WARNING
            )
            shape = f"m={failures_to_lose_data - 1}" if pool.erasure_coded else f"size {pool.size}"
            text = f"pool {pool.name} has {shape}: {pool_redundancy.loss_text(redundancy.OSD)}"
            more_copies = list(remedies.more_copies(pool, inputs))
            yield Problem(severity, text, more_copies or [remedies.new_profile(pool, inputs)])


def low_min_size(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the pools that accept writes without redundancy.

    Skip stretch mode, which has a `tiebreaker` mon, because the mons set `min_size` there.
    """
    if inputs.cluster.tiebreaker:
        return
    for pool in inputs.cluster.pools or ():
        needed = pool.data_chunks or 1
        if pool.min_size <= needed < pool.size:
            risk = redundancy.pool_redundancy(pool, inputs.cluster).new_writes_text()
            text = f"pool {pool.name}: {risk}"
            yield Problem(Severity.WARNING, text, _require_spare_replica(pool, inputs))


def _require_spare_replica(pool: Pool, inputs: CheckInputs) -> Sequence[str | Remedy]:
    """Return the remedies that raise `min_size`, but keep it below `size`."""
    min_size = (pool.data_chunks or 1) + 1
    if min_size < pool.size:
        return [remedies.set_min_size(pool, min_size, inputs.cluster)]
    return list(remedies.more_copies(pool, inputs)) or [remedies.new_profile(pool, inputs)]


def narrow_rule(inputs: CheckInputs) -> Iterator[Problem]:
    for pool_group in inputs.evaluator.rules.alike:
        level = remedies.wider_failure_domain(pool_group.pools[0], inputs)
        if not level:
            continue
        for pool in pool_group.pools:
            text = f"pool {pool.name} spreads by {pool_group.domain}, and could by {level}"
            severity = Severity.WARNING if level == redundancy.HOST else Severity.HINT
            yield Problem(severity, text, list(remedies.spread(pool, level, inputs)))


def too_many_pgs(inputs: CheckInputs) -> Iterator[Problem]:
    osds, replicas = pg_counts.osds_and_replicas(inputs.cluster)
    if replicas // osds > (limit := pg_counts.usual_limit(inputs.cluster)):
        text = f"each OSD has {replicas // osds} PGs, and Ceph's default limit is {limit}"
        pools = sorted(inputs.cluster.pools or (), key=lambda pool: -pool.pg_num)
        not_autoscaled = (pool for pool in pools if not remedies.is_autoscaled(pool))
        commands = [remedies.autoscale(pool, inputs.cluster) for pool in not_autoscaled]
        yield Problem(Severity.WARNING, text, commands or ["ceph osd pool autoscale-status"])


def too_few_pgs(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the pools with too few PGs for their data.

    As in Ceph's autoscaler, a pool's share of the PGs should equal its share of the capacity.
    """
    cluster = inputs.cluster
    total = cluster.df.get("total_bytes", 0)
    osds = rule_places.weighted_osds(cluster)
    weights = cluster.crush_weights
    skipped_by_autoscaler = crush.pools_with_overlapping_roots(inputs)
    if not total or not any(weights.values()):
        return
    for pool_group in inputs.evaluator.rules.alike:
        pool_osds = [osd for osd in osds if any(take.reaches(osd) for take in pool_group.takes)]
        capacity_bytes = (
            total * sum(weights.get(osd.id, 0) for osd in pool_osds) / sum(weights.values())
        )
        if not capacity_bytes:
            continue
        for pool in pool_group.pools:
            replica_share = pool.stored / (pool.data_chunks or 1) / capacity_bytes
            ideal = replica_share * len(pool_osds) * _PGS_FOR_EACH_OSD
            if ideal > pg_counts.AUTOSCALER_THRESHOLD * pool.pg_num:
                wanted = 1 << (int(ideal).bit_length() - 1)  # rounded down to a power of two
                usage_text = f"{format_bytes(pool.stored)} in {pluralize(pool.pg_num, 'PG')}"
                text = f"pool {pool.name} has {usage_text}, and needs {wanted}"
                is_autoscaled = remedies.is_autoscaled(pool) and pool not in skipped_by_autoscaler
                severity = Severity.HINT if is_autoscaled else Severity.WARNING
                yield Problem(severity, text, [remedies.more_pgs(pool, wanted, inputs)])


def cache_tiers(inputs: CheckInputs) -> Iterator[Problem]:
    for pool in inputs.cluster.details.pools:
        if pool.cache_of:
            text = f"pool {pool.name} is a cache tier of pool {pool.cache_of}"
            yield Problem(Severity.WARNING, text, ["ceph osd pool ls detail"], [pool.name])
