"""Says why clients cannot use a pool that matches its manifest."""

from collections.abc import Iterable, Iterator

from orchestrator.model.disks import full_osds
from orchestrator.model.facts import Cluster, Pool
from orchestrator.shared.wording import join_limited

_PAUSE_FLAGS = frozenset({"pauserd", "pausewr"})


def describe(pools: Iterable[Pool], cluster: Cluster) -> str:
    """Return what keeps clients from these pools, or "" if nothing is known to."""
    return "; ".join(_outages(tuple(pools), cluster))


def at_quota(pools: Iterable[Pool], cluster: Cluster | None) -> str:
    """Name the pools that take no writes because of their quota, or return ""."""
    names = [pool.name for pool in pools if pool.full and (pool.max_bytes or pool.max_objects)]
    if not (names and cluster) or full_osds.describe(cluster):
        return ""
    return f"the quota of {join_limited(names)} is reached, so writes wait or fail"


def pause(cluster: Cluster) -> str:
    """Name the flags of `ceph osd pause` that are set, or return ""."""
    flags = ", ".join(sorted(_PAUSE_FLAGS.intersection(cluster.osd_flags.get("", ()))))
    return f"clients are paused ({flags}); `ceph osd unpause` ends that" if flags else ""


def _outages(pools: tuple[Pool, ...], cluster: Cluster) -> Iterator[str]:
    stopped = cluster.stopped_pgs or {}
    if names := [pool.name for pool in pools if stopped.get(pool.id)]:
        # The number of PGs is left out: each change of the message would be an Event.
        down = join_limited([f"osd.{osd.id}" for osd in cluster.osds if not osd.up])
        cause = f"these OSDs are down: {down}" if down else "`ceph health detail` says why"
        yield f"clients cannot use some PGs of {join_limited(names)}; {cause}"
    if pools and (text := pause(cluster)):
        yield text
    if any(pool.full for pool in pools) and (text := full_osds.describe(cluster)):
        yield text
