"""Test the parsing of sizes in the format of cephadm's drive groups."""

import pytest

from orchestrator.model.spec import sizes

GB = 10**9


@pytest.mark.parametrize(
    ("text", "inside", "outside"),
    [
        ("480G", (480103981056, 479_500_000_000), (479_499_999_999, 481 * GB)),
        ("480GB", (480103981056,), (500 * GB,)),
        ("1.92T", (1920383410176,), (1_900 * GB, 1_930 * GB)),
        ("10G:40G", (10 * GB, 40 * GB), (10 * GB - 1, 40 * GB + 1)),
        (":10G", (0, 10 * GB), (10 * GB + 1,)),
        ("40G:", (40 * GB, 10**18), (40 * GB - 1,)),
        ("1.5M:1.5M", (1_500_000,), (1_500_001,)),
        ("0G:1K", (0, 1000), (1001,)),
    ],
)
def test_a_size_or_range_matches_the_right_numbers_of_bytes(text, inside, outside):
    size_range = sizes.parse(text)

    assert all(size_range.holds(size) for size in inside)
    assert not any(size_range.holds(size) for size in outside)


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("10", "is not a size"),
        ("10g", "is not a size"),
        ("10Gib", "is not a size"),
        ("-1G", "is not a size"),
        ("1G:2G:3G", "is not a size"),
        ("ten", "is not a size"),
        ("", "is not a size"),
        (":", "has neither a lowest nor a highest size"),
        ("40G:10G", "has a lowest size above the highest"),
    ],
)
def test_an_invalid_size_has_a_reason(text, reason):
    with pytest.raises(sizes.SizeError, match=reason):
        sizes.parse(text)
