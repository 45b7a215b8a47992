"""OSDs may stop only if the copies of their placement groups allow it, and Ceph does too.

`maps_with_pgs` returns a fake cluster of eight hosts, with one clean placement group (PG) for each
given acting set. Its `answers` maps commands to handlers, and `questions` lists the arguments sent
with a command. SITES has the CRUSH ids of the two sites.
"""

import errno
import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds import stoppable

from tests.fakes.pg_maps import BOOT_EPOCH, CURRENT_EPOCH, NO_OSD, SITES, maps_with_pgs

INACTIVE = "pg 1.0 would become inactive"
ONE_SITE = f"{INACTIVE} without a replica in each site"
PLAIN_NO = "Ceph says that it is not ok to stop"


def why_not(maps, *osds):
    """Return why these OSDs may not stop together, or "" if they may."""
    answer = stoppable.check_osds(maps, osds)
    assert answer.answered, answer.reason
    assert answer.ok is not bool(answer.reason)
    return answer.reason


def search_stoppable(maps, waiting, most=20, timeout=600.0):
    """Search `waiting` for at most `most` OSDs that may stop. Return a result for each check."""
    return stoppable.check_until_ok(maps, list(waiting), most, timeout)


def chosen_batch(maps, waiting, most=20):
    """Return the OSDs that the search chooses to stop together."""
    return search_stoppable(maps, waiting, most)[-1]["osds"]


@pytest.mark.parametrize(
    ("acting", "pool", "stopping", "reason"),
    [
        ([0, 1, 2], {}, [0, 3], ""),
        ([0, 1, 2], {}, [0, 1], INACTIVE),
        ([0, 1, 2], {"min_size": 1}, [0, 1], ""),
        ([0, 1, 2, 3, 4, 5], {"min_size": 5}, [1], ""),
        ([0, 1, NO_OSD, 3, 4, 5], {"min_size": 5}, [1], INACTIVE),
        ([0, 2, 1, 3], {"stretched": True}, [0, 1], ""),
        ([0, 2, 1, 3], {"stretched": True}, [0, 2], ONE_SITE),
        ([0, 1, 3], {"stretched": True}, [0], ONE_SITE),
    ],
)
def test_the_copies_decide_although_ceph_says_yes(acting, pool, stopping, reason):
    assert why_not(maps_with_pgs(acting, **pool), *stopping) == reason


def test_after_the_loss_of_a_site_the_other_one_must_keep_a_copy():
    maps = maps_with_pgs([0, 2, 1, 3], stretched=True, min_size=1)
    maps.pools[0]["peering_crush_bucket_count"] = 1
    maps.pools[0]["peering_crush_bucket_mandatory_member"] = SITES[0]
    assert (why_not(maps, 0, 1, 3), why_not(maps, 0, 2)) == ("", ONE_SITE)


@pytest.mark.parametrize(
    ("state", "whole", "reason"),
    [
        ("active+recovering+degraded", ["1", "2"], ""),
        ("active+recovering+degraded", ["0", "1"], INACTIVE),
        ("active+recovery_wait", ["0", "1"], INACTIVE),
        ("active+degraded", ["0", "1", "7"], INACTIVE),
        ("active+degraded", ["1(1)", "2(2)"], ""),
        ("active+degraded", ["1(1)", "2(0)"], INACTIVE),
        ("active+remapped+backfilling", [], ""),
        ("activating", [], "pg 1.0 already inactive"),
        ("stale+active+clean", [], "pg 1.0 of unknown state"),
    ],
)
def test_only_whole_copies_that_serve_count(state, whole, reason):
    """`whole` names the copies that miss no object, as `OSD` or `OSD(shard)`."""
    maps = maps_with_pgs()
    maps.add_pg([0, 1, 2], state, whole)
    assert why_not(maps, 0) == reason


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        ({"up": 0}, INACTIVE),
        ({"up_from": CURRENT_EPOCH + 1}, "pg 1.0 not reported since an OSD restarted"),
    ],
)
def test_the_osd_map_overrules_an_old_report(change, reason):
    maps = maps_with_pgs([0, 1, 2])
    maps.osds[1] |= change
    assert (why_not(maps, 0), why_not(maps, 1)) == (reason, "")


def test_a_host_in_maintenance_counts_as_off_while_it_runs():
    maps, request = maps_with_pgs([0, 1, 2]), json.dumps({"goal": "maintenance", "osds": [1]})
    maps.answers["config-key dump"] = lambda key: {f"{key}host/b": request}
    assert why_not(maps, 0) == f"{INACTIVE} (a host in maintenance counts as off)"
    assert why_not(maps, 3) == ""


@pytest.mark.parametrize(
    ("goal", "own", "epoch", "reason"),
    [
        ("maintenance", [0], BOOT_EPOCH, "a is in maintenance"),
        ("maintenance", [0], BOOT_EPOCH - 1, ""),  # the host is back
        ("maintenance", [3], BOOT_EPOCH, ""),
        ("return", [0], BOOT_EPOCH, ""),
    ],
)
def test_a_planned_restart_yields_to_a_maintenance_of_its_host(goal, own, epoch, reason):
    maps = maps_with_pgs([0, 1, 2])
    request = json.dumps({"host": "a", "goal": goal, "osds": own, "epoch": epoch})
    maps.answers["config-key dump"] = lambda key: {f"{key}host/a": request}
    answer = stoppable.check_restart(maps, [0])
    assert (answer.ok, answer.reason) == (not reason, reason)


