"""Builds the remedies that change a pool, each with what must come first in this cluster.

This file knows what Ceph refuses, and what stops clients at once. It gives such a reason as the
`blocker` of a remedy, whose commands are then not shown. A remedy's `edits` describe its changes
of Ceph's maps, from which `remedy_review.py` predicts whether the data fits.

`pool.data_chunks` is `k` of an erasure-coded pool, and 0 for a replicated one.
"""

import re
import shlex
from collections.abc import Collection, Iterator
from dataclasses import replace
from itertools import count

from orchestrator.audit import state, upgrades
from orchestrator.audit.findings import CheckInputs, Remedy
from orchestrator.model.applications import redundancy
from orchestrator.model.daemons import survival
from orchestrator.model.disks import rule_places
from orchestrator.model.facts import Cluster, CrushRule, Pool
from orchestrator.planning.osds import pg_counts
from orchestrator.planning.upgrades import known_versions, releases
from orchestrator.shared.wording import format_bytes, pluralize

COPIES = 3
_LEAST_DATA_CHUNKS, _CODING_CHUNKS = 2, 2
_DEFAULT_PLACE = {"root": "default", "failure-domain": "host", "device-class": ""}
"""The `crush-` settings that an erasure code profile has if it names none."""
_MOST_PGS = 65_536  # mon_max_pool_pg_num
_WAITING_FOR_OSDS = frozenset({"active", "undersized", "degraded"})
"""The state of a PG that only waits for its down OSDs, and is not being recovered elsewhere."""
_INVALID_NAME_CHARACTER = re.compile(r"[^A-Za-z0-9_.-]")


def ceph_command(*arguments: object) -> str:
    return shlex.join(["ceph", *map(str, arguments)])


def pool_set_command(pool: Pool, name: str, value: object) -> str:
    return ceph_command("osd", "pool", "set", pool.name, name, value)


def is_autoscaled(pool: Pool) -> bool:
    return pool.parameters.get("pg_autoscale_mode") == "on"


def broken_pgs_blocker(cluster: Cluster) -> str:
    """Return what must be repaired before more data is moved, or ""."""
    if down := state.down_osds(cluster):
        return f"bring back or remove {state.list_osds(down)}"
    is_broken = state.count_pgs(cluster, "down", "incomplete", "stale", "peered", "unknown")
    return "have all PGs active" if is_broken else ""


def _flag_blocker(pool: Pool, flag: str) -> str:
    is_set = pool.parameters.get(flag) == "1"
    return f"unset the pool's flag {flag}, or Ceph refuses the change" if is_set else ""


def _stretch_blocker(cluster: Cluster) -> str:
    return "leave stretch mode, in which the mons set this" if cluster.tiebreaker else ""


def _rule_pg_limit_blocker(pool: Pool, added_replicas: int, inputs: CheckInputs) -> str:
    """Return the blocker if the OSDs of the pool's rule would pass `mon_max_pg_per_osd`.

    These may be only a few of the cluster's OSDs, such as its SSDs.
    """
    cluster = inputs.cluster
    ids = {osd.id for osd in state.osds_of(pool, cluster, inputs.evaluator)}
    cluster_of_rule = replace(
        cluster,
        osds=tuple(osd for osd in cluster.osds if osd.id in ids),
        pools=tuple(other for other in cluster.pools or () if other.rule == pool.rule),
    )
    return pg_counts.why_too_many(cluster_of_rule, "that", added_replicas)


def _min_size_blocker(pool: Pool, min_size: int, cluster: Cluster) -> str:
    """Return what must come first if some PG may have fewer whole replicas than `min_size` now."""
    if min_size <= pool.min_size:
        return ""
    # Estimate from the CRUSH rule whether the pool would stop with the new `min_size`.
    # `damage(())` assumes no further failure. `damage_today` is set if PGs are damaged already.
    rules = survival.Rules(replace(cluster, pools=(replace(pool, min_size=min_size),)))
    down = state.down_osds(cluster)
    # Down OSDs explain missing replicas, unless some are being restored elsewhere.
    has_unexplained_gaps = any(
        pg_state & {"undersized", "degraded"} and (not down or pg_state - _WAITING_FOR_OSDS)
        for pg_state in state.pgs_by_state(cluster)
    )
    is_unsure = rules.damage_today or state.count_pgs(cluster, "unknown") or has_unexplained_gaps
    if not (rules.damage(()).may_stop or is_unsure):
        return ""
    parts = "chunks" if pool.erasure_coded else "replicas"
    repair = f"bring back {state.list_osds(down)}" if down else f"let all PGs get their {parts}"
    return f"{repair}, or the pool's clients can stop at once"


