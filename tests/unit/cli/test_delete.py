"""Test `orchestrator delete`.

It shows its plan and asks for confirmation. It removes the stored state only after the
cluster is gone.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. `fake_runner` replaces the Ansible runner; `fake_runner.machines` simulates the hosts, and
its `runs` lists the playbooks that ran. Its `cut_after` makes a playbook fail after so many
operations. `state_home` returns the state folder. Exit code 2 means wrong input, 3 blocked, and 10
changes pending.
"""

import json

import pytest

from orchestrator.cli import delete
from orchestrator.model.outcome import Outcome
from orchestrator.model.plan import Plan, Reason
from orchestrator.reconcile import planner
from orchestrator.reconcile.one_round import Result
from orchestrator.stores import files
from orchestrator.workstation.on_hosts import Workstation
from tests.fakes.commands import CLUSTER_KEY, CLUSTER_MANIFEST, state_home

# The lines of the spec that allow a deletion to destroy the data.
CLEANUP_POLICY = "  cleanupPolicy: {confirmation: yes-really-destroy-data}\n"


@pytest.fixture
def terminal_answers(monkeypatch):
    """Simulate a person at a terminal, and return the list to which a test adds answers."""
    answers = []
    monkeypatch.setattr(delete, "_has_terminal", lambda: True)
    monkeypatch.setattr(delete.click, "prompt", lambda *_arguments, **_options: answers.pop())
    return answers


def all_units(fake_runner):
    """Return the units of all simulated hosts."""
    return [
        unit
        for machine in fake_runner.machines.machines.values()
        for unit in machine.units.values()
    ]


def test_without_a_terminal_and_without_yes_the_plan_is_shown_and_nothing_done(
    orchestrator_with_cluster, fake_runner
):
    before = len(fake_runner.machines.runs)

    result = orchestrator_with_cluster("delete", "-f", "F", "-i", "I")

    assert result.exit_code == 2
    assert "step 3: removal" in result.stdout
    assert "stay; `orchestrator run` brings it back." in result.stdout
    assert "use --yes to delete without asking" in result.stderr
    assert fake_runner.machines.runs[before:] == ["facts.yml"]


@pytest.mark.parametrize("answer", ["", "y", "no", "Yes please"])
def test_any_other_answer_than_yes_changes_nothing(
    orchestrator_with_cluster, fake_runner, terminal_answers, answer
):
    terminal_answers.append(answer)

    result = orchestrator_with_cluster("delete", "-f", "F", "-i", "I")

    assert (result.exit_code, result.stderr) == (1, "nothing was changed\n")
    assert all(unit.active == "active" for unit in all_units(fake_runner))


def test_a_blocker_that_ends_by_itself_does_not_skip_the_question(
    orchestrator_with_cluster, fake_runner, tmp_path, monkeypatch
):
    (tmp_path / "cluster.yaml").write_text(CLUSTER_MANIFEST + CLEANUP_POLICY)
    runs_before = len(fake_runner.machines.runs)
    unknown = Plan(blocked=(Reason(code="VolumesUnknown", message="no quorum", transient=True),))
    plan = planner.plan

    def blocked_at_the_first_look(*arguments, **options):
        if len(fake_runner.machines.runs) <= runs_before + 1:
            return unknown
        return plan(*arguments, **options)

    monkeypatch.setattr(planner, "plan", blocked_at_the_first_look)

    result = orchestrator_with_cluster("delete", "-f", "F", "-i", "I")

    assert result.exit_code == 3
    assert fake_runner.machines.runs[runs_before:] == ["facts.yml"]


def test_yes_takes_the_cluster_away_and_forgets_it(
    orchestrator_with_cluster, fake_runner, terminal_answers, tmp_path
):
    terminal_answers.append("yes")

    result = orchestrator_with_cluster("delete", "-f", "F", "-i", "I")

    assert result.exit_code == 0
    assert result.stderr == "rook-ceph/test: deleted\n"
    assert not any(unit.active == "active" for unit in all_units(fake_runner))
    left = {path.name for path in state_home(tmp_path).cluster_folder(CLUSTER_KEY).iterdir()}
    assert not {"identity.json", "status.json", "generation.json"} & left


def test_a_deleted_cluster_comes_back_as_it_was(orchestrator_with_cluster, fake_runner):
    assert orchestrator_with_cluster("delete", "-f", "F", "-i", "I", "--yes").exit_code == 0

    assert orchestrator_with_cluster("run", "-f", "F", "-i", "I").exit_code == 0
    assert len(fake_runner.machines.fsids) == 1
    assert all(unit.active == "active" for unit in all_units(fake_runner))


def test_a_deletion_with_data_says_that_it_is_final(
    orchestrator_with_cluster, fake_runner, tmp_path
):
    (tmp_path / "cluster.yaml").write_text(CLUSTER_MANIFEST + CLEANUP_POLICY)

    result = orchestrator_with_cluster("delete", "-f", "F", "-i", "I", "-y")

    assert result.exit_code == 0
    assert "are destroyed. There is no way back." in result.stdout
    assert all_units(fake_runner) == []


def test_nothing_to_delete_is_done_at_once(orchestrator, fake_runner):
    result = orchestrator("delete", "-f", "F", "-i", "I")

    assert (result.exit_code, result.stderr) == (0, "rook-ceph/test: deleted\n")


