"""Test the size limits of fields.

`limits.cut(object, most_values)` returns the object without its oversized fields, and an error for
each of them.
"""

import pytest

from orchestrator.model.manifest import SpecError, parse_object
from orchestrator.model.manifest.checks import limits
from tests.fakes import manifests


@pytest.mark.parametrize(
    ("largest", "beyond", "message"),
    [
        ("x" * 16_384, "x" * 16_385, "has 16,385 characters"),
        ({"x" * 16_384: 1}, {"x" * 16_385: 1}, "has a key of 16,385 characters"),
        (
            {"bucketPolicy": "x" * 262_144},
            {"bucketPolicy": "x" * 262_145},
            "has 262,145 characters",
        ),
        (((1,) * 9,), ((1,) * 10,), "has more than 10 values"),
    ],
    ids=["text", "key", "document", "values"],
)
def test_only_the_field_beyond_its_limit_is_cut(largest, beyond, message):
    kept, (error,) = limits.cut({"spec": {"fits": largest, "beyond": beyond}}, 10)
    assert kept == {"spec": {"fits": largest}}
    assert (error.path[:2], error.message) == (("spec", "beyond"), message)


def test_a_cluster_is_refused_with_field_and_limit():
    raw = manifests.cluster_document({"storage": {"deviceFilter": "a" * 20_000}})
    with pytest.raises(SpecError, match=r"deviceFilter.* 20,000 characters.*at most 16,384"):
        parse_object(raw, source="here")
