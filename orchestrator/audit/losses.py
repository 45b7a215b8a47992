"""Checks what the loss of a single OSD, host or rack would do.

Each public function is one check of `table.py`. A "part" is an OSD or a CRUSH bucket, and
`inputs.evaluator` simulates its loss. `inputs.losses` has the results for each CRUSH level, and
`inputs.today` the result without any loss. In a result:

- `lost[0]` is the lost part.
- `damage.inactive_pgs` and `damage.lost_pgs` count, by pool, the PGs that are certain to stop or to
  lose data. `damage.may_stop` and `damage.may_lose` list the pools for which that is possible.
- `healing` is Ceph's recovery from the loss. `overfull` lists the OSDs that it would overfill, and
  `fullest.after` is the utilization of the fullest OSD afterwards.

`evaluator.rules` estimates from the CRUSH rules alone. Its `lacks_copies` is true if PGs are
undersized today. Its `healing(osds, "").short_pgs` has the pools with too few failure domains left
without these OSDs.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace

from orchestrator.audit import remedies, state
from orchestrator.audit.findings import CheckInputs, Problem, Remedy, Severity
from orchestrator.model.applications import redundancy
from orchestrator.model.disks.forecast import Damage
from orchestrator.planning.moves.what_if import LossResult
from orchestrator.shared.wording import join_limited

_MAX_NAMES = 3
_DF_TREE_COMMAND = "ceph osd df tree"


def lost_data(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the losses that destroy data. Only a certain loss of clients' data is critical."""
    pools = inputs.cluster.pools or ()
    with_data = {pool.name for pool in pools if redundancy.has_data(pool, inputs.cluster)}
    mgr_pools = set(filter(state.is_mgr_pool, with_data))
    all_results = (result for results in inputs.losses.values() for result in results)
    certain = {pool for result in all_results for pool in result.damage.lost_pgs}
    uncertain = with_data - certain
    yield from _data_losses(inputs, with_data - mgr_pools, Severity.CRITICAL, is_certain=True)
    yield from _data_losses(inputs, mgr_pools, Severity.WARNING, is_certain=True)
    yield from _data_losses(inputs, uncertain, Severity.WARNING, is_certain=False)


def _data_losses(
    inputs: CheckInputs, pools: set[str], worst: Severity, *, is_certain: bool
) -> Iterator[Problem]:
    def harmed_pools(result: LossResult) -> set[str]:
        return pools.intersection(result.damage.lost_pgs if is_certain else result.damage.may_lose)

    verb = "loses" if is_certain else "can lose"
    for level, names, results in _newly_affected_by_level(inputs, harmed_pools):
        yield Problem(
            _severity(level, worst, inputs),
            f"{_describe_loss(results, inputs)} {verb} data of {_pools_text(names)}",
            _commands_for_pools(names, inputs),
            _affected_names(results, names),
        )


def lost_quorum(inputs: CheckInputs) -> Iterator[Problem]:
    for level, _, results in _newly_affected_by_level(
        inputs, lambda result: set() if result.has_quorum else {"mons"}
    ):
        text = f"{_loss_text(results)} leaves {results[0].mons_left} of {results[0].mons} mons"
        commands = ["ceph mon stat"]
        if absent := state.mons_out_of_quorum(inputs.cluster):
            text += f", as the quorum lacks {join_limited(absent)}"
        else:
            commands.append(_export_spec_command("mon"))
        yield Problem(
            _severity(level, Severity.WARNING, inputs),
            text,
            commands,
            _affected_names(results),
        )


def stopped_pools(inputs: CheckInputs) -> Iterator[Problem]:
    def pools(result: LossResult) -> set[str]:
        return {*result.damage.inactive_pgs, *result.damage.may_stop}

    for level, names, results in _newly_affected_by_level(inputs, pools):
        verb = "stops" if any(result.damage.inactive_pgs for result in results) else "can stop"
        text = f"{_describe_loss(results, inputs)} {verb} {_pools_text(names)}"
        yield Problem(
            _severity(level, Severity.WARNING, inputs),
            text,
            _commands_for_pools(names, inputs),
            _affected_names(results, names),
        )


