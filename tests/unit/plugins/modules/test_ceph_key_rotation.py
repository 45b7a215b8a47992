"""A key changes only once, even if its rotation is repeated.

A key never changes unless its daemon gets the new key.

The module's `state` is the step: `begun` creates pending keys, `told` sends them to the running
daemons in `live`, and `finished` commits them. `only_hosts` are the hosts that got the key while
others lack it. `instances` identifies the processes from before a restart, for an OSD by its
`up_from`.
"""

import errno
import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import key_rotation
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_key_rotation

from tests.fakes.pg_maps import maps_with_pgs

ROTATION_ARGUMENTS = {"generation": 2, "group": "osd", "users": ["osd.0"]}


@pytest.fixture
def config_keys():
    """Return the fake cluster's config-key store."""
    return {}


@pytest.fixture
def user_keys(ceph, config_keys):
    """Simulate a Ceph user, and return its keys. A new key is the old one with "+" appended."""
    keys = {"key": "k"}
    ceph.answers |= {
        "auth get": [keys],
        "auth get-or-create-pending": lambda **_: keys.setdefault("pending_key", keys["key"] + "+"),
        "auth commit-pending": lambda **_: keys.update(key=keys.pop("pending_key", keys["key"])),
        "config-key dump": config_keys,
        "config-key set": lambda key, inbuf: config_keys.update({key: inbuf.decode()}),
        "config-key rm": lambda key: config_keys.pop(key),  # noqa: PLW0108 - called with a keyword
        "version": {"version": "ceph version 20.2.4 (abc)"},
    }
    return keys


def test_a_key_that_ceph_has_committed_by_itself_is_not_replaced_again(run_module, user_keys):
    assert run_module(ceph_key_rotation, state="begun", **ROTATION_ARGUMENTS)["new_keys"] == {
        "osd.0": "k+"
    }
    user_keys["key"] = user_keys.pop("pending_key")
    assert run_module(ceph_key_rotation, state="begun", **ROTATION_ARGUMENTS)["new_keys"] == {
        "osd.0": "k+"
    }
    assert user_keys == {"key": "k+"}


@pytest.mark.usefixtures("user_keys")
def test_a_group_gets_its_generation_with_its_last_member(run_module, config_keys):
    run_module(ceph_key_rotation, state="begun", **ROTATION_ARGUMENTS)
    run_module(
        ceph_key_rotation,
        state="finished",
        groups={"osd": ["osd.0", "osd.1"]},
        **ROTATION_ARGUMENTS,
    )
    assert list(config_keys) == ["ceph-orchestrator/intents/keys/osd/osd.0"]
    run_module(ceph_key_rotation, state="finished", groups={"osd": ["osd.0"]}, **ROTATION_ARGUMENTS)
    assert {name: json.loads(text) for name, text in config_keys.items()} == {
        "ceph-orchestrator/intents/keys/osd": {"keyGeneration": 2, "keyCephVersion": "20.2.4-0"}
    }


def test_the_old_key_stays_valid_if_the_daemon_does_not_take_the_new_one(
    run_module, user_keys, monkeypatch
):
    def refuse(*_):
        raise CephError(errno.EIO, "no answer")

    monkeypatch.setattr(key_rotation, "_tell", refuse)
    run_module(ceph_key_rotation, state="begun", **ROTATION_ARGUMENTS)
    assert run_module(ceph_key_rotation, state="finished", live=["osd.0"], **ROTATION_ARGUMENTS)[
        "failed"
    ]
    assert user_keys == {"key": "k", "pending_key": "k+"}


def test_a_key_type_that_was_just_allowed_is_waited_for(run_module, ceph, user_keys):
    create = ceph.answers["auth get-or-create-pending"]

    def refuse_once(**_):
        ceph.answers["auth get-or-create-pending"] = create
        raise CephError(errno.EINVAL, "creating key with insecure key type (aes) not allowed")

    ceph.answers["auth get-or-create-pending"] = refuse_once
    run_module(ceph_key_rotation, state="begun", **ROTATION_ARGUMENTS)
    assert user_keys == {"key": "k", "pending_key": "k+"}


def test_the_mons_keep_their_key_while_a_host_is_off(run_module, user_keys):
    given = {"generation": 2, "group": "mon", "users": ["mon."]}
    assert run_module(ceph_key_rotation, state="begun", only_hosts=["a"], **given)["new_keys"] == {
        "mon.": "k"
    }
    run_module(ceph_key_rotation, state="finished", only_hosts=["a"], **given)
    assert user_keys["key"] == "k"
    assert run_module(ceph_key_rotation, state="begun", **given)["new_keys"] == {"mon.": "k+"}


@pytest.mark.usefixtures("user_keys")
@pytest.mark.parametrize(("release", "message"), [(18, "osd.0; osd.1"), (16, None)])
def test_each_osd_that_does_not_take_its_key_is_named(
    run_module, ceph, monkeypatch, release, message
):
    def refuse(daemon, *_):
        raise CephError(errno.EIO, daemon)

    monkeypatch.setattr(key_rotation, "_tell", refuse)
    ceph.answers["quorum_status"] = {"monmap": {"min_mon_release": release}}
    assert (
        run_module(ceph_key_rotation, state="told", live=["osd.0", "osd.1"]).get("msg") == message
    )


def test_an_osd_that_may_not_restart_keeps_its_key(run_module, user_keys, ceph):
    ceph.answers |= maps_with_pgs([0, 1]).answers
    result = run_module(
        ceph_key_rotation, state="begun", restarted="osd.0", wait=0, **ROTATION_ARGUMENTS
    )
    assert result["msg"] == "osd.0 may not restart: pg 1.0 would become inactive"
    assert user_keys == {"key": "k"}


@pytest.mark.usefixtures("user_keys")
def test_the_process_from_before_a_restart_does_not_count(run_module, ceph):
    ceph.answers["osd dump"] = {"osds": [{"osd": 0, "up": 1, "up_from": 7}]}
    given = {**ROTATION_ARGUMENTS, "state": "finished", "restarted": "osd.0", "wait": 0}
    assert "is not back" in run_module(ceph_key_rotation, instances=["7"], **given)["msg"]
    assert "failed" not in run_module(ceph_key_rotation, instances=["5"], **given)
