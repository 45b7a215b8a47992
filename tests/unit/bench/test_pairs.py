"""One slow turn must not change a ratio."""

from bench import pairs


def test_both_sides_take_turns_and_the_medians_count():
    clock = iter([1, 3, 2, 90, 50, 2, 2, 3, 2, 4]).__next__

    assert pairs.figures(client=pairs.in_turns(clock, clock)) == {
        "client_ratio": 1.5,
        "client_seconds": 3,
        "client_floor_seconds": 2,
    }


def test_each_number_of_several_rounds_has_its_median():
    assert pairs.medians([{"a": 1, "b": 9}, {"a": 7, "b": 4}, {"a": 2, "b": 3}]) == {"a": 2, "b": 4}
