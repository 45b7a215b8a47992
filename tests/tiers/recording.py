"""A plugin of pytest for the tiers: it records results, and picks the parts of the long tests."""

import json
import os
from collections import Counter
from pathlib import Path

import pytest

from tests.tiers import jobs, long, parts


def pytest_configure(config: pytest.Config) -> None:
    # Taken out of the environment, so that neither a worker nor a test's own pytest writes too.
    if record := os.environ.pop(jobs.RECORD, ""):
        config.pluginmanager.register(Recorder(Path(record), os.environ.pop(long.CHOSEN, "")))


class Recorder:
    """Appends one JSON line for each test to `path`.

    `chosen` names the parts (groups of long tests) to run, separated by spaces. `_left` counts the
    tests of each part that have not ended yet.
    """

    def __init__(self, path: Path, chosen: str) -> None:
        self._path, self._chosen = path, chosen.split()
        self._reports: list[pytest.TestReport] = []
        self._left = Counter[str]()
        self._seconds = Counter[str]()
        self._outcomes: dict[str, set[str]] = {}

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, session: pytest.Session, items: list) -> None:
        self._session = session
        if self._chosen:
            selected: list[pytest.Item] = []
            for name in self._chosen:
                selected += [item for item in items if parts.has(name, item.nodeid)]
            items[:] = selected
            self._left = Counter(parts.of(item.nodeid) for item in items)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._reports.append(report)
        if report.when != "teardown":
            return
        phase_reports = [phase for phase in self._reports if phase.nodeid == report.nodeid]
        self._reports = [phase for phase in self._reports if phase.nodeid != report.nodeid]
        worst = min(
            phase_reports, key=lambda phase: ("failed", "skipped", "passed").index(phase.outcome)
        )
        seconds = sum(phase.duration for phase in phase_reports)
        record = {"test": report.nodeid, "outcome": worst.outcome, "reason": _reason(worst)}
        with self._path.open("a") as file:
            print(json.dumps({**record, "job": self._path.stem, "seconds": seconds}), file=file)
        if self._chosen:
            self._count(parts.of(report.nodeid), seconds, worst.outcome)

    def _count(self, part: str, seconds: float, outcome: str) -> None:
        """Count an ended test. After a part's last one, store its result, and stop if it failed."""
        self._left[part] -= 1
        self._seconds[part] += seconds
        outcomes = self._outcomes.setdefault(part, set())
        outcomes.add(outcome)
        if not self._left[part]:
            passed = None if outcomes == {"skipped"} else "failed" not in outcomes
            long.note(part, passed=passed, seconds=self._seconds[part])
            if "failed" in outcomes:
                self._session.shouldfail = f"{part} has failed; the next part gets a new lab"


def _reason(report: pytest.TestReport) -> str:
    if report.skipped and isinstance(report.longrepr, tuple):
        return report.longrepr[2].removeprefix("Skipped: ")
    crash = getattr(report.longrepr, "reprcrash", None)
    return str(crash.message if crash else report.longrepr or "").partition("\n")[0][:200]
