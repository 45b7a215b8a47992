"""When a pool or a directory counts as stuck.

`make_pool(IMAGE_MIRRORING)` is a mirrored CephBlockPool. `mirroring_facts({}, state)` returns facts
in which we have set up its mirroring, and HEALTHY_MIRRORING is a state without problems. In an
ImageGroup, `here` and `there` are the states that the local and the peer's rbd-mirror report, and
`copied` is the time of the copy. `problem` says why the peer could not be asked.

In a DirectoryCopy, `copied` and `waiting` are the times of the newest copied snapshot and of the
oldest one that waits. `written` is when the copy last changed. `foreign` is a snapshot that
somebody created at the peer.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import all_resources
from orchestrator.kinds.mirroring import health
from orchestrator.kinds.pools import mirroring
from orchestrator.model.applications.mirroring import Copies, DirectoryCopy, ImageGroup, Mirrored
from orchestrator.model.names import HostName
from orchestrator.model.plan import Layout
from tests.fakes.plans import plan_of_planner
from tests.unit.kinds.mirroring.test_pool_mirroring import (
    HEALTHY_MIRRORING,
    IMAGE_MIRRORING,
    cluster_with_resources,
    make_pool,
    mirroring_facts,
)

EARLY, LATE, NOW = (f"2026-01-01T{time}:00Z" for time in ("10:00", "11:55", "12:00"))
SENT_IMAGE = ImageGroup(name="disk", here="stopped", there="replaying", copied=LATE)


def facts_with(*groups, problem=""):
    """Return the facts of a mirrored pool with these images and one peer, whose uuid is `u`."""
    peers = {"u": Copies(problem=problem, message=problem)}
    info = {"peers": [{"uuid": "u"}]}
    return mirroring_facts(
        {}, replace(HEALTHY_MIRRORING, info=info, peers=peers, copies=Copies(groups=groups))
    )


def replication_state(*groups, problem=""):
    """Return the replication state of a pool with these images: `health`, `why`, `last_copy`."""
    (state,) = mirroring.pool_replication(
        make_pool(IMAGE_MIRRORING), facts_with(*groups, problem=problem)
    )
    return state


@pytest.mark.parametrize(
    ("here", "there", "problem", "expected"),
    [
        ("stopped", "replaying", "", "OK"),
        ("replaying", "down", "", "OK"),
        ("down", "replaying", "unreachable", "OK"),
        ("replaying", "down", "unreachable", "Stuck: unreachable"),
        ("replaying", "stopped", "refused", "Stuck: refused"),
        ("replaying", "stopped", "silent", "Unknown: silent"),
        ("stopped", "syncing", "", "Syncing"),
        ("stopped", "down", "", "Stuck: the peer does not fetch the image disk"),
        ("down", "stopped", "", "Stuck: no rbd-mirror copies"),
        ("stopped", "stopped", "", "Stuck: the image disk is primary in both"),
        ("unknown", "unknown", "", "Stuck: the image disk is primary in neither"),
        ("stopped", "error", "", "Stuck: the image disk fails"),
    ],
)
def test_the_health_of_a_pool(here, there, problem, expected):
    state = replication_state(replace(SENT_IMAGE, here=here, there=there), problem=problem)
    assert f"{state.health}: {state.why}".startswith(expected)


def test_a_pool_is_as_old_as_its_oldest_copy_and_a_new_image_is_no_alarm():
    received = ImageGroup(name="old", here="replaying", there="stopped", copied=EARLY)
    assert replication_state(SENT_IMAGE, received).last_copy == EARLY
    assert (
        replication_state(SENT_IMAGE, ImageGroup(name="new", here="down", there="down")).health
        == "Syncing"
    )


def test_a_pool_without_peer_and_images_is_not_listed():
    assert not list(mirroring.pool_replication(make_pool(IMAGE_MIRRORING), mirroring_facts({})))


@pytest.mark.parametrize(
    ("there", "code"), [("down", "ReplicationStuck"), ("error", "MirroringFails")]
)
def test_a_stuck_pool_is_a_note_that_blocks_nothing(there, code):
    facts = facts_with(replace(SENT_IMAGE, there=there))
    plan = plan_of_planner(
        all_resources.propose,
        cluster_with_resources(make_pool(IMAGE_MIRRORING)),
        facts,
        Layout(admin_host=HostName("store-a")),
    )
    assert (code in [note.code for note in plan.notices], plan.blocked) == (True, ())


@pytest.mark.parametrize(
    ("copy", "failures", "expected"),
    [
        ({"copied": EARLY}, 2, "OK"),
        ({}, 1, "Syncing"),
        ({"waiting": LATE}, 1, "Syncing"),
        ({"is_missing": True}, 1, "Stuck"),
        ({"waiting": LATE}, 2, "Stuck"),
        ({"waiting": EARLY, "written": LATE}, 1, "Syncing"),
        ({"waiting": EARLY, "written": EARLY}, 1, "Stuck"),
        ({"copied": LATE, "foreign": "/work/.snap/backup"}, 1, "Stuck"),
    ],
)
def test_the_health_of_a_directory(copy, failures, expected):
    """The daemon has recovered once, so only with two `failures` is it still failing."""
    peer = {"uuid": "u", "stats": {"failure_count": failures, "recovery_count": 1}}
    state = Mirrored(
        checked=NOW,
        directories=("/work",),
        daemons=({"filesystems": [{"peers": [peer]}]},),
        peers={"u": Copies(directories=(DirectoryCopy(path="/work", **copy),))},
    )
    results = health._directory_results("files", "/work", state)
    assert health._worst(make_pool().key, "", results, ()).health == expected
