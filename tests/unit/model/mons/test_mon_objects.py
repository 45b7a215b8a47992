"""Test how Rook's objects show whether the mons ever had a quorum."""

import pytest

from orchestrator.model.mons import mon_objects


@pytest.mark.parametrize(
    ("endpoints", "expected"),
    [
        (None, False),
        ({}, False),
        ({"data": None}, False),
        ({"data": {"data": "a=10.9.0.1:3300"}}, False),
        ({"data": {"maxMonId": "-1"}}, False),
        ({"data": {"maxMonId": "0"}}, True),
    ],
)
def test_a_quorum_existed_if_the_highest_mon_id_is_stored(endpoints, expected):
    assert mon_objects.had_quorum(endpoints) is expected
