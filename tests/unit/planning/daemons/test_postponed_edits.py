"""A suspended mon, mgr or OSD that lacks an edit keeps the cluster from being up to date.

`left_alone` means that the daemon has the label `do-not-reconcile`. Its `record` is the hash of its
configuration, so another value means that an edit of the manifest has not reached it.
"""

import pytest

from orchestrator.model.facts import DaemonType
from tests.fakes import facts
from tests.fakes.plans import plan_for


@pytest.mark.parametrize("kind", [DaemonType.MON, DaemonType.MGR, DaemonType.OSD])
@pytest.mark.parametrize("is_edited", [False, True])
def test_a_labelled_daemon_is_reported_only_if_it_lacks_an_edit(kind, is_edited):
    spec, cluster_facts = facts.make_spec(mgr={"count": 2}), facts.healthy_cluster()
    record = {"record": "earlier"} if is_edited else {}
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-a", kind, left_alone=True, **record
    )

    plan = plan_for(spec, cluster_facts)

    messages = [reason.message for reason in plan.blocked]
    assert (plan.converged, len(messages)) == (not is_edited, int(is_edited)), messages
    assert all(f"of {kind}." in text and "do-not-reconcile" in text for text in messages)
