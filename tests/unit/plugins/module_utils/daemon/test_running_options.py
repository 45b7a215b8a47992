"""The facts list a daemon's options that override the mons' values, but no secrets."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    layout,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import running_options


def test_only_values_that_override_the_mons_are_listed():
    diff = {
        "a": {"default": 1, "mon": 2, "final": 2},
        "b": {"default": True, "file": True, "override": False, "final": False},
    }
    assert running_options.parse(diff) == {"b": {"value": "false", "source": "file"}}


def test_a_secret_is_a_digest():
    (option,) = running_options.parse({"admin_password": {"file": "x", "final": "x"}}).values()
    assert option["value"].startswith("sha256:")


def test_a_daemon_that_does_not_answer_is_unknown(monkeypatch, tmp_path):
    monkeypatch.setattr(layout, "RUN", tmp_path)
    (tmp_path / "ceph-osd.0.asok").touch()
    assert running_options.collect(["osd.0", "osd.1"]) == {}
