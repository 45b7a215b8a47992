"""Shows the answers of `orchestrator what-if`.

A `LossResult` says what happens if some OSDs, hosts or racks fail.

- `damage` has the PGs that stop or are lost. `may_lose` lists the pools for which data loss cannot
  be ruled out. If it cannot be ruled out for any pool, `doubt` says why.
- `healing` says whether Ceph can restore the redundancy. `held_by` says what keeps Ceph from
  starting by itself. `short_pgs` counts, by pool, the PGs that would still lack replicas.
- `unknown` has texts about missing information, and about damage that cannot be ruled out.

The argument `pace` is the recovery speed in bytes per second.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.console import escaping
from orchestrator.model.disks.forecast import Healing, time_text
from orchestrator.planning.moves.what_if import LossResult
from orchestrator.shared.wording import format_bytes, join_limited, pluralize

_MOST_POOLS = 3


def headline(answer: LossResult) -> str:
    if answer.pools_losing_data:
        verdict = "DATA IS LOST"
    elif answer.survives:
        verdict = "clients are served"
    else:
        verdict = "CLIENTS STOP" if answer.stops else "CANNOT TELL"
    return f"without {', '.join(map(str, answer.lost))}: {verdict}"


def text(answer: LossResult, pace: float) -> str:
    return escaping.lines(
        (headline(answer), *(f"  {name:<12} {cell}" for name, cell in rows(answer, pace)))
    )


def rows(answer: LossResult, pace: float) -> Iterator[tuple[str, str]]:
    damage, healing = answer.damage, answer.healing
    if answer.today.certain:
        yield "today", f"STOPPED ALREADY: {join_limited(answer.today.certain, _MOST_POOLS)}"
    yield "mons", _mons(answer)
    if answer.has_mgr is False:
        yield "mgr", "none is left: no metrics, no dashboard and no new subvolumes"
    pools = _pg_counts_text(damage.inactive_pgs) if answer.has_quorum else "all"
    for name, stopped in (
        ("pools", pools),
        ("filesystems", join_limited(answer.filesystems)),
        ("gateways", join_limited(answer.gateways)),
    ):
        if stopped:
            yield name, f"STOP: {stopped}"
        elif answer.today.certain:
            yield name, "this loss is not known to stop more"
        else:
            yield name, "none is known to stop" if answer.unknown else "none stops"
    yield "data", _data(answer)
    yield from (("not known", text) for text in answer.unknown)
    yield "healing", _healing(answer, healing, pace)
    if osd := healing.fullest:
        yield "fullest OSD", f"osd.{osd.id}, {osd.after:.0%} afterwards (now {osd.now or 0:.0%})"


def _mons(answer: LossResult) -> str:
    left = str(answer.mons_left)
    if answer.mons_surely_left < answer.mons_left:
        left = f"{answer.mons_surely_left} to {left}"
    quorum = "a quorum" if answer.has_quorum else "NO QUORUM"
    if answer.is_quorum_unknown:
        quorum = "the quorum may be lost"
    return f"{left} of {answer.mons} are left: {quorum}"


def _data(answer: LossResult) -> str:
    damage = answer.damage
    if answer.pools_losing_data:
        lost_pgs_text = _pg_counts_text(
            {pool: damage.lost_pgs[pool] for pool in answer.pools_losing_data}
        )
        return f"NO REPLICA of {format_bytes(damage.lost_bytes)} in {lost_pgs_text}"
    if damage.may_lose or damage.doubt or damage.recovering_pgs:
        return "none is known to be lost"
    empty = f"; no replica is left of these empty PGs: {_pg_counts_text(damage.lost_pgs)}"
    return f"all of it has a replica left{empty if damage.lost_pgs else ''}"


def _pg_counts_text(counts: Mapping[str, int]) -> str:
    return join_limited(
        [f"{pool} ({pluralize(counts[pool], 'PG')})" for pool in sorted(counts)], _MOST_POOLS
    )


def _healing(answer: LossResult, healing: Healing, pace: float) -> str:
    if not answer.has_quorum or answer.damage.lost_pgs:
        return "no, not until what is lost comes back"
    if blockers := "; ".join(_healing_blockers(answer, healing)):
        return f"no: {blockers}" if healing.short_pgs else blockers
    if not answer.can_heal:
        return f"not known: {healing.unknown or 'data may be lost'}"
    time = time_text(healing.recovered_bytes, pace)
    work = f"{format_bytes(healing.moved_bytes)} to copy, time {time}"
    return (
        f"only by hand, as {healing.held_by}; {work}" if healing.held_by else f"by itself; {work}"
    )


def _healing_blockers(answer: LossResult, healing: Healing) -> Iterator[str]:
    """Yield each reason why some replicas would stay missing."""
    short_pgs, pools = healing.short_pgs, answer.pools_without_domains
    if without_domains := {pool: short_pgs[pool] for pool in short_pgs.keys() & pools}:
        yield f"too few failure domains are left for {_pg_counts_text(without_domains)}"
    if full := join_limited([f"osd.{osd}" for osd in healing.overfull]):
        yield f"not enough capacity: {full} would pass the backfillfull ratio"
    # CRUSH gives up after some tries, most often if few failure domains have OSDs that are in.
    if unplaced := {pool: short_pgs[pool] for pool in short_pgs.keys() - pools}:
        yield f"CRUSH finds no OSD for a replica of {_pg_counts_text(unplaced)}"


def document(answer: LossResult) -> dict[str, Any]:
    damage, healing = answer.damage, answer.healing
    osd = healing.fullest
    return {
        "lost": list(map(str, answer.lost)),
        "survives": answer.survives,
        "unknown": list(answer.unknown),
        "quorum": answer.has_quorum,
        "quorum_known": not answer.is_quorum_unknown,
        "mgr": answer.has_mgr,
        "stopped": {
            field: list(getattr(answer, field)) for field in ("pools", "filesystems", "gateways")
        },
        "stopped_today": list(answer.today.certain),
        "inactive_pgs": dict(damage.inactive_pgs),
        "lost_pgs": dict(damage.lost_pgs),
        "lost_bytes": damage.lost_bytes,
        "recovering_pgs": damage.recovering_pgs,
        "healing": {
            "possible": answer.can_heal,
            "unknown": healing.unknown,
            "by_itself": answer.heals_by_itself,
            "held_by": healing.held_by,
            "short_pgs": dict(healing.short_pgs),
            "overfull": list(healing.overfull),
            "moved_bytes": healing.moved_bytes,
            "fullest": {"osd": osd.id, "now": osd.now, "after": osd.after} if osd else None,
        },
    }