def test_a_silent_host_is_named_and_the_identity_stays(
    orchestrator_with_cluster, fake_runner, tmp_path
):
    fake_runner.machines.machines["store-3"].reachable = False

    result = orchestrator_with_cluster("delete", "-f", "F", "-i", "I", "--yes")

    assert result.exit_code == 3
    assert "blocked: HostUnreachable: store-3: " in result.stderr
    assert (state_home(tmp_path).cluster_folder(CLUSTER_KEY) / "identity.json").exists()
    fake_runner.machines.machines["store-3"].reachable = True
    assert orchestrator_with_cluster("delete", "-f", "F", "-i", "I", "--yes").exit_code == 0
    assert not (state_home(tmp_path).cluster_folder(CLUSTER_KEY) / "identity.json").exists()


def test_a_reason_that_blocks_everything_is_shown_once(orchestrator, fake_runner):
    for machine in fake_runner.machines.machines.values():
        machine.reachable = False

    result = orchestrator("delete", "-f", "F", "-i", "I", "--yes")

    assert result.exit_code == 3
    assert result.output.count("blocked: HostUnreachable: store-1, store-2, store-3: ") == 1


def test_a_run_takes_back_an_interrupted_deletion(orchestrator_with_cluster, fake_runner, tmp_path):
    fake_runner.machines.cut_after = 3
    assert orchestrator_with_cluster("delete", "-f", "F", "-i", "I", "--yes").exit_code == 1
    shown = orchestrator_with_cluster("status", "-f", "F", "-o", "yaml").stdout
    assert "phase: Deleting" in shown

    assert orchestrator_with_cluster("run", "-f", "F", "-i", "I").exit_code == 0
    assert "phase: Ready" in orchestrator_with_cluster("status", "-f", "F", "-o", "yaml").stdout


def test_after_an_interrupted_deletion_the_generation_goes_on(
    orchestrator_with_cluster, fake_runner, tmp_path
):
    path = state_home(tmp_path).cluster_folder(CLUSTER_KEY) / "generation.json"
    generation = {**json.loads(path.read_text()), "generation": 4}
    path.write_text(json.dumps(generation))
    fake_runner.machines.cut_after = 3
    assert orchestrator_with_cluster("delete", "-f", "F", "-i", "I", "--yes").exit_code == 1

    assert orchestrator_with_cluster("run", "-f", "F", "-i", "I").exit_code == 0
    assert json.loads(path.read_text()) == generation
    assert files.StatusFile(state_home(tmp_path)).get(CLUSTER_KEY)["observedGeneration"] == 4


def test_a_run_that_must_wait_its_turn_takes_no_deletion_back(
    orchestrator_with_cluster, fake_runner, tmp_path
):
    fake_runner.machines.cut_after = 3
    assert orchestrator_with_cluster("delete", "-f", "F", "-i", "I", "--yes").exit_code == 1
    with files.FileLock(state_home(tmp_path)).hold(CLUSTER_KEY):
        before = files.StatusFile(state_home(tmp_path)).get(CLUSTER_KEY)

        assert orchestrator_with_cluster("run", "-f", "F", "-i", "I").exit_code != 0
        assert before["phase"] == "Deleting"
        assert files.StatusFile(state_home(tmp_path)).get(CLUSTER_KEY) == before


def test_a_manifest_that_is_being_deleted_is_planned_as_such_and_not_run(
    orchestrator_with_cluster, fake_runner, tmp_path
):
    stamp = 'deletionTimestamp: "2030-01-02T03:04:05Z"'
    text = CLUSTER_MANIFEST.replace("namespace: rook-ceph}", f"namespace: rook-ceph, {stamp}}}")
    (tmp_path / "cluster.yaml").write_text(text)

    planned = orchestrator_with_cluster("plan", "-f", "F", "-i", "I")
    ran = orchestrator_with_cluster("run", "-f", "F", "-i", "I")

    assert (planned.exit_code, "step 3: removal" in planned.stdout) == (10, True)
    assert ran.exit_code == 2
    assert "`orchestrator delete` removes the cluster" in ran.stderr
    assert all(unit.active == "active" for unit in all_units(fake_runner))


def test_json_is_one_object_a_line_and_the_plan_goes_beside_it(orchestrator_with_cluster):
    result = orchestrator_with_cluster("delete", "-f", "F", "-i", "I", "--yes", "-o", "json")

    assert result.exit_code == 0
    assert all(line.startswith("{") for line in result.stdout.splitlines())
    assert "step 1: removal" in result.stderr


@pytest.mark.parametrize(
    ("command", "noun"), [(("delete", "--yes"), "deletion"), (("release",), "release")]
)
def test_what_a_run_would_undo_is_not_left_to_the_next_run(
    orchestrator_with_cluster, monkeypatch, command, noun
):
    canceled = Outcome(ok=False, run="1", playbook="absent.yml", canceled=True)
    result_of_run = Result(plan=Plan(), outcome=canceled)
    monkeypatch.setattr(Workstation, "run", lambda *_arguments, **_options: result_of_run)

    result = orchestrator_with_cluster(*command, "-f", "F", "-i", "I")

    assert result.stderr.endswith(
        f"interrupted; nothing is undone. To finish the {noun}, call the same command again\n"
    )
