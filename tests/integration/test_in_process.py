"""A module gives the same result in Ansible's own process as in a separate process.

The environment variable `IN_PROCESS` makes our modules run in Ansible's process. All `TASKS` fail,
because there is no cluster.
"""

import json
import sys
from pathlib import Path

import pytest
import yaml

from orchestrator.ansible import content
from orchestrator.ansible.launch import PlaybookRequest
from orchestrator.ansible.run import Runner
from orchestrator.shared.well_known import IN_PROCESS

CLUSTER = {"metadata": {"name": "c", "namespace": "n", "uid": "u"}, "spec": {}}
KEYRING = {"entity": "mgr.a", "path": "/x", "key": "a-secret-key"}
TASKS = [
    {"ceph_orchestrator.ceph.ceph_ready_info": {"wait": 0}},
    {"ceph_orchestrator.ceph.ceph_ready_info": {"wait": "soon"}},
    {
        "ceph_orchestrator.ceph.ceph_kubernetes_keyring": {
            "cluster": CLUSTER,
            "keyrings": [KEYRING],
        },
        "no_log": True,
    },
]


def run_playbook(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, python: str, environment: dict[str, str]
) -> list:
    """Run a playbook on this machine, which has no Ceph, and return the result of each task."""
    tasks = [{**task, "ignore_errors": True, "name": str(i)} for i, task in enumerate(TASKS)]
    play = {"hosts": "all", "gather_facts": False, "tasks": tasks}
    path = tmp_path / "play.yml"
    path.write_text(yaml.safe_dump([play]))
    inventory = tmp_path / "inventory.yml"
    values = {"ansible_connection": "local", "ansible_python_interpreter": python}
    inventory.write_text(yaml.safe_dump({"all": {"hosts": {"here": values}}}))
    monkeypatch.setattr(content, "playbook", lambda _name: path)
    runner = Runner(
        inventories=(inventory,),
        artifacts=tmp_path / "runs",
        on_progress=lambda _progress: None,
        canceled=lambda: False,
        environment={"KUBECONFIG": str(tmp_path / "none"), **environment},
    )
    outcome = runner.run(PlaybookRequest(playbook="play.yml", extra={}, forks=5))
    assert outcome.ok
    return failed_task_results(tmp_path / "runs" / outcome.run)


def failed_task_results(run: Path) -> list:
    """Return the comparable fields of each failed task's result, from a run's artifacts."""
    events = [json.loads(path.read_text()) for path in (run / "job_events").glob("*.json")]
    failed = [
        event["event_data"] for event in events if event["event"].startswith("runner_on_fail")
    ]
    results_by_task = {event_data["task"]: event_data["res"] for event_data in failed}
    compared_fields = ("msg", "changed", "errno", "censored")
    comparable = []
    for _task, result in sorted(results_by_task.items()):
        comparable.append({name: result.get(name) for name in compared_fields})
    return comparable


def test_results_are_the_same_and_secrets_stay_hidden(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    separate = run_playbook(tmp_path, monkeypatch, sys.executable, {})
    in_process = run_playbook(tmp_path, monkeypatch, "/no/python/is/started", {IN_PROCESS: "1"})
    assert in_process == separate
    assert "argument 'wait' is of type" in separate[1]["msg"]
    assert "hidden" in separate[2]["censored"]
    artifact_texts = [path.read_text() for path in (tmp_path / "runs").rglob("*") if path.is_file()]
    assert not [text for text in artifact_texts if KEYRING["key"] in text]


def test_a_client_is_imported_once_for_all_workers(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    imports = tmp_path / "imports"
    (tmp_path / "rados.py").write_text(f"with open('{imports}', 'a') as file: file.write('once')")
    run_playbook(
        tmp_path, monkeypatch, "/no/python", {IN_PROCESS: "1", "PYTHONPATH": str(tmp_path)}
    )
    assert imports.read_text() == "once"
