"""Works out which failures can lose the data of a pool, from its size and its CRUSH rule."""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from math import ceil

from orchestrator.model.derived import derived
from orchestrator.model.disks import rule_places
from orchestrator.model.facts import Cluster, CrushRule, Osd, Pool
from orchestrator.shared import wording

CONDITION = "Redundant"
OSD, HOST = "osd", "host"
LEVELS = (OSD, HOST, "chassis", "rack", "row", "pdu", "pod", "room", "datacenter", "zone", "region")
"""Ceph's types of failure domains, the smallest first."""
_MAX_LISTED_NAMES = 10


@dataclass(frozen=True, slots=True)
class Spread:
    """How a CRUSH rule spreads replicas.

    It puts up to `each` replicas in one bucket of the type `domain`, and at most one in a bucket of
    the type `leaf`.
    """

    domain: str
    each: int = 1
    leaf: str = OSD


def spread_of(rule: CrushRule | None) -> Spread | None:
    """Return how a CRUSH rule spreads copies, or None if unknown, as with custom bucket types."""
    if rule is None or rule.failure_domain not in LEVELS:
        return None
    # Steps look like `take default` and `chooseleaf firstn 2 type host`. For each `choose` or
    # `chooseleaf` step, `choices` has the number and the bucket type, such as (2, "host").
    steps = [step.split() for step in rule.steps]
    roots = Counter(tokens[1] for tokens in steps if tokens[0] == "take")
    choices = [(int(tokens[2]), tokens[-1]) for tokens in steps if tokens[0].startswith("choose")]
    # The first value is how often each root is taken.
    match list(roots.values()), choices:
        case _, []:
            return Spread(rule.failure_domain)
        # One `take` and two choices: first the domains, then `each` leaves in each of them.
        case [1], [_, (each, leaf)] if each > 0 and leaf in LEVELS:
            return Spread(rule.failure_domain, each, leaf)
        # The same root is taken `takes` times, with one choice of the failure domain each time.
        case [takes], _ if [level for _, level in choices] == [rule.failure_domain] * takes:
            return Spread(rule.failure_domain, takes)  # each `take` may choose the same domain
        case _:
            return None


@dataclass(frozen=True, slots=True, kw_only=True)
class Redundancy:
    """A pool has `size` replicas or chunks, of which `needed` are enough to read the data."""

    size: int
    needed: int
    min_size: int
    spread: Spread | None

    def fatal_failures(self, level: str) -> int:
        """Return the fewest failed domains of this type that can lose data."""
        spread = self.spread or Spread(OSD)
        rank = LEVELS.index(level)
        if rank > LEVELS.index(spread.domain):
            return 1  # all replicas may be in one domain of this larger type
        replicas_per_domain = spread.each if rank > LEVELS.index(spread.leaf) else 1
        return ceil((self.size - self.needed + 1) / replicas_per_domain)

    @property
    def fatal_for_new_writes(self) -> int:
        """How many failed disks can lose data that was written with only `min_size` replicas."""
        return max(0, self.min_size - self.needed) + 1

    @property
    def survives_one_failure(self) -> bool:
        level = HOST if self.spread else OSD
        return self.fatal_failures(level) > 1 and self.fatal_for_new_writes > 1

    def loss_text(self, level: str) -> str:
        if self.size == self.needed:
            return "any failed disk loses data for good"
        return f"{failures_text(self.fatal_failures(level), level)} can lose data"

    def new_writes_text(self) -> str:
        nouns = ("replica", "replicas") if self.needed == 1 else ("chunk", "chunks")
        return (
            f"it takes writes with only {wording.pluralize(self.min_size, *nouns)}, "
            f"so {failures_text(self.fatal_for_new_writes, OSD)} can lose those writes"
        )


def failures_text(number: int, level: str) -> str:
    """Return a text such as "2 failed hosts"."""
    noun = f"failed {'disk' if level == OSD else level}"
    return wording.pluralize(number, noun, noun if noun.endswith("s") else "")


