"""Before each playbook, a guard checks whether the reconcile pass may continue."""

from dataclasses import dataclass, field

import pytest

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.controller.guard import CancelableStatusSink, GuardedRunner
from orchestrator.controller.tokens import CanceledError, Cancellation
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Outcome
from tests.fakes.stores import FakeStatuses

KEY = ClusterKey("ns", "c")
VARIABLES = Variables(playbook="osd.yml", targets=(), hosts={}, extra={})


@dataclass
class Inner:
    """A fake of the runner behind the guard. `asked` lists the methods that were called."""

    asked: list[str] = field(default_factory=list)

    def members(self):
        return ()

    def observe(self, query=None):
        self.asked.append("observe")
        return Outcome(ok=True, run="1", playbook="facts.yml")

    def apply(self, variables, *, check=False):
        self.asked.append("apply")
        return Outcome(ok=True, run="2", playbook=variables.playbook)

    def release(self, variables):
        self.asked.append("release")
        return Outcome(ok=True, run="3", playbook="lock.yml")

    def health(self):
        return None


def no_lease():
    raise CanceledError("the Lease is not held")


@pytest.fixture
def inner_runner():
    return Inner()


@pytest.fixture
def cancellation():
    return Cancellation()


def make_guarded_runner(
    inner_runner, cancellation, *, confirm_lease=lambda: None, on_outcome=lambda _outcome: None
):
    return GuardedRunner(
        inner=inner_runner,
        check_canceled=cancellation.check,
        confirm_lease=confirm_lease,
        on_outcome=on_outcome,
    )


def test_runs_are_passed_on_and_reported(inner_runner, cancellation):
    outcomes = []
    ansible = make_guarded_runner(inner_runner, cancellation, on_outcome=outcomes.append)

    assert ansible.observe().run == "1"
    assert ansible.apply(VARIABLES).run == "2"

    assert [outcome.playbook for outcome in outcomes] == ["facts.yml", "osd.yml"]


def test_a_cancelled_pass_starts_no_playbook(inner_runner, cancellation):
    cancellation.token.cancel("edited")
    ansible = make_guarded_runner(inner_runner, cancellation)

    for run in (ansible.observe, lambda: ansible.apply(VARIABLES)):
        with pytest.raises(CanceledError, match="edited"):
            run()
    assert inner_runner.asked == []


def test_without_the_lease_only_looks_are_allowed(inner_runner, cancellation):
    """Without the Lease, facts may be gathered, but nothing may be applied."""
    ansible = make_guarded_runner(inner_runner, cancellation, confirm_lease=no_lease)

    ansible.observe()
    with pytest.raises(CanceledError, match="Lease"):
        ansible.apply(VARIABLES)
    assert inner_runner.asked == ["observe"]


def test_a_lock_can_always_be_released(inner_runner, cancellation):
    cancellation.token.cancel("edited")

    make_guarded_runner(inner_runner, cancellation, confirm_lease=no_lease).release(VARIABLES)

    assert inner_runner.asked == ["release"]


def test_a_cancelled_pass_writes_no_status(cancellation):
    inner = FakeStatuses(status={"phase": "Ready"})
    statuses = CancelableStatusSink(inner=inner, canceled=cancellation.canceled)
    statuses.put(KEY, {"phase": "Progressing"})
    cancellation.token.cancel("edited")
    statuses.put(KEY, {"phase": "Progressing", "state": "Error", "message": "canceled"})

    assert statuses.get(KEY) == {"phase": "Progressing"}
