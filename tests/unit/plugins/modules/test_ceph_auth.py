"""Test how the module creates, changes and removes Ceph users.

The fakes' `note` is the module's record in the config-key store. It has the former caps of a
`temporary` user, and under `clients` the `noted` users that the module created. A user with
`generations` is replaced by numbered users (client.x.1, client.x.2); `renewed` asks for the next
one if the key has another type. `ciphers` are the key types that the mons must accept.
"""

import base64
import errno
import json
from collections.abc import Callable
from typing import Any
from unittest.mock import Mock, call

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import cephx_keys
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_auth

KEY = "AQAAexamplekeyosd3AAAAAAAAAAAAAAAAAAAA=="
WANTED_CAPS = {"mon": "allow profile osd", "mgr": "allow profile osd", "osd": "allow *"}


def fake_auth_get(users: dict[str, dict[str, str]]) -> Callable[..., Any]:
    """Return a fake `auth get` for these users, which are given as caps by name."""

    def get(entity: str) -> Any:
        if entity not in users:
            return CephError(errno.ENOENT, f"failed to find {entity} in keyring")
        return [{"entity": entity, "key": KEY, "caps": users[entity]}]

    return get


def test_changed_caps_are_corrected_and_the_key_stays(run_module, ceph) -> None:
    ceph.answers["auth get"] = fake_auth_get(
        {"osd.3": {"mon": "allow profile osd", "osd": "allow *"}}
    )
    result = run_module(ceph_auth, users=[{"entity": "osd.3", "caps": WANTED_CAPS}])
    assert result["changed"]
    assert result["keys"] == {"osd.3": KEY}
    expected = ["mgr", "allow profile osd", "mon", "allow profile osd", "osd", "allow *"]
    assert ceph.changes() == [("auth caps", {"entity": "osd.3", "caps": expected})]


def test_the_order_of_caps_does_not_count(run_module, ceph) -> None:
    ceph.answers["auth get"] = fake_auth_get({"osd.3": dict(reversed(WANTED_CAPS.items()))})
    result = run_module(ceph_auth, users=[{"entity": "osd.3", "caps": WANTED_CAPS}])
    assert not result["changed"]
    assert ceph.changes() == []


def test_a_missing_user_is_created(run_module, ceph) -> None:
    users: dict[str, dict[str, str]] = {}
    ceph.answers["auth get"] = fake_auth_get(users)
    ceph.answers["auth get-or-create"] = lambda entity, caps: users.update(
        {entity: dict(zip(caps[::2], caps[1::2], strict=True))}
    )
    result = run_module(
        ceph_auth, users=[{"entity": "mgr.a", "caps": {"mon": "allow profile mgr"}}]
    )
    assert (result["changed"], result["keys"], result["fsid"]) == (
        True,
        {"mgr.a": KEY},
        "0a1b2c3d-1111-4222-8333-444455556666",
    )


def test_only_an_existing_user_is_removed(run_module, ceph) -> None:
    ceph.answers["auth get"] = fake_auth_get({"client.x": {}})
    users = [{"entity": name, "state": "absent"} for name in ("client.x", "client.y")]
    assert run_module(ceph_auth, users=users)["changed"]
    assert ceph.changes() == [("auth del", {"entity": "client.x"})]


class ClusterWithUser:
    """A cluster that already had client.bootstrap-osd, with a key-value store."""

    def __init__(self, ceph: Any) -> None:
        self.caps: dict[str, str] = {"mon": "allow profile bootstrap-osd"}
        self.note: Any = None
        ceph.answers |= {
            "auth get": lambda entity: [{"entity": entity, "key": KEY, "caps": dict(self.caps)}],
            "auth caps": self.change,
            "config-key get": lambda **_key: self.note,
            "config-key set": self.write,
        }

    def change(self, entity: str, caps: list[str]) -> None:
        assert entity == BOOTSTRAP["entity"]
        assert self.note, "what is changed before it is noted is lost with a power cut"
        self.caps = dict(zip(caps[::2], caps[1::2], strict=True))

    def write(self, key: str, inbuf: bytes) -> None:
        self.note = json.loads(inbuf)


