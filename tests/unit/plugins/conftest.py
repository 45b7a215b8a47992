"""Fixtures that put the plugins' state files in a temporary folder, not on the machine."""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.conf import conf_record


@pytest.fixture(autouse=True)
def record(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a temporary path for the file that lists the managed lines of ceph.conf."""
    path = tmp_path_factory.mktemp("record") / "ceph.conf.json"
    monkeypatch.setattr(conf_record, "PATH", str(path))
    return path
