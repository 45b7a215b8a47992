"""The module creates object store users, and changes the settings that differ.

The keys of the users are never shown.

The module stores a "record" for each user in the config-key store. It says who created the user,
and which settings were applied. Changes of the user `bad` fail.
"""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_object_user

SETTINGS_HASH = "5e"
META_POOL_ID = 3
CURRENT_RECORD = f"{SETTINGS_HASH}-{META_POOL_ID}"
OUTDATED_RECORD = f"4d-{META_POOL_ID}"  # with the hash of earlier settings
TAKEN_OVER_RECORD = f"taken-{CURRENT_RECORD}"  # somebody else created the user
UNFINISHED_CREATION_RECORD = f"new-{META_POOL_ID}"
UNFINISHED_EDIT_RECORD = f"unfinished-{META_POOL_ID}"

ALICE = {"name": "alice", "store": "objects", "record": SETTINGS_HASH}
KEYS = [{"user": "alice", "access_key": "ACCESS", "secret_key": "SECRET"}]
EXISTING_USER = {  # as `radosgw-admin` prints it
    "display_name": "alice",
    "max_buckets": 1000,
    "op_mask": "read, write, delete",
    "caps": [{"type": "users", "perm": "*"}],
    "user_quota": {"enabled": False, "max_size": -1, "max_objects": -1},
    "keys": KEYS,
}


@pytest.fixture
def existing_users() -> dict[str, dict]:
    """Return the existing users of the object store by name. The dict starts empty."""
    return {}


@pytest.fixture(autouse=True)
def write_calls(ceph, existing_users, monkeypatch) -> list[str]:
    """Return a list that collects the `radosgw-admin` calls that change something."""
    ceph.answers["osd dump"] = {"pools": [{"pool_name": "objects.rgw.meta", "pool": META_POOL_ID}]}
    changes: list[str] = []

    def run(argv, _seconds):
        _program, *arguments, _realm_option, _zonegroup_option, _zone_option = argv
        command = " ".join(arguments)
        if command.startswith("bucket list"):
            assert "--max-entries=6" in command
            return json.dumps(existing_users[command.rpartition("=")[2]].get("buckets", []))
        if command.startswith("user info --uid="):
            name = command.partition("=")[2]
            if name not in existing_users:
                raise HostError("rc 22: could not fetch user info: no user info saved")
            return json.dumps(existing_users[name])
        if command.startswith("user info --access-key="):
            if any(user.get("lacks_index") for user in existing_users.values()):
                raise HostError(f"{command}: rc 22: user.init failed: (22) Invalid argument")
            return json.dumps(EXISTING_USER)
        if command.startswith("account get"):
            return json.dumps({"name": "sales"})
        changes.append(command)
        if "--uid=bad" in command:
            raise HostError(f"rc 5: {json.dumps({'keys': KEYS})}")
        return json.dumps(EXISTING_USER)

    monkeypatch.setattr(program, "run", run)
    return changes


def as_stored(record: str) -> bytes:
    return json.dumps(record).encode()


def last_stored_value(ceph) -> bytes:
    """Return the value that the last change, a `config-key set`, has written."""
    _command, arguments = ceph.changes()[-1]
    return arguments["inbuf"]


def test_a_new_user_gets_caps_and_limits(run_module, ceph, write_calls):
    wanted = {**ALICE, "caps": {"users": "read, write"}, "max_size": 1024}
    result = run_module(ceph_object_user, users=[wanted])
    limits = "--quota-scope=user"
    plain = "--display-name=alice --max-buckets=1000 --op-mask=read, write, delete"
    assert write_calls == [
        f"user create --uid=alice {plain}",
        "caps add --uid=alice --caps=users=*",
        f"quota set --uid=alice {limits} --max-size=1024 --max-objects=-1",
        f"quota enable --uid=alice {limits}",
    ]
    assert "SECRET" not in json.dumps(result)
    key = "ceph-orchestrator/made/CephObjectStoreUser/objects/alice"
    assert ceph.changes()[-1] == (
        "config-key set",
        {"key": key, "inbuf": as_stored(CURRENT_RECORD)},
    )


def test_a_user_as_described_is_left_alone(run_module, existing_users, write_calls):
    existing_users["alice"] = EXISTING_USER
    assert (
        run_module(ceph_object_user, users=[{**ALICE, "caps": {"users": "*"}}])["changed"] is False
    )
    assert write_calls == []


def test_only_what_differs_is_changed(run_module, ceph, existing_users, write_calls):
    ceph.answers["config-key get"] = OUTDATED_RECORD
    existing_users["alice"] = {
        **EXISTING_USER,
        "user_quota": {"enabled": True, "max_size": 5, "max_objects": -1},
    }
    run_module(ceph_object_user, users=[{**ALICE, "max_buckets": 5, "caps": {"usage": "read"}}])
    assert write_calls == [
        "caps add --uid=alice --caps=usage=read",
        "user modify --uid=alice --max-buckets=5",
        "caps rm --uid=alice --caps=users=*",
        "quota disable --uid=alice --quota-scope=user",
    ]


