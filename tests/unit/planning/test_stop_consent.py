"""Test when running OSDs may be stopped.

Consent is a yes from `ceph osd ok-to-stop`. A `RestartPolicy` says whether Ceph is
`checks_ok_to_stop`, after how many seconds of refusals one OSD restarts anyway
(`force_after_seconds`), and how many restart together (`max_parallel`). `next_batch` takes the
waiting OSDs, Ceph's answers, the policy, and the seconds of refusals so far. Its `Batch` has the
`osds` that restart now; `needs_ok_to_stop` means that Ceph must be asked first.
"""

import pytest

from orchestrator.model.facts import StopAnswer
from orchestrator.planning import ok_to_stop
from orchestrator.planning.ok_to_stop import Batch, RestartPolicy
from tests.fakes import facts


def make_pgmap(total, **states):
    """Return the `pgmap` of `ceph status`, with a count of placement groups for each state."""
    listed = [{"state_name": name, "count": count} for name, count in states.items()]
    return {"num_pgs": total, "pgs_by_state": listed}


DIRTY = make_pgmap(
    641, **{"active+clean": 640, "active+recovering+undersized+degraded+remapped": 1}
)
CLEAN = make_pgmap(641, **{"active+clean": 641})
PG_STATES = [
    (make_pgmap(641, **{"active+clean": 641}), True),
    (
        make_pgmap(
            641,
            **{
                "active+clean": 600,
                "active+clean+scrubbing+deep": 40,
                "active+clean+snaptrim_wait": 1,
            },
        ),
        True,
    ),
    (DIRTY, False),
    (make_pgmap(249, **{"active+clean": 246, "unknown": 3}), False),
    (make_pgmap(200, **{"active+clean": 99, "stale+active+clean": 101}), False),
    (make_pgmap(641, **{"active+clean": 640}), False),
    ({"num_pgs": 0, "pgs_by_state": []}, True),
    ({"num_pgs": 5}, False),
    ({}, False),
    ({"num_pgs": "many", "pgs_by_state": None}, False),
    ({"num_pgs": 1, "pgs_by_state": ["odd", {"count": "1"}]}, False),
]


@pytest.mark.parametrize(("found", "expected"), PG_STATES)
def test_some_states_of_placement_groups_count_as_clean(found, expected):
    assert ok_to_stop.are_pgs_healthy(found) is expected


def test_a_pattern_in_the_manifest_replaces_the_default():
    undersized = make_pgmap(2, **{"active+clean": 1, "active+undersized": 1})

    assert ok_to_stop.are_pgs_healthy(undersized, "^active")
    assert not ok_to_stop.are_pgs_healthy(make_pgmap(1, **{"active+clean": 1}), "^active$")


@pytest.mark.parametrize(
    ("settings", "waits"),
    [
        ({}, False),
        ({"skipUpgradeChecks": True}, False),
        ({"continueUpgradeAfterChecksEvenIfNotHealthy": True}, False),
        ({"upgradeOSDRequiresHealthyPGs": True}, True),
        (
            {
                "upgradeOSDRequiresHealthyPGs": True,
                "continueUpgradeAfterChecksEvenIfNotHealthy": True,
            },
            True,
        ),
        ({"upgradeOSDRequiresHealthyPGs": True, "skipUpgradeChecks": True}, False),
        (
            {
                "upgradeOSDRequiresHealthyPGs": True,
                "disruptionManagement": {"pgHealthyRegex": "^active"},
            },
            False,
        ),
    ],
)
def test_the_manifest_decides_whether_restarts_wait_for_placement_groups(settings, waits):
    assert bool(ok_to_stop.pg_wait_message(facts.make_spec(**settings), DIRTY)) is waits
    assert ok_to_stop.pg_wait_message(facts.make_spec(**settings), CLEAN) == ""


def test_the_reason_names_the_states():
    spec = facts.make_spec(upgradeOSDRequiresHealthyPGs=True)

    assert ok_to_stop.pg_wait_message(spec, DIRTY) == (
        "placement groups are not clean (640 active+clean, "
        "1 active+recovering+undersized+degraded+remapped, of 641)"
    )
    assert ok_to_stop.pg_wait_message(spec, {}) == (
        "placement groups are not clean (Ceph did not tell their states)"
    )


WHY = "pg 11.3 would become inactive"
PARALLEL_POLICY = RestartPolicy(max_parallel=20)


def not_ok_to_stop(osd):
    """Return Ceph's answer that the OSD may not stop."""
    return StopAnswer(osd=osd, ok=False, reason=WHY)


def stop_allowed(osd, *others):
    """Return Ceph's answer that the OSD may stop, together with the `others`."""
    return StopAnswer(osd=osd, ok=True, osds=(osd, *others))


