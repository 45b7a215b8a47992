"""`status` and `release` know the same open operations.

The cluster has three hosts with one OSD each. `intents` is what is stored in the mons: requests,
and the progress of key rotations. `operations.unfinished` returns what delays the command
`release`, which gives an adopted cluster back.
"""

import pytest

from orchestrator.model.disks.forecast import Move
from orchestrator.planning import operations
from orchestrator.planning.decommissioning import host_requests
from orchestrator.shared.stored import MOVE_REQUEST
from tests.fakes import facts
from tests.fakes.retirement import (
    three_host_facts,
    with_ceph_state,
    with_osd2_out,
    with_osd2_purged,
    with_osd2_request,
    with_store_c,
)

ROTATING = {
    "security": {"cephx": {"daemon": {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}}}
}
NEW = {"keyGeneration": 2}


def open_operations(found, **spec):
    """Return the open operations as the status lists them."""
    return operations.into_status({}, facts.make_spec(**spec), found)["overview"]["operations"]


@pytest.mark.parametrize(
    ("found", "kind", "resume", "cancel"),
    [
        (with_osd2_request("drain"), "drain", "run", "osd cancel 2"),
        (with_osd2_out(with_osd2_request("drain")), "drain", "", "osd cancel 2"),
        (with_osd2_request("replace"), "replace", "run", "osd cancel 2"),
        (
            with_ceph_state(three_host_facts(), intents={"restart/mon.a": {}}),
            "restart",
            "run",
            "restart --cancel",
        ),
        (
            with_ceph_state(three_host_facts(), intents={"reboot/store-a": {}}),
            *("reboot", "host reboot --all", "host reboot --cancel"),
        ),
        (
            host_requests.maintenance(three_host_facts(), "store-c").predict_facts(
                three_host_facts()
            ),
            *("maintenance", "", "host return store-c"),
        ),
        (
            with_ceph_state(three_host_facts(), intents={"keys/mgr/mgr.a": {"oldKey": "x"}}),
            "key rotation",
            "run",
            "",
        ),
        (with_store_c(three_host_facts(), recovering=True), "recovery", "recover", ""),
    ],
)
def test_an_open_operation_names_its_commands_and_holds_a_release(found, kind, resume, cancel):
    (operation,) = open_operations(found)
    commands = [operation[name].removeprefix("orchestrator ") for name in ("resume", "cancel")]
    assert [operation["kind"], *commands] == [kind, resume, cancel]
    assert operations.unfinished(facts.make_spec(), found) == [f"{kind} of {operation['subject']}"]


def test_what_is_done_is_not_listed():
    assert (
        open_operations(with_ceph_state(three_host_facts(), intents={"restart/mon.gone": {}})) == []
    )
    assert (
        open_operations(three_host_facts())
        == open_operations(with_osd2_purged(with_osd2_request("remove")))
        == []
    )


def test_daemons_of_two_versions_are_shown():
    overall = {"ceph version 20.2.4 (x)": 3, "ceph version 19.2.3 (y)": 5, "": 1}
    (operation,) = open_operations(
        with_ceph_state(three_host_facts(), versions={"overall": overall})
    )
    assert (operation["kind"], operation["progress"]) == (
        "upgrade",
        "daemons: 5 of 19.2.3, 3 of 20.2.4; the versions are mixed, but no upgrade is in progress",
    )


def test_a_rotation_shows_between_two_keys():
    """A rotation is listed after the mons got their new key, until the OSDs have theirs too."""
    (operation,) = open_operations(
        with_ceph_state(three_host_facts(), intents={"keys/mon": NEW}), **ROTATING
    )
    assert operation["progress"].startswith("4 of ")
    assert (
        open_operations(
            with_ceph_state(three_host_facts(), intents={"keys/mon": NEW, "keys/osd": NEW}),
            **ROTATING,
        )
        == []
    )


def test_the_last_list_stays_while_the_mons_do_not_answer():
    before = {"overview": {"operations": [{"kind": "reboot"}]}}
    assert (
        operations.into_status(
            before, facts.make_spec(), with_ceph_state(three_host_facts(), intents=None)
        )
        == before
    )


def test_a_drain_under_a_paused_move_goes_on_with_the_move():
    cluster_facts = with_osd2_request("drain")
    stored = {**cluster_facts.cluster.intents, MOVE_REQUEST: {"wish": "pause"}}
    drain, _ = open_operations(
        with_ceph_state(cluster_facts, move=Move(osds=(2,), waiting_pgs=3), intents=stored)
    )
    assert (drain["progress"], drain["resume"]) == (
        "its data waits for the backfill",
        "orchestrator move resume",
    )


def test_a_drain_says_that_it_ends_a_maintenance():
    resting = host_requests.maintenance(three_host_facts(), "store-c").predict_facts(
        three_host_facts()
    )
    assert "  end its maintenance" in host_requests.drain(resting, "store-c").lines


def test_a_rotation_that_has_not_begun_is_listed_and_holds_no_release():
    (operation,) = open_operations(three_host_facts(), **ROTATING)
    assert (operation["kind"], operation["progress"][:4]) == ("key rotation", "0 of")
    assert operations.unfinished(facts.make_spec(**ROTATING), three_host_facts()) == []


def test_nobody_is_told_to_run_beside_the_operator():
    """The operator resumes operations itself, so its status names no command for that."""
    status = operations.into_status(
        {}, facts.make_spec(), with_osd2_request("drain"), by_operator=True
    )
    assert [operation["resume"] for operation in status["overview"]["operations"]] == [""]


@pytest.mark.parametrize(
    ("request_", "owner"),
    [({}, "restart"), ({"certificate": True}, "the dashboard's new certificate")],
)
def test_a_restart_names_what_has_asked_for_it(request_, owner):
    requested = with_ceph_state(three_host_facts(), intents={"restart/mon.a": request_})
    assert [operation["owner"] for operation in open_operations(requested)] == [owner]
