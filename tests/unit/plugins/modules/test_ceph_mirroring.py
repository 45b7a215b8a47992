"""Test the safety checks of the mirroring module.

tests/e2e/small/test_mirroring.py shows that mirroring works.

The module stores a "record" for each pool or filesystem that it mirrors; `OUR_RECORD` is the one of
pool 7. `taken` means that somebody else had enabled the mirroring. A "kept" peer stays when it is
no longer listed. `ceph_error` returns a Ceph error.
"""

import base64
import errno
import json
import socket

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import stored_requests
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.mirroring import (
    mirror_tokens,
    mirror_view,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared.stored import (
    FS_MIRROR_USER,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_mirroring

from tests.unit.plugins.modules.conftest import FSID, Answer, ceph_error

IMAGES = "pool/images"
FILES = "filesystem/files"
OUR_RECORD = {"id": 7, "taken": False, "mode": "image", "remote_namespace": ""}
PEER = {"secret": "west", "digest": "", "kept": False, "site": "west", "uuid": "u"}


class Rbd:
    """A fake `rbd` program with one pool."""

    def __init__(self) -> None:
        self.info = {"mode": "image", "peers": [{"uuid": "u"}]}
        self.states: dict[str, int] = {}
        self.images: list[dict[str, str]] = []
        self.changes: list[str] = []

    def run(self, argv, _seconds):
        command = " ".join(argv[1:])
        answers = {
            "mirror pool info": self.info,
            "mirror pool status": {"summary": {"states": self.states}, "images": self.images},
            "info": {"mirroring": {"primary": False}},
            "namespace ls": [],
        }
        for prefix, answer in answers.items():
            if command.startswith(prefix):
                return json.dumps(answer)
        self.changes.append(command)
        return ""


@pytest.fixture(autouse=True)
def rbd(ceph, monkeypatch):
    """Give the cluster the pool `images` and the filesystem `files`, and return the fake `rbd`."""
    ceph.answers |= {
        "osd dump": {"pools": [{"pool_name": "images", "pool": 7}]},
        "fs dump": {"filesystems": [{"id": 1, "mdsmap": {"fs_name": "files"}, "mirror_info": {}}]},
        "auth get": [{"key": "k", "caps": {"mds": "allow rwps fsname=files"}}],
    }
    fake_rbd = Rbd()
    monkeypatch.setattr(program, "run", fake_rbd.run)
    return fake_rbd


@pytest.fixture(autouse=True)
def stored_records(monkeypatch):
    """Replace the stored records with a dict, and return it."""
    stored = {}
    monkeypatch.setattr(stored_requests, "read_all", lambda _client: dict(stored))
    monkeypatch.setattr(
        stored_requests, "put", lambda _client, key, record: stored.update({key: dict(record)})
    )
    monkeypatch.setattr(stored_requests, "remove", lambda _client, key: stored.pop(key))
    return stored


def bootstrap_token(**fields):
    """Return a bootstrap token of the peer `west`, with these fields changed."""
    defaults = {"fsid": "west", "client_id": "peer", "key": "k", "mon_host": "mon.example"}
    return base64.b64encode(json.dumps(defaults | fields).encode()).decode()


def mirror_with_peer(run_module, **secret_fields):
    """Run the module to mirror the pool with the peer `west`, whose Secret has the given fields."""
    entry = {"name": IMAGES, "peers": [{"secret": "west", "digest": "new"}]}
    return run_module(
        ceph_mirroring, mirrored=[entry], tokens=[{"secret": "west", **secret_fields}]
    )


def test_nothing_is_turned_off_without_a_record(run_module, rbd):
    assert not run_module(ceph_mirroring, mirrored=[{"name": IMAGES, "state": "absent"}])["changed"]
    assert rbd.changes == []


@pytest.mark.parametrize("entry", [{"state": "absent"}, {"mode": "init-only"}])
def test_mirrored_images_keep_the_mirroring_and_its_peer(run_module, rbd, stored_records, entry):
    stored_records[f"mirroring/{IMAGES}"] = OUR_RECORD
    rbd.states = {"replaying": 1}
    result = run_module(ceph_mirroring, mirrored=[{"name": IMAGES, **entry}])
    assert result["msg"].startswith("mirroring of pool images: 1 image is still mirrored")
    assert (rbd.changes, stored_records) == ([], {f"mirroring/{IMAGES}": OUR_RECORD})


@pytest.mark.parametrize("check", [False, True])
def test_without_images_the_peers_go_first_and_the_record_last(
    run_module, rbd, stored_records, check
):
    stored_records[f"mirroring/{IMAGES}"] = OUR_RECORD
    result = run_module(ceph_mirroring, check=check, mirrored=[{"name": IMAGES, "state": "absent"}])
    commands = ["mirror pool peer remove images u", "mirror pool disable images"]
    assert result["commands"] == [f"rbd {command}" for command in commands]
    assert rbd.changes == ([] if check else commands)
    assert bool(stored_records) == check


def test_a_run_that_is_cut_off_has_claimed_its_schedules(run_module, ceph, rbd, stored_records):
    """Schedules are recorded before they are added, so they stay ours if the run fails."""
    rbd.info = {"mode": "disabled"}
    hourly = {"interval": "1h", "start": "", "path": ""}
    ceph.answers["rbd mirror snapshot schedule list"] = ceph_error(errno.EPIPE, "gone")
    assert run_module(ceph_mirroring, mirrored=[{"name": IMAGES, "schedules": [hourly]}])["failed"]
    record = stored_records[f"mirroring/{IMAGES}"]
    assert (record["unfinished"], record["taken"], record["schedules"]) == (True, False, [hourly])


def test_a_command_that_hangs_while_the_mgr_restarts_is_sent_on_a_new_connection(run_module, ceph):
    listing = "rbd mirror snapshot schedule list"
    hourly = {"interval": "1h", "start": ""}
    ceph.answers[listing] = ceph_error(errno.ETIMEDOUT, "no answer")
    ceph.reconnect = lambda: ceph.answers.update({listing: {}})
    result = run_module(ceph_mirroring, mirrored=[{"name": IMAGES, "schedules": [hourly]}])
    assert result["commands"] == ["rbd mirror snapshot schedule add level_spec=images/ interval=1h"]


def test_no_peer_is_removed_while_a_token_is_missing(run_module, rbd, stored_records):
    stored_records[f"mirroring/{IMAGES}"] = {**OUR_RECORD, "peers": [PEER]}
    run_module(ceph_mirroring, mirrored=[{"name": IMAGES, "peers": [{"secret": "renamed"}]}])
    assert (rbd.changes, stored_records[f"mirroring/{IMAGES}"]["peers"]) == ([], [PEER])


@pytest.mark.parametrize(("is_kept", "removed"), [(False, 1), (True, 0)])
def test_a_peer_that_leaves_is_removed_unless_it_is_kept(
    run_module, rbd, stored_records, is_kept, removed
):
    stored_records[f"mirroring/{IMAGES}"] = {**OUR_RECORD, "peers": [{**PEER, "kept": is_kept}]}
    run_module(ceph_mirroring, mirrored=[{"name": IMAGES}])
    assert (len(rbd.changes), stored_records[f"mirroring/{IMAGES}"]["peers"]) == (removed, [])


@pytest.mark.parametrize(
    ("secret_fields", "expected_text"),
    [
        ({"token": "not base64!"}, "has no token of a pool"),
        ({"token": bootstrap_token(key="")}, "has no token of a pool"),
        ({"token": bootstrap_token(fsid=FSID)}, "this cluster's own token"),
        ({"token": bootstrap_token(), "direction": "up"}, "must be rx-only or rx-tx"),
    ],
)
def test_a_bad_token_is_named_by_its_secret_and_removes_no_peer(
    run_module, rbd, stored_records, secret_fields, expected_text
):
    stored_records[f"mirroring/{IMAGES}"] = {**OUR_RECORD, "peers": [PEER]}
    message = mirror_with_peer(run_module, **secret_fields)["msg"]
    assert expected_text in message
    assert secret_fields["token"] not in message
    assert rbd.changes == []


@pytest.mark.parametrize("listed", [[], [{"uuid": "rebuilt", "direction": "tx-only"}]])
def test_copies_are_not_given_to_another_peer(run_module, rbd, stored_records, listed):
    rbd.info["peers"] += listed
    stored_records[f"mirroring/{IMAGES}"] = {**OUR_RECORD, "peers": [PEER]}
    rbd.images = [{"name": "disk"}]
    message = mirror_with_peer(run_module, token=bootstrap_token(fsid="rebuilt"))["msg"]
    assert "would delete copies such as images/disk" in message
    assert rbd.changes == []


def test_a_peer_that_does_not_answer_fails_at_once_and_the_old_one_stays(
    run_module, rbd, stored_records
):
    stored_records[f"mirroring/{IMAGES}"] = {**OUR_RECORD, "peers": [{**PEER, "site": "north"}]}
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        mons = f"[v2:127.0.0.1:{silent.getsockname()[1]}]"
        message = mirror_with_peer(run_module, token=bootstrap_token(mon_host=mons))["msg"]
    assert f"no mon of the peer answers at {mons}" in message
    assert rbd.changes == []


def test_a_refused_schedule_leaves_the_old_one_and_can_be_undone(run_module, ceph, stored_records):
    good = {"interval": "1h", "start": "", "path": ""}
    bad = {**good, "start": "25:00"}
    stored_records[f"mirroring/{IMAGES}"] = {**OUR_RECORD, "schedules": [good]}
    prefix = "rbd mirror snapshot schedule"

    def answer(start_time="", **_others):
        return ceph_error(errno.EINVAL, "Invalid start time") if start_time else ""

    ceph.answers |= {f"{prefix} list": {}, f"{prefix} add": answer, f"{prefix} remove": answer}

    assert run_module(ceph_mirroring, mirrored=[{"name": IMAGES, "schedules": [bad]}])["failed"]
    assert f"{prefix} remove" not in dict(ceph.sent)
    assert "failed" not in run_module(
        ceph_mirroring, mirrored=[{"name": IMAGES, "schedules": [good]}]
    )
    assert stored_records[f"mirroring/{IMAGES}"]["schedules"] == [good]


def test_a_refused_retention_puts_the_old_one_back(run_module, ceph, stored_records):
    rule = {"path": "/", "period": "h", "count": 24}
    stored_records[f"mirroring/{FILES}"] = {"id": 1, "retention": [rule]}
    ceph.answers["fs snap-schedule status"] = [{"retention": {"h": 24}}]
    ceph.answers["fs snap-schedule retention add"] = [
        Answer(ceph_error(errno.EINVAL, "no")),
        Answer(""),
    ]
    result = run_module(
        ceph_mirroring, mirrored=[{"name": FILES, "retention": [{**rule, "count": 9}]}]
    )
    added = dict(ceph.sent)["fs snap-schedule retention add"]
    assert (result["failed"], added["retention_spec_or_period"]) == (True, "24h")


def test_the_key_of_another_user_with_the_same_name_is_not_given_away(
    run_module, ceph, stored_records
):
    ceph.answers["auth get"] = [{"key": "k", "caps": {"mds": "allow *"}}]
    message = run_module(ceph_mirroring, mirrored=[{"name": FILES}])["msg"]
    assert f"{FS_MIRROR_USER} exists for another" in message
    assert stored_records == {}


def test_a_retention_of_somebody_else_is_not_shortened(run_module, ceph, stored_records):
    ceph.answers["fs snap-schedule status"] = [{"retention": {"h": 48}}]
    entry = {"name": FILES, "retention": [{"path": "/", "period": "h", "count": 24}]}
    message = run_module(ceph_mirroring, mirrored=[entry])["msg"]
    assert "the retention 48h" in message
    assert stored_records == {}


def test_a_look_at_a_cluster_without_records_asks_nothing(ceph):
    """Gathering facts sends no command about mirroring if we mirror nothing."""
    assert (mirror_view.query(ceph, {"intents": {}}, 10), ceph.sent) == ({}, [])


def test_the_user_of_peers_waits_for_a_key_type_that_was_just_allowed(ceph):
    tries = []

    def refuse_once(entity, **_):
        tries.append(entity)
        if len(tries) == 1:
            raise CephError(errno.EINVAL, "creating key with insecure key type (aes) not allowed")

    ceph.answers["auth get-or-create"] = refuse_once
    mirror_tokens.create_pool_user(ceph, "")
    assert tries == ["client.rbd-mirror-peer"] * 2
