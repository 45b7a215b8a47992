"""Test how lists and numbers are formatted in messages."""

import pytest

from orchestrator.shared import wording


@pytest.mark.parametrize(
    ("names", "expected"),
    [((), ""), (("a", "b"), "a, b"), (("a", "b", "c", "d"), "a, b and 2 more")],
)
def test_names_beyond_the_limit_are_only_counted(names, expected):
    assert wording.join_limited(names, 2) == expected


@pytest.mark.parametrize(("number", "expected"), [(0, "0 runs"), (1, "1 run"), (2, "2 runs")])
def test_one_has_no_plural(number, expected):
    assert wording.pluralize(number, "run") == expected


def test_a_noun_may_have_another_plural():
    assert wording.pluralize(1, "copy", "copies") == "1 copy"
    assert wording.pluralize(2, "copy", "copies") == "2 copies"


@pytest.mark.parametrize(
    ("number", "text"),
    [
        (0, "0 B"),
        (1023, "1023 B"),
        (1024, "1.0 KiB"),
        (4 * 1024**4, "4.0 TiB"),
        (2e18, "1776.4 PiB"),
    ],
)
def test_sizes_are_short(number, text):
    assert wording.format_bytes(number) == text
