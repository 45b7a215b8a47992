"""Foreign text can neither steer the terminal nor forge a line, in any view.

A view is a function that prints such a string.
"""

import io
import json
from contextlib import redirect_stdout

import click
import pytest
import yaml
from click.testing import CliRunner

from orchestrator import cli
from orchestrator.ansible.results.events import Progress
from orchestrator.cli.common import ending
from orchestrator.console import documents, output, plans, progress, statuses, styled, terminal
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Failure, Outcome
from orchestrator.model.plan import Action, Change, Plan, Reason
from orchestrator.model.subjects import Noun, Subject
from tests import awkward

KEY = ClusterKey(namespace="rook-ceph", name="main")
CONTROLS = (*awkward.TERMINAL_CONTROLS, *awkward.LINE_BREAKS)


def plan_with(text):
    """Return a plan that has the text in its subjects, hosts, reasons and messages."""
    change = Change(action=Action.CREATE, subject=Subject(Noun.USER, text), reason=text, host=text)
    reason = Reason(code="Odd", message=text, host=text)
    return Plan(postponed=(change,), blocked=(reason,), notices=(reason,))


def show_plan(text):
    output.echo(plans.plan_text(KEY, plan_with(text)))


def show_progress(view, text):
    view.on_wait(Reason(code="Odd", message=text))
    view.on_progress(Progress(run="1", playbook="mon.yml", kind="task", task=text))


def show_plain(text):
    show_progress(progress.Plain(output.echo, verbose=True), text)


def show_live(text):
    show_progress(terminal.Terminal(verbose=True, console=styled.console()), text)


def show_status(text):
    status = {"phase": text, "ceph": {"health": text, "details": {text: {"message": "m"}}}}
    styled.console(width=500).print(statuses.status_table(KEY, status), crop=False)


VIEWS = (show_plan, show_plain, show_live, show_status, output.echo_line)


def printed_text(view, text):
    """Return what the view writes to stdout for the text."""
    with redirect_stdout(io.StringIO()) as stream:
        view(text)
    return stream.getvalue()


@pytest.mark.parametrize("view", VIEWS)
def test_a_control_character_is_shown_as_an_escape(view):
    for text in CONTROLS:
        shown = printed_text(view, text)
        assert shown.replace("\n", "").isprintable()
        assert shown.count("\n") == printed_text(view, "plain").count("\n")
        assert repr(text)[1:-1].replace("\\\\", "\\") in shown


@pytest.mark.parametrize("view", VIEWS)
def test_other_text_is_shown_as_it_is(view):
    for text in awkward.PRINTABLE:
        assert text in printed_text(view, text)


@pytest.mark.parametrize(("form", "load"), [("json", json.loads), ("yaml", yaml.safe_load)])
def test_documents_keep_the_value(form, load):
    for text in (*CONTROLS, *awkward.PRINTABLE):
        shown = printed_text(output.echo, documents.dumps({"value": text}, form))
        assert shown.replace("\n", "").isprintable()
        assert load(shown + "\n") == {"value": text}


def test_the_log_in_a_failure_has_a_margin():
    failure = Failure(host="a", task="", message="it died\nmain: converged\x1b[1A")
    outcome = Outcome(ok=False, run="1", playbook="mon.yml", failures=(failure,))
    assert ending.failure_text(outcome) == "failed: a: it died\n  | main: converged\\x1b[1A"


def test_an_error_that_click_prints_is_escaped(monkeypatch):
    @click.command()
    def odd():
        raise click.UsageError("name one of a\x08b")

    monkeypatch.setitem(cli.cli.commands, "odd", odd)
    assert "name one of a\\x08b" in CliRunner().invoke(cli.cli, ["odd"]).stderr
