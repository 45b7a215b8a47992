"""Checks whether the cluster's Ceph release can rotate keys safely."""

from orchestrator.model.facts import Cluster
from orchestrator.model.formats.raw import mapping_at
from orchestrator.planning.upgrades.releases import Version, format_version, parse_version

MIN_VERSION: Version = (18, 2, 0)


def running_versions(cluster: Cluster) -> set[Version]:
    versions = (parse_version(text) for text in mapping_at(cluster.versions, "overall"))
    return {version for version in versions if version}


def why_too_old(cluster: Cluster) -> str:
    """Return a message if the cluster's Ceph version is too old for key rotation, or else ""."""
    oldest = min(running_versions(cluster), default=MIN_VERSION)
    if oldest >= MIN_VERSION:
        return ""
    return (
        f"Ceph {format_version(oldest)} cannot be relied on to accept the old and the new key "
        "at the same time; upgrade to Ceph 18 or later"
    )


def can_rotate_mon_key(cluster: Cluster) -> bool:
    """Return whether the mons' Ceph version allows the rotation of the key `mon.`.

    The mons must share this key through their store. Ceph 19.2.6 and 20.2.4 added that
    feature. The same versions also added cephx key types. So the function checks
    whether the mons report key types.
    """
    return bool(cluster.ciphers)
