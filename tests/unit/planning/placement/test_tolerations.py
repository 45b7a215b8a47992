"""Test which taints a toleration matches, compared with the table in Kubernetes' own tests."""

import pytest

from orchestrator.model.facts import Taint
from orchestrator.model.spec.kube import Toleration
from orchestrator.planning.placement import tolerations

TAINT = Taint(key="foo", value="bar", effect="NoSchedule")


@pytest.mark.parametrize(
    ("toleration", "expected"),
    [
        ({"key": "foo", "operator": "Exists", "effect": "NoSchedule"}, True),
        ({"key": "foo", "operator": "Exists"}, True),
        ({"operator": "Exists"}, True),
        ({"operator": "Exists", "effect": "NoSchedule"}, True),
        ({"operator": "Exists", "effect": "NoExecute"}, False),
        ({"key": "foo", "operator": "Equal", "value": "bar", "effect": "NoSchedule"}, True),
        ({"key": "foo", "value": "bar"}, True),
        ({"key": "foo", "operator": "Equal", "value": "baz"}, False),
        ({"key": "foo"}, False),
        ({"key": "foo", "operator": "Exists", "effect": "NoExecute"}, False),
        ({"key": "fo", "operator": "Exists"}, False),
        ({"key": "foo", "operator": "In", "value": "bar"}, False),
    ],
)
def test_a_toleration_matches_these_taints(toleration, expected):
    assert tolerations.tolerates(Toleration.model_validate(toleration), TAINT) is expected


def test_prefer_no_schedule_is_counted_and_never_refuses():
    given = [Taint(key="a", effect="PreferNoSchedule"), Taint(key="b", effect="PreferNoSchedule")]
    toleration = Toleration.model_validate({"key": "a", "operator": "Exists"})

    assert tolerations.blocking_taints(given, ()) == ()
    assert (
        tolerations.count_soft_taints(given, ()),
        tolerations.count_soft_taints(given, (toleration,)),
    ) == (2, 1)
    assert tolerations.count_soft_taints([TAINT], ()) == 0
