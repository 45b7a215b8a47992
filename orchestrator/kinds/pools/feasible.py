"""Checks that the cluster has enough failure domains and OSDs for a pool.

Ceph itself accepts a pool even if there are too few failure domains for its replicas.
"""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace

from orchestrator.kinds.pools import crush_roots
from orchestrator.kinds.pools.spec import PoolSpec, Replicated
from orchestrator.model.facts import Cluster, Osd
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.plan import Reason
from orchestrator.shared import wording

OSD, HOST, ROOT = "osd", "host", "root"

Reasons = tuple[Reason, ...]


def check_pool(name: str, spec: PoolSpec, cluster: Cluster) -> tuple[Reasons, Reasons]:
    """Check that the cluster has enough failure domains for a pool.

    Returns two tuples of reasons: why the pool cannot work, and why it would be undersized.
    """
    impossible: list[Reason] = []
    undersized: list[Reason] = []
    for part in _split_by_device_class(spec):
        part_impossible, part_undersized = _check_failure_domains(name, part, cluster)
        impossible += part_impossible
        undersized += part_undersized
    return tuple(dict.fromkeys(impossible)), tuple(dict.fromkeys(undersized))


def outage_blockers(name: str, spec: PoolSpec, cluster: Cluster) -> Iterator[Reason]:
    """Yield a reason if the OSDs that are up now are too few for the pool's `min_size`."""
    only_up = replace(cluster, osds=tuple(osd for osd in cluster.osds if osd.up))
    impossible, _ = check_pool(name, spec, only_up)
    if impossible:
        text = (
            f"pool {name} would stop with a higher min_size, because too few of its failure "
            "domains have an OSD that is up; the edit waits until they are back"
        )
        yield Reason(code="PoolImpossible", message=text, transient=True)


def _split_by_device_class(spec: PoolSpec) -> Iterator[PoolSpec]:
    """Split a pool spec with `hybridStorage` into one spec for each device class.

    Any other spec is yielded unchanged.
    """
    hybrid = spec.replicated.hybrid_storage
    size = spec.replicated.size
    if hybrid is None:
        yield spec
        return
    for device_class, copies in (
        (hybrid.primary_device_class, 1),
        (hybrid.secondary_device_class, size - 1),
    ):
        if copies:
            part = {"device_class": device_class, "replicated": Replicated(size=copies)}
            yield spec.model_copy(update={**part, "parameters": {}})  # they are for all replicas


def _check_failure_domains(name: str, spec: PoolSpec, cluster: Cluster) -> tuple[Reasons, Reasons]:
    if not cluster.crush_hosts:
        return (), ()  # Ceph did not report where its OSDs are
    domains = _usable_domains(spec, cluster)
    wanted, minimum = _required_domain_counts(spec)
    available_text = _describe_available(len(domains), spec)
    needed = wording.pluralize(wanted, "failure domain")
    parts = "chunks" if spec.is_erasure_coded else "replicas"
    remedy = f"Add disks, or use fewer {parts} or a narrower failureDomain"
    if len(domains) < wanted and len(_usable_domains(spec, _with_all_in(cluster))) > len(domains):
        available_text += ", not counting OSDs that are out"
        remedy = "Bring back the OSDs that are out, or add disks"
    if len(domains) < minimum:
        placed = [osd for osd in cluster.osds if osd.host in cluster.crush_hosts]
        if placed and not any(_domain(osd, spec.failure_domain, cluster) for osd in placed):
            available_text = "no OSD is in a CRUSH bucket of that type"
            remedy = "Correct failureDomain, or put the hosts into such buckets"
        text = (
            f"pool {name} needs {needed} of the type {spec.failure_domain}, and "
            f"{available_text}: nothing could be written. {remedy}"
        )
        return (Reason(code="PoolImpossible", message=text),), ()
    if len(domains) < wanted:
        text = (
            f"with its size in the manifest, pool {name} lacks {parts} until there are {needed} "
            f"of the type {spec.failure_domain}; {available_text}"
        )
        return (), (Reason(code="PoolUndersized", message=text),)
    return (), ()


def _with_all_in(cluster: Cluster) -> Cluster:
    return replace(cluster, osds=tuple(replace(osd, in_=True) for osd in cluster.osds))


def _describe_available(count: int, spec: PoolSpec) -> str:
    """Return a text such as "there are 2 hosts with OSDs of the class ssd"."""
    noun = "OSD" if spec.failure_domain == OSD else spec.failure_domain
    text = wording.pluralize(count, noun)
    if noun != "OSD":
        text += (
            f" with OSDs of the class {spec.device_class}" if spec.device_class else " with OSDs"
        )
    if spec.crush_root != crush_roots.DEFAULT:
        text += f" in the root {spec.crush_root}"
    return f"there {'is' if count == 1 else 'are'} {text}"


def _required_domain_counts(spec: PoolSpec) -> tuple[int, int]:
    """Return how many failure domains the pool needs.

    The result is a pair: the number for full redundancy, and the minimum for I/O.
    """
    given = spec.parameters.get("min_size", "")
    given_min_size = int(given) if is_whole(given) else 0
    if spec.is_erasure_coded:
        coded = spec.erasure_coded
        per_domain = coded.crush_osds_per_failure_domain or 1
        chunks = coded.data_chunks + coded.coding_chunks
        minimum = max(given_min_size, coded.data_chunks + min(1, coded.coding_chunks - 1))
        full = coded.crush_num_failure_domains or _divide_rounding_up(chunks, per_domain)
        return full, _divide_rounding_up(minimum, per_domain)
    size = spec.replicated.size
    per_domain = spec.replicated.replicas_per_failure_domain or 1
    min_size = max(given_min_size, size - size // 2)
    return _divide_rounding_up(size, per_domain), _divide_rounding_up(min_size, per_domain)


def _divide_rounding_up(dividend: int, divisor: int) -> int:
    return -(-dividend // divisor)


def _usable_domains(spec: PoolSpec, cluster: Cluster) -> frozenset[str]:
    """Return the names of the failure domains that have usable OSDs for the pool.

    With `replicasPerFailureDomain`, each domain must have room for several replicas. For example,
    with 2 replicas per rack, a rack counts only if it has at least 2 hosts.
    """
    per_domain = spec.replicated.replicas_per_failure_domain or 1
    sub_domain_type = spec.replicated.sub_failure_domain if per_domain > 1 else OSD
    domain_pairs = {
        (_domain(osd, spec.failure_domain, cluster), _domain(osd, sub_domain_type, cluster))
        for osd in cluster.osds
        if osd.in_
        and (not spec.device_class or osd.device_class == spec.device_class)
        and cluster.crush_hosts.get(osd.host, {}).get(ROOT) == spec.crush_root
    }
    counts = Counter(name for name, _ in domain_pairs if name)
    return frozenset(name for name, count in counts.items() if count >= per_domain)


def _domain(osd: Osd, level: str, cluster: Cluster) -> str:
    if level == OSD:
        return str(osd.id)
    return osd.host if level == HOST else cluster.crush_hosts[osd.host].get(level, "")
