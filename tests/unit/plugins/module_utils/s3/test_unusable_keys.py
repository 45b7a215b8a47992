"""A key whose creation was cut off has no index, so no RGW finds it. The next run mends that."""

import json
from unittest.mock import Mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.buckets import (
    provisioning,
    store,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3 import signing, store_events
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import admin, realm_keys

LOCATION = {"store": "objects"}


class OneUser:
    """Answers `radosgw-admin` for one user. As in Ceph, only a key that is new gets an index."""

    def __init__(self, keys: list[str], indexed: list[str]) -> None:
        self.keys = keys
        self.indexed = indexed

    def run(self, argv, _seconds) -> str:
        options = dict(word.split("=", 1) for word in argv if "=" in word)
        if argv[0] == "rados":
            return "\n".join(self.indexed)
        match argv[1:3]:
            case ["user", "info"] if options.get("--access-key") not in {None, *self.indexed}:
                raise HostError("radosgw-admin: rc 22: user.init failed")
            case ["key", "rm"]:
                self._put([key for key in self.keys if key != options["--access-key"]])
            case ["key", "create"]:
                self._put([*self.keys, "NEW"])
            case ["metadata", "put"]:
                with open(options["--infile"], encoding="utf-8") as file:  # noqa: PTH123
                    self._put([key["access_key"] for key in json.load(file)["data"]["keys"]])
        user = {"keys": [{"access_key": key, "secret_key": "secret"} for key in self.keys]}
        return json.dumps({**user, "data": user, "user_keys_pool": "meta:users.keys"})

    def _put(self, keys: list[str]) -> None:
        self.indexed = [key for key in keys if key in self.indexed or key not in self.keys]
        self.keys = keys


def key_of_a_claim() -> str:
    log: list[str] = []
    buckets = store.Store(Mock(), LOCATION, "", log)
    binding = {"bucket": "b", "user": "u", "own_user": True, "ready": False}
    claim = provisioning.Provisioning(buckets, Mock(), {"binding": binding})
    user = claim._ensure_user_has_key(buckets.user("u"))
    assert "OLD" not in str(log)
    return user["keys"][0]["access_key"]


def key_for_topics() -> str:
    return store_events.StoreEvents(Mock(), LOCATION, "")._ensure_admin_user().access


@pytest.mark.parametrize("usable_key", [key_of_a_claim, key_for_topics])
@pytest.mark.parametrize(
    ("keys", "indexed", "expected"),
    [(["OLD"], ["OLD"], "OLD"), (["OLD"], [], "NEW"), ([], [], "NEW")],
)
def test_a_generated_key_is_replaced_only_if_it_is_unusable(
    monkeypatch, usable_key, keys, indexed, expected
):
    ceph = OneUser(keys, indexed)
    monkeypatch.setattr(program, "run", ceph.run)
    assert (usable_key(), ceph.keys, ceph.indexed) == (expected, [expected], [expected])


@pytest.mark.parametrize(
    ("keys", "indexed", "changes"),
    [
        (["OLD", "REALM"], ["OLD", "REALM"], 0),
        (["OLD", "REALM"], ["OLD"], 2),
        (["OLD"], ["OLD"], 1),
    ],
)
def test_the_key_of_a_realm_gets_its_index(monkeypatch, keys, indexed, changes):
    ceph, realm = OneUser(keys, indexed), admin.Admin("earth")
    monkeypatch.setattr(program, "run", ceph.run)
    realm_keys.ensure_system_user(realm, signing.Keys("REALM", "secret"))
    assert (ceph.indexed, len(realm.log)) == (["OLD", "REALM"], changes)
