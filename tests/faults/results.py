"""Stores the result of each fault test, for the table in docs/speed.md."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field
from pathlib import Path

from tests.applications.witness import Witness
from tests.e2e.site import ROOT, Site

FOLDER = ROOT / ".cache" / "reliability"


@dataclass(slots=True, kw_only=True)
class Result:
    """The result of one fault test.

    `told` is what the orchestrator reported during the fault. `kills` lists the kill
    points.

    `acknowledged` counts the test client's confirmed writes, and `lost` those that it did not find
    again. `longest_pause` is its longest wait, in seconds.
    """

    passed: bool = False
    told: list[str] = field(default_factory=list)
    kills: list[str] = field(default_factory=list)
    acknowledged: int = 0
    lost: int = 0
    longest_pause: float = 0.0
    health: str = ""

    def measure(self, site: Site, witness: Witness) -> None:
        """Store the counters of the finished test client, and Ceph's current health."""
        self.acknowledged, self.lost = witness.acknowledged, len(witness.lost)
        self.longest_pause = witness.longest_pause
        health = site.ceph("health")
        checks = sorted(code for code, check in health["checks"].items() if not check.get("muted"))
        self.health = " ".join((health["status"], *checks))


@contextmanager
def recording(case: str, folder: Path = FOLDER) -> Iterator[Result]:
    """Store the result that the block fills in. If the block raises, the case has failed."""
    result = Result()
    try:
        yield result
        result.passed = True
    finally:
        folder.mkdir(parents=True, exist_ok=True)
        (folder / f"{case}.json").write_text(json.dumps(asdict(result), indent=2))


def load_results(folder: Path = FOLDER) -> dict[str, Result]:
    """Return the stored results by the name of their case."""
    return {path.stem: Result(**json.loads(path.read_text())) for path in folder.glob("*.json")}