BOOTSTRAP = {"entity": "client.bootstrap-osd", "caps": {"mon": "allow r"}, "temporary": True}


def test_a_user_that_existed_before_gets_its_caps_back(run_module, ceph) -> None:
    existing_user = ClusterWithUser(ceph)
    for _ in range(2):  # the first one was cut off
        run_module(ceph_auth, users=[BOOTSTRAP])
        assert existing_user.caps == {"mon": "allow r"}
    run_module(ceph_auth, users=[{"entity": BOOTSTRAP["entity"], "state": "absent"}])
    assert existing_user.caps == {"mon": "allow profile bootstrap-osd"}
    assert existing_user.note == {"mutes": [], "secrets": {}, "settings": {}}
    assert "auth del" not in [prefix for prefix, _ in ceph.sent]


def test_keep_caps_keeps_the_present_caps(run_module, ceph) -> None:
    ceph.answers["auth get"] = fake_auth_get({"client.crash": {"mon": "allow r"}})
    result = run_module(
        ceph_auth, users=[{"entity": "client.crash", "caps": WANTED_CAPS, "keep_caps": True}]
    )
    assert (result["changed"], result["keys"]) == (False, {"client.crash": KEY})


def test_a_failure_names_the_user_and_ends_the_work(run_module, ceph) -> None:
    ceph.answers["auth get"] = fake_auth_get({"osd.3": {}})
    ceph.answers["auth caps"] = CephError(errno.EINVAL, "bad cap")
    result = run_module(ceph_auth, users=[{"entity": "osd.3", "caps": WANTED_CAPS}])
    assert result["failed"]
    assert result["msg"] == "osd.3: bad cap"
    assert [prefix for prefix, _ in ceph.changes()] == ["auth caps"]


class ClusterWithRecord:
    """A fake cluster with a key-value store. The cluster refuses the caps of client.bad."""

    def __init__(self, ceph: Any) -> None:
        self.users: dict[str, dict[str, str]] = {"client.old": {"mon": "allow r"}}
        self.note: Any = None
        ceph.answers |= {
            "auth get": fake_auth_get(self.users),
            "auth get-or-create": self.change,
            "auth caps": self.change,
            "auth del": self.delete,
            "config-key get": lambda **_key: self.note,
            "config-key set": self.write,
        }

    def change(self, entity: str, caps: list[str]) -> Any:
        if entity == "client.bad":
            return CephError(errno.EINVAL, "bad cap")
        self.users[entity] = dict(zip(caps[::2], caps[1::2], strict=True))
        return None

    def delete(self, entity: str) -> None:
        del self.users[entity]

    def write(self, key: str, inbuf: bytes) -> None:
        self.note = json.loads(inbuf)


def test_a_refused_user_is_named_and_the_others_are_made_and_noted(run_module, ceph) -> None:
    fake_cluster = ClusterWithRecord(ceph)
    names = ("client.bad", "client.new", "client.old")
    users = [{"entity": name, "caps": {"mon": "allow r"}, "noted": True} for name in names]
    result = run_module(ceph_auth, users=users)

    assert (result["failed"], result["msg"]) == (True, "client.bad: bad cap")
    assert result["keys"] == {"client.new": KEY, "client.old": KEY}
    assert fake_cluster.note["clients"] == ["client.new"]  # what was right before is not ours

    run_module(ceph_auth, users=[{"entity": "client.new", "state": "absent"}])
    assert "clients" not in fake_cluster.note


def test_check_mode_changes_nothing_and_the_diff_has_no_key(run_module, ceph) -> None:
    ceph.answers["auth get"] = fake_auth_get({"osd.3": {}})
    result = run_module(ceph_auth, check=True, users=[{"entity": "osd.3", "caps": WANTED_CAPS}])
    assert result["changed"]
    assert ceph.changes() == []
    assert KEY not in str(result["diff"])


