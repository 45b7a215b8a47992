"""No kind escapes the test of the five laws.

The laws are in tests/laws. A row has the cases of one kind: valid `edits`, refused `mistakes`,
changes made `by_hand` in Ceph, `daemons` to restart, and edits that are `held_back` because their
daemons are suspended. `lacks` says why a row has no cases of a sort. A `short` case is not marked
`long`. A mistake with `stops` can only be noticed by stopping the only daemon.
"""

import pytest

from orchestrator.kinds.table import KINDS
from orchestrator.model.daemons import overview
from tests.laws.rows import ROWS


@pytest.mark.parametrize("kind", [kind.name for kind in KINDS])
def test_each_kind_has_cases_for_each_law_or_says_why_not(kind):
    rows = [row for row in ROWS if row.kind == kind]
    assert rows, f"add a row for {kind} to tests/laws/rows"
    for cases in ("edits", "mistakes", "by_hand", "daemons"):
        assert any(getattr(row, cases) or row.lacks.get(cases) for row in rows), cases
    assert any(row.edits or row.mistakes or row.by_hand for row in rows)


@pytest.mark.parametrize("kind", ["CephCluster", *(kind for kind, _ in overview.SETS.values())])
def test_each_kind_with_daemons_has_an_edit_that_is_held_back(kind):
    assert any(row.held_back for row in ROWS if row.kind == kind)


def test_each_law_has_a_short_case():
    assert any(case.short for row in ROWS for case in row.by_hand.values())
    assert any(case.short and not case.stops for row in ROWS for case in row.mistakes.values())
    assert any(row.short and row.daemons for row in ROWS)
