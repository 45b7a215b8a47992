"""Test what a host answers about packages that are not Ceph's."""

from contextlib import nullcontext
from unittest.mock import Mock

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.packages import installation


def test_what_is_neither_offered_nor_installed_is_missing(monkeypatch):
    manager = Mock()
    manager.refresh.return_value, manager.installed.return_value = "", {}
    manager.offered.return_value = [("haproxy", "2.8.14-1")]
    manager.installed_of.return_value = {"keepalived": "2.2.8-1"}
    monkeypatch.setattr(installation, "locked_package_manager", lambda *_: nullcontext(manager))
    others = ["haproxy", "keepalived", "prometheus"]

    found = installation.available_versions(
        {"names": [], "others": others, "release": "", "resolve": ""}, None
    )

    assert (found["missing"], found["versions"]) == (["prometheus"], {})