def ok_to_stop_refusal(**report):
    """Return a refusal of `osd ok-to-stop` with these fields in its report."""
    return CephError(errno.EBUSY, "unsafe", json.dumps({"ok_to_stop": False, **report}))


@pytest.mark.parametrize(
    ("answer", "reason"),
    [
        (ok_to_stop_refusal(bad_become_inactive=["1.0"]), INACTIVE),
        (ok_to_stop_refusal(bad_already_inactive=["2.1", "2.7"]), "pg 2.1, 2.7 already inactive"),
        (ok_to_stop_refusal(unknown_pgs=["2.1"]), "pg 2.1 of unknown state"),
        (
            ok_to_stop_refusal(bad_become_inactive=[f"3.{number}" for number in range(7)]),
            "pg 3.0, 3.1, 3.2, 3.3, 3.4 and 2 more would become inactive",
        ),
        (ok_to_stop_refusal(ok_to_stop=True, osds=[0]), PLAIN_NO),
        ({"ok_to_stop": True, "osds": [1]}, PLAIN_NO),
        ({"ok_to_stop": "true", "osds": [0]}, PLAIN_NO),
        (CephError(errno.EBUSY, "unsafe", "not JSON"), "unsafe"),
    ],
)
def test_ceph_must_clearly_say_yes_too(answer, reason):
    maps = maps_with_pgs([0, 1, 2])
    maps.answers["osd ok-to-stop"] = lambda **_: answer
    assert why_not(maps, 0) == reason


@pytest.mark.parametrize("command", ["osd dump", "osd tree", "pg ls-by-osd", "osd ok-to-stop"])
@pytest.mark.parametrize(
    "answer", [CephError(errno.ETIMEDOUT, "no answer"), "", [0], {"pg_ready": False}]
)
def test_a_missing_answer_is_neither_yes_nor_refusal_and_ends_the_search(command, answer):
    maps = maps_with_pgs([0, 1, 2])
    maps.answers[command] = lambda **_: answer
    for result in (stoppable.check_osds(maps, [0]).result(), *search_stoppable(maps, [0, 1, 2])):
        assert (result["osd"], result["ok"], result["answered"]) == (0, False, False)
    assert len(maps.questions(command)) == 2


@pytest.mark.parametrize(
    ("pool", "expected"),
    [
        ({"domain": "osd"}, [0]),
        ({"domain": "host"}, [0, 1]),
        ({"domain": "host", "stretched": True}, [0, 1]),
        ({"domain": "zone"}, [0, 1, 4, 5]),
    ],
)
def test_a_batch_is_one_failure_domain_and_ceph_is_asked_about_just_that(pool, expected):
    maps = maps_with_pgs(*([osd, 12, 14] for osd in range(6)), osds_per_host=2, **pool)
    assert chosen_batch(maps, range(6)) == expected
    assert maps.questions("osd ok-to-stop") == [{"target": "mgr", "ids": [*map(str, expected)]}]
    assert [question["osd"] for question in maps.questions("pg ls-by-osd")] == expected


def test_a_pool_with_a_small_failure_domain_slows_only_its_own_osds():
    maps = maps_with_pgs([0, 3, 6], [2, 3, 6], osds_per_host=3)
    maps.add_pool(domain="osd")
    maps.add_pg([1, 4, 5])
    assert (chosen_batch(maps, [0, 1, 2]), chosen_batch(maps, [1, 0, 2])) == ([0, 2], [1])


def test_a_rule_that_picks_one_osd_of_each_host_has_hosts_as_domains():
    maps = maps_with_pgs([0, 2, 4], [1, 2, 4], osds_per_host=2)
    maps.rules[0]["steps"].insert(2, {"op": "choose_indep", "num": 1, "type": "osd"})
    assert chosen_batch(maps, range(6)) == [0, 1]


def test_two_copies_on_one_host_do_not_stop_together():
    maps = maps_with_pgs([0, 1, 4], osds_per_host=4)
    assert (chosen_batch(maps, range(4)), chosen_batch(maps, range(4), most=2)) == (
        [0, 2, 3],
        [0, 2],
    )


def test_an_osd_that_only_ceph_refuses_does_not_hold_up_its_host():
    maps = maps_with_pgs(osds_per_host=2)
    yes = maps.answers["osd ok-to-stop"]
    maps.answers["osd ok-to-stop"] = lambda ids, **_: (
        ok_to_stop_refusal() if "1" in ids else yes(ids)
    )
    assert chosen_batch(maps, [0, 1]) == chosen_batch(maps, [1, 0]) == [0]


def test_the_partners_of_a_dead_osd_are_refused_without_a_question_for_each():
    maps = maps_with_pgs()
    maps.add_pg([0, 1], "active+undersized")
    maps.add_pg([2, 3], "active+undersized")
    assert [answer["ok"] for answer in search_stoppable(maps, range(8))] == [False] * 4 + [True]
    assert maps.questions("pg ls-by-osd") == [{"target": "mgr", "osd": 4}]


def test_the_search_ends_when_the_time_is_up():
    assert len(search_stoppable(maps_with_pgs([0, 1]), range(8), timeout=-1.0)) == 1


def test_nothing_is_asked_while_no_osd_waits():
    maps = maps_with_pgs()
    assert (search_stoppable(maps, []), maps.sent) == ([], [])