def test_a_failure_names_the_user_and_no_key_and_the_others_are_made(run_module, write_calls):
    result = run_module(ceph_object_user, users=[{**ALICE, "name": "bad"}, ALICE])
    assert result["failed"] is True
    assert result["msg"].startswith("user bad of object store objects: rc 5")
    assert "SECRET" not in json.dumps(result)
    assert write_calls[-1].startswith("user create --uid=alice")


def test_a_user_needs_a_store(run_module, write_calls):
    result = run_module(ceph_object_user, users=[{**ALICE, "store": "other"}])
    failure = {"object": "user alice of object store other", "code": "Failed"}
    assert result["failures"] == [{**failure, "message": "there is no object store other"}]
    assert not write_calls


def test_check_mode(run_module, write_calls):
    assert len(run_module(ceph_object_user, check=True, users=[ALICE])["commands"]) == 1
    assert write_calls == []


def test_a_removed_user_goes_with_our_record(run_module, ceph, existing_users, write_calls):
    existing_users["alice"] = EXISTING_USER
    removed_user = {"name": "alice", "store": "objects"}
    assert run_module(ceph_object_user, check=True, removed=[removed_user])["changed"]
    assert write_calls == []
    assert run_module(ceph_object_user, removed=[removed_user])["changed"]
    assert write_calls == ["user rm --uid=alice"]
    key = "ceph-orchestrator/made/CephObjectStoreUser/objects/alice"
    assert ceph.changes()[-1] == ("config-key rm", {"key": key})


def test_a_user_with_buckets_stays_and_they_are_named(run_module, existing_users, write_calls):
    existing_users["alice"] = {**EXISTING_USER, "buckets": ["photos", "films"]}
    result = run_module(ceph_object_user, removed=[{"name": "alice", "store": "objects"}])
    why = "it is not empty: buckets: photos films"
    assert (result["msg"], write_calls) == (f"user alice of object store objects: {why}", [])


@pytest.mark.parametrize("store", ["objects", "other"])
def test_a_user_who_is_gone_needs_no_command(run_module, write_calls, store):
    assert (
        run_module(ceph_object_user, removed=[{"name": "alice", "store": store}])["changed"]
        is False
    )
    assert write_calls == []


def test_a_user_of_others_is_changed_only_with_take_over(
    run_module, ceph, existing_users, write_calls
):
    existing_users["alice"] = EXISTING_USER
    result = run_module(ceph_object_user, users=[ALICE])
    assert "caps rm --caps=users=*" in result["msg"]
    assert (write_calls, result["foreign"]) == ([], [{"name": "alice", "store": "objects"}])
    run_module(ceph_object_user, users=[{**ALICE, "take_over": True}])
    assert (len(write_calls), last_stored_value(ceph)) == (1, as_stored(TAKEN_OVER_RECORD))


def test_an_interrupted_creation_is_ours(run_module, ceph, existing_users):
    run_module(ceph_object_user, users=[{**ALICE, "name": "bad"}])
    assert last_stored_value(ceph) == as_stored(UNFINISHED_CREATION_RECORD)
    existing_users["alice"] = EXISTING_USER
    ceph.answers["config-key get"] = UNFINISHED_CREATION_RECORD
    run_module(ceph_object_user, users=[ALICE])
    assert last_stored_value(ceph) == as_stored(CURRENT_RECORD)


def test_a_right_that_stays_is_never_taken_away(run_module, ceph, existing_users, write_calls):
    ceph.answers["config-key get"] = OUTDATED_RECORD
    existing_users["alice"] = EXISTING_USER
    run_module(ceph_object_user, users=[{**ALICE, "caps": {"users": "read"}}])
    assert write_calls == ["caps rm --uid=alice --caps=users=write"]


def test_a_refused_edit_takes_nothing_away_and_voids_the_record(
    run_module, ceph, existing_users, write_calls
):
    ceph.answers["config-key get"] = OUTDATED_RECORD
    existing_users["bad"] = EXISTING_USER
    run_module(ceph_object_user, users=[{**ALICE, "name": "bad", "caps": {"accounts": "*"}}])
    assert write_calls == ["caps add --uid=bad --caps=accounts=*"]
    assert last_stored_value(ceph) == as_stored(UNFINISHED_EDIT_RECORD)


