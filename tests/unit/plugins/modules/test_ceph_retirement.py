"""Test the last checks before an OSD is destroyed, and which `noout` flags are unset.

The module runs `orders`, each an action on a stored request such as `REQUEST`. The action `check`
returns `objections`, the reasons why the OSD must not be destroyed now. `return` ends a host's
maintenance.
"""

import json
import time

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import lock_attempts
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds import (
    decommission_checks,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_retirement

from tests.fakes.pg_maps import BOOT_EPOCH, maps_with_pgs
from tests.unit.plugins.modules.conftest import timeout_answer

OSD = {"osd": 2, "uuid": "old", "up": 0, "up_from": 1, "in": 0, "state": ["exists"]}
REQUEST = {"id": 2, "uuid": "old", "goal": "remove", "source": "command", "done": False}


@pytest.fixture
def stretch_maps(ceph):
    """Simulate a stretched pool with one PG: OSDs 0 and 2 in one site, 1 and 3 in the other."""
    stretched = maps_with_pgs([0, 2, 1, 3], stretched=True)
    ceph.answers |= stretched.answers
    return stretched


@pytest.fixture
def run_action(run_module, ceph, stretch_maps):
    """Return a function that runs an action for osd.2, with changes to `REQUEST` and `OSD`."""

    def send(action, request=(), osd=(), *, check=False):
        stored = json.dumps(REQUEST | dict(request))
        ceph.answers["config-key dump"] = {"ceph-orchestrator/intents/osd/2/old": stored}
        stretch_maps.osds[2] = OSD | dict(osd)
        ceph.answers["osd dump"] = stretch_maps.command("osd dump") | {
            "crush_node_flags": {"c": ["noout"]}
        }
        return run_module(
            ceph_retirement, check=check, orders=[{"key": "osd/2/old", "action": action}]
        )

    return send


@pytest.mark.parametrize(
    ("arguments", "purges"),
    [
        ({}, 1),
        ({"check": True}, 0),
        ({"request": {"goal": "keep"}}, 0),
        ({"osd": {"uuid": "new"}}, 0),
        ({"osd": {"in": 1}}, 0),
        ({"request": {"done": True}, "osd": {"state": ["destroyed"]}}, 0),
    ],
)
def test_only_the_osd_of_an_open_request_is_purged(run_action, ceph, arguments, purges):
    run_action("destroy", **arguments)
    assert [prefix for prefix, _ in ceph.sent].count("osd purge-actual") == purges


@pytest.mark.parametrize(
    ("state", "may_stop", "objections"),
    [
        ("active+undersized+degraded", True, 0),
        ("active+undersized+degraded", False, 1),
        ("stale+active+clean", True, 1),
        ("active+recovery_unfound", True, 1),
        ("down", True, 1),
    ],
)
def test_force_never_gives_up_the_last_copy(run_action, ceph, state, may_stop, objections):
    ceph.answers["osd safe-to-destroy"] = {"safe_to_destroy": []}
    ceph.answers["osd ok-to-stop"] = {"ok_to_stop": may_stop, "osds": [2]}
    ceph.answers["status"] = {"pgmap": {"pgs_by_state": [{"state_name": state}]}}
    assert len(run_action("check", {"force": True})["objections"]) == objections


@pytest.mark.parametrize(
    ("state", "force", "objections"),
    [
        ("active+clean", False, 0),
        ("active+remapped+backfilling", False, 0),
        ("active+recovery_wait+degraded", False, 1),
        ("active+recovering", False, 1),
        ("peering", False, 1),
        ("active+undersized+degraded", False, 1),
        ("active+undersized+degraded", True, 0),
        ("active+recovery_wait+degraded", True, 1),
    ],
)
def test_safe_to_destroy_is_not_enough_while_copies_are_missing(
    run_action, ceph, state, force, objections
):
    ceph.answers["osd safe-to-destroy"] = {"safe_to_destroy": [2]}
    ceph.answers["osd ok-to-stop"] = {"ok_to_stop": True, "osds": [2]}
    ceph.answers["status"] = {"pgmap": {"pgs_by_state": [{"state_name": "active+clean"}]}}
    ceph.answers["pg stat"] = {"pg_summary": {"num_pg_by_state": [{"name": state, "num": 1}]}}
    assert len(run_action("check", {"force": force}, {"up": 1})["objections"]) == objections


def test_force_counts_the_copies_itself(run_action, ceph, stretch_maps):
    stretch_maps.osds[0]["up"] = 0
    ceph.answers["osd safe-to-destroy"] = {"safe_to_destroy": []}
    ceph.answers["status"] = {"pgmap": {}}
    assert run_action("check", {"force": True}, {"up": 1})["objections"] == [
        "osd.2: pg 1.0 would become inactive without a replica in each site"
    ]


def begin_maintenance(run_module, osd):
    """Request the maintenance of host b with this OSD. Return the error message, or ""."""
    request = {"goal": "maintenance", "host": "b", "osds": [osd], "force": False}
    orders = [{"key": "host/b", "action": "store", "request": request}]
    return run_module(ceph_retirement, orders=orders).get("msg", "")


@pytest.mark.usefixtures("stretch_maps")
def test_a_second_host_of_a_site_is_refused_while_the_first_still_runs(run_module, ceph):
    first = json.dumps({"goal": "maintenance", "host": "a", "osds": [0]})
    ceph.answers["config-key dump"] = {"ceph-orchestrator/intents/host/a": first}
    assert begin_maintenance(run_module, 2).startswith("refused: osd.0, osd.2 may not stop: pg 1.0")
    assert begin_maintenance(run_module, 2).endswith("First end the maintenance of a")
    assert begin_maintenance(run_module, 1) == ""


@pytest.mark.usefixtures("stretch_maps")
def test_a_timeout_does_not_advise_force(run_module, ceph):
    ceph.answers["osd ok-to-stop"] = [timeout_answer()]
    expected = "it is not known whether the OSDs may stop: timed out. Try again"
    assert begin_maintenance(run_module, 0) == expected


@pytest.mark.parametrize("is_set_by_us", [True, False])
def test_only_our_own_noout_is_unset(run_action, ceph, is_set_by_us):
    run_action("return", {"goal": "maintenance", "bucket": "c", "noout": is_set_by_us})
    assert ("osd unset-group" in [prefix for prefix, _ in ceph.sent]) is is_set_by_us


MAINTENANCE = {"host": "c", "goal": "maintenance", "bucket": "c", "osds": [2], "force": True}


def stored_request(ceph):
    (text,) = [arguments["inbuf"] for prefix, arguments in ceph.sent if prefix == "config-key set"]
    return json.loads(text)


@pytest.mark.parametrize(
    ("lock_seconds", "for_reboot", "beside_run"),
    [(None, False, False), (-60, False, False), (60, False, True), (60, True, False)],
)
def test_a_maintenance_notes_whether_a_run_is_at_work(
    run_module, ceph, lock_seconds, for_reboot, beside_run
):
    ceph.answers["osd dump"] = {"epoch": 1, "osds": [OSD], "crush_node_flags": {"c": ["noout"]}}
    ceph.answers["config-key dump"] = {}
    if lock_seconds:
        claim = lock_attempts.LockAttempt("a run", "1", 60, time.time() + lock_seconds)
        ceph.answers["config-key dump"] = {"ceph-orchestrator/lock/1": claim.text()}
    request = MAINTENANCE | {"for_reboot": for_reboot}
    run_module(ceph_retirement, orders=[{"key": "host/c", "action": "store", "request": request}])
    assert stored_request(ceph)["beside_run"] is beside_run


@pytest.mark.parametrize(("up_from", "is_back"), [(BOOT_EPOCH, False), (10_000, True)])
def test_the_restarts_of_a_run_are_not_the_return_of_a_host(run_action, ceph, up_from, is_back):
    def has_restarted(request):
        dump = {"osds": [OSD | {"up": 1, "up_from": up_from}]}
        return decommission_checks.Checks(ceph, {}, dump).maintenance_state(request)["restarted"]

    request = MAINTENANCE | {"epoch": 1, "beside_run": True}
    assert not has_restarted(request)
    run_action("await_return", request)
    assert has_restarted(stored_request(ceph)) is is_back
