"""Looks up pools, users and our own entries of the mons' config-key store in the gathered facts.

Those entries are in `cluster.creation_markers`. The functions also work before the cluster exists.
An empty result can also mean that Ceph did not answer, so the caller must check for that first.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Mapping, Sequence

from orchestrator.model.derived import derived
from orchestrator.model.facts import AuthEntity, Cluster, Facts, Filesystem, Pool


@derived
def secrets(facts: Facts) -> Mapping[str, Mapping[str, str]]:
    """Return the digests of the values in users' Secrets, by the Secret's name and key.

    On hosts, the Secrets are in the inventory variable `ceph_secrets`.
    """
    return {name: keys for host in facts.hosts.values() for name, keys in host.secrets.items()}


@derived
def pools(cluster: Cluster | None) -> Mapping[str, Pool]:
    """Return the pools by name."""
    return {pool.name: pool for pool in cluster.pools or ()} if cluster else {}


@derived
def filesystems(cluster: Cluster | None) -> Mapping[str, Filesystem]:
    """Return the filesystems by name."""
    return (
        {filesystem.name: filesystem for filesystem in cluster.filesystems or ()} if cluster else {}
    )


@derived
def users_by_name(cluster: Cluster | None) -> Mapping[str, AuthEntity]:
    return {user.entity: user for user in cluster.auth} if cluster else {}


def users(prefix: str, cluster: Cluster | None) -> Sequence[str]:
    """Return the users of Ceph whose names begin with a prefix, such as `mds.files-`."""
    return _with_prefix(prefix, _sorted_users(cluster))


@derived
def records(kind: str, cluster: Cluster | None) -> Mapping[str, str]:
    """Return our entries in the mons' config-key store for one kind of resource.

    For example, the entry `CephNFS/home` is returned under the key `home`.
    """
    prefix = f"{kind}/"
    markers = (cluster.creation_markers or {}) if cluster else {}
    keys = _with_prefix(prefix, _sorted_records(cluster))
    return {key.removeprefix(prefix): markers[key] for key in keys}


@derived
def _sorted_users(cluster: Cluster | None) -> Sequence[str]:
    return sorted(users_by_name(cluster))


@derived
def _sorted_records(cluster: Cluster | None) -> Sequence[str]:
    return sorted(cluster.creation_markers or ()) if cluster else ()


def _with_prefix(prefix: str, sorted_names: Sequence[str]) -> Sequence[str]:
    start = bisect_left(sorted_names, prefix)
    end = bisect_right(sorted_names, prefix, key=lambda name: name[: len(prefix)])
    return sorted_names[start:end]


def valid_text(record: str, pool: Pool | None) -> str | None:
    """Return `<text>` from a config-key entry that has the form `<text>-<pool id>`.

    Return None if the entry is outdated. This is the case if the pool was deleted (`pool` is
    None) or re-created (`pool` has a different id).
    """
    text, _, pool_id = record.rpartition("-")
    return text if pool and pool_id == str(pool.id) else None
