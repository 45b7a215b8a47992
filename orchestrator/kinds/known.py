"""Reads pools, and the records that we store in the mons, from the gathered facts.

The functions also work before the cluster exists. Their results are empty if Ceph did
not answer, so a planner must check that case first.
"""

from orchestrator.model.facts import Cluster, Pool


def pools(cluster: Cluster | None) -> dict[str, Pool]:
    """Return the pools by name."""
    return {pool.name: pool for pool in cluster.pools or ()} if cluster else {}


def records(kind: str, cluster: Cluster | None) -> dict[str, str]:
    """Return the records that we stored in the mons for one kind of resource, by name.

    The names do not have the prefix `<kind>/`.
    """
    prefix, made = f"{kind}/", (cluster.made if cluster else None) or {}
    return {key.removeprefix(prefix): text for key, text in made.items() if key.startswith(prefix)}


def valid_text(record: str, pool: Pool | None) -> str | None:
    """Return the `<text>` part of a value `<text>-<pool id>` that we stored in the mons.

    Return None if `pool` is missing or has a different id. The value is then outdated,
    because the pool that it refers to was deleted.
    """
    text, _, pool_id = record.rpartition("-")
    return text if pool and pool_id == str(pool.id) else None
