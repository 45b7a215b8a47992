"""Health warnings are muted as the manifest says.

A warning is unmuted only if the orchestrator muted it.
"""

import pytest

from orchestrator.model.facts import HealthMute, Owned
from orchestrator.planning.options import mutes
from tests.fakes import facts


def plan_mutes(policies, *present, owned=(), sticky=True):
    """Plan the mutes. `policies` is from the manifest, and Ceph mutes the `present` codes now.

    `owned` has the codes that the orchestrator has muted. The result has the codes to mute (`on`)
    and to unmute (`off`).
    """
    spec = facts.make_spec(
        healthCheck={"muteHealthWarning": {code: {"policy": p} for code, p in policies.items()}}
    )
    view = facts.ceph_state(
        mutes=tuple(HealthMute(code=code, sticky=sticky) for code in present),
        owned=Owned(mutes=tuple(owned)),
    )
    return mutes.plan_mutes(spec, view)


@pytest.mark.parametrize(
    ("policies", "present", "owned", "on", "off"),
    [
        ({}, [], [], (), ()),
        ({"OSD_DOWN": "mute"}, [], [], ("OSD_DOWN",), ()),
        ({"OSD_DOWN": "mute"}, ["OSD_DOWN"], [], (), ()),
        ({"OSD_DOWN": "unmute"}, ["OSD_DOWN"], [], (), ("OSD_DOWN",)),
        ({"OSD_DOWN": "unmute"}, [], [], (), ()),
        ({}, ["OSD_DOWN"], ["OSD_DOWN"], (), ("OSD_DOWN",)),
        ({}, ["OSD_DOWN"], [], (), ()),
        ({}, [], ["OSD_DOWN"], (), ("OSD_DOWN",)),
        (
            {"OSD_DOWN": "mute"},
            ["OSDMAP_FLAGS"],
            ["OSDMAP_FLAGS"],
            ("OSD_DOWN",),
            ("OSDMAP_FLAGS",),
        ),
    ],
    ids=[
        "nothing",
        "mute",
        "muted already",
        "unmute",
        "unmuted already",
        "left the manifest",
        "of others",
        "unmuted by somebody",
        "one for another",
    ],
)
def test_mutes_follow_the_manifest(policies, present, owned, on, off):
    planned_mutes = plan_mutes(policies, *present, owned=owned)

    assert (planned_mutes.to_mute, planned_mutes.to_unmute) == (on, off)
    assert len(planned_mutes.changes) == len(on) + len(off)


def test_a_mute_that_ends_by_itself_is_replaced_by_a_sticky_one():
    assert plan_mutes({"OSD_DOWN": "mute"}, "OSD_DOWN", sticky=False).to_mute == ("OSD_DOWN",)


def test_a_new_cluster_gets_all_mutes():
    spec = facts.make_spec(healthCheck={"muteHealthWarning": {"OSD_DOWN": {"policy": "mute"}}})

    assert mutes.plan_mutes(spec, None).to_mute == ("OSD_DOWN",)


def test_nothing_is_muted_while_the_health_is_unknown():
    spec = facts.make_spec(healthCheck={"muteHealthWarning": {"OSD_DOWN": {"policy": "mute"}}})

    assert mutes.plan_mutes(spec, facts.ceph_state(status={})) == mutes.Mutes()
    assert mutes.plan_mutes(spec, facts.ceph_state(unanswered=("mutes",))) == mutes.Mutes()
