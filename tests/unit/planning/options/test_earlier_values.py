"""A setting that leaves the manifest goes back if we have set it. The modules write the records.

`record_before_change(record, current, wanted)` returns the record that an Ansible module stores
before it changes settings: their values from before, and the values that we set.
`RAISED_RATIO_RECORD` records that we raised the full ratio from 0.95 to 0.98. To "release" a
setting is to stop managing it.
"""

from dataclasses import replace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.earlier_values import (
    record_before_change,
)

from orchestrator.model.facts import OsdUsage
from tests.fakes import facts
from tests.fakes.plans import plan_for

DEFAULT_RATIOS = {"nearfull": 0.85, "backfillfull": 0.9, "full": 0.95}
RAISED_RATIO_RECORD = record_before_change({}, DEFAULT_RATIOS, {"full": 0.98})
RESTORE_LINE = "set full ratio of OSDs: 0.95 instead of 0.98: the manifest no longer sets it"
RELEASE_REASON = "the manifest no longer sets it, and it stays as it is"


def plan_without_setting(scope, record, **ceph_fields):
    """Return the plan for a manifest without the setting, if the mons store this `record`."""
    cluster = facts.ceph_state(intents={f"earlier/{scope}": record}, **ceph_fields)
    spec = facts.make_spec(mgr={"count": 2}, storage={"useAllNodes": True})
    return plan_for(spec, facts.with_changes(facts.healthy_cluster(), cluster=cluster))


def change_lines(plan):
    """Return the planned changes as texts."""
    return [f"{change.action} {change.subject}: {change.reason}" for change in plan.changes]


@pytest.mark.parametrize(
    ("record", "current", "expected"),
    [
        pytest.param(RAISED_RATIO_RECORD, 0.98, [RESTORE_LINE], id="ours"),
        pytest.param(
            record_before_change(RAISED_RATIO_RECORD, {"full": 0.98}, {"full": 0.99}),
            0.98,
            [RESTORE_LINE],
            id="failed edit",
        ),
        pytest.param(
            RAISED_RATIO_RECORD,
            0.97,
            [f"release full ratio of OSDs: {RELEASE_REASON}"],
            id="changed by hand",
        ),
        pytest.param(
            record_before_change({}, {"full": 0.98}, {"full": 0.98}), 0.98, [], id="adopted"
        ),
    ],
)
def test_a_dropped_ratio(record, current, expected):
    plan = plan_without_setting(
        "full-ratios", record, full_ratios=DEFAULT_RATIOS | {"full": current}
    )
    assert change_lines(plan) == expected
    assert [step.released_ratios for step in plan.steps] == [("full",)] * len(expected)


def test_the_full_ratio_does_not_go_back_while_that_would_stop_all_writes():
    usage = {0: OsdUsage(size=100, used=96)}
    plan = plan_without_setting(
        "full-ratios",
        RAISED_RATIO_RECORD,
        full_ratios=DEFAULT_RATIOS | {"full": 0.98},
        osd_usage=usage,
    )
    assert (change_lines(plan), [reason.code for reason in plan.blocked]) == (
        [],
        ["FullRatioTooLow"],
    )


@pytest.mark.parametrize(
    ("name", "set_by_us", "current", "action"),
    [
        ("alerts", 1, 1, "disable"),
        ("iostat", 0, 0, "enable"),
        ("alerts", 1, 0, "release"),
        ("snap_schedule", 1, 1, "release"),
    ],
)
def test_a_dropped_mgr_module(name, set_by_us, current, action):
    """The module's state is 1 if it is on, and 0 if it is off."""
    default_modules = facts.ceph_state().mgr_modules
    enabled = ("prometheus", name) if current else ("prometheus",)
    modules = replace(default_modules, enabled=enabled, available=("prometheus", name))
    plan = plan_without_setting(
        "mgr-modules",
        record_before_change({}, {name: 1 - set_by_us}, {name: set_by_us}),
        mgr_modules=modules,
    )
    assert [line.partition(":")[0] for line in change_lines(plan)] == [
        f"{action} mgr module {name}"
    ]
    assert plan.first.modules[0].released
