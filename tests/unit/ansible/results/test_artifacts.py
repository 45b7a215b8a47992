"""Test the files that an Ansible run writes.

They are complete unless the disk is full. They are never removed during the run.
"""

import json
import stat

import pytest

from orchestrator.ansible.processes import Processes
from orchestrator.ansible.results import artifacts
from orchestrator.ansible.results.artifacts import Artifacts

EVENT = {"event": "runner_on_ok", "counter": 3, "uuid": "u", "stdout": "ok: [store-1]"}


def test_only_the_user_can_read_the_files_of_a_run(tmp_path):
    run_files = Artifacts(tmp_path / "runs" / "1-facts")
    run_files.begin(["ansible-playbook", "facts.yml"])
    run_files.keep(EVENT)
    run_files.end("successful", 0)

    folder = tmp_path / "runs" / "1-facts"
    assert json.loads((folder / "job_events" / "3-u.json").read_text()) == EVENT
    assert json.loads((folder / "command").read_text())["command"] == [
        "ansible-playbook",
        "facts.yml",
    ]
    texts = [(folder / name).read_text() for name in ("stdout", "status", "rc")]
    assert texts == ["ok: [store-1]\n", "successful", "0"]
    assert run_files.output() == "ok: [store-1]"
    assert run_files.problem == ""
    modes = {stat.S_IMODE(path.stat().st_mode) for path in folder.rglob("*") if path.is_file()}
    assert modes == {0o600}
    assert stat.S_IMODE((tmp_path / "runs").stat().st_mode) == 0o700


def test_a_folder_that_somebody_removed_ends_no_run(tmp_path):
    run_files = Artifacts(tmp_path / "1-facts")
    run_files.begin(["true"])
    (tmp_path / "1-facts" / "command").unlink()
    (tmp_path / "1-facts" / "job_events").rmdir()
    (tmp_path / "1-facts").rmdir()
    run_files.keep(EVENT)
    run_files.end("successful", 0)

    assert run_files.output() == "ok: [store-1]"
    assert run_files.problem == f"cannot write {tmp_path}/1-facts/stdout: No such file or directory"


@pytest.fixture
def runs_dir(tmp_path):
    """Create the folders of thirty runs, oldest first, and return their parent folder."""
    for number in range(30):
        (tmp_path / "runs" / f"{number:02}-facts" / "job_events").mkdir(parents=True)
    return tmp_path / "runs"


def remaining_runs(runs_dir):
    """Return the numbers of the runs whose folders still exist."""
    return sorted(path.name.partition("-")[0] for path in runs_dir.iterdir())


def test_the_last_runs_stay(runs_dir):
    artifacts.rotate(runs_dir, ())

    assert remaining_runs(runs_dir) == [f"{number:02}" for number in range(10, 30)]


def test_a_run_at_work_stays_however_many_came_after_it(runs_dir, tmp_path):
    """`noted` registers a run as active, and `rotate` spares the folders of active runs."""
    processes = Processes(tmp_path / "processes")
    with processes.noted("03-facts"):
        artifacts.rotate(runs_dir, processes.at_work())

    assert remaining_runs(runs_dir) == ["03", *(f"{number:02}" for number in range(10, 30))]


def test_runs_that_the_report_is_about_stay(runs_dir):
    record = {"runs": [{"run": "00-facts"}, {"run": "05-facts"}]}
    runs_dir.with_name("last-run.json").write_text(json.dumps(record))
    artifacts.rotate(runs_dir, ())

    assert remaining_runs(runs_dir) == ["00", "05", *(f"{number:02}" for number in range(10, 30))]


@pytest.mark.parametrize("record", ["", "[]", "{}", '{"runs": [1]}'])
def test_a_record_that_is_not_understood_keeps_nothing(runs_dir, record):
    runs_dir.with_name("last-run.json").write_text(record)
    artifacts.rotate(runs_dir, ())

    assert len(remaining_runs(runs_dir)) == artifacts.KEPT_RUNS