def find_rule(name: str, cluster: Cluster) -> CrushRule | None:
    return next((rule for rule in cluster.crush_rules if rule.name == name), None)


def pool_redundancy(pool: Pool, cluster: Cluster) -> Redundancy:
    return Redundancy(
        size=pool.size,
        # `sure_chunks` is set for LRC and SHEC: the number of chunks that always suffices.
        needed=pool.sure_chunks or pool.data_chunks or 1,
        min_size=pool.min_size,
        spread=spread_of(find_rule(pool.rule, cluster)),
    )


def has_data(pool: Pool, cluster: Cluster) -> bool:
    """Return whether a pool has bytes or objects. A bucket index may be reported with no bytes.

    `df["pools"]` lists only pools that have objects, and none of Ceph's own pools.
    """
    return pool.stored > 0 or pool.name in (cluster.df.get("pools") or ())


UNCHECKED = {
    "noscrub": ("1", "missing replicas go unnoticed without scrubs"),
    "nodeep-scrub": ("1", "damaged replicas go unnoticed without deep scrubs"),
    "csum_type": ("none", "damaged data can reach clients without checksums"),
}
"""Pool parameters that turn off a data check, each with the value that does so and the risk."""


def condition(pools: Iterable[Pool], cluster: Cluster) -> tuple[str, bool, str, str] | None:
    """Return type, status, reason and message of the condition that says what can be lost.

    Pools with the same risks are listed together. If some pools do not survive one failure, only
    these are listed. The result is None if no pool has data.
    """
    groups: dict[tuple[bool, str], list[str]] = {}
    for pool in pools:
        if has_data(pool, cluster):
            redundancy = pool_redundancy(pool, cluster)
            placed = _placed_replicas(pool.rule, pool.size, cluster)
            redundancy = replace(redundancy, size=max(redundancy.needed, placed))
            risks = ", and ".join(_risks(pool, redundancy))
            if placed < pool.size:
                parts = "chunks" if pool.erasure_coded else "replicas"
                risks += f" (a PG may have only {placed} of {pool.size} {parts} now)"
            groups.setdefault((redundancy.survives_one_failure, risks), []).append(pool.name)
    if not groups:
        return None
    safe = all(survives for survives, _ in groups)
    text = "; ".join(
        f"{wording.join_limited(names, _MAX_LISTED_NAMES)}: {risks}"
        for (survives, risks), names in sorted(groups.items())
        if safe or not survives
    )
    return CONDITION, safe, "SurvivesOneFailure" if safe else "OneFailureCanLoseData", text


@derived
def _placed_replicas(rule_name: str, size: int, cluster: Cluster) -> int:
    """Return the fewest replicas that a PG may have on OSDs that are up.

    That is less than the pool's size if OSDs are down, or if there are too few failure domains.
    """
    rule = find_rule(rule_name, cluster)
    takes = list(rule_places.takes(rule, size)) if rule else []

    def replicas_on(osds: Iterable[Osd]) -> int:
        return rule_places.copies_on(takes, [rule_places.leaf(osd, cluster) for osd in osds])

    # An OSD that is out has had its replicas made again elsewhere, if there was a place.
    placed = replicas_on(osd for osd in cluster.osds if osd.up or osd.in_) or size
    return placed - replicas_on(osd for osd in cluster.osds if osd.in_ and not osd.up)


def _risks(pool: Pool, redundancy: Redundancy) -> Iterator[str]:
    spread = redundancy.spread
    yield redundancy.loss_text(max(spread.domain, HOST, key=LEVELS.index) if spread else OSD)
    if redundancy.size > redundancy.min_size == redundancy.needed:
        yield redundancy.new_writes_text()
    yield from (text for name, (off, text) in UNCHECKED.items() if pool.parameters.get(name) == off)
