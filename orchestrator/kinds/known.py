"""Reads pools and our records from the facts, also before the cluster exists.

The results are empty if Ceph did not answer. A planner must check that case first.
"""

from orchestrator.model.facts import Cluster, Pool


def pools(cluster: Cluster | None) -> dict[str, Pool]:
    """The pools by name."""
    return {pool.name: pool for pool in cluster.pools or ()} if cluster else {}


def records(kind: str, cluster: Cluster | None) -> dict[str, str]:
    """Our records of one kind. The names in the result do not have the prefix `<kind>/`."""
    prefix, made = f"{kind}/", (cluster.made if cluster else None) or {}
    return {key.removeprefix(prefix): text for key, text in made.items() if key.startswith(prefix)}


def valid_text(record: str, pool: Pool | None) -> str | None:
    """The record without the pool id at its end.

    None if the record has another id: the pool was deleted, and so was everything in it.
    """
    text, _, pool_id = record.rpartition("-")
    return text if pool and pool_id == str(pool.id) else None
