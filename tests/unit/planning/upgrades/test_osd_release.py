"""Test when the upgrade of all OSDs is complete.

`release_to_require` returns the new value of `require_osd_release`, or "" to leave it as it is.
"""

from dataclasses import replace

import pytest

from orchestrator.model.plan import ConfigStep
from orchestrator.planning.upgrades import osd_release
from tests.fakes import facts
from tests.fakes.plans import plan_for

SQUID = "ceph version 19.2.3 (c92aebb) squid (stable)"
TENTACLE = "ceph version 20.2.4 (0123abcd) tentacle (stable)"
NEWER = "ceph version 20.2.5 (4567abcd) tentacle (stable)"


def ceph_state_with_versions(osds=(TENTACLE,), mons=(TENTACLE,), required="squid", **values):
    """Return Ceph's state with these versions of OSDs and mons, and this required release."""
    versions = {"osd": dict.fromkeys(osds, 1), "mon": dict.fromkeys(mons, 1)}
    return facts.ceph_state(versions=versions, required_osd_release=required, **values)


@pytest.mark.parametrize(
    ("cluster", "expected"),
    [
        (ceph_state_with_versions(), "tentacle"),
        (ceph_state_with_versions(osds=(TENTACLE, NEWER)), "tentacle"),
        (ceph_state_with_versions(osds=(SQUID, TENTACLE)), ""),
        (ceph_state_with_versions(mons=(SQUID, TENTACLE)), ""),
        (ceph_state_with_versions(required="tentacle"), ""),
        (ceph_state_with_versions(required="umbrella"), ""),
        (ceph_state_with_versions(required=""), ""),
        (ceph_state_with_versions(osds=()), ""),
        (ceph_state_with_versions(osds=("ceph version Development (no_version)",)), ""),
        (replace(ceph_state_with_versions(), versions={}), ""),
        (replace(ceph_state_with_versions(), versions={"osd": "odd", "mon": None}), ""),
        (replace(ceph_state_with_versions(), unanswered=("osds",)), ""),
        (None, ""),
    ],
)
def test_the_new_release_is_required_once_all_daemons_run_it(cluster, expected):
    assert osd_release.release_to_require(cluster) == expected


@pytest.mark.parametrize(
    ("up", "in_", "expected"),
    [(False, True, ""), (False, False, "tentacle"), (True, True, "tentacle")],
)
def test_nothing_is_required_while_an_osd_with_data_is_down(up, in_, expected):
    first, *others = facts.ceph_state().osds
    osds = (replace(first, up=up, in_=in_), *others)
    assert (
        osd_release.release_to_require(replace(ceph_state_with_versions(), osds=osds)) == expected
    )


def test_the_change_is_listed_once_and_nothing_follows():
    spec = facts.make_spec(mgr={"count": 2})
    plan = plan_for(
        spec, facts.with_changes(facts.healthy_cluster(), cluster=ceph_state_with_versions())
    )
    (step,) = plan.steps
    assert isinstance(step, ConfigStep)
    assert step.osd_release == "tentacle"
    (change,) = step.changes
    assert f"{change.action} {change.subject}: {change.reason}" == (
        "set oldest release of OSDs: tentacle instead of squid: all OSDs run it, and OSDs of older "
        "releases can no longer start"
    )
    facts_afterwards = facts.with_changes(
        facts.healthy_cluster(), cluster=ceph_state_with_versions(required="tentacle")
    )
    assert plan_for(spec, facts_afterwards).converged
