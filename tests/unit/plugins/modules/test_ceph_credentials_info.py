"""The module reads the keys for applications.

If a pipe is given, the keys go to the pipe and do not appear in the result.
"""

import errno
import json
import os
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_credentials_info
from ansible_collections.ceph_orchestrator.ceph.plugins.plugin_utils import handing_over

KEY = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="
FOUND = {"client.app": {"key": KEY}}
ALICE = {"name": "alice", "store": "objects"}
MISSING = (
    "user alice does not exist in object store objects; "
    "`orchestrator run` creates it, or says why it cannot"
)


def test_the_keys_of_the_named_users_are_read(run_module, ceph) -> None:
    ceph.answers["auth get"] = [{"entity": "client.app", "key": KEY, "caps": {}}]
    result = run_module(ceph_credentials_info, users=["client.app"])
    assert (result["changed"], result["credentials"]) == (False, FOUND)
    assert [command for command in ceph.sent if command[0] == "auth get"] == [
        ("auth get", {"entity": "client.app"})
    ]


def test_a_user_that_is_missing_is_a_failure_in_ceph_s_words(run_module, ceph) -> None:
    ceph.answers["auth get"] = CephError(errno.ENOENT, "failed to find client.app in keyring")
    result = run_module(ceph_credentials_info, users=["client.app"])
    assert (result["failed"], "failed to find client.app" in result["msg"]) == (True, True)


class Normal:
    """A fake Ansible action base class that returns a module's whole result."""

    def __init__(self, pipe: str) -> None:
        self._task = SimpleNamespace(args={"pipe": pipe})

    def _execute_module(self) -> dict[str, object]:
        return {"changed": False, "credentials": FOUND}


def test_the_secrets_are_in_the_pipe_or_in_the_result(tmp_path) -> None:
    """`_HandingOver` is the mixin that moves the credentials from the result to the pipe."""
    action_class = type("Taking", (handing_over._HandingOver, Normal), {})
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    reader = os.open(pipe, os.O_RDWR | os.O_NONBLOCK)
    try:
        assert action_class(str(pipe))._execute_module() == {"changed": False}
        assert json.loads(os.read(reader, 1000)) == FOUND
    finally:
        os.close(reader)
    assert action_class("")._execute_module()["credentials"] == FOUND


def test_a_user_of_an_object_store_has_two_keys(run_module, ceph, monkeypatch):
    keys = {"access_key": "A", "secret_key": "S"}
    answer = json.dumps({"keys": [{"user": "alice", **keys}]})
    monkeypatch.setattr(program, "run", lambda _argv, _seconds: answer)
    result = run_module(ceph_credentials_info, object_users=[ALICE])
    assert (result["changed"], result["credentials"]) == (False, {"alice": keys})


@pytest.mark.parametrize(
    ("error", "message"),
    [
        ("radosgw-admin user info: rc 22: could not fetch user info: no user info saved", MISSING),
        ("the RGW has no user info saved", MISSING),
        ("radosgw-admin user info: rc 5: I/O error", "radosgw-admin user info: rc 5: I/O error"),
    ],
)
def test_only_an_unknown_user_is_called_missing(run_module, ceph, monkeypatch, error, message):
    def refuse(_argv, _seconds):
        raise HostError(error)

    monkeypatch.setattr(program, "run", refuse)
    result = run_module(ceph_credentials_info, object_users=[ALICE])
    assert (result["failed"], result["msg"]) == (True, message)


@pytest.mark.parametrize("keys", [[], [{"access_key": "A", "secret_key": "S", "active": False}]])
def test_a_user_without_an_active_key_is_told_the_repair(run_module, ceph, monkeypatch, keys):
    monkeypatch.setattr(program, "run", lambda _argv, _seconds: json.dumps({"keys": keys}))
    result = run_module(ceph_credentials_info, object_users=[ALICE])
    assert result["failed"]
    assert "has no key; `orchestrator run` creates one" in result["msg"]
