"""Equal quantities must compare as equal, even if they are written in different forms."""

from decimal import Decimal

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    quantities,
)


@pytest.mark.parametrize(
    ("text", "number", "short"),
    [
        ("4Gi", 4294967296, "4Gi"),
        ("4096Mi", 4294967296, "4Gi"),
        (4294967296, 4294967296, "4Gi"),
        ("4G", 4000000000, "4G"),
        ("4e9", 4000000000, "4G"),
        ("1500Mi", 1572864000, "1500Mi"),
        ("1000m", 1, "1"),
        ("0.5", Decimal("0.5"), "500m"),
        (2, 2, "2"),
        ("0", 0, "0"),
    ],
)
def test_a_quantity_is_a_number_and_has_one_short_text(text, number, short):
    assert quantities.quantity(text) == number
    assert quantities.shortest_form(text) == short


@pytest.mark.parametrize("text", ["ceph:20", "", "4Zi", "1.2.3", "12e345"])
def test_other_texts_are_no_quantities(text):
    assert quantities.quantity(text) is None
    assert quantities.shortest_form(text) == text


def test_only_limits_and_requests_are_shortened():
    given = {"args": ["1000m"], "resources": {"limits": {"cpu": "1000m"}, "claims": []}}

    assert quantities.normalize_resources(given) == {
        "args": ["1000m"],
        "resources": {"limits": {"cpu": "1"}, "claims": []},
    }