def test_check_mode_without_a_cluster(run_module, ceph, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cluster, "lacks_connection_files", lambda: True)
    result = run_module(ceph_auth, check=True, users=[{"entity": "mgr.a"}])
    assert (result["changed"], result["fsid"], ceph.sent) == (True, "", [])


def key_of_type(number: int) -> str:
    """Return a cephx key whose header has this key type: 1 is aes, 2 is aes256k."""
    return base64.b64encode(bytes([number, 0]) + bytes(26)).decode()


AES = key_of_type(1)
AES256K = key_of_type(2)


@pytest.fixture
def keys_by_user(ceph) -> dict[str, str]:
    """Simulate the users of a Ceph 20.2.4 cluster, and return their keys by user name.

    A new cluster accepts only one key type.
    """
    users = {"mon.": AES256K, "client.admin": AES256K}

    def get(entity: str) -> Any:
        if entity not in users:
            return CephError(errno.ENOENT, f"failed to find {entity} in keyring")
        return [{"entity": entity, "key": users[entity], "caps": {"mon": "allow r"}}]

    def make(entity: str, caps: list[str], key_type: str = "aes256k") -> None:
        del caps
        users[entity] = {"aes": AES, "aes256k": AES256K}[key_type]

    ceph.answers["auth get"] = get
    ceph.answers["auth get-or-create"] = make
    ceph.answers["auth ls"] = lambda: {
        "auth_dump": [{"entity": name, "key": key} for name, key in users.items() if name != "mon."]
    }
    ceph.answers["quorum_status"] = quorum_status_accepting("aes256k")
    return users


def quorum_status_accepting(*names: str) -> dict[str, Any]:
    """Return a `quorum_status` that allows these key types. Without any, it is an older Ceph's."""
    cipher = {"name": "aes256k", "value": 2}
    listed = [{"name": name} for name in names]
    default_ciphers = {"auth_service_cipher": cipher, "auth_preferred_cipher": cipher}
    return {"monmap": {"auth_allowed_ciphers": listed, **default_ciphers} if names else {}}


CSI = {"entity": "client.csi-rbd-node", "caps": {"mon": "allow r"}, "generations": True}


def write_commands(ceph) -> list[tuple[str, dict[str, Any]]]:
    """Return the commands that changed something."""
    return [command for command in ceph.changes() if command[0] not in ("auth ls", "quorum_status")]


def test_the_mons_accept_a_type_before_a_key_of_it_is_made(run_module, ceph, keys_by_user) -> None:
    user = {**CSI, "key_type": "aes"}
    result = run_module(ceph_auth, users=[user], ciphers=["aes", "aes256k"])

    assert result["keys"] == {"client.csi-rbd-node": AES}
    creation_arguments = {
        "entity": "client.csi-rbd-node",
        "caps": ["mon", "allow r"],
        "key_type": "aes",
    }
    assert write_commands(ceph) == [
        ("mon set", {"name": "auth_allowed_ciphers", "value": "aes,aes256k"}),
        ("auth get-or-create", creation_arguments),
    ]


def test_a_key_is_requested_again_if_the_mon_is_not_ready(
    run_module, ceph, keys_by_user, monkeypatch
):
    monkeypatch.setattr(cephx_keys, "_PAUSE", 0.0)
    text = 'creating key with insecure key type ("aes") not allowed'
    make = ceph.answers["auth get-or-create"]
    refusals = [CephError(errno.EINVAL, text)] * 2
    ceph.answers["auth get-or-create"] = lambda **arguments: (
        refusals.pop() if refusals else make(**arguments)
    )

    result = run_module(ceph_auth, users=[{**CSI, "key_type": "aes"}], ciphers=["aes", "aes256k"])

    assert result["keys"] == {"client.csi-rbd-node": AES}


