"""Shows the answers of `orchestrator what-if`."""

from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.console import escaping
from orchestrator.model.disks.forecast import Healing, time_text
from orchestrator.planning.moves.what_if import LossVerdict
from orchestrator.shared.wording import format_bytes, join_limited, pluralize

_MOST_POOLS = 3


def headline(verdict: LossVerdict) -> str:
    if verdict.pools_losing_data:
        end = "DATA IS LOST"
    elif verdict.survives:
        end = "clients are served"
    else:
        end = "CLIENTS STOP" if verdict.stops else "CANNOT TELL"
    return f"without {', '.join(map(str, verdict.lost))}: {end}"


def text(verdict: LossVerdict, pace: float) -> str:
    return escaping.lines(
        (headline(verdict), *(f"  {name:<12} {x}" for name, x in rows(verdict, pace)))
    )


def rows(verdict: LossVerdict, pace: float) -> Iterator[tuple[str, str]]:
    damage, healing = verdict.damage, verdict.healing
    quorum = "a quorum" if verdict.has_quorum else "NO QUORUM"
    yield "mons", f"{verdict.mons_left} of {verdict.mons} are left: {quorum}"
    if verdict.has_mgr is False:
        yield "mgr", "none is left: no metrics, no dashboard and no new subvolumes"
    pools = _groups(damage.inactive_pgs) if verdict.has_quorum else "all"
    for name, stopped in (
        ("pools", pools),
        ("filesystems", join_limited(verdict.filesystems)),
        ("RGWs", join_limited(verdict.gateways)),
    ):
        yield (
            name,
            f"STOP: {stopped}"
            if stopped
            else f"none {'is known to stop' if verdict.unknown else 'stops'}",
        )
    yield "data", _data(verdict)
    yield from (("not known", text) for text in verdict.unknown)
    yield "healing", _healing(verdict, healing, pace)
    if osd := healing.fullest:
        yield "fullest OSD", f"osd.{osd.id}, {osd.after:.0%} afterwards (now {osd.now or 0:.0%})"


def _data(verdict: LossVerdict) -> str:
    damage = verdict.damage
    if verdict.pools_losing_data:
        groups = _groups({pool: damage.lost_pgs[pool] for pool in verdict.pools_losing_data})
        return f"NO REPLICA of {format_bytes(damage.lost_bytes)} in {groups}"
    if damage.may_lose or damage.doubt or damage.recovering_pgs:
        return "none is known to be lost"
    empty = f"; no replica is left of these empty PGs: {_groups(damage.lost_pgs)}"
    return f"all of it has a replica left{empty if damage.lost_pgs else ''}"


def _groups(counts: Mapping[str, int]) -> str:
    return join_limited(
        [f"{pool} ({pluralize(counts[pool], 'PG')})" for pool in sorted(counts)], _MOST_POOLS
    )


def _healing(verdict: LossVerdict, healing: Healing, pace: float) -> str:
    if not verdict.has_quorum or verdict.damage.lost_pgs:
        return "no, not until what is lost comes back"
    if healing.short_pgs:
        return f"no: too few failure domains are left for {_groups(healing.short_pgs)}"
    if full := join_limited([f"osd.{osd}" for osd in healing.overfull]):
        return f"not enough capacity: {full} would pass the backfillfull ratio"
    if not verdict.can_heal:
        return f"not known: {healing.unknown or 'data may be lost'}"
    time = time_text(healing.recovered_bytes, pace)
    work = f"{format_bytes(healing.moved_bytes)} to copy, time {time}"
    return (
        f"only by hand, as {healing.held_by}; {work}" if healing.held_by else f"by itself; {work}"
    )


def document(verdict: LossVerdict) -> dict[str, Any]:
    damage, healing = verdict.damage, verdict.healing
    osd = healing.fullest
    return {
        "lost": list(map(str, verdict.lost)),
        "survives": verdict.survives,
        "unknown": list(verdict.unknown),
        "quorum": verdict.has_quorum,
        "mgr": verdict.has_mgr,
        "stopped": {x: list(getattr(verdict, x)) for x in ("pools", "filesystems", "gateways")},
        "inactive_pgs": dict(damage.inactive_pgs),
        "lost_pgs": dict(damage.lost_pgs),
        "lost_bytes": damage.lost_bytes,
        "recovering_pgs": damage.recovering_pgs,
        "healing": {
            "possible": verdict.can_heal,
            "unknown": healing.unknown,
            "by_itself": verdict.heals_by_itself,
            "held_by": healing.held_by,
            "short_pgs": dict(healing.short_pgs),
            "overfull": list(healing.overfull),
            "moved_bytes": healing.moved_bytes,
            "fullest": osd and {"osd": osd.id, "now": osd.now, "after": osd.after},
        },
    }
