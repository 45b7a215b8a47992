"""Keeps the tests' records in a temporary folder instead of on the machine."""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.conf import conf_record


@pytest.fixture(autouse=True)
def record(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The record of our lines in ceph.conf."""
    path = tmp_path_factory.mktemp("record") / "ceph.conf.json"
    monkeypatch.setattr(conf_record, "PATH", str(path))
    return path
