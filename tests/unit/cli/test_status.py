"""`orchestrator status` shows the last stored status, or collects a new status.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. `fake_runner` replaces the Ansible runner; `fake_runner.machines` simulates the hosts, and
its `runs` lists the playbooks that ran.
"""

import json
from contextlib import nullcontext

import pytest
import yaml

from orchestrator.model.names import ClusterKey
from orchestrator.stores import files
from tests.fakes.commands import CLUSTER_KEY, state_home


def test_the_status_of_a_killed_run_says_that_no_run_is_at_work(orchestrator, tmp_path):
    message = "Configuring Ceph OSDs"
    stale_status = {"phase": "Progressing", "state": "Creating", "message": message}
    files.StatusFile(state_home(tmp_path)).put(CLUSTER_KEY, stale_status)

    result = orchestrator("status", "-f", "F", "-o", "json")

    assert json.loads(result.stdout)["status"]["state"] == "Error"
    with files.FileLock(state_home(tmp_path)).hold(CLUSTER_KEY):
        result = orchestrator("status", "-f", "F", "-o", "json")
    assert json.loads(result.stdout)["status"] == stale_status


def test_the_status_is_the_last_known_one_of_the_only_cluster(
    orchestrator_with_cluster, fake_runner
):
    fake_runner.machines.runs.clear()

    result = orchestrator_with_cluster("status", "-o", "json")

    document = json.loads(result.stdout)
    assert (result.exit_code, fake_runner.machines.runs) == (0, [])
    assert (document["apiVersion"], document["kind"]) == ("ceph.rook.io/v1", "CephCluster")
    assert document["metadata"] == {"name": "test", "namespace": "rook-ceph"}
    assert document["status"]["phase"] == "Ready"


def test_the_status_is_a_table_for_people(orchestrator_with_cluster):
    result = orchestrator_with_cluster("status", "-f", "F")

    assert result.exit_code == 0
    for text in ("NAMESPACE", "PHASE", "HEALTH_OK", "3 of 3 in quorum", "20.2.4"):
        assert text in result.stdout


def test_the_status_is_yaml(orchestrator_with_cluster):
    assert (
        yaml.safe_load(orchestrator_with_cluster("status", "-o", "yaml").stdout)["status"]["state"]
        == "Created"
    )


@pytest.mark.parametrize(
    ("is_locked", "activity"), [(False, "no run is active"), (True, "a command is at work")]
)
def test_a_look_names_the_next_step_and_does_not_say_that_it_has_begun(
    orchestrator_with_cluster, fake_runner, tmp_path, is_locked, activity
):
    fake_runner.machines.machines["store-3"].units["mon.c"].active = "failed"
    fake_runner.machines.runs.clear()

    with files.FileLock(state_home(tmp_path)).hold(CLUSTER_KEY) if is_locked else nullcontext():
        looked = orchestrator_with_cluster("status", "-f", "F", "-i", "I", "-o", "json")
        saved = orchestrator_with_cluster("status", "-f", "F", "-o", "json")

    assert fake_runner.machines.runs == ["facts.yml"]
    expected = f"{activity}; next in the plan of `orchestrator run`: Configuring Ceph Mons"
    for result in (looked, saved):
        assert result.exit_code == 0
        status = json.loads(result.stdout)["status"]
        messages = {entry["type"]: entry["message"] for entry in status["conditions"]}
        assert (status["phase"], status["state"]) == (
            "Progressing",
            "Creating" if is_locked else "Error",
        )
        assert {status["message"], messages["Progressing"], messages["UpToDate"]} == {expected}


def test_status_waits_for_health_and_exits_with_1_after_the_timeout(
    orchestrator_with_cluster, fake_runner, monkeypatch
):
    assert orchestrator_with_cluster("status", "-f", "F", "-i", "I", "--wait", "5").exit_code == 0

    for machine in fake_runner.machines.machines.values():
        for unit in machine.units.values():
            unit.active = "failed"
    assert (
        orchestrator_with_cluster("status", "-f", "F", "-i", "I", "--wait", "0.01").exit_code == 1
    )


def test_a_cluster_of_which_nothing_is_known_exits_with_1(orchestrator):
    result = orchestrator("status", "-f", "F")

    assert result.exit_code == 1
    assert result.stderr == (
        "Error: nothing is known about rook-ceph/test here; run `orchestrator run`, or give -i\n"
    )


def test_which_cluster_is_asked_when_there_are_several(orchestrator_with_cluster, tmp_path):
    files.StatusFile(state_home(tmp_path)).put(ClusterKey("a", "b"), {"phase": "Ready"})

    result = orchestrator_with_cluster("status")

    assert result.exit_code == 2
    assert "clusters known here: a/b, rook-ceph/test; name the manifest with -f" in result.stderr


def test_the_status_lists_the_devices_too(orchestrator_with_cluster):
    document = yaml.safe_load(orchestrator_with_cluster("status", "-f", "F", "-o", "yaml").stdout)

    storage = document["status"]["storage"]
    assert storage["deviceCounts"] == {"osd": 3, "selected": 0, "skipped": 0}
    assert [device["state"] for device in storage["devices"]] == ["osd.0", "osd.1", "osd.2"]


def test_a_deleted_cluster_is_not_said_to_wait(orchestrator, tmp_path):
    with (tmp_path / "cluster.yaml").open("a") as manifest:
        manifest.write("  cleanupPolicy: {confirmation: yes-really-destroy-data}\n")

    shown = orchestrator("status", "-f", "F", "-i", "I").stdout

    assert ("no cluster runs" in shown, "in quorum" in shown) == (True, False), shown


@pytest.mark.parametrize(
    ("is_locked", "activity"), [(False, "no run is active"), (True, "a command is at work")]
)
def test_a_lost_quorum_comes_before_the_next_step(
    orchestrator_with_cluster, fake_runner, tmp_path, *, is_locked: bool, activity: str
) -> None:
    fake_runner.machines.machines["store-2"].units["mon.b"].active = "failed"
    fake_runner.machines.machines["store-3"].units["mon.c"].active = "failed"

    with files.FileLock(state_home(tmp_path)).hold(CLUSTER_KEY) if is_locked else nullcontext():
        looked = orchestrator_with_cluster("status", "-f", "F", "-i", "I", "-o", "json")

    assert json.loads(looked.stdout)["status"]["message"] == (
        f"{activity}; no quorum of mons answers; "
        "next in the plan of `orchestrator run`: Configuring Ceph Mons"
    )