def more_copies(pool: Pool, inputs: CheckInputs) -> Iterator[Remedy]:
    """Yield the remedy that gives a replicated pool three replicas, or the next step towards it.

    Ceph sets `min_size` anew with each `size`. A PG with fewer whole replicas than that stops until
    its backfill ends. So a pool with a single replica must get two before it gets three.
    """
    if pool.erasure_coded or pool.size >= COPIES:
        return
    cluster = inputs.cluster
    size = pool.size + 1 if redundancy.has_data(pool, cluster) else COPIES
    min_size = size - 1
    added_replicas = pool.pg_num * (size - pool.size)
    commands = [pool_set_command(pool, "size", size)]
    if pool.min_size == 1:  # `osd_pool_default_min_size` could make Ceph choose another value
        commands.append(pool_set_command(pool, "min_size", min_size))
    next_step_text = (
        f"pool {pool.name} can get its third replica when all PGs are clean; audit again then"
    )
    yield Remedy(
        goal=f"more replicas for pool {pool.name}",
        commands=tuple(commands),
        edits=({"pool": pool.name, "copies": size},),
        added_pg_replicas=added_replicas,
        effect="" if size == COPIES else next_step_text,
        blocker=_flag_blocker(pool, "nosizechange")
        or _stretch_blocker(cluster)
        or broken_pgs_blocker(cluster)
        or _rule_pg_limit_blocker(pool, added_replicas, inputs)
        or (_min_size_blocker(pool, min_size, cluster) if pool.size > 1 else ""),
    )


def set_min_size(pool: Pool, min_size: int, cluster: Cluster) -> Remedy:
    return Remedy(
        goal=f"another min_size for pool {pool.name}",
        commands=(pool_set_command(pool, "min_size", min_size),),
        blocker=_flag_blocker(pool, "nosizechange")
        or _stretch_blocker(cluster)
        or _min_size_blocker(pool, min_size, cluster),
    )


def new_profile(pool: Pool, inputs: CheckInputs) -> Remedy:
    """Return the remedy that creates a profile with two coding chunks, for a copy of the pool.

    The profile keeps the pool's root, device class and failure domain. It has fewer data chunks
    than the pool if there are too few failure domains for as many.
    """
    cluster = inputs.cluster
    goal = f"a safer profile for pool {pool.name}"
    # `rules.alike` groups the pools with the same rule and sizes. `takes` are the rule's blocks
    # from `take` to `emit`, and their `levels` are the `choose` steps, such as (3, "host").
    takes = next(group.takes for group in inputs.evaluator.rules.alike if pool in group.pools)
    if not takes:
        return Remedy(goal=goal, commands=(), blocker="find out where its CRUSH rule places data")
    take = takes[0]
    _, level = take.levels[0]
    osds = [osd for osd in rule_places.weighted_osds(cluster) if take.reaches(osd)]
    domains = len({osd.location[level] for osd in osds if level in osd.location})
    data_chunks = min(pool.data_chunks, domains - _CODING_CHUNKS)
    if data_chunks < _LEAST_DATA_CHUNKS:
        needed = _LEAST_DATA_CHUNKS + _CODING_CHUNKS
        blocker = (
            f"have {needed} failure domains of the type {level}, where its rule has {domains}; "
            "or copy the data to a replicated pool"
        )
        return Remedy(goal=goal, commands=(), blocker=blocker)
    place = {"root": take.root, "failure-domain": level, "device-class": take.device_class}
    changed = {key: value for key, value in place.items() if value != _DEFAULT_PLACE[key]}
    wanted_name = "_".join((f"k{data_chunks}m{_CODING_CHUNKS}", *changed.values()))
    name = _free_name(wanted_name, cluster.details.erasure_profiles)
    settings = (
        f"k={data_chunks}",
        f"m={_CODING_CHUNKS}",
        *(f"crush-{key}={value}" for key, value in changed.items()),
    )
    raw_bytes = pool.stored * (data_chunks + _CODING_CHUNKS) / data_chunks
    effect = f"a copy of pool {pool.name} takes {format_bytes(raw_bytes)} of raw capacity"
    if data_chunks < pool.data_chunks:
        effect += f"; k={pool.data_chunks} does not fit on {pluralize(domains, level)}"
    command = ceph_command("osd", "erasure-code-profile", "set", name, *settings)
    return Remedy(goal=goal, commands=(command,), effect=effect)


def _free_name(wanted: str, used_names: Collection[str]) -> str:
    wanted = _INVALID_NAME_CHARACTER.sub("_", wanted)
    names = (f"{wanted}_{number}" if number > 1 else wanted for number in count(1))
    return next(name for name in names if name not in used_names)


def wider_failure_domain(pool: Pool, inputs: CheckInputs) -> str:
    """Return a wider CRUSH bucket type over which the pool could spread its copies, or ""."""
    rule = redundancy.find_rule(pool.rule, inputs.cluster)
    current_spread = redundancy.spread_of(rule)
    # Only a complex rule has `steps`, and only a pool with LRC or SHEC has `sure_chunks`.
    if rule is None or current_spread is None or rule.steps or pool.sure_chunks:
        return ""  # a custom rule: don't suggest replacing it
    osds = rule_places.weighted_osds(inputs.cluster)
    all_levels = redundancy.LEVELS
    # The keys of `inputs.losses` are this cluster's levels. Try those above the failure domain.
    for level in inputs.losses:
        if level not in all_levels[all_levels.index(current_spread.domain) + 1 :]:
            continue
        take = rule_places.Take(
            root=rule.root, device_class=rule.device_class, levels=((pool.size, level),), copies=0
        )
        if take.places(osds) == pool.size > 1:  # such a rule finds a bucket for each copy
            return level
    return ""


