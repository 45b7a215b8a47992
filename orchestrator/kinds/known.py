"""Looks up pools and our own records in the gathered facts. We store records in the mons.

The functions also work before the cluster exists. An empty result can also mean that Ceph did
not answer, so the caller must check for that first.
"""

from orchestrator.model.facts import Cluster, Pool


def pools(cluster: Cluster | None) -> dict[str, Pool]:
    """Return the pools by name."""
    return {pool.name: pool for pool in cluster.pools or ()} if cluster else {}


def records(kind: str, cluster: Cluster | None) -> dict[str, str]:
    """Return the records that we stored in the mons for one kind of resource.

    For example, the record `CephNFS/home` is returned under the key `home`.
    """
    prefix, made = f"{kind}/", (cluster.made if cluster else None) or {}
    return {key.removeprefix(prefix): text for key, text in made.items() if key.startswith(prefix)}


def valid_text(record: str, pool: Pool | None) -> str | None:
    """Return `<text>` from a stored record that has the form `<text>-<pool id>`.

    Return None if the record is outdated. This is the case if the pool was deleted (`pool` is
    None) or re-created (`pool` has a different id).
    """
    text, _, pool_id = record.rpartition("-")
    return text if pool and pool_id == str(pool.id) else None
