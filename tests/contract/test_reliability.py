"""The results table of the fault tests also shows the cases that failed or did not run.

`table.TABLE` is a regular expression that finds the table in the manual's page `table.PAGE`.
"""

import re
from pathlib import Path

import pytest

from tests.faults import results, table


def test_only_a_case_that_ends_without_an_error_has_passed(tmp_path: Path) -> None:
    with results.recording("killed-create", tmp_path) as result:
        result.kills, result.acknowledged = ["one", "two"], 7
    with pytest.raises(TimeoutError), results.recording("partition", tmp_path):
        raise TimeoutError

    text = table.render_table(results.load_results(tmp_path))

    assert "in a creation | passed, 2 kills | 7 | 0 |" in text
    assert "| a partition | **failed** |" in text
    assert "| a slow link | not run |" in text
    assert table.TABLE.fullmatch(text)


def test_the_page_has_a_row_for_each_case() -> None:
    (shown,) = table.TABLE.findall(table.PAGE.read_text())

    assert [title for title in table.CASES.values() if f"| {title} |" not in shown] == []


def test_the_page_shows_at_least_fifty_kill_points() -> None:
    kills = re.findall(r"\| passed, (\d+) kills \|", table.PAGE.read_text())

    assert sum(map(int, kills)) >= 50
