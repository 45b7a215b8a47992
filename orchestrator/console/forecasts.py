"""Formats the forecast of a change: how much data moves, for how long, and the capacity left.

An edit is a change that moves data, such as marking an OSD out. `forecast.asked` lists the edits
that the forecast was computed for. Edits are judged in groups, and `edit["key"]` names the group.
`forecast.harms` has the keys of the harmful groups; these are blocked unless they are `forced`.
`forecast.pace` is the cluster's measured recovery speed, in bytes per second.
"""

from collections.abc import Iterator
from dataclasses import asdict
from typing import Any

from orchestrator.model.derived import grouped
from orchestrator.model.disks.forecast import Forecast, time_text
from orchestrator.shared.wording import format_bytes, join_limited

_MOST_POOLS = 3


def lines(forecast: Forecast | None) -> Iterator[str]:
    if not (forecast and forecast.pools):
        return
    is_blocked = all(
        edit["key"] in forecast.harms and not edit.get("forced") for edit in forecast.asked
    )
    yield from ("", "data, if it were not blocked:" if is_blocked else "data:")
    yield from (f"  {name:<12} {text}" for name, text in summary(forecast))
    pools_by_capacity = grouped(
        forecast.pools, lambda pool: (format_bytes(pool.room_before), format_bytes(pool.room_after))
    )
    for (before, after), pools in pools_by_capacity.items():
        if before != after:
            names = join_limited([pool.name for pool in pools], _MOST_POOLS)
            yield f"  {'capacity':<12} {before} before, {after} after, in {names}"


def summary(forecast: Forecast) -> Iterator[tuple[str, str]]:
    """Yield the rows of the summary, as (label, text)."""
    totals = document(forecast)
    yield (
        "moves",
        f"{format_bytes(totals['moved_bytes'])} in {totals['moved_pgs']} of {totals['pgs']} PGs",
    )
    if recovered_bytes := sum(pool.recovered_bytes for pool in forecast.pools):
        why = (
            f" at {format_bytes(forecast.pace)}/s"
            if forecast.pace
            else ": no recovery was seen here"
        )
        yield "time", f"{time_text(recovered_bytes, forecast.pace)}{why}"
        if flags := ", ".join(forecast.flags):
            yield "flags", f"{flags}: data can wait until you unset that"
    if osd := forecast.fullest:
        now = "new" if osd.now is None else f"now {osd.now:.0%}"
        # `place` lists the OSD's CRUSH buckets from the root down.
        yield "fullest OSD", f"osd.{osd.id} in {osd.place[-1]}, {osd.after:.0%} afterwards ({now})"


def document(forecast: Forecast) -> dict[str, Any]:
    pools = forecast.pools
    osd = forecast.fullest
    recovered_bytes = sum(pool.recovered_bytes for pool in pools)
    return {
        "pgs": sum(pool.pgs for pool in pools),
        "moved_pgs": sum(pool.moved_pgs for pool in pools),
        "moved_bytes": sum(pool.moved_bytes for pool in pools),
        "seconds": round(recovered_bytes / forecast.pace) if forecast.pace else None,
        "flags": list(forecast.flags),
        "fullest": {"osd": osd.id, "now": osd.now, "after": osd.after} if osd else None,
        "pools": list(map(asdict, pools)),
    }