def spread(pool: Pool, level: str, inputs: CheckInputs) -> Iterator[Remedy]:
    """Yield the remedy that gives the pool a new CRUSH rule with the failure domain `level`."""
    cluster = inputs.cluster
    if not (rule := redundancy.find_rule(pool.rule, cluster)):
        return
    classes = [rule.device_class] if rule.device_class else []
    # Ceph answers the creation of a rule whose name exists with success, whatever that rule does.
    used_names = {*(other.name for other in cluster.crush_rules), *cluster.details.erasure_profiles}
    prefix = pool.name if pool.erasure_coded else rule.root
    name = _free_name("_".join((prefix, level, *classes)), used_names)
    yield Remedy(
        goal=f"a wider rule for pool {pool.name}",
        commands=(
            *_create_rule(name, pool, rule, level),
            pool_set_command(pool, "crush_rule", name),
        ),
        edits=({"pool": pool.name, "rule": name, "steps": _rule_steps(pool, rule, level)},),
        blocker=_stretch_blocker(cluster) or broken_pgs_blocker(cluster),
    )


def _create_rule(name: str, pool: Pool, rule: CrushRule, level: str) -> Iterator[str]:
    classes = [rule.device_class] if rule.device_class else []
    if pool.erasure_coded:
        chunks = (f"k={pool.data_chunks}", f"m={pool.size - pool.data_chunks}")
        place = (f"crush-root={rule.root}", f"crush-failure-domain={level}")
        class_settings = (f"crush-device-class={kind}" for kind in classes)
        yield ceph_command(
            "osd", "erasure-code-profile", "set", name, *chunks, *place, *class_settings
        )
        yield ceph_command("osd", "crush", "rule", "create-erasure", name, name)
    else:
        yield ceph_command(
            "osd", "crush", "rule", "create-replicated", name, rule.root, level, *classes
        )


def _rule_steps(pool: Pool, rule: CrushRule, level: str) -> list[str]:
    """Return the steps of the rule that the commands of `_create_rule` create."""
    take = f"take {rule.root}"
    if rule.device_class:
        take += f" class {rule.device_class}"
    if pool.erasure_coded:
        tries = ("set_chooseleaf_tries 5", "set_choose_tries 100")
        return [*tries, take, f"chooseleaf indep 0 type {level}", "emit"]
    return [take, f"chooseleaf firstn 0 type {level}", "emit"]


def remedies_to_survive_a_loss(pool: Pool, inputs: CheckInputs) -> Iterator[Remedy]:
    """Yield the remedies that let a pool survive the loss of one OSD, host or rack."""
    if level := wider_failure_domain(pool, inputs):
        yield from spread(pool, level, inputs)
    yield from more_copies(pool, inputs)
    if pool.size == pool.min_size > (pool.data_chunks or 1) + 1:
        yield set_min_size(pool, pool.size - 1, inputs.cluster)


def pg_log_blocker(cluster: Cluster) -> str:
    """Return the upgrade that must come before any PG splits or merges, or "".

    In the versions of `PG_LOG_DUPS`, a split or merge can run OSDs out of memory.
    """
    for version in upgrades.running_versions(cluster):
        for fault in known_versions.PG_LOG_DUPS:
            if version in fault:
                fixed = releases.format_version(fault.fixed)
                running = releases.format_version(version)
                return f"upgrade to {fixed} or later, as {running} {fault.effect}"
    return ""


def _pg_num_blocker(pool: Pool, cluster: Cluster) -> str:
    if any(details.cache_of for details in cluster.details.pools if details.name == pool.name):
        return "remove the cache tier, whose PGs Ceph splits only by force"
    return (
        pg_log_blocker(cluster) or _flag_blocker(pool, "nopgchange") or broken_pgs_blocker(cluster)
    )


def more_pgs(pool: Pool, pg_num: int, inputs: CheckInputs) -> Remedy:
    pg_num = min(pg_num, _MOST_PGS)
    added_replicas = (pg_num - pool.pg_num) * pool.size
    limit = int(pool.parameters.get("pg_num_max", 0))
    is_limited = 0 < limit < pg_num
    return Remedy(
        goal=f"more PGs for pool {pool.name}",
        commands=(pool_set_command(pool, "pg_num", pg_num),),
        edits=({"pool": pool.name, "pg_num": pg_num},),
        added_pg_replicas=added_replicas,
        blocker=_pg_num_blocker(pool, inputs.cluster)
        or _rule_pg_limit_blocker(pool, added_replicas, inputs)
        or (f"raise the pool's pg_num_max, which is {limit}" if is_limited else ""),
    )


def autoscale(pool: Pool, cluster: Cluster) -> Remedy:
    return Remedy(
        goal=f"the autoscaler for pool {pool.name}",
        commands=(pool_set_command(pool, "pg_autoscale_mode", "on"),),
        effect="how much data moves depends on the autoscaler's choice, which "
        "`ceph osd pool autoscale-status` shows",
        blocker=_pg_num_blocker(pool, cluster),
    )
