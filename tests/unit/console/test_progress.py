"""Test the progress output for a terminal, for a log and for programs."""

import io
import json
from pathlib import Path

import pytest
from rich.console import Console

from orchestrator.ansible.results.events import Progress
from orchestrator.console import progress
from orchestrator.console.terminal import Terminal
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, OsdStep, Plan
from tests.fakes.facts import MONS, OUR_FSID

FOUR_CHANGES = [f"prepare osd {n} on store-{n}" for n in range(4)]


def prepare_step(count):
    """Return a step that prepares `count` OSDs, each on its own host."""
    changes = tuple(
        Change(action=Action.PREPARE, subject=f"osd {n}", host=f"store-{n}", reason="r")
        for n in range(count)
    )
    return OsdStep(
        phase=Phase.OSDS, changes=changes, hosts=(), fsid=OUR_FSID, mons=MONS, admin_host="store-a"
    )


def progress_event(kind, **values):
    """Return a progress event of osd.yml: a task begins, or a host starts or ends it."""
    return Progress(run="1", playbook="osd.yml", kind=kind, **{"task": "Make OSDs", **values})


@pytest.mark.parametrize(
    ("changes", "steps", "expected"),
    [
        (1, 1, "OSDs: prepare osd 0 on store-0"),
        (2, 2, "OSDs: prepare osd 0 on store-0, prepare osd 1 on store-1; 1 more step planned"),
        (
            6,
            3,
            f"OSDs: {', '.join(FOUR_CHANGES)} and 2 more; 2 more steps planned",
        ),
    ],
)
def test_a_step_is_one_line(changes, steps, expected):
    osd_step = prepare_step(changes)

    assert progress.step_line(Plan(steps=(osd_step,) * steps), osd_step) == expected


@pytest.mark.parametrize(
    ("one", "lines"),
    [
        (progress_event("task"), ["osd.yml: Make OSDs"]),
        (progress_event("ok", host="store-1"), []),
        (
            progress_event("ok", host="store-1", changed=True, seconds=1.25),
            ["osd.yml: store-1: changed (1.2 s)"],
        ),
        (
            progress_event("failed", host="store-1", message="busy"),
            ["osd.yml: store-1: failed: busy"],
        ),
        (
            progress_event("unreachable", host="store-1", message="timed out"),
            ["osd.yml: store-1: unreachable: timed out"],
        ),
    ],
)
def test_a_verbose_log_gets_the_tasks(one, lines):
    printed = []
    view = progress.Plain(printed.append, verbose=True)

    with view.showing():
        view.on_progress(one)

    assert printed == lines


def test_programs_get_one_json_object_a_line():
    printed = []
    view = progress.Json(printed.append)

    with view.showing():
        view.on_step(Plan(), prepare_step(1))
        view.on_progress(progress_event("ok", host="store-1"))

    assert [json.loads(line)["event"] for line in printed] == ["change", "progress"]
    assert json.loads(printed[0])["subject"] == "osd 0"
    assert json.loads(printed[1])["host"] == "store-1"


def terminal_view():
    """Return the view for a terminal, and the buffer that it writes to."""
    out = io.StringIO()
    return Terminal(console=Console(file=out, force_terminal=True, width=100)), out


def test_a_failure_is_told_once_for_each_step():
    view, out = terminal_view()

    for _ in range(2):
        view.on_step(Plan(), prepare_step(1))
        view.on_progress(progress_event("failed", host="store-2", message="busy"))
        view.on_progress(progress_event("failed", host="store-2", message="busy"))

    assert out.getvalue().count("store-2: failed") == 2
    assert "busy" not in out.getvalue()


def test_the_list_of_failures_at_the_end_of_a_playbook_is_not_told():
    printed = []
    view = progress.Plain(printed.append, verbose=True)

    view.on_progress(progress_event("failed", host="a", message="no pool p"))
    view.on_progress(progress_event("failed", host="a", message="no pool p2"))
    view.on_progress(progress_event("failed", host="a", message="both", task=progress.SUMMARY_TASK))

    assert printed == ["osd.yml: a: failed: no pool p", "osd.yml: a: failed: no pool p2"]
    playbook = Path(__file__).parents[3] / "playbooks" / "objects.yml"
    assert f"name: {progress.SUMMARY_TASK}\n" in playbook.read_text()


def test_a_terminal_shows_the_step_and_what_failed():
    view, out = terminal_view()

    with view.showing():
        view.on_step(Plan(), prepare_step(1))
        view.on_progress(progress_event("task"))
        view.on_progress(progress_event("ok", host="store-1", changed=True, seconds=2.0))
        view.on_progress(progress_event("failed", host="[red]b[/red]", message="busy"))

    text = out.getvalue()
    assert "OSDs: prepare osd 0 on store-0" in text
    assert "Make OSDs" not in text
    assert "[red]b[/red]: failed" in text


def test_a_terminal_says_what_is_waited_for():
    view, _ = terminal_view()

    view._clock = lambda: view._began + 3
    view.on_progress(progress_event("task"))
    for number in (1, 2):
        view.on_progress(progress_event("start", host=f"store-{number}"))
    view.on_progress(progress_event("ok", host="store-1"))

    assert view.live_line() == "looking at the hosts, 3 s; waiting for store-2"
    view.on_step(Plan(steps=(prepare_step(1), prepare_step(3))), prepare_step(1))
    assert view.live_line() == "0 of 3 done, 3 s; waiting for osd 0 on store-0"
