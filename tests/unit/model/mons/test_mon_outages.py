"""Test how the time that a mon is out of quorum is measured.

The tests run with and without a stored earlier measurement.

The cluster has the mons a, b and c. The "note" is the measurement that is stored in the status.
"""

from datetime import UTC, datetime, timedelta

import pytest

from orchestrator.model.mons import mon_outages
from tests.fakes import facts

NOW = datetime(2030, 1, 2, 12, 0, 0, tzinfo=UTC)


def seconds_ago(seconds):
    return NOW - timedelta(seconds=seconds)


def timestamp_ago(seconds):
    """Return the timestamp of `seconds` before `NOW`, as the status writes it."""
    return seconds_ago(seconds).strftime("%Y-%m-%dT%H:%M:%SZ")


def outage_note(since, looked, name="c"):
    """Return a note: the mon left the quorum `since` seconds ago, last checked `looked` ago."""
    return {
        "outOfQuorum": [{"name": name, "since": timestamp_ago(since)}],
        "lastChecked": timestamp_ago(looked),
    }


def outage_seconds(age, notes=None, quorum=("a", "b")):
    """Return the seconds that each absent mon is out, if the quorum is `age` seconds old."""
    status = {} if age is None else {"quorum_age": age}
    view = facts.ceph_state(quorum_names=quorum, status=status)
    outages = mon_outages.measure_outages(view, notes or {}, NOW)
    return {name: outage.seconds for name, outage in outages.items()}


@pytest.mark.parametrize(
    ("age", "notes", "expected"),
    [
        # A workstation that never saw this cluster uses only the age of the quorum.
        (7200, {}, 7200),
        (None, {}, 0),
        ("odd", {}, 0),
        (True, {}, 0),
        (-5, {}, 0),
        (1e300, {}, 0),
        (float("inf"), {}, 0),
        (float("nan"), {}, 0),
        # The outage was stored earlier, and the quorum has not changed since then.
        (7200, outage_note(9000, 3600), 9000),
        # The quorum changed between two checks that were hours apart. Mon c may have been back in
        # that time.
        (1800, outage_note(9000, 3600), 1800),
        # The quorum changed between two checks that were seconds apart, as it does in the
        # orchestrator's own failover.
        (5, outage_note(9000, 30), 9000),
        # An outage was stored for mon b, but not for mon c.
        (5, outage_note(9000, 30, name="b"), 5),
        (40, outage_note(20, 30), 40),
    ],
)
def test_the_longer_of_cephs_answer_and_the_note_counts(age, notes, expected):
    assert outage_seconds(age, notes) == {"c": expected}


def test_a_mon_that_came_back_is_removed_from_the_note():
    assert outage_seconds(5, outage_note(9000, 30), quorum=("a", "b", "c")) == {}


@pytest.mark.parametrize(
    "odd",
    [
        {"outOfQuorum": "c", "lastChecked": timestamp_ago(5)},
        {"outOfQuorum": ["c", {"name": "c"}], "lastChecked": timestamp_ago(5)},
        {"outOfQuorum": [{"name": "c", "since": "yesterday"}], "lastChecked": timestamp_ago(5)},
        {"outOfQuorum": [{"name": "c", "since": timestamp_ago(9000)}], "lastChecked": None},
    ],
)
def test_an_unreadable_note_is_ignored(odd):
    assert outage_seconds(7, odd) == {"c": 7}


def test_without_a_quorum_nothing_is_measured():
    assert mon_outages.measure_outages(None, outage_note(9000, 5), NOW) == {}


def test_a_note_can_be_read_back():
    outages = mon_outages.measure_outages(
        facts.ceph_state(quorum_names=("a",), status={"quorum_age": 90}), {}, NOW
    )

    note = mon_outages.build_mon_status(outages, NOW)

    assert [entry["name"] for entry in note["outOfQuorum"]] == ["b", "c"]
    later = facts.ceph_state(quorum_names=("a",), status={"quorum_age": 5})
    again = mon_outages.measure_outages(later, note, NOW + timedelta(seconds=10))
    assert {name: outage.seconds for name, outage in again.items()} == {"b": 100.0, "c": 100.0}
    assert mon_outages.build_mon_status({}, NOW) == {}
