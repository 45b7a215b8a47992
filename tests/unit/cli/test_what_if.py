"""`what-if` is a check in CI, so a moment without an answer must not fail it."""

from unittest.mock import MagicMock, Mock

import click
import pytest

from orchestrator.cli import what_if
from orchestrator.cli.audit import sources
from orchestrator.model.disks.forecast import Forecast
from orchestrator.reconcile import one_round

SPLITTING = Forecast(error="PGs of pool images have not reported", transient=True)


def ask(monkeypatch, *answers):
    monkeypatch.setattr(one_round, "ask", Mock(side_effect=[Mock(forecast=x) for x in answers]))
    monkeypatch.setattr(sources, "time", Mock())
    return what_if.forecast(sources.asker(MagicMock()), [], 0)


def test_it_waits_for_new_pgs(monkeypatch):
    assert not ask(monkeypatch, SPLITTING, SPLITTING, Forecast()).error


@pytest.mark.parametrize("answers", [[SPLITTING] * 4, [Forecast(error="no crushtool")]])
def test_it_gives_up_with_the_cause(monkeypatch, answers):
    with pytest.raises(click.ClickException, match=answers[0].error):
        ask(monkeypatch, *answers)
