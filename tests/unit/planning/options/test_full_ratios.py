"""The OSD full ratios are set as the manifest says, in the order that Ceph requires.

`NOW` has the ratios that Ceph reports. A plan is `converged` if nothing is left to do.
"""

import pytest

from orchestrator.model.facts import OsdUsage
from orchestrator.model.plan import ConfigStep, CreationStep, MonStep
from orchestrator.planning.config import config
from orchestrator.planning.options import full_ratios
from tests.fakes import facts
from tests.fakes.plans import plan_for

NOW = {"nearfull": 0.85, "backfillfull": 0.9, "full": 0.95}


def spec_with_ratios(**ratios):
    """Return a spec with these ratios in its storage section."""
    return facts.make_spec(mgr={"count": 2}, storage={"useAllNodes": True, **ratios})


def ratios_to_set(now=NOW, **ratios):
    """Return the ratios to set if Ceph has `now` and the manifest has `ratios`."""
    return full_ratios.ratios_to_set(spec_with_ratios(**ratios), facts.ceph_state(full_ratios=now))


@pytest.mark.parametrize(
    ("ratios", "expected"),
    [
        ({}, {}),
        ({"fullRatio": 0.95, "nearFullRatio": 0.85}, {}),
        ({"nearFullRatio": 0.7}, {"nearfull": 0.7}),
        (
            {"nearFullRatio": 0.7, "backfillFullRatio": 0.8, "fullRatio": 0.96},
            {"nearfull": 0.7, "backfillfull": 0.8, "full": 0.96},
        ),
    ],
)
def test_a_different_ratio_is_set(ratios, expected):
    assert ratios_to_set(**ratios) == expected


def test_nothing_is_set_while_ceph_does_not_tell_the_ratios():
    assert ratios_to_set(now={}, nearFullRatio=0.7) == {}


def test_all_ratios_are_set_in_one_step_and_nothing_follows():
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(full_ratios=NOW)
    )
    plan = plan_for(spec_with_ratios(nearFullRatio=0.7), cluster_facts)
    (step,) = plan.steps
    assert isinstance(step, ConfigStep)
    assert dict(step.full_ratios) == {"nearfull": 0.7}
    assert [f"{change.action} {change.subject}: {change.reason}" for change in step.changes] == [
        "set nearfull ratio of OSDs: 0.7 instead of 0.85"
    ]
    applied = facts.with_changes(
        cluster_facts, cluster=facts.ceph_state(full_ratios={**NOW, "nearfull": 0.7})
    )
    assert plan_for(spec_with_ratios(nearFullRatio=0.7), applied).converged


def test_a_new_cluster_starts_with_the_ratios():
    step = plan_for(
        spec_with_ratios(fullRatio=0.97), facts.empty_hosts("store-a", "store-b", "store-c")
    ).first
    assert isinstance(step, CreationStep)
    mons = step.parts[0]
    assert isinstance(mons, MonStep)
    assert dict(mons.full_ratios) == {"full": 0.97}
    assert "0.97, new cluster" in [change.reason for change in step.changes]


def test_a_ratio_above_the_next_one_is_refused_and_nothing_is_set():
    view = facts.ceph_state(full_ratios=NOW)
    asked = {"fullRatio": 0.8, "nearFullRatio": 0.7}
    assert ratios_to_set(**asked) == {}
    (reason,) = full_ratios.blocking_reasons(spec_with_ratios(**asked), view)
    assert reason.code == "RatiosOutOfOrder"
    assert reason.message == (
        "the backfillfull ratio would be 0.9 and the full ratio 0.8, which Ceph calls an error; "
        "give both in spec.storage"
    )
    context = facts.planner_context(
        facts.with_changes(facts.healthy_cluster(), cluster=view), storage=asked
    )
    assert [reason.code for reason in config.blocking_reasons(context)] == ["RatiosOutOfOrder"]


def test_a_wrong_order_that_others_have_set_is_not_repaired():
    odd = {"nearfull": 0.99, "backfillfull": 0.9, "full": 0.95}
    assert (
        list(full_ratios.blocking_reasons(spec_with_ratios(), facts.ceph_state(full_ratios=odd)))
        == []
    )
    assert (
        list(
            full_ratios.blocking_reasons(
                spec_with_ratios(fullRatio=0.96), facts.ceph_state(full_ratios=odd)
            )
        )
        == []
    )
    assert ratios_to_set(now=odd, fullRatio=0.96) == {"full": 0.96}


@pytest.mark.parametrize(
    "use",
    [
        {"df": {"total_used_raw_ratio": 0.6}},
        {"osd_usage": {0: OsdUsage(size=10, used=1), 1: OsdUsage(size=10, used=6)}},
    ],
)
def test_a_full_ratio_below_the_present_use_is_not_set(use):
    low = spec_with_ratios(nearFullRatio=0.3, backfillFullRatio=0.4, fullRatio=0.5)
    cluster = facts.ceph_state(full_ratios=NOW, **use)

    assert full_ratios.ratios_to_set(low, cluster) == {}
    (reason,) = full_ratios.blocking_reasons(low, cluster)
    assert "0.5 would stop all writes, because an OSD is 60.0% full" in reason.message
    assert full_ratios.ratios_to_set(spec_with_ratios(fullRatio=0.92), cluster) == {"full": 0.92}
