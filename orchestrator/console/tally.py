"""Collects the finished changes of a large run, so that one line can report many of them."""

from collections import defaultdict
from collections.abc import Callable

from orchestrator.console import folding
from orchestrator.model.plan import Change
from orchestrator.shared import wording

_LINES_FOR_A_RUN = 10
_LONGEST_SILENCE_SECONDS = 480  # some CI services end a job that prints nothing for ten minutes
_MOST_GROUPS = 4


class Tally:
    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._by_participle: dict[str, list[Change]] = defaultdict(list)
        self._reported_at = clock()
        self._reported_done = 0

    def add(self, participle: str, change: Change) -> None:
        self._by_participle[participle].append(change)

    def take(self, done: int, total: int, *, force: bool = False) -> str:
        """Return a text such as `200 OSDs on 10 hosts restarted`, and forget these changes.

        Return "" until another tenth of the run is done, or much time has passed.
        """
        has_progressed = (done - self._reported_done) * _LINES_FOR_A_RUN >= total
        is_overdue = self._clock() - self._reported_at >= _LONGEST_SILENCE_SECONDS
        if not self._by_participle or not (force or has_progressed or is_overdue):
            return ""
        texts = []
        for participle, changes in self._by_participle.items():
            for group in folding.by_kind(changes):
                hosts = folding.hosts_text(group)
                place = f" on {hosts}" if hosts else ""
                texts.append(f"{folding.subjects_text(group)}{place} {participle}")
        self._by_participle.clear()
        self._reported_at = self._clock()
        self._reported_done = done
        return wording.join_limited(texts, _MOST_GROUPS)
