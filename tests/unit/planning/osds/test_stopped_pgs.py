"""The plan names PGs that have stopped, because steps on their pools wait or fail."""

from dataclasses import replace

import pytest

from tests.fakes import facts
from tests.fakes.plans import plan_for


@pytest.mark.parametrize(
    ("state", "is_osd_up", "is_named"),
    [
        ("undersized+degraded+peered", False, True),
        ("stale+active+clean", False, True),
        ("down", False, True),
        ("incomplete", False, True),
        ("active+undersized+degraded", False, False),
        ("peering", False, False),
        ("undersized+peered", True, False),  # a new pool, whose OSDs are still to be made
    ],
)
def test_stopped_pgs_are_named_with_the_osds_that_are_down(state, is_osd_up, is_named):
    seen = facts.healthy_cluster()
    *others, last = seen.cluster.osds
    pgmap = {"num_pgs": 28, "pgs_by_state": [{"state_name": state, "count": 28}]}
    cluster = replace(
        seen.cluster, osds=(*others, replace(last, up=is_osd_up)), status={"pgmap": pgmap}
    )

    plan = plan_for(facts.make_spec(mgr={"count": 2}), replace(seen, cluster=cluster))

    messages = [notice.message for notice in plan.notices if notice.code == "PgsNotActive"]
    assert len(messages) == is_named
    assert all("28 PGs" in message and message.endswith("osd.2") for message in messages)


@pytest.mark.parametrize(
    ("flags", "named"),
    [
        (("pauserd", "pausewr"), ["(pauserd, pausewr)"]),
        (("noout", "pausewr"), ["(pausewr)"]),
        (("noout",), []),
    ],
)
def test_a_pause_of_the_clients_is_named(flags, named):
    seen = facts.healthy_cluster()
    cluster = replace(seen.cluster, osd_flags={"": flags})

    plan = plan_for(facts.make_spec(mgr={"count": 2}), replace(seen, cluster=cluster))

    assert [notice.message for notice in plan.notices if notice.code == "ClientsPaused"] == [
        f"clients are paused {text}; `ceph osd unpause` ends that" for text in named
    ]
