"""If a task with `run_once` fails, all hosts enter `rescue`, but only one of them has the error."""

import yaml

from tests.contract.paths import ROOT


def all_rescue_tasks(tasks):
    """Yield the tasks of all `rescue` sections, also those of nested blocks."""
    for task in tasks or ():
        yield from task.get("rescue", ())
        yield from all_rescue_tasks(task.get("block"))


def test_no_rescue_needs_an_error_that_its_host_may_lack():
    paths = [*ROOT.glob("roles/*/tasks/*.yml"), *ROOT.glob("playbooks/tasks/*.yml")]
    rescue_tasks = [
        str(task) for path in paths for task in all_rescue_tasks(yaml.safe_load(path.read_text()))
    ]
    tasks_that_read_the_error = [task for task in rescue_tasks if "ansible_failed_result" in task]
    guards = ("ansible_failed_result is defined", "failed on another host", "'run_once': True")
    assert tasks_that_read_the_error
    for task in tasks_that_read_the_error:
        assert any(guard in task for guard in guards), task
