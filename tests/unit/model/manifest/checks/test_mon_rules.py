"""Test the validation of the mon count, mon timeouts and address ranges.

`UP_TO_SPEC` has the first four lines of a CephCluster, up to `spec:`.
"""

import pytest

from tests.fakes.manifests import UP_TO_SPEC, error_messages, parse_text, warning_messages

STORAGE_LINE = "  storage: {useAllNodes: true}\n"


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("  mon: {count: 0}\n", 3),
        ("  mon: {count: null}\n", 3),
        ("  mon: null\n", 3),
        ("  mon: {}\n", 3),
        ("", 3),
        ("  mon: {count: 1}\n", 1),
        ("  mon: {count: 5}\n", 5),
        ("  mon: {count: 9}\n", 9),
    ],
)
def test_without_a_count_there_are_three_mons_and_odd_counts_are_accepted(text, count):
    parsed = parse_text(UP_TO_SPEC + text + STORAGE_LINE)

    assert parsed.cluster.spec.mon.count == count
    assert parsed.warnings == ()


@pytest.mark.parametrize("count", [2, 4, 8])
def test_an_even_count_is_accepted_with_a_warning(count):
    text = f"{UP_TO_SPEC}  mon: {{count: {count}}}\n{STORAGE_LINE}"

    assert parse_text(text).cluster.spec.mon.count == count
    assert any(f"spec.mon.count: {count}: is even" in warning for warning in warning_messages(text))


@pytest.mark.parametrize("value", ["abc", "10", "-5m"])
@pytest.mark.parametrize("name", ["mon", "osd", "status"])
def test_an_invalid_timeout_is_replaced_by_the_default_with_a_warning(name, value):
    text = f'{UP_TO_SPEC}  healthCheck: {{daemonHealth: {{{name}: {{timeout: "{value}"}}}}}}\n'
    text += STORAGE_LINE

    duration_warnings = [
        warning for warning in warning_messages(text) if "is no duration" in warning
    ]

    assert len(duration_warnings) == 1
    assert f'spec.healthCheck.daemonHealth.{name}.timeout: "{value}"' in duration_warnings[0]


@pytest.mark.parametrize("value", ["0", "0s", "10m", "1h30m", ""])
def test_a_valid_timeout_is_accepted_without_a_warning(value):
    text = f'{UP_TO_SPEC}  healthCheck: {{daemonHealth: {{mon: {{timeout: "{value}"}}}}}}\n'
    text += STORAGE_LINE

    assert warning_messages(text) == []


@pytest.mark.parametrize(
    ("network", "problem"),
    [
        (
            "ipFamily: IPv6, addressRanges: {public: [192.0.2.0/24]}",
            "addressRanges.public: has no range of IPv6",
        ),
        (
            "ipFamily: IPv4, addressRanges: {cluster: ['fd00::/64']}",
            "addressRanges.cluster: has no range of IPv4",
        ),
        (
            "dualStack: true, addressRanges: {public: [192.0.2.0/24]}",
            "addressRanges.public: has no range of IPv6",
        ),
    ],
)
def test_ranges_without_the_wanted_family_are_refused(network, problem):
    (refusal,) = error_messages(f"{UP_TO_SPEC}  network: {{{network}}}\n{STORAGE_LINE}")

    assert problem in refusal


@pytest.mark.parametrize(
    "network",
    [
        "addressRanges: {public: [192.0.2.0/24], cluster: ['fd00::/64']}",
        "ipFamily: IPv6, addressRanges: {public: ['fd00::/64']}",
        "ipFamily: IPv6, addressRanges: {public: ['fd00::/64', 192.0.2.0/24]}",
        "dualStack: true, addressRanges: {public: ['fd00::/64', 192.0.2.0/24]}",
        "dualStack: true",
    ],
)
def test_matching_ranges_are_accepted(network):
    assert parse_text(f"{UP_TO_SPEC}  network: {{{network}}}\n{STORAGE_LINE}").warnings == ()
