"""Writes the stored results into docs/speed.md: `python -m tests.faults.table`.

The column "a run names" has the reason codes and health checks that the orchestrator reported
during the fault. A kill point is a moment at which a test killed the orchestrator.
"""

import re
from collections.abc import Mapping

from tests.e2e.site import ROOT
from tests.faults.results import Result, load_results

PAGE = ROOT / "docs" / "speed.md"
TABLE = re.compile(r"^\| fault \| result \|.*?kill points in all\.\n", re.MULTILINE | re.DOTALL)
COLUMNS = ("fault", "result", "writes", "lost", "longest pause", "a run names", "health at the end")

CASES = {
    "killed-mon": "`kill -9` of the leading mon",
    "killed-mgr": "`kill -9` of the only mgr",
    "killed-osd": "`kill -9` of an OSD",
    "killed-mds": "`kill -9` of the active MDS",
    "killed-rgw": "`kill -9` of the only RGW",
    "power-cut": "a host off and back",
    "lost-mon": "a host off until its mon is replaced",
    "partition": "a partition",
    "full-disk": "a full disk under a mon",
    "slow-link": "a slow link",
    "clock-ahead": "clocks apart",
    "killed-create": "orchestrator killed in a creation",
    "killed-upgrade": "orchestrator killed in an upgrade",
    "killed-replace": "orchestrator killed in `osd replace`",
    "killed-drain": "orchestrator killed in `host drain`",
}


def render_table(results: Mapping[str, Result]) -> str:
    """Return the results table. Every case has a row, even if it failed or did not run."""
    rows = [COLUMNS, ("---",) * len(COLUMNS)]
    rows += [(title, *_cells(results.get(name))) for name, title in CASES.items()]
    lines = "".join(f"| {' | '.join(row)} |\n" for row in rows)
    kills = sum(len(result.kills) for result in results.values() if result.passed)
    return f"{lines}\nThe cases that passed had {kills} kill points in all.\n"


def _cells(result: Result | None) -> tuple[str, ...]:
    """Return the cells of one row after its title. None means that the case did not run."""
    if result is None or not result.passed:
        return ("**failed**" if result else "not run", "", "", "", "", "")
    return (
        f"passed, {len(result.kills)} kills" if result.kills else "passed",
        str(result.acknowledged),
        str(result.lost),
        f"{result.longest_pause:.1f} s",
        ", ".join(f"`{code}`" for code in result.told),
        result.health,
    )


if __name__ == "__main__":
    before, after = TABLE.split(PAGE.read_text())
    PAGE.write_text(before + render_table(load_results()) + after)
