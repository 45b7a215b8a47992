"""The line break that `echo` or a YAML block adds to a Secret is not sent as part of a login."""

import base64
import json
import tempfile
from pathlib import Path
from unittest import mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.packages import images
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import external

pytestmark = pytest.mark.parametrize("ending", ["", "\n", "\r\n"])


def test_the_login_of_a_registry(ending, monkeypatch, tmp_path):
    folder = tempfile.TemporaryDirectory(dir=tmp_path)
    monkeypatch.setattr(images.tempfile, "TemporaryDirectory", lambda **_: folder)
    monkeypatch.setattr(images.layout, "engine", lambda: "podman")
    sent = []
    auth_file = Path(folder.name, "config.json")
    monkeypatch.setattr(images.program, "run", lambda *_: sent.append(auth_file.read_text()))

    login = {"username": f"storage{ending}", "password": f"two words {ending}"}
    images._download("registry.test/ceph:v20", login, 1)

    auth = json.loads(sent[0])["auths"]["registry.test"]["auth"]
    assert base64.b64decode(auth) == b"storage:two words "


def test_the_keys_of_an_external_store(ending, monkeypatch):
    connect = mock.Mock()
    monkeypatch.setattr(external.client, "Client", connect)
    login = {use: {"name": "admin", "key": use} for use in ("access", "secret")}
    store = {"name": "theirs", "login": login, "urls": ["http://192.0.2.1:80"]}
    secrets = {"admin": {"access": f"AK{ending}", "secret": f"SK{ending}"}}

    external.save_connection(mock.Mock(), store, secrets, check=True)

    assert connect.call_args.args[1] == external.Keys("AK", "SK")
