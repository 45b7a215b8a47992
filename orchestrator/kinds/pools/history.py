"""Detects lost pools, and pool settings that must be reset because the manifest dropped them.

For each pool, the mons' config-key store has its id and the values that its settings had before we
changed them (`earlier_values`).

`Dropped.values_to_restore` maps each dropped setting to the value that it gets back.
"""

from dataclasses import replace

from orchestrator.kinds import takeover
from orchestrator.kinds.pools import changes, safety
from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.applications import losses
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Pool
from orchestrator.model.plan import Change
from orchestrator.planning.options import earlier_values
from orchestrator.planning.options.earlier_values import Dropped
from orchestrator.shared import pool_parameters
from orchestrator.shared.stored import POOL_QUOTAS

_SCOPE_PREFIX = "pool/"
_TEXT_PARAMETERS = (
    "compression_mode",
    "compression_algorithm",
    "csum_type",
    "fingerprint_algorithm",
    "dedup_chunk_algorithm",
)
"""The parameters that Ceph clears with `unset`. It clears numbers and flags with 0."""


def mark_if_lost(creation: Change, name: str, cluster: Cluster) -> Change:
    """Mark a pool's creation as a data loss if the pool existed before.

    A stored id shows that it existed. If another pool has this id now, the pool was renamed.
    """
    pool_id = earlier_values.stored_values(f"{_SCOPE_PREFIX}{name}", cluster).pool_id
    if pool_id is None and name not in _lost_unlisted_pools(cluster):
        return creation
    if renamed := next((pool.name for pool in cluster.pools or () if pool.id == pool_id), ""):
        return losses.mark(creation, f"its data is in the pool now named {renamed}")
    return losses.mark(creation)


@derived
def _lost_unlisted_pools(cluster: Cluster) -> frozenset[str]:
    """Return the names of lost pools, in a cluster for which we have stored no pool ids yet.

    Older releases of the orchestrator stored none. We then recognize a lost pool by the unused
    CRUSH rule of the same name. An entry `NewPool/<name>` in the mons means that the creation of
    the pool was only interrupted, so that pool is not lost.
    """
    # `requests` is what we keep in the config-key store. `are_known` is true if it could be read.
    requests = cluster.requests
    stores_pool_ids = any(scope.startswith(_SCOPE_PREFIX) for scope in requests.earlier_values)
    if not requests.are_known or stores_pool_ids:
        return frozenset()
    unused_rules = {rule.name for rule in cluster.crush_rules} - {
        pool.rule for pool in cluster.pools or ()
    }
    return frozenset(
        name for name in unused_rules if not takeover.stored_record(f"NewPool/{name}", cluster)
    )


def dropped_settings(spec: PoolSpec, pool: Pool, cluster: Cluster) -> Dropped:
    """Return the quotas and parameters that we have set, and that the spec no longer has."""
    record = earlier_values.stored_values(f"{_SCOPE_PREFIX}{pool.name}", cluster)
    # Values with another pool id belong to a deleted pool of the same name.
    if not record.values or record.pool_id not in {None, pool.id}:
        return earlier_values.NOTHING
    quotas = {"max_bytes": changes.quota_bytes(spec), "max_objects": spec.quotas.max_objects}
    in_manifest = {
        *changes.parameters(spec),
        *(name for name in quotas if quotas[name] is not None),
    }
    current = {**pool.parameters, "crush_rule": pool.rule}
    current |= {"max_bytes": str(pool.max_bytes), "max_objects": str(pool.max_objects)}
    dropped = earlier_values.dropped(record, in_manifest, current)
    values_to_restore = {
        name: _value_to_restore(name, earlier_value, spec, pool, cluster)
        for name, earlier_value in dropped.values_to_restore.items()
    }
    return replace(dropped, values_to_restore=pool_parameters.differing(values_to_restore, current))


def with_earlier_values(spec: PoolSpec, dropped: Dropped) -> PoolSpec:
    """Return the spec with the values to restore, so that they are checked like any edit."""
    if not dropped.values_to_restore:
        return spec
    quotas = {
        name: int(value) for name, value in dropped.values_to_restore.items() if name in POOL_QUOTAS
    }
    parameters = {
        name: value for name, value in dropped.values_to_restore.items() if name not in POOL_QUOTAS
    }
    return spec.model_copy(
        update={
            "quotas": spec.quotas.model_copy(update=quotas),
            "parameters": {**parameters, **spec.parameters},
        }
    )


def _value_to_restore(
    name: str, earlier_value: str, spec: PoolSpec, pool: Pool, cluster: Cluster
) -> str:
    """Return the value for a dropped setting. `earlier_value` is "" if it is unknown."""
    if name == "min_size":
        return str(_min_size(earlier_value, spec, pool, cluster))
    if name == "crush_rule":
        earlier_rule = earlier_value or pool.name
        return (
            earlier_rule
            if any(rule.name == earlier_rule for rule in cluster.crush_rules)
            else pool.rule
        )
    if name == "pg_autoscale_mode" and not earlier_value:
        option = "osd_pool_default_pg_autoscale_mode"
        modes = {setting.who: setting.value for setting in cluster.config if setting.name == option}
        return modes.get("mon", modes.get("global", "on"))
    return earlier_value or (pool_parameters.UNSET if name in _TEXT_PARAMETERS else "0")


def _min_size(earlier_value: str, spec: PoolSpec, pool: Pool, cluster: Cluster) -> int:
    """Return the `min_size` to restore.

    A replicated pool gets Ceph's default, because its earlier value may be unsafe for its new size.
    """
    if not pool.erasure_coded:
        return safety.default_min_size(spec.replicated.size or pool.size, cluster)
    return int(earlier_value) if earlier_value else min(pool.data_chunks + 1, pool.size - 1)
