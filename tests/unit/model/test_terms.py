"""The annotations with the admin's terms, and how two writers' descriptions are compared."""

from datetime import datetime

import pytest

from orchestrator.model import terms
from orchestrator.model.descriptions import Applied, undone_fields
from orchestrator.model.formats import hours


@pytest.mark.parametrize(
    ("text", "now", "start"),
    [
        ("22:00-06:00", "2030-01-02T05:59Z", None),
        ("22:00-06:00", "2030-01-02T06:00Z", "2030-01-02T22:00Z"),
        ("Sat,Sun 00:00-24:00", "2030-01-06T23:59Z", None),
        ("Sat,Sun 00:00-24:00", "2030-01-07T00:00Z", "2030-01-12T00:00Z"),
        ("Mon-Fri 22:00-06:00", "2030-01-05T05:00Z", None),  # Friday's night
        ("Mon-Fri 22:00-06:00", "2030-01-05T23:00Z", "2030-01-07T22:00Z"),
        ("friday-monday 02:00-03:00", "2030-01-01T12:00Z", "2030-01-04T02:00Z"),
        ("Sat 02:00-06:00 Europe/Berlin", "2030-01-02T00:00Z", "2030-01-05T01:00Z"),
        ("Sat 02:00-06:00 Europe/Berlin", "2030-03-31T00:00Z", "2030-04-06T00:00Z"),  # summer time
    ],
)
def test_the_next_hours(text, now, start):
    expected = datetime.fromisoformat(start) if start else None
    assert hours.parse(text).next_start(datetime.fromisoformat(now)) == expected


@pytest.mark.parametrize(
    ("name", "value", "problem"),
    [
        (terms.REQUIRE_APPROVAL, "yes", "must be true or false"),
        (terms.APPROVED_PLAN, "true", "must be the id of a plan"),
        (terms.LIMIT, " ", "names nothing"),
        (terms.RESTART_HOURS, "2-6", "must be two times of day"),
        (terms.RESTART_HOURS, "Samstag 02:00-06:00", "has 'Samstag', which is no day"),
        (terms.RESTART_HOURS, "02:00-06:00 Berlin", "has an unknown time zone"),
        ("ceph-orchestrator/require-aproval", "true", "is not known"),
    ],
)
def test_a_mistake_in_an_annotation_is_named(name, value, problem):
    assert [mistake[:2] for mistake in terms.mistakes({name: value})] == [(name, problem)]


OLDER = Applied(fields={"a": "1", "b": "1"}, serial=1, fsid="f")
NEWER = Applied(fields={"a": "2", "b": "1"}, serial=2, fsid="f")


@pytest.mark.parametrize(
    ("writer_fields", "last_read", "current", "undone"),
    [
        pytest.param(OLDER.fields, OLDER, NEWER, ["a"], id="older files"),
        pytest.param({"a": "1", "b": "2"}, OLDER, NEWER, ["a"], id="older files with an edit"),
        pytest.param({"a": "2", "b": "2"}, OLDER, NEWER, [], id="merged files with an edit"),
        pytest.param(OLDER.fields, NEWER, NEWER, [], id="a revert"),
        pytest.param(OLDER.fields, None, NEWER, [], id="a job without state"),
        pytest.param(NEWER.fields, NEWER, OLDER, [], id="mons from a backup"),
        pytest.param(OLDER.fields, OLDER, Applied(serial=2, fsid="f"), ["a", "b"], id="a deletion"),
        pytest.param(OLDER.fields, OLDER, Applied(serial=2, fsid="g"), [], id="another cluster"),
    ],
)
def test_what_a_writer_would_undo(writer_fields, last_read, current, undone):
    assert undone_fields(writer_fields, last_read, current) == undone