def test_ceph_is_asked_before_any_osd_stops():
    for answers in (None, (), (stop_allowed(99),)):
        assert ok_to_stop.next_batch((26, 27), answers, PARALLEL_POLICY) == Batch(
            needs_ok_to_stop=True
        )


def test_an_osd_that_may_not_stop_does_not_delay_others():
    batch = ok_to_stop.next_batch(
        (27, 26, 28), (not_ok_to_stop(27), stop_allowed(26)), PARALLEL_POLICY
    )

    assert batch == Batch(osds=(26,), passed_ok_to_stop=True, refusals={27: WHY})


def test_osds_that_were_refused_are_asked_about_last():
    assert ok_to_stop.sort_for_ok_to_stop((26, 27, 28), (not_ok_to_stop(26), stop_allowed(27))) == [
        27,
        28,
        26,
    ]
    assert ok_to_stop.sort_for_ok_to_stop((26, 27), None) == [26, 27]


def test_osds_that_were_refused_earlier_do_not_jump_the_queue():
    assert ok_to_stop.sort_for_ok_to_stop((26, 27, 28), (not_ok_to_stop(27),), (27, 28, 26)) == [
        28,
        26,
        27,
    ]


def test_if_no_osd_may_stop_none_is_stopped():
    batch = ok_to_stop.next_batch(
        (26, 27, 28), [not_ok_to_stop(osd) for osd in (26, 27, 28)], PARALLEL_POLICY
    )

    assert (batch.osds, batch.needs_ok_to_stop) == ((), False)
    assert batch.refusals == dict.fromkeys((26, 27, 28), WHY)


def test_a_restart_without_consent_takes_one_osd_and_says_so():
    regardless = RestartPolicy(force_after_seconds=600, max_parallel=20)

    assert ok_to_stop.next_batch(
        (27, 26), (not_ok_to_stop(27), not_ok_to_stop(26)), regardless, 600
    ) == Batch(osds=(27,), passed_ok_to_stop=False, refusals={27: WHY, 26: WHY})
    assert ok_to_stop.next_batch(
        (27, 26), (not_ok_to_stop(27), stop_allowed(26)), regardless, 600
    ).osds == (26,)


def test_a_restart_without_consent_comes_after_the_time_in_the_manifest():
    answers = (not_ok_to_stop(27), not_ok_to_stop(26))

    assert (
        ok_to_stop.next_batch((27, 26), answers, RestartPolicy(force_after_seconds=600), 599).osds
        == ()
    )
    assert (
        ok_to_stop.next_batch((27, 26), answers, RestartPolicy(force_after_seconds=None), 1e9).osds
        == ()
    )


def test_never_more_osds_than_asked_about_and_never_others_may_stop():
    answers = (stop_allowed(1, 3, 4, 9),)

    assert ok_to_stop.next_batch((1, 2, 3, 4), answers, PARALLEL_POLICY).osds == (1, 3, 4)
    assert ok_to_stop.next_batch((1, 2, 3, 4), answers, RestartPolicy(max_parallel=2)).osds == (
        1,
        3,
    )


def test_without_checks_osds_restart_one_at_a_time_without_a_question():
    assert ok_to_stop.next_batch((1, 2), None, RestartPolicy(checks_ok_to_stop=False)) == Batch(
        osds=(1,)
    )
    assert ok_to_stop.next_batch((), None, PARALLEL_POLICY) == Batch()


@pytest.mark.parametrize(
    ("settings", "osds", "expected"),
    [
        ({}, 3, RestartPolicy(max_parallel=20)),
        ({}, 2, RestartPolicy(checks_ok_to_stop=False, max_parallel=20)),
        ({}, None, RestartPolicy(max_parallel=20)),
        ({"skipUpgradeChecks": True}, 9, RestartPolicy(checks_ok_to_stop=False, max_parallel=20)),
        (
            {"continueUpgradeAfterChecksEvenIfNotHealthy": True},
            9,
            RestartPolicy(force_after_seconds=600, max_parallel=20),
        ),
        (
            {
                "continueUpgradeAfterChecksEvenIfNotHealthy": True,
                "waitTimeoutForHealthyOSDInMinutes": 2,
            },
            9,
            RestartPolicy(force_after_seconds=120, max_parallel=20),
        ),
        ({"waitTimeoutForHealthyOSDInMinutes": 2}, 9, RestartPolicy(max_parallel=20)),
        (
            {"storage": {"useAllNodes": True, "osdMaxUpdatesInParallel": 3}},
            9,
            RestartPolicy(max_parallel=3),
        ),
    ],
)
def test_the_manifest_decides_whether_ceph_is_asked(settings, osds, expected):
    """`osds` is the number of OSDs in the cluster, or None if it is unknown."""
    assert ok_to_stop.restart_policy(facts.make_spec(**settings), osds) == expected
