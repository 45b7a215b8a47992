"""Checks what the loss of a single OSD, host or rack would do."""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace

from orchestrator.audit import remedies
from orchestrator.audit.findings import Found, Seen, Severity
from orchestrator.model.applications import redundancy
from orchestrator.model.disks.forecast import Damage
from orchestrator.planning.moves.what_if import LossVerdict
from orchestrator.shared.wording import join_limited

_MOST_PARTS = 3
_TREE = "ceph osd df tree"


def lost_data(seen: Seen) -> Iterator[Found]:
    filled = {x.name for x in seen.cluster.pools or () if redundancy.has_data(x, seen.cluster)}

    def pools(verdict: LossVerdict) -> set[str]:
        return filled & {*verdict.damage.lost_pgs, *verdict.damage.may_lose}

    for level, names, verdicts in _first_hit(seen, pools):
        verb = "loses" if any(one.pools_losing_data for one in verdicts) else "can lose"
        text = f"{_loss(verdicts, seen)} {verb} data of {_pools(names)}"
        yield Found(
            _severity(level, Severity.CRITICAL, seen),
            text,
            _for_pools(names, seen),
            _hit(verdicts, names),
        )


def lost_quorum(seen: Seen) -> Iterator[Found]:
    for level, _, verdicts in _first_hit(seen, lambda one: set() if one.has_quorum else {"mons"}):
        text = f"{_parts(verdicts)} leaves {verdicts[0].mons_left} of {verdicts[0].mons} mons"
        yield Found(
            _severity(level, Severity.WARNING, seen),
            text,
            ["ceph mon stat", _export("mon")],
            _hit(verdicts),
        )


def stopped_pools(seen: Seen) -> Iterator[Found]:
    def pools(verdict: LossVerdict) -> set[str]:
        return {*verdict.damage.inactive_pgs, *verdict.damage.may_stop}

    for level, names, verdicts in _first_hit(seen, pools):
        verb = "stops" if any(one.damage.inactive_pgs for one in verdicts) else "can stop"
        text = f"{_loss(verdicts, seen)} {verb} {_pools(names)}"
        yield Found(
            _severity(level, Severity.WARNING, seen),
            text,
            _for_pools(names, seen),
            _hit(verdicts, names),
        )


def stopped_services(seen: Seen) -> Iterator[Found]:
    """What stops with a pool or with the quorum is not named again."""

    def services(verdict: LossVerdict) -> set[str]:
        alone = seen.judge.verdict(verdict.lost, Damage())
        names = {*(f"mds.{name}" for name in alone.filesystems), *alone.gateways}
        return names if alone.has_quorum else set()

    for level, names, verdicts in _first_hit(seen, services):
        text = f"{_parts(verdicts)} leaves nothing to stand in for {join_limited(names)}"
        yield Found(
            _severity(level, Severity.WARNING, seen),
            text,
            list(map(_export, names)),
            _hit(verdicts, names),
        )


def no_room(seen: Seen) -> Iterator[Found]:
    for level, _, verdicts in _first_hit(
        seen, lambda one: {"room"} if one.healing.overfull else set()
    ):
        osd = verdicts[0].healing.fullest
        fill = f"osd.{osd.id} to {osd.after:.0%}" if osd else "OSDs"
        text = f"to recover from {_loss(verdicts, seen)}, Ceph would have to fill {fill}"
        yield Found(_severity(level, Severity.WARNING, seen), text, [_TREE], _hit(verdicts))


def no_spare_domain(seen: Seen) -> Iterator[Found]:
    """Three copies on three hosts are usual, so this is a hint."""
    for part in (*seen.judge.representatives("host"), *seen.judge.representatives("osd")):
        if short := seen.judge.rules.healing(part.osds, "").short_pgs:
            text = f"without {part}, no place is left for a replica of {_pools(sorted(short))}"
            yield Found(Severity.HINT, text, [_TREE], [str(part), *sorted(short)])
            return


def _first_hit(
    seen: Seen, hit: Callable[[LossVerdict], Collection[str]]
) -> Iterator[tuple[str, list[str], list[LossVerdict]]]:
    """Name each thing at the narrowest level that hits it, unless it is hit already today."""
    named = set(hit(seen.today))
    for level, verdicts in seen.losses.items():
        hits = [(verdict, set(hit(verdict)) - named) for verdict in verdicts]
        if names := sorted(set[str]().union(*(own for _, own in hits))):
            named.update(names)
            found = [verdict for verdict, own in hits if own]
            are_samples = level == "osd" and len(verdicts) < len(seen.cluster.osds)
            yield level, names, _with_alike(found, seen) if are_samples else found


def _with_alike(verdicts: Sequence[LossVerdict], seen: Seen) -> list[LossVerdict]:
    return [
        replace(verdict, lost=(part,))
        for verdict in verdicts
        for part in seen.judge.alike.get(str(verdict.lost[0]), verdict.lost)
    ]


def _severity(level: str, worst: Severity, seen: Seen) -> Severity:
    """Racks that no rule names promise nothing. And of two racks, one has the majority."""
    if level in {"osd", "host", *seen.cluster.failure_domains}:
        return worst
    return Severity.WARNING if len(seen.losses[level]) >= remedies.COPIES else Severity.HINT


def _hit(verdicts: Sequence[LossVerdict], names: Sequence[str] = ()) -> list[str]:
    return [*(str(verdict.lost[0]) for verdict in verdicts), *names]


def _parts(verdicts: Sequence[LossVerdict]) -> str:
    names = [str(verdict.lost[0]) for verdict in verdicts]
    if len(names) < _MOST_PARTS:
        return f"the loss of {' or '.join(names)}"
    return f"the loss of any of {join_limited(names, _MOST_PARTS)}"


def _loss(verdicts: Sequence[LossVerdict], seen: Seen) -> str:
    down = [f"osd.{x.id}" for x in seen.cluster.osds if x.in_ and not x.up]
    if down:
        return f"{_parts(verdicts)} (with {join_limited(down, _MOST_PARTS)} down)"
    if not seen.judge.rules.lacks_copies:
        return _parts(verdicts)
    has_no_place = seen.judge.rules.healing(frozenset(), "").short_pgs
    why = "as there is no place for all replicas" if has_no_place else "while PGs lack replicas"
    return f"{_parts(verdicts)} ({why})"


def _pools(names: Sequence[str]) -> str:
    return f"{'pools' if names[1:] else 'pool'} {join_limited(names, _MOST_PARTS)}"


def _for_pools(names: Collection[str], seen: Seen) -> list[str]:
    pools = (pool for pool in seen.cluster.pools or () if pool.name in names)
    if any(osd.in_ and not osd.up for osd in seen.cluster.osds):
        return ["ceph osd tree down"]
    if seen.judge.rules.lacks_copies:
        return ["ceph pg ls undersized"]
    return [command for pool in pools for command in remedies.survive(pool, seen)] or [_TREE]


def _export(service: str) -> str:
    """`ceph orch apply` with a count alone would drop the rest of the spec."""
    return remedies.ceph(
        "orch", "ls", service.partition(".")[0].replace("haproxy", "ingress"), "--export"
    )
