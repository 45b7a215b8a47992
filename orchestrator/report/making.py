"""Builds the HTML report from last-run.json, Ansible's artifacts and the cluster's status."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from orchestrator.model.names import ClusterKey
from orchestrator.report.page import page
from orchestrator.report.record import parse
from orchestrator.report.tasks import read
from orchestrator.stores import StoreError, files


def render_last_run(
    home: files.Home, key: ClusterKey, status: Mapping[str, Any], created_at: datetime
) -> str:
    """Return the HTML report of the cluster's last run, or "" if no run was recorded."""
    stored = files.LastRunFile(home).get(key)
    if not stored:
        return ""
    record = parse(stored)
    if record is None:
        raise StoreError(f"{key}: another version noted the last run; run again and then report")
    tasks = {}
    for playbook_run in record.runs:
        run_id = playbook_run.run
        tasks[run_id] = read(home.runs(key), run_id, playbook_run.playbook)
    return page(record, tasks, status, created_at, running=files.FileLock(home).is_held(key))
