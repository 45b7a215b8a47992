"""Says why clients cannot use a filesystem."""

from collections.abc import Container

from orchestrator.model.daemons import overview
from orchestrator.model.derived import derived
from orchestrator.model.facts import DaemonType, Facts, Filesystem


@derived
def describe(name: str, facts: Facts) -> str:
    """Return a text if the filesystem exists, and one of its ranks has no MDS that serves."""
    filesystems = (facts.cluster.filesystems if facts.cluster else None) or ()
    filesystem = next((each for each in filesystems if each.name == name), None)
    if filesystem is None or not is_in_doubt(filesystem, facts):
        return ""
    return f"filesystem {name} has a rank that no MDS is known to serve"


def is_in_doubt(filesystem: Filesystem, facts: Facts) -> bool:
    """Return whether a rank has no MDS that is known to serve."""
    return lacks_mds(filesystem, _doubtful_mds(facts))


def lacks_mds(filesystem: Filesystem, dead_mds: Container[str] = ()) -> bool:
    """Return whether a rank has no MDS. Ceph lists `dead_mds` until they miss their beacons."""
    active = [mds for mds in filesystem.active if mds not in dead_mds]
    # Clients need rank 0, which Ceph no longer counts after `ceph fs set NAME down true`.
    return len(active) + filesystem.stopping < max(filesystem.ranks, 1)


@derived
def _on_silent_hosts(facts: Facts) -> frozenset[str]:
    """Return the active MDS that may be on an unreachable host.

    Ceph lists such an MDS as active for up to a minute, and no standby serves before that ends.
    """
    if facts.cluster is None or all(host.reachable for host in facts.hosts.values()):
        return frozenset()
    seen = {mds.id for host, mds in facts.daemons(DaemonType.MDS) if host.reachable}
    filesystems = facts.cluster.filesystems or ()
    return frozenset(name for each in filesystems for name in each.active if name not in seen)


@derived
def _doubtful_mds(facts: Facts) -> frozenset[str]:
    serving = overview.serving(facts)[DaemonType.MDS]
    return _on_silent_hosts(facts) | {name for name, serves in serving.items() if not serves}
