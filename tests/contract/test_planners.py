"""Planners propose: none changes the facts or rewrites the plan."""

from tests.contract.test_axes import files_matching

# The folders and files that hold planners.
ROOMS = ("planning/", "kinds/", "addons/", "reconcile/planner.py", "reconcile/views.py")


def planners_with(pattern):
    """Return the planners' source files that match the regular expression."""
    return {name for name in files_matching(pattern) if name.startswith(ROOMS)}


def test_no_planner_changes_the_facts():
    assert planners_with(r"replace\(\s*(self\.)?facts\b|\.merged\(") == set()


def test_only_the_passes_turn_a_plan_into_another():
    assert planners_with(r"def \w+\(\s*plan: Plan\b[^)]*\) -> Plan:") == {
        "planning/joined_steps.py",
        "planning/moves/consequences.py",
        "planning/moves/throttle.py",
        "planning/skipped_steps.py",
        "planning/gate.py",
        "planning/waiting_edits.py",  # a part of the gate
        "reconcile/planner.py",
        "planning/locks.py",  # a round applies it, as a preview shows the plan despite a lock
    }