def stopped_services(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the services that one loss stops, unless the cause is a stopped pool or lost quorum."""

    def services(result: LossResult) -> set[str]:
        # An empty `Damage` says that no PG is harmed, so only the lost daemons count.
        result_with_healthy_pools = inputs.evaluator.loss_result(result.lost, Damage())
        names = {
            *(f"mds.{name}" for name in result_with_healthy_pools.filesystems),
            *result_with_healthy_pools.gateways,
        }
        return names if result_with_healthy_pools.has_quorum else set()

    for level, names, results in _newly_affected_by_level(inputs, services):
        text = f"{_loss_text(results)} leaves nothing to stand in for {join_limited(names)}"
        yield Problem(
            _severity(level, Severity.WARNING, inputs),
            text,
            list(map(_export_spec_command, names)),
            _affected_names(results, names),
        )


def no_recovery_space(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the losses whose recovery overfills an OSD, for each level that makes it worse."""
    highest_reported_fill = -1.0
    for level, all_results in inputs.losses.items():
        overfilling = (result for result in all_results if result.healing.overfull)
        results = sorted(overfilling, key=_highest_fill, reverse=True)
        if not results or _highest_fill(results[0]) <= highest_reported_fill:
            continue
        osd = results[0].healing.fullest
        highest_reported_fill = _highest_fill(results[0])
        fill = f"osd.{osd.id} to {osd.after:.0%}" if osd else "OSDs"
        worst = _describe_loss(results[:1], inputs)
        others = join_limited(_affected_names(results[1:]), _MAX_NAMES)
        text = f"to recover from {worst}, Ceph would have to fill {fill}"
        yield Problem(
            _severity(level, Severity.WARNING, inputs),
            f"{text}; capacity is also lacking without {others}" if others else text,
            [_DF_TREE_COMMAND],
            _affected_names(results),
        )


def _highest_fill(result: LossResult) -> float:
    osd = result.healing.fullest
    return osd.after if osd and osd.after else 0.0


def no_spare_domain(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield a hint if a pool has no spare failure domain.

    It is only a hint, because three replicas on three hosts are common.
    """
    evaluator = inputs.evaluator
    reported: set[str] = set()
    wider_levels = [level for level in inputs.losses if level not in {"osd", "host"}]
    for level in ("host", "osd", *wider_levels):
        # The loss of a rack is a fault only of the pools that are meant to survive it.
        # `rules.alike` groups the pools with the same rule and sizes; `domain` is a bucket type.
        pool_groups = evaluator.rules.alike
        concerned = [
            group for group in pool_groups if level not in wider_levels or group.domain == level
        ]
        names = {pool.name for group in concerned for pool in group.pools}
        if names <= reported:
            continue
        for part in evaluator.representatives(level):
            pools_lacking_domains = evaluator.rules.healing(part.osds, "").short_pgs.keys()
            if pools := sorted((pools_lacking_domains & names) - reported):
                reported.update(pools)
                text = f"without {part}, no place is left for a replica of {_pools_text(pools)}"
                yield Problem(Severity.HINT, text, [_DF_TREE_COMMAND], [str(part), *pools])


def _newly_affected_by_level(
    inputs: CheckInputs, affected_by: Callable[[LossResult], Collection[str]]
) -> Iterator[tuple[str, list[str], list[LossResult]]]:
    """Yield (CRUSH level, affected names, harmful losses) for each level that does new harm.

    `affected_by` returns the names, such as pools, that a loss affects. Names are skipped if they
    are affected today, or were already reported for an earlier level.
    """
    reported = set(affected_by(inputs.today))
    for level, results in inputs.losses.items():
        hits = [(result, set(affected_by(result)) - reported) for result in results]
        if names := sorted({name for _, affected in hits for name in affected}):
            reported.update(names)
            harmful = [result for result, affected in hits if affected]
            # Without a forecast, only one of the OSDs of each host, class and state was evaluated.
            are_samples = level == "osd" and len(results) < len(inputs.cluster.osds)
            yield level, names, _with_equivalent_osds(harmful, inputs) if are_samples else harmful


def _with_equivalent_osds(results: Sequence[LossResult], inputs: CheckInputs) -> list[LossResult]:
    """Repeat the result of each sampled OSD for all OSDs that it represents."""
    return [
        replace(result, lost=(part,))
        for result in results
        for part in inputs.evaluator.osds_by_representative.get(str(result.lost[0]), result.lost)
    ]


def _severity(level: str, worst: Severity, inputs: CheckInputs) -> Severity:
    """Return `worst`, or a lower severity if no CRUSH rule uses this level as failure domain.

    If such a level has fewer than three buckets (`remedies.COPIES`), it is only a hint. Of two
    racks, one always holds the majority of the mons or replicas, so its loss cannot be harmless.
    """
    if level in {"osd", "host", *inputs.cluster.failure_domains}:
        return worst
    return Severity.WARNING if len(inputs.losses[level]) >= remedies.COPIES else Severity.HINT


def _affected_names(results: Sequence[LossResult], names: Sequence[str] = ()) -> list[str]:
    return [*(str(result.lost[0]) for result in results), *names]


def _loss_text(results: Sequence[LossResult]) -> str:
    names = [str(result.lost[0]) for result in results]
    if len(names) < _MAX_NAMES:
        return f"the loss of {' or '.join(names)}"
    return f"the loss of any of {join_limited(names, _MAX_NAMES)}"


def _describe_loss(results: Sequence[LossResult], inputs: CheckInputs) -> str:
    down = [f"osd.{osd.id}" for osd in inputs.cluster.osds if osd.in_ and not osd.up]
    if down:
        return f"{_loss_text(results)} (with {join_limited(down, _MAX_NAMES)} down)"
    if not inputs.evaluator.rules.lacks_copies:
        return _loss_text(results)
    has_no_place = inputs.evaluator.rules.healing(frozenset(), "").short_pgs
    why = "as there is no place for all replicas" if has_no_place else "while PGs lack replicas"
    return f"{_loss_text(results)} ({why})"


def _pools_text(names: Sequence[str]) -> str:
    return f"{'pools' if len(names) > 1 else 'pool'} {join_limited(names, _MAX_NAMES)}"


def _commands_for_pools(names: Collection[str], inputs: CheckInputs) -> Sequence[str | Remedy]:
    # While OSDs are down or PGs are undersized, suggest looking at that instead of changing pools.
    pools = (pool for pool in inputs.cluster.pools or () if pool.name in names)
    if any(osd.in_ and not osd.up for osd in inputs.cluster.osds):
        return ["ceph osd tree down"]
    if inputs.evaluator.rules.lacks_copies:
        return ["ceph pg ls undersized"]
    commands = [
        command for pool in pools for command in remedies.remedies_to_survive_a_loss(pool, inputs)
    ]
    return commands or [_DF_TREE_COMMAND]


def _export_spec_command(service: str) -> str:
    """Return the command that exports the service's cephadm spec, for editing.

    `ceph orch apply` with a count alone would drop the rest of the spec.
    """
    return remedies.ceph_command(
        "orch", "ls", service.partition(".")[0].replace("haproxy", "ingress"), "--export"
    )