def test_a_rotation_waits_too_until_the_mon_takes_the_type(monkeypatch):
    monkeypatch.setattr(cephx_keys, "_PAUSE", 0.0)
    monkeypatch.setattr(cephx_keys, "accepted_types", lambda _monmap: ["aes", "aes256k"])
    monkeypatch.setattr(ceph_auth.key_rotation, "_monmap", lambda _client: {})
    client = Mock()
    client.command.side_effect = [CephError(errno.EINVAL, "insecure key type"), None]

    ceph_auth.key_rotation.rotate_client(client, "client.app", "aes")

    assert (
        client.command.mock_calls == [call("auth rotate", entity="client.app", key_type="aes")] * 2
    )


@pytest.mark.parametrize(
    ("existing_keys", "renewed", "name"),
    [
        ({"client.csi-rbd-node": AES256K}, True, "client.csi-rbd-node.1"),
        ({"client.csi-rbd-node.9": AES, "client.csi-rbd-node.10": AES256K}, True, ".11"),
        ({"client.csi-rbd-node": AES256K}, False, "client.csi-rbd-node"),
        ({"client.csi-rbd-node": AES256K, "client.csi-rbd-node.1": AES}, True, ".1"),
        ({"client.csi-rbd-node-2": AES256K}, True, "client.csi-rbd-node"),
    ],
    ids=["next", "by-number", "as-it-is", "rooks", "another-user"],
)
def test_a_key_of_another_type_belongs_to_a_new_user(
    run_module, keys_by_user, existing_keys, renewed, name
) -> None:
    keys_by_user |= existing_keys
    user = {**CSI, "key_type": "aes", "renewed": renewed}

    (entity,) = run_module(ceph_auth, users=[user], ciphers=["aes", "aes256k"])["keys"]

    assert entity.endswith(name)
    assert existing_keys.items() <= keys_by_user.items()


def test_types_in_use_stay_accepted(run_module, ceph, keys_by_user) -> None:
    ceph.answers["quorum_status"] = quorum_status_accepting("aes", "aes256k")
    # Without aes256k, the admin would be locked out.
    assert not run_module(ceph_auth, users=[], ciphers=["aes"])["changed"]
    keys_by_user["client.old"] = AES
    assert not run_module(ceph_auth, users=[], ciphers=["aes256k"])["changed"]
    del keys_by_user["client.old"]
    assert run_module(ceph_auth, users=[], ciphers=["aes256k"])["changed"]
    assert write_commands(ceph) == [
        ("mon set", {"name": "auth_allowed_ciphers", "value": "aes256k"})
    ]


def test_an_older_ceph_gets_no_types(run_module, ceph, keys_by_user) -> None:
    ceph.answers["quorum_status"] = quorum_status_accepting()
    run_module(ceph_auth, users=[{**CSI, "key_type": "aes", "renewed": True}], ciphers=["aes"])
    creation_arguments = {"entity": "client.csi-rbd-node", "caps": ["mon", "allow r"]}
    assert write_commands(ceph) == [("auth get-or-create", creation_arguments)]


def test_a_user_is_noted_before_it_is_created(run_module, ceph) -> None:
    fake_cluster = ClusterWithRecord(ceph)
    ceph.answers["auth get-or-create"] = CephError(errno.ETIMEDOUT, "no answer")
    run_module(ceph_auth, users=[{"entity": "client.new", "caps": WANTED_CAPS, "noted": True}])
    assert fake_cluster.note["clients"] == ["client.new"]


def test_a_takeover_is_recorded_without_the_key(run_module, ceph) -> None:
    ceph.answers["auth get"] = fake_auth_get({"client.old": WANTED_CAPS})
    run_module(ceph_auth, users=[{"entity": "client.old", "caps": WANTED_CAPS, "taken_over": True}])
    ((_, arguments),) = ceph.changes()
    assert arguments["key"] == "ceph-orchestrator/made/CephClient/client.old"
    assert arguments["inbuf"].startswith(b'"taken-sha256:')
