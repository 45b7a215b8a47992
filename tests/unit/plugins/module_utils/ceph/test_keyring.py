import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import keyring
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program

KEY = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="


def test_a_rendered_keyring_can_be_read() -> None:
    text = keyring.render("mon.", KEY, {"mon": "allow *"}) + keyring.render("client.admin", "x==")
    assert keyring.key_of(text, "mon.") == KEY
    assert keyring.key_of(text, "client.admin") == "x=="
    assert keyring.key_of(text, "mgr.a") == ""
    assert '\tcaps mon = "allow *"\n' in text


def test_ceph_makes_the_key(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(program, "run", lambda argv, _seconds: f"{argv[0]}'s key\n")
    assert keyring.new_key() == "ceph-authtool's key"
