"""`orchestrator status --wait` in Kubernetes, where the operator checks the health."""

from datetime import UTC, datetime, timedelta

import pytest
from click.testing import CliRunner

from orchestrator.cli import cli
from orchestrator.cli.common import kubernetes
from orchestrator.model.formats.times import timestamp
from orchestrator.model.names import ClusterKey


@pytest.mark.parametrize(("minutes", "code"), [(1, 0), (10, 1)])
def test_old_health_does_not_end_the_wait(monkeypatch, tmp_path, minutes, code):
    checked = timestamp(datetime.now(UTC) - timedelta(minutes=minutes))
    stored = {"phase": "Ready", "ceph": {"health": "HEALTH_OK", "lastChecked": checked}}
    key = ClusterKey(namespace="rook-ceph", name="ceph")
    monkeypatch.setattr(kubernetes, "status", lambda _target: (key, stored))
    monkeypatch.setattr(kubernetes, "status_rows", lambda *_: [])
    (tmp_path / "config").touch()

    words = ["status", "--wait", "0.01", "--kubeconfig", str(tmp_path / "config")]
    result = CliRunner().invoke(cli, words)

    assert (result.exit_code, "HEALTH_OK" in result.output) == (code, True), result.output
