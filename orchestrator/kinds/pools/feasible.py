"""Checks that the cluster has enough failure domains and OSDs for a pool.

Ceph itself accepts a pool even if there are too few failure domains for its replicas.
"""

from collections import Counter
from collections.abc import Iterator
from itertools import chain

from orchestrator.kinds.pools.spec import PoolSpec, Replicated
from orchestrator.model import wording
from orchestrator.model.facts import Cluster, Osd, Pool
from orchestrator.model.plan import Reason

OSD, HOST, ROOT = "osd", "host", "root"
FIRST_PGS = 32
"""How many placement groups a new pool has by Ceph's default. Ceph may change the number later."""
MOST_PGS = 250
"""How many placement groups an OSD may have by Ceph's default (`mon_max_pg_per_osd`)."""


Reasons = tuple[Reason, ...]


def judged(
    name: str, spec: PoolSpec, found: Pool | None, cluster: Cluster
) -> tuple[Reasons, Reasons]:
    """Return two tuples of reasons: why the pool cannot work, and why it would be undersized."""
    never, late = zip(*(_judged(name, part, found, cluster) for part in _parts(spec)), strict=True)
    return tuple(dict.fromkeys(chain(*never))), tuple(dict.fromkeys(chain(*late)))


def _parts(spec: PoolSpec) -> Iterator[PoolSpec]:
    """Yield one spec per device class for a pool with `hybridStorage`. Otherwise yield `spec`."""
    hybrid, size = spec.replicated.hybrid_storage, spec.replicated.size
    if hybrid is None:
        yield spec
        return
    for device_class, copies in (
        (hybrid.primary_device_class, 1),
        (hybrid.secondary_device_class, size - 1),
    ):
        if copies:
            part = {"device_class": device_class, "replicated": Replicated(size=copies)}
            yield spec.model_copy(update=part)


def _judged(
    name: str, spec: PoolSpec, found: Pool | None, cluster: Cluster
) -> tuple[Reasons, Reasons]:
    if not cluster.crush_hosts:
        return (), ()  # Ceph did not report where its OSDs are
    domains = _domains(spec, cluster)
    wanted, least = _places(spec)
    disks = f" with OSDs of the class {spec.device_class}" if spec.device_class else " with OSDs"
    noun = "OSD" if spec.failure_domain == OSD else spec.failure_domain
    there = f"{wording.counted(len(domains), noun)}{'' if noun == 'OSD' else disks}"
    if len(domains) < least:
        text = (
            f"pool {name} needs {wanted} failure domains of the type {spec.failure_domain}, and "
            f"there are {there}: nothing could be written. Add disks, or use fewer copies or a "
            "narrower failureDomain"
        )
        return (Reason(code="PoolImpossible", message=text),), ()
    crowded = () if found else tuple(_crowded(name, wanted, cluster))
    if len(domains) < wanted:
        text = (
            f"pool {name} lacks copies until there are {wanted} failure domains of the type "
            f"{spec.failure_domain}; there are {there}"
        )
        return crowded, (Reason(code="PoolUndersized", message=text),)
    return crowded, ()


def _places(spec: PoolSpec) -> tuple[int, int]:
    """Return two counts of failure domains: for full redundancy, and the minimum for I/O."""
    if spec.is_erasure_coded:
        coded = spec.erasure_coded
        each = coded.crush_osds_per_failure_domain or 1
        chunks = coded.data_chunks + coded.coding_chunks
        least = coded.data_chunks + min(1, coded.coding_chunks - 1)
        return coded.crush_num_failure_domains or -(-chunks // each), -(-least // each)
    size, each = spec.replicated.size, spec.replicated.replicas_per_failure_domain or 1
    return -(-size // each), -(-(size - size // 2) // each)


def _domains(spec: PoolSpec, cluster: Cluster) -> frozenset[str]:
    """The names of the failure domains that have usable OSDs for the pool.

    With `replicasPerFailureDomain: N`, a failure domain counts only if it has at least N sub
    failure domains.
    """
    each = spec.replicated.replicas_per_failure_domain or 1
    below = spec.replicated.sub_failure_domain if each > 1 else OSD
    found = {
        (_domain(osd, spec.failure_domain, cluster), _domain(osd, below, cluster))
        for osd in cluster.osds
        if osd.in_
        and (not spec.device_class or osd.device_class == spec.device_class)
        and cluster.crush_hosts.get(osd.host, {}).get(ROOT) == spec.crush_root
    }
    counts = Counter(name for name, _ in found if name)
    return frozenset(name for name, count in counts.items() if count >= each)


def _domain(osd: Osd, level: str, cluster: Cluster) -> str:
    if level == OSD:
        return str(osd.id)
    return osd.host if level == HOST else cluster.crush_hosts[osd.host].get(level, "")


def _crowded(name: str, size: int, cluster: Cluster) -> Iterator[Reason]:
    """Why Ceph would refuse a new pool: its OSDs would have too many placement groups."""
    osds = sum(1 for osd in cluster.osds if osd.in_)
    limit = next(
        (int(one.value) for one in cluster.config if one.name == "mon_max_pg_per_osd"), MOST_PGS
    )
    there = sum(pool.pg_num * pool.size for pool in cluster.pools or ())
    if osds and (there + FIRST_PGS * size) / osds > limit:
        text = (
            f"with pool {name} each of the {osds} OSDs would have more than {limit} placement "
            "groups, which Ceph refuses. Add disks, or delete pools that nobody uses"
        )
        yield Reason(code="TooManyPlacementGroups", message=text)
