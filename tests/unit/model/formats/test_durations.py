from decimal import Decimal

import pytest

from orchestrator.model.formats import durations


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("", "0"),
        ("0", "0"),
        ("45s", "45"),
        ("1h30m", "5400"),
        ("1.5m", "90"),
        (".5s", "0.5"),
        ("500ms", "0.5"),
        ("2us", "0.000002"),
        ("-10s", "-10"),
        ("+5m", "300"),
        ("-5m", "-300"),
        ("0s", "0"),
        ("600s", "600"),
        ("10m", "600"),
        ("1.5s", "1.5"),
        (".5m", "30"),
        ("250ms", "0.25"),
    ],
)
def test_durations_in_the_format_of_go(text, expected):
    assert durations.seconds(text) == Decimal(expected)
    assert durations.is_valid(text) == bool(text)


@pytest.mark.parametrize("text", ["abc", "10", "5 m", "10m0", "\N{ARABIC-INDIC DIGIT FIVE}m"])
def test_other_texts_are_not_valid(text):
    assert not durations.is_valid(text)


@pytest.mark.parametrize(
    ("text", "expected"), [("0", True), ("10m", True), ("-5m", False), ("", False), ("10", False)]
)
def test_a_timeout_is_a_duration_that_is_not_negative(text, expected):
    assert durations.is_timeout(text) is expected
