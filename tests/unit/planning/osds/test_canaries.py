"""Dead disks do not stop the restarts of a large cluster, but settings that break OSDs do.

New settings are tried on a few OSDs first. A success is an OSD that is up with them, and a loss is
one that is down. Up to 10 losses are tolerated, if there are 4 successes for each.

`record` is the hash of an OSD's applied settings, and "old.net" is an outdated one. `NEVER_STARTED`
describes an OSD whose unit was changed at `CHANGED_AT`, and that never came up afterwards.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import DaemonType, Osd
from orchestrator.planning.osds import osds
from tests.fakes import facts
from tests.fakes.osds import ok_to_stop_answer

CHANGED_AT = 1_800_000_000.0
NEVER_STARTED = {"record": "old.net", "drifted": ("x.conf: changed",), "changed_at": CHANGED_AT}


def plan_with(successes, losses, down_since=None, **lost_osd_fields):
    """Plan while osd.0 awaits its restart, and store-c has more OSDs that are up or down.

    `successes` of them are up and `losses` are down.
    """
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, record="old.net"
    )
    for name in ("store-b", "store-c"):
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, name, DaemonType.OSD, record="old.net"
        )
    host = cluster_facts.hosts["store-c"]
    osds_in_map = list(cluster_facts.cluster.osds)
    daemons = list(host.daemons)
    for number in range(3, 3 + successes + losses):
        is_up = number < 3 + successes
        state = {} if is_up else {"active": "failed", **lost_osd_fields}
        daemons.append(replace(facts.osd(number, host), **state))
        since = None if is_up else down_since
        osds_in_map.append(Osd(id=number, uuid=facts.osd_uuid(number), up=is_up, down_since=since))
    cluster = facts.ceph_state(osds=tuple(osds_in_map), ok_to_stop=(ok_to_stop_answer(0),))
    cluster_facts = facts.with_changes(
        cluster_facts, replace(host, daemons=tuple(daemons)), cluster=cluster
    )
    return osds.plan_osds(facts.planner_context(cluster_facts))


def restarts_and_codes(plan):
    """Return the IDs of the OSDs that restart, and the plan's codes about lost OSDs."""
    hosts = [host for step in plan.steps for host in step.hosts]
    restarts = [osd for host in hosts for osd in host.restarts]
    codes = {reason.code for reason in (*plan.blocked, *plan.notices)}
    return restarts, codes & {"OsdNotBack", "OsdLossTolerated"}


GOES_ON = ([0], {"OsdLossTolerated"})
STOPS = ([], {"OsdNotBack"})


@pytest.mark.parametrize(
    "lost_osd_fields", [{}, NEVER_STARTED], ids=["died later", "never started"]
)
@pytest.mark.parametrize(
    ("successes", "losses", "expected"),
    [
        (0, 1, STOPS),
        (3, 1, STOPS),
        (4, 1, GOES_ON),
        (7, 2, STOPS),
        (40, 10, GOES_ON),
        (100, 11, STOPS),
    ],
)
def test_few_losses_among_many_successes_are_tolerated(
    successes, losses, expected, lost_osd_fields
):
    assert restarts_and_codes(plan_with(successes, losses, **lost_osd_fields)) == expected


def test_the_tolerated_osds_are_named():
    notices = plan_with(successes=8, losses=2).notices
    (text,) = [notice.message for notice in notices if notice.code == "OsdLossTolerated"]
    assert text.startswith("not up: osd.11, osd.12. The restarts go on")


@pytest.mark.parametrize(
    ("down_since", "expected"),
    [
        (CHANGED_AT - 86400, ([0], set())),
        (CHANGED_AT - 60, STOPS),  # the clocks of host and mon may differ
        (CHANGED_AT + 1, STOPS),
        (None, STOPS),
    ],
)
def test_only_an_osd_that_ran_before_can_fail_the_trial(down_since, expected):
    """An OSD that was down long before its settings changed does not count as a loss."""
    assert (
        restarts_and_codes(plan_with(successes=0, losses=1, down_since=down_since, **NEVER_STARTED))
        == expected
    )


@pytest.mark.parametrize(
    ("is_in", "state", "is_started"),
    [
        (False, {"active": "activating"}, False),
        (False, {"active": "activating", "record": "old.net"}, True),
        (False, {"active": "failed"}, True),
        (True, {"active": "activating"}, True),
    ],
)
def test_an_osd_that_is_out_is_left_to_systemds_retries(is_in, state, is_started):
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, **state
    )
    first, *others = cluster_facts.cluster.osds
    osds_in_map = (replace(first, up=False, in_=is_in), *others)
    cluster_facts = facts.with_changes(cluster_facts, cluster=facts.ceph_state(osds=osds_in_map))

    plan = osds.plan_osds(facts.planner_context(cluster_facts))

    assert bool(plan.steps) == is_started
    assert [reason.is_isolated for reason in plan.blocked] == ([] if is_started else [True])
