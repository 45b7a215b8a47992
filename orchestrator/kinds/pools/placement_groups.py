"""Checks pools against `mon_max_pg_per_osd`, and estimates data movement for a new `pg_num`."""

from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.facts import Cluster, Pool
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.plan import Reason
from orchestrator.planning.osds import pg_counts

DEFAULT_PGS = 32
"""Ceph's default for `osd_pool_default_pg_num`."""


class Budget:
    """Counts the placement group (PG) replicas in a cluster, including planned pools.

    A pool has `pg_num * size` PG replicas.
    """

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._options = pg_counts.mon_options(cluster)
        self._reserved = 0

    def needed(self, spec: PoolSpec, existing: Pool | None) -> int:
        """Return how many placement group replicas a new or changed pool adds.

        A lower `pg_num` frees nothing yet, because merging placement groups takes time.
        """
        current_replicas = existing.pg_num * existing.size if existing else 0
        return max(0, self._pg_num(spec, existing) * _copies(spec, existing) - current_replicas)

    def reserve(self, name: str, spec: PoolSpec, existing: Pool | None) -> tuple[Reason, ...]:
        """Add a pool's PG replicas to the cluster's total.

        If the total would exceed `mon_max_pg_per_osd`, add nothing and return the reason.
        """
        added_replicas = self.needed(spec, existing)
        excess = self.excess(f"pool {name} (pg_num {self._pg_num(spec, existing)})", added_replicas)
        if not excess:
            self._reserved += added_replicas
        return excess

    def excess(self, pools_label: str, added_replicas: int) -> tuple[Reason, ...]:
        """Check whether the cluster has room for `added_replicas` more PG replicas.

        Return a reason if the new total would exceed `mon_max_pg_per_osd`. `pools_label` describes
        the pools in the reason's message, for example "all planned pools".
        """
        text = pg_counts.why_too_many(self._cluster, pools_label, added_replicas, self._reserved)
        return (Reason(code="TooManyPlacementGroups", message=text),) if text else ()

    def _pg_num(self, spec: PoolSpec, existing: Pool | None) -> int:
        default = existing.pg_num if existing else self._initial_pg_num(spec)
        return _int_or_default(spec.parameters.get("pg_num"), default)

    def _initial_pg_num(self, spec: PoolSpec) -> int:
        """Return the `pg_num` that Ceph gives a new pool. It is 1 if the autoscaler is on."""
        default_mode = self._options.get("osd_pool_default_pg_autoscale_mode", "on")
        if spec.parameters.get("pg_autoscale_mode", default_mode) == "on":
            return 1
        return _int_or_default(self._options.get("osd_pool_default_pg_num"), DEFAULT_PGS)


def autoscaled_parameters(spec: PoolSpec, pool: Pool) -> tuple[str, ...]:
    """Return the names `pg_num` and `pgp_num`, if the autoscaler would undo the spec's values.

    It would if the largest of these values and the pool's current `pg_num` exceeds the smallest by
    more than the autoscaler's threshold factor. We then do not set these parameters. Otherwise we
    and the autoscaler would keep changing them back and forth, and move data forever.
    """
    if {**pool.parameters, **spec.parameters}.get("pg_autoscale_mode") != "on":
        return ()
    in_spec = tuple(name for name in ("pg_num", "pgp_num") if name in spec.parameters)
    numbers = [
        pool.pg_num,
        *(_int_or_default(spec.parameters[name], pool.pg_num) for name in in_spec),
    ]
    return in_spec if max(numbers) > pg_counts.AUTOSCALER_THRESHOLD * min(numbers) else ()


def estimate_moved_bytes(pool: Pool, parameter: str, value: str) -> int:
    """Estimate how many bytes Ceph moves if the pool's `pg_num` or `pgp_num` is changed.

    Doubling or halving the number moves half of the data. Coding chunks are not counted.
    """
    current = _int_or_default(pool.parameters.get(parameter), pool.pg_num)
    fewer, more = sorted((current, _int_or_default(value, current)))
    data = pool.stored * (1 if pool.erasure_coded else pool.size)
    return data * (more - fewer) // max(more, 1)


def _copies(spec: PoolSpec, existing: Pool | None) -> int:
    """Return the pool's future `size`: its number of replicas, or of erasure-coded chunks.

    An existing pool keeps its size if it or its spec is erasure-coded.
    """
    if existing and (existing.erasure_coded or spec.is_erasure_coded):
        return existing.size
    chunks = spec.erasure_coded.data_chunks + spec.erasure_coded.coding_chunks
    return chunks or spec.replicated.size


def _int_or_default(text: str | None, default: int) -> int:
    return int(text) if text and is_whole(text) else default
