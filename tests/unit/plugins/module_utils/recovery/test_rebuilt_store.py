"""What goes into a rebuilt store when the backup is older than the OSDs and the hosts.

The store is that of a mon. `ESSENTIAL` has the Ceph users that every rebuilt store needs.
`users.choose` merges the backup's users (first argument) with those in the hosts' keyrings.
"""

import base64
import json
import struct
from unittest.mock import Mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.recovery import (
    filesystems,
    osd_maps,
    rebuild,
    users,
)


def make_user(entity, created_at, caps=None, **fields):
    """Return a Ceph user whose key was created at this time, in seconds."""
    key = base64.b64encode(struct.pack("<HIIH16x", 1, created_at, 0, 16)).decode()
    return {"entity": entity, "key": key, "caps": caps or {}, **fields}


ESSENTIAL = [make_user(entity, 1) for entity in users.ESSENTIAL]
READ_CAPS = {"mon": 'allow command "osd tree"'}


def make_sources(host_users=(), **backup_files):
    """Return the inputs of a rebuild."""
    backup = {
        f"{name}.json": json.dumps(content).encode() for name, content in backup_files.items()
    }
    return rebuild.Sources("fsid", 1, backup, [*ESSENTIAL, *host_users], {}, ())


@pytest.mark.parametrize(("backup_key_time", "host_key_time"), [(5, 9), (9, 5)])
def test_the_newer_key_wins_and_keeps_the_saved_caps(backup_key_time, host_key_time):
    chosen = users.choose(
        [make_user("client.a", backup_key_time, READ_CAPS)],
        [*ESSENTIAL, make_user("client.a", host_key_time)],
        {},
    )
    assert chosen["client.a"] == make_user("client.a", 9, READ_CAPS)


def test_a_key_without_known_caps_makes_no_user():
    assert set(users.choose([], [*ESSENTIAL, make_user("client.a", 1)], {})) == set(users.ESSENTIAL)


def test_quotes_in_caps_survive_a_keyring():
    listed = [make_user("client.a", 1, READ_CAPS), make_user("client.b", 2)]
    assert list(users.parse(users.render(listed) + "[client.c]\nkey = junk\n")) == listed


def test_an_osd_has_only_the_key_of_its_present_disk():
    inputs = make_sources(
        [make_user("osd.0", 2, uuid="new"), make_user("osd.0", 8, uuid="retired")],
        osds={"osds": [{"osd": 0, "uuid": "old"}, {"osd": 1, "uuid": "removed"}]},
        users={"auth_dump": [make_user("osd.0", 9, READ_CAPS), make_user("osd.1", 9, READ_CAPS)]},
    )
    chosen = rebuild._users({"osds": [{"osd": 0, "uuid": "new"}]}, inputs)
    assert chosen["osd.0"]["key"] == make_user("", 2)["key"]
    assert "osd.1" not in chosen


def test_an_old_request_to_remove_a_disk_is_not_restored():
    client = Mock(together=Mock(return_value=[]))
    keys = {"ceph-orchestrator/intents/osd/3/uuid": "{}", "other": "x"}
    (note,) = rebuild._restore_config_keys(client, make_sources(**{"config-keys": keys}))
    assert "request for osd 3 is left out" in note
    assert [arguments["key"] for _, arguments in client.together.call_args.args[0]] == ["other"]


def restore_filesystem(ranks):
    """Restore a filesystem with these MDS ranks. Return the arguments of each Ceph command."""
    pools = [
        {"pool": number, "pool_name": f"p{number}", "application_metadata": {"cephfs": {use: "f"}}}
        for number, use in enumerate(("data", "metadata", "data"))
    ]
    settings = dict.fromkeys(filesystems._SETTINGS, 1)
    saved = {"id": 7, "mdsmap": {"metadata_pool": 1, "data_pools": [2], "in": ranks, **settings}}
    client = Mock()
    list(filesystems.restore(client, pools, [saved], ()))
    return {call.args[0]: call.kwargs for call in client.command.call_args_list}


def test_a_filesystem_keeps_its_id_and_its_first_data_pool():
    commands = restore_filesystem([0])
    assert commands["fs new"].items() >= {"fscid": 7, "data": "p2", "recover": True}.items()
    assert commands["fs add_data_pool"]["pool"] == "p0"


def test_a_filesystem_with_two_ranks_is_left_alone():
    assert restore_filesystem([0, 1]) == {}


@pytest.mark.parametrize(
    "osd_status", [{"newest_map": "70"}, {"maps": "[1~70]"}, {"maps": "[1~5,61~10]"}]
)
def test_the_newest_map_of_each_release(osd_status):
    """Ceph releases report an OSD's newest map differently. "61~10" is 10 epochs from 61 on."""
    assert osd_maps.newest_epoch(osd_status) == 70


def test_the_old_key_of_a_client_does_not_weaken_the_tickets():
    """The mon's key has type 2 (aes256k). A client's AES key is allowed, but not for tickets."""
    chosen = {
        "mon.": {"key": base64.b64encode(b"\2\0").decode()},
        "client.a": make_user("client.a", 1),
    }
    options = set(rebuild._ciphers({}, chosen))
    assert options >= {"--auth-allowed-ciphers=aes,aes256k", "--auth-service-cipher=aes256k"}
