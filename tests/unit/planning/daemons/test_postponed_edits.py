"""A suspended mon, mgr or OSD that lacks an edit keeps the cluster from being up to date."""

import pytest

from orchestrator.model.facts import DaemonType
from tests.fakes import facts
from tests.fakes.plans import plan_for


@pytest.mark.parametrize("kind", [DaemonType.MON, DaemonType.MGR, DaemonType.OSD])
@pytest.mark.parametrize("is_edited", [False, True])
def test_a_labelled_daemon_is_reported_only_if_it_lacks_an_edit(kind, is_edited):
    spec, seen = facts.spec(mgr={"count": 2}), facts.healthy()
    record = {"record": "earlier"} if is_edited else {}
    seen = facts.with_daemon(seen, "store-a", kind, left_alone=True, **record)

    plan = plan_for(spec, seen)

    messages = [reason.message for reason in plan.blocked]
    assert (plan.converged, len(messages)) == (not is_edited, int(is_edited)), messages
    assert all(f"of {kind}." in text and "do-not-reconcile" in text for text in messages)
