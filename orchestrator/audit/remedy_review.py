"""Decides which remedies may be printed, with the same forecast and PG limit as a plan.

A remedy's `goal` is its name, and its `blocker` says what must be done before it is safe. It has
`edits`, changes of Ceph's maps, if it moves data. `ask` returns a forecast of where the data would
be after such edits. The forecast's `harms` say, by goal, why a remedy should not be applied.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from orchestrator.audit.findings import Remedy
from orchestrator.model.disks.forecast import Forecast
from orchestrator.model.facts import Cluster
from orchestrator.planning.moves.what_if import Ask
from orchestrator.planning.osds import pg_counts
from orchestrator.shared.wording import format_bytes


@dataclass(slots=True)
class Advice:
    """A finding's commands that are safe now, their effects, and what the others need first."""

    commands: list[str] = field(default_factory=list)
    effects: list[str] = field(default_factory=list)
    prerequisites: list[str] = field(default_factory=list)


class RemedyReview:
    """Reviews the remedies of one finding after another.

    A user may paste the commands of one finding, or of all. So a remedy must be safe alone, and
    also together with those that were approved before it.
    """

    def __init__(self, cluster: Cluster, ask: Ask, *, allows_cephadm: bool) -> None:
        self._cluster = cluster
        self._request_forecast = ask
        self._allows_cephadm = allows_cephadm
        self._approved: dict[str, Remedy] = {}
        self._forecasts: dict[tuple[str, ...], Forecast] = {}

    def advise(self, suggestions: Sequence[str | Remedy]) -> Advice:
        """Return the advice for one finding. A plain string is a command that is always safe."""
        remedies = {item.goal: item for item in suggestions if isinstance(item, Remedy)}
        blockers = {goal: remedy.blocker for goal, remedy in remedies.items() if remedy.blocker}
        blockers |= self._pg_limit_blockers(_without_blocker(remedies, blockers))
        blockers |= self._forecast_blockers(_without_blocker(remedies, blockers))
        safe = _without_blocker(remedies, blockers)
        self._approved |= {remedy.goal: remedy for remedy in safe if remedy.edits}
        advice = Advice(prerequisites=[f"before {goal}: {text}" for goal, text in blockers.items()])
        for item in suggestions:
            if isinstance(item, str):
                advice.commands.append(item)
            elif item.goal not in blockers:
                advice.commands += item.commands
        advice.commands = [*filter(self._is_available, dict.fromkeys(advice.commands))]
        notes = (remedy.effect for remedy in safe if remedy.effect)
        advice.effects = [*self._describe_moves(safe), *dict.fromkeys(notes)]
        return advice

    def _is_available(self, command: str) -> bool:
        return self._allows_cephadm or not command.startswith("ceph orch ")

    def _pg_limit_blockers(self, remedies: Sequence[Remedy]) -> dict[str, str]:
        blockers = {}
        added = sum(remedy.added_pg_replicas for remedy in self._approved.values())
        for remedy in remedies:
            if remedy.goal in self._approved or not remedy.added_pg_replicas:
                continue
            if why := pg_counts.why_too_many(
                self._cluster, "that", remedy.added_pg_replicas, added
            ):
                blockers[remedy.goal] = why
            else:
                added += remedy.added_pg_replicas
        return blockers

    def _forecast_blockers(self, remedies: Sequence[Remedy]) -> dict[str, str]:
        moving = {remedy.goal: remedy for remedy in remedies if remedy.edits}
        if not moving:
            return {}
        alone = self._forecast([*moving.values()])
        if alone.error:
            return dict.fromkeys(moving, f"find out whether the data fits ({alone.error})")
        blockers = {goal: f"add disks, or {harm}" for goal, harm in alone.harms.items()}
        together = self._approved | {
            remedy.goal: remedy for remedy in _without_blocker(moving, blockers)
        }
        has_other_approved = bool(self._approved.keys() - moving.keys())
        has_new_remedy_passed = bool(together.keys() - self._approved.keys())
        if has_other_approved and has_new_remedy_passed:  # they must also be safe together
            blockers |= {
                goal: f"add disks, or with the other findings' commands {harm}"
                for goal, harm in self._forecast([*together.values()]).harms.items()
                if goal not in self._approved
            }
        return blockers

    def _forecast(self, remedies: Sequence[Remedy]) -> Forecast:
        goals = tuple(remedy.goal for remedy in remedies)
        if goals not in self._forecasts:
            edits = [{"key": remedy.goal, **edit} for remedy in remedies for edit in remedy.edits]
            self._forecasts[goals] = self._request_forecast({"edits": edits})
        return self._forecasts[goals]

    def _describe_moves(self, remedies: Sequence[Remedy]) -> Iterator[str]:
        """Yield how many bytes these remedies move together, and how full the OSDs get."""
        if moving := [remedy for remedy in remedies if remedy.edits]:
            forecast = self._forecast(moving)
            moved = format_bytes(sum(pool.moved_bytes for pool in forecast.pools))
            if osd := forecast.fullest:
                fullest_now = max(other.now or 0 for other in forecast.osds)
                yield (
                    f"moves {moved}; then the fullest OSD is osd.{osd.id} with {osd.after:.0%} "
                    f"(the fullest now has {fullest_now:.0%})"
                    f"{'; an estimate' if forecast.estimate else ''}"
                )
            else:
                yield f"moves {moved}; how full the OSDs get is not known"


def _without_blocker(remedies: dict[str, Remedy], blockers: dict[str, str]) -> list[Remedy]:
    return [remedy for goal, remedy in remedies.items() if goal not in blockers]