@pytest.mark.parametrize(("record", "new_keys"), [(CURRENT_RECORD, 1), (TAKEN_OVER_RECORD, 0)])
def test_only_a_user_of_ours_gets_a_new_key(run_module, ceph, existing_users, record, new_keys):
    ceph.answers["config-key get"] = record
    existing_users["alice"] = {**EXISTING_USER, "keys": [], "caps": []}
    assert (
        str(run_module(ceph_object_user, users=[ALICE])["commands"]).count("key create") == new_keys
    )


@pytest.mark.parametrize(
    ("secret_key", "user_fields", "record", "is_taken_over"),
    [
        ("SECRET", {}, "", True),
        ("GUESS", {}, "", False),
        ("GUESS", {}, UNFINISHED_CREATION_RECORD, False),
        ("SECRET", {"system": True}, "", False),
        ("SECRET", {"account_id": "RGW1"}, "", False),
    ],
)
def test_a_tenant_takes_over_only_an_ordinary_user_whose_keys_it_has(
    run_module, ceph, existing_users, monkeypatch, *, secret_key, user_fields, record, is_taken_over
):
    """A tenant is a namespace other than the cluster's. `proof` names its Secret with the keys."""
    secret_values = {"AccessKey": "ACCESS", "SecretKey": secret_key}
    monkeypatch.setattr(ceph_object_user.given_keys, "read_secret", lambda *_: secret_values)
    existing_users["alice"] = EXISTING_USER | {"caps": []} | user_fields
    ceph.answers["config-key get"] = record
    result = run_module(ceph_object_user, users=[ALICE | {"tenant": "shop", "proof": "keys"}])
    assert bool(result.get("failed")) != is_taken_over
    assert bool(ceph.changes()) == is_taken_over


@pytest.mark.parametrize(
    ("record", "lacks_index"),
    [
        (UNFINISHED_CREATION_RECORD, True),
        (UNFINISHED_CREATION_RECORD, False),
        (OUTDATED_RECORD, True),
    ],
)
def test_a_key_that_a_cut_off_creation_left_unusable_is_replaced(
    run_module, ceph, existing_users, record, lacks_index
):
    ceph.answers["config-key get"] = record
    existing_users["alice"] = {**EXISTING_USER, "lacks_index": lacks_index}

    commands = run_module(ceph_object_user, users=[ALICE])["commands"]

    of_keys = [line.split()[2] for line in commands if line.startswith("objects: key ")]
    assert of_keys == ["rm", "create"] * (lacks_index and record == UNFINISHED_CREATION_RECORD)
    assert "ACCESS" not in str(commands)


@pytest.mark.parametrize(
    ("record", "lacks_index", "expected"),
    [
        ("new/RGW1/root-3", True, ["key rm", "key create"]),
        ("new/RGW1/root-3", False, []),
        ("4d/RGW1/root-3", True, ["key rm", "key create"]),
        ("taken-4d/RGW1/root-3", True, []),
    ],
)
def test_the_unusable_key_of_a_half_made_root_user_is_replaced(
    run_module, ceph, existing_users, write_calls, *, record, lacks_index, expected
):
    ceph.answers["config-key get"] = record
    existing_users["root"] = {**EXISTING_USER, "account_id": "RGW1", "lacks_index": lacks_index}
    account = {"name": "sales", "store": "objects", "id": "RGW1", "root_user": "root"}
    account |= {"root_display_name": "alice", "record": "5e/RGW1/root"}

    result = run_module(ceph_object_user, accounts=[account])

    assert [call.partition(" --")[0] for call in write_calls] == expected
    assert "ACCESS" not in str(result["commands"])


GIVEN_KEYS = [{"access": {"name": "keys", "key": "id"}, "secret": {"name": "keys", "key": "word"}}]


@pytest.mark.parametrize(
    ("exists", "secret_values", "expected"),
    [
        (False, {"id": "TAKEN", "word": "w0rd"}, ["user create", "key rm"]),
        (False, {"id": "TWO WORDS", "word": "w0rd"}, []),
        (False, {}, []),
        (True, {"id": "TAKEN", "word": "w0rd"}, []),  # its clients use its present key
    ],
)
def test_a_new_user_whose_keys_are_refused_keeps_no_generated_key(
    run_module, ceph, existing_users, write_calls, monkeypatch, *, exists, secret_values, expected
):
    def refuse(_user, _keys):
        existing_users.setdefault("carol", EXISTING_USER)  # with the key that Ceph has made
        raise HostError("another user has one of its access keys")

    monkeypatch.setattr(ceph_object_user.user_commands, "set_keys", refuse)
    if exists:
        ceph.answers["config-key get"] = OUTDATED_RECORD
        existing_users["carol"] = {**EXISTING_USER, "display_name": "carol", "caps": []}
    carol = {**ALICE, "name": "carol", "keys_from": GIVEN_KEYS}

    result = run_module(ceph_object_user, users=[carol], secrets={"keys": secret_values})

    assert result["failed"]
    assert [call.partition(" --")[0] for call in write_calls] == expected
