"""Test the conversion of a bucket's lifecycle rules from JSON to the XML that RGW takes."""

import pytest

from orchestrator.kinds.buckets import lifecycle

TAG = {"Key": "a", "Value": "b"}


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"Filter": "logs/"}, "Filter must be an object"),
        ({"Filter": TAG}, "Filter has no field 'Key'"),
        ({"Filter": {"And": "logs/"}}, "And must be an object"),
        ({"Filter": {"Prefix": {"Value": "logs/"}}}, "Prefix must be a single value"),
        ({"Filter": {"Prefix": "logs/", "And": {"Tags": [TAG]}}}, "all conditions inside And"),
        ({"Filter": {}, "Prefix": "logs/"}, "Prefix inside Filter"),
        ({"Tag": TAG}, "Rule has no field 'Tag'"),
        ({"Expiration": {"Days": 1, "Prefix": "logs/"}}, "Expiration has no field 'Prefix'"),
    ],
)
def test_a_condition_that_a_gateway_would_skip_is_refused(fields, expected):
    """RGW would ignore a misplaced condition, so the rule would apply to more objects."""
    rule = {"Status": "Enabled", "Expiration": {"Days": 1}, **fields}
    with pytest.raises(ValueError, match=expected):
        lifecycle.as_xml({"Rules": [rule]})


def test_a_rule_may_have_an_empty_filter_and_transitions():
    rule = {"Filter": {}, "Prefix": None, "Transitions": [{"Days": 3, "StorageClass": "COLD"}]}
    assert lifecycle.as_xml({"Rules": [rule]}) == (
        "<LifecycleConfiguration><Rule><Filter /><Transition><Days>3</Days>"
        "<StorageClass>COLD</StorageClass></Transition></Rule></LifecycleConfiguration>"
    )
