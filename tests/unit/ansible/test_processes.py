"""The processes of a killed run are found by stored PID or by token, never by name."""

import json
import os
import subprocess
import sys

import pytest

from orchestrator.ansible import processes
from orchestrator.ansible.processes import TOKEN, Processes, Run
from orchestrator.stores import AccessError
from tests.waiting import eventually

SLEEP = [sys.executable, "-c", "import time; print('up', flush=True); time.sleep(60)"]


@pytest.fixture
def run_register(tmp_path):
    """Return the register of Ansible runs. `noted` registers a run for a `with` body.

    Each run has a folder. Its file `main` holds the /proc/PID/stat line of the run's main process,
    and `set_parent_fields.json` identifies the orchestrator.
    """
    return Processes(tmp_path / "processes")


def start_process(run, *, session=False, note=True):
    """Start a process that has the run's token in its environment, and return it.

    With `session`, the process gets its own session, like Ansible's workers. With `note`, it
    records itself as the run's main process.
    """
    command = run.command(SLEEP) if note else SLEEP
    environment = {**os.environ, TOKEN: run.token}
    child = subprocess.Popen(
        command, env=environment, stdout=subprocess.PIPE, start_new_session=session
    )
    assert child.stdout.readline() == b"up\n"
    return child


def set_parent_fields(run, **values):
    """Overwrite fields in the run's record of the orchestrator that started it."""
    path = run.folder / "parent.json"
    path.write_text(json.dumps({**json.loads(path.read_text()), **values}))


def orphaned_run(run_register):
    """Return a run that looks as if its orchestrator was killed.

    The stored parent process of the run does not exist.
    """
    run = run_register._register_run("20300102T030405.000-osd")
    set_parent_fields(run, parent={"pid": os.getpid(), "started": 1})
    return run


def was_killed(child):
    """Wait for the child, and return whether SIGKILL ended it."""
    try:
        return child.wait(timeout=10) == -9
    finally:
        child.stdout.close()


def test_a_process_writes_down_its_pid_and_becomes_the_command(run_register):
    with run_register.noted("one") as run:
        echo = subprocess.run(run.command(["echo", "a b", "$c"]), capture_output=True, check=True)

        assert echo.stdout == b"a b $c\n"
        assert run._main_process().started > 0
    assert not run.folder.exists()


def test_all_that_a_killed_orchestrator_left_is_ended(run_register):
    run = orphaned_run(run_register)
    main, worker = start_process(run), start_process(run, session=True, note=False)

    assert run_register.end_leftovers() == 2
    assert was_killed(main)
    assert was_killed(worker)
    assert not run.folder.exists()


@pytest.mark.parametrize(("name", "left"), [("ceph-orchestrator-x", False), ("home", True)])
def test_the_private_directory_of_a_killed_run_is_removed_and_no_other(
    run_register, tmp_path, name, left
):
    private = tmp_path / name
    private.mkdir()
    (private / "extravars").touch()
    run = run_register._register_run("20300102T030405.000-osd", private)
    set_parent_fields(run, parent={"pid": os.getpid(), "started": 1})

    run_register.end_leftovers()

    assert private.exists() is left
    assert not run.folder.exists()


def test_the_main_process_is_found_without_its_environment(run_register, monkeypatch):
    run = orphaned_run(run_register)
    main = start_process(run)
    monkeypatch.setattr(processes, "TOKEN", "ANOTHER_NAME")

    assert run_register.end_leftovers() == 1
    assert was_killed(main)


def test_a_pid_that_is_another_process_by_now_is_left_alone(run_register):
    run = orphaned_run(run_register)
    other = subprocess.Popen(SLEEP, stdout=subprocess.PIPE)
    assert other.stdout.readline() == b"up\n"
    process = processes.find_process(other.pid)
    # The same pid with an earlier start time, which is field 22 of /proc/PID/stat.
    stat_line = f"{other.pid} (sh) S 1 " + " ".join(["0"] * 17) + f" {process.started - 1} 0"
    (run.folder / "main").write_text(stat_line)

    assert run_register.end_leftovers() == 0
    assert other.poll() is None
    other.kill()
    was_killed(other)


def test_a_run_whose_orchestrator_lives_is_left_alone(run_register):
    with run_register.noted("one") as run:
        child = start_process(run)

        assert run_register.end_leftovers() == 0
        assert child.poll() is None
        run.end()
    assert was_killed(child)


def test_a_pid_of_an_earlier_boot_is_another_process(run_register):
    run = orphaned_run(run_register)
    child = start_process(run)
    set_parent_fields(run, boot="another")

    assert run._main_process() is None
    assert run.is_abandoned()
    run.end()
    assert was_killed(child)  # by its token, which no other process can have


def start_process_and_raise(run_register, children):
    """Start a process in a registered run, append it to `children`, and raise."""
    with run_register.noted("one") as run:
        children.append(start_process(run))
        raise ValueError("bug")


def test_a_run_that_an_error_ends_leaves_no_process(run_register):
    children = []
    with pytest.raises(ValueError, match="bug"):
        start_process_and_raise(run_register, children)
    assert was_killed(children[0])
    assert list(run_register._folder.iterdir()) == []


def test_a_process_that_ended_and_was_not_waited_for_is_gone():
    child = subprocess.Popen(["true"])

    eventually(lambda: processes.find_process(child.pid) is None, 10)
    child.wait()


@pytest.mark.parametrize("text", ["", "12", "12 (a b) c) S 1 2", "x"])
def test_half_a_note_names_no_process(text, run_register):
    """A file `main` that is cut off or malformed identifies no process."""
    run = run_register._register_run("one")
    (run.folder / "main").write_text(text)

    assert run._main_process() is None
    run.unregister()


def test_no_notes_are_no_leftovers(run_register):
    assert run_register.end_leftovers() == 0
    assert Run(run_register._folder / "x").is_abandoned()


def test_a_run_that_is_just_being_noted_is_no_leftover(run_register, monkeypatch):
    """A cleanup right after the run's folder was created must not remove the run."""
    make = processes.make_private_directory
    monkeypatch.setattr(
        processes, "make_private_directory", lambda path: (make(path), run_register.end_leftovers())
    )
    with run_register.noted("facts"):
        assert run_register.at_work() == ("facts",)


def test_a_workstation_without_proc_is_refused_and_ends_no_run(run_register, tmp_path, monkeypatch):
    (private := tmp_path / f"{processes.PRIVATE}live").mkdir()
    run_register.register_directory(private)
    monkeypatch.setattr(processes, "PROC", tmp_path / "none")

    with pytest.raises(AccessError, match="the orchestrator needs Linux"):
        run_register.end_leftovers()

    assert private.exists()
