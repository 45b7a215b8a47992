"""Checks the CRUSH map and the OSD maps. Each public function is one check of `table.py`."""

from collections.abc import Iterator
from itertools import combinations

from orchestrator.audit import remedies, state, upgrades
from orchestrator.audit.findings import CheckInputs, Problem, Remedy, Severity
from orchestrator.model.applications import redundancy
from orchestrator.model.disks import rule_places
from orchestrator.model.facts import Pool
from orchestrator.shared.wording import join_limited, pluralize

_USUAL_MAPS, _MAPS_FOR_WARNING = 1_500, 5_000
_TUNABLES = {
    **dict.fromkeys(("choose_local_tries", "choose_local_fallback_tries"), 0),
    **dict.fromkeys(("chooseleaf_descend_once", "chooseleaf_vary_r", "chooseleaf_stable"), 1),
    "straw_calc_version": 1,
}
"""The values of the profile `jewel`, the default since Ceph 10."""
_HARD_LIMIT = "pglog_hardlimit"
_FIRST_WITH_HARD_LIMIT = (13, 2, 5)


def untrimmed_maps(inputs: CheckInputs) -> Iterator[Problem]:
    cluster = inputs.cluster
    if (maps := cluster.details.stored_osd_maps) > _USUAL_MAPS:
        is_clean = state.count_pgs(cluster, "clean") == state.pgs_by_state(cluster).total()
        cause = "though all PGs are clean" if is_clean else "as PGs are not clean"
        text = f"the mons keep {maps:,} OSD maps, {cause}; under {_USUAL_MAPS:,} are usual"
        severity = Severity.WARNING if maps > _MAPS_FOR_WARNING else Severity.HINT
        yield Problem(severity, text, ["ceph osd tree down", "ceph pg stat"])


def old_tunables(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the old tunables, `straw` buckets and missing `pglog_hardlimit` of an old cluster.

    No command that changes CRUSH is suggested, because we cannot predict how much data it moves.
    """
    details = inputs.cluster.details
    if old := [
        name for name, best in _TUNABLES.items() if details.tunables.get(name, best) != best
    ]:
        values = ", ".join(f"{name} is {details.tunables[name]}" for name in old)
        yield Problem(Severity.HINT, values, ["ceph osd crush show-tunables", "ceph features"])
    if details.old_buckets:
        names = join_limited(details.old_buckets, state.MAX_NAMES)
        text = f"the algorithm is straw, not straw2, in {names}"
        yield Problem(Severity.HINT, text, ["ceph features"], details.old_buckets)
    if details.osd_map_flags and _HARD_LIMIT not in details.osd_map_flags:
        oldest_version = min(upgrades.running_versions(inputs.cluster), default=())
        all_support_flag = oldest_version >= _FIRST_WITH_HARD_LIMIT
        remedy = Remedy(
            goal=f"the flag {_HARD_LIMIT}",
            commands=(remedies.ceph_command("osd", "set", _HARD_LIMIT),),
            blocker=(
                ""
                if all_support_flag and not state.down_osds(inputs.cluster)
                else "have all OSDs up, with Ceph 13.2.5 or later"
            ),
        )
        text = f"{_HARD_LIMIT} is not set, so PG logs grow without a limit during a recovery"
        yield Problem(Severity.HINT, text, [remedy])


def leftover_reweights(inputs: CheckInputs) -> Iterator[Problem]:
    if reweights := inputs.cluster.details.reweights:
        osds = sorted(reweights, key=reweights.__getitem__)
        values = [f"osd.{osd} {reweights[osd]:.2f}" for osd in osds]
        text = f"the reweight is below 1 for {pluralize(len(osds), 'OSD')}"
        remedy = Remedy(
            goal="a reweight of 1",
            commands=tuple(remedies.ceph_command("osd", "reweight", osd, 1) for osd in osds),
            # From `edits`, the audit predicts whether the data fits after these commands.
            edits=tuple({"osd": osd, "reweight": 1.0} for osd in osds),
            blocker=remedies.broken_pgs_blocker(inputs.cluster),
        )
        evidence = f"{text}: {join_limited(values, state.MAX_NAMES)}"
        yield Problem(Severity.HINT, evidence, [remedy], state.osd_names(osds))


def overlapping_roots(inputs: CheckInputs) -> Iterator[Problem]:
    overlapping = pools_with_overlapping_roots(inputs)
    skipped = [pool.name for pool in overlapping if remedies.is_autoscaled(pool)]
    if skipped:
        rules = {pool.rule: redundancy.find_rule(pool.rule, inputs.cluster) for pool in overlapping}
        classless = [name for name, rule in rules.items() if rule and not rule.device_class]
        example_rule = classless[0] if classless else next(iter(rules))
        text = (
            f"the autoscaler skips {join_limited(skipped, state.MAX_NAMES)}, as the rule "
            f"{example_rule} shares OSDs with a rule of another root or class"
        )
        yield Problem(Severity.HINT, text, ["ceph osd pool autoscale-status"], skipped)


def pools_with_overlapping_roots(inputs: CheckInputs) -> list[Pool]:
    """Return the pools that Ceph's autoscaler skips, as their root shares OSDs with another.

    For the autoscaler, each device class of a root is a root of its own.

    `rules.alike` groups the pools that have the same rule and sizes. A group's `takes` are the
    blocks of its CRUSH rule, from `take` to `emit`. A block `reaches` the OSDs that it can choose.
    """
    osds = rule_places.weighted_osds(inputs.cluster)
    groups = [group for group in inputs.evaluator.rules.alike if group.takes]
    takes = {(group.takes[0].root, group.takes[0].device_class): group.takes[0] for group in groups}
    members = {root: {osd.id for osd in osds if take.reaches(osd)} for root, take in takes.items()}
    overlapping: set[tuple[str, str]] = set()
    for first, second in combinations(members, 2):
        if members[first] & members[second]:
            overlapping |= {first, second}
    pools: list[Pool] = []
    for group in groups:
        if (group.takes[0].root, group.takes[0].device_class) in overlapping:
            pools += group.pools
    return pools
