"""`orchestrator plan` shows everything that a run would do, and changes nothing.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. `fake_runner` replaces the Ansible runner; `fake_runner.machines` simulates the hosts, and
its `runs` lists the playbooks that ran.
"""

import json
from dataclasses import replace

import pytest
import yaml

from orchestrator.model.plan import Reason
from orchestrator.reconcile import planner
from tests.fakes.commands import state_home


def test_a_plan_with_changes_exits_with_10_and_changes_nothing(orchestrator, fake_runner, tmp_path):
    result = orchestrator("plan", "-f", "F", "-i", "I")

    assert result.exit_code == 10
    assert not state_home(tmp_path).root.exists()
    assert fake_runner.machines.runs == ["facts.yml"]
    assert result.stderr == ""
    lines = result.stdout.splitlines()
    assert lines[0] == "rook-ceph/test: 12 changes in 1 step"
    assert lines[2:5] == [
        "step 1: new cluster",
        ("  create   mon.a                           store-1  new cluster, 10.0.0.1"),
        ("  create   mon.b                           store-2  new cluster, 10.0.0.2"),
    ]


def test_a_plan_of_a_converged_cluster_exits_with_0(orchestrator_with_cluster):
    result = orchestrator_with_cluster("plan", "-f", "F", "-i", "I")

    assert (result.exit_code, result.stdout) == (0, "rook-ceph/test: nothing to do\n")


def test_a_plan_that_is_blocked_exits_with_3(orchestrator, fake_runner):
    fake_runner.machines.machines["store-2"].reachable = False

    result = orchestrator("plan", "-f", "F", "-i", "I")

    assert result.exit_code == 3
    assert result.stdout.startswith("rook-ceph/test: nothing can be done now\n\nblocked: ")


@pytest.mark.parametrize(
    ("has_steps", "transient", "codes"),
    [(True, None, [10, 10]), (True, True, [10, 10]), (True, False, [10, 3]), (False, True, [3, 3])],
)
def test_strict_tells_a_lasting_blocker_from_pending_changes(
    orchestrator, monkeypatch, has_steps, transient, codes
):
    """`codes` are the exit codes without and with `--strict`. `transient=None` means no blocker."""
    real = planner.plan
    blocker = Reason(code="CertificateRefused", message="expired", transient=bool(transient))

    def with_blocker(*inputs):
        plan = real(*inputs)
        blocked = () if transient is None else (blocker,)
        return replace(plan, steps=plan.steps if has_steps else (), blocked=blocked)

    monkeypatch.setattr(planner, "plan", with_blocker)

    results = [orchestrator("plan", "-f", "F", "-i", "I", *more) for more in ((), ("--strict",))]
    assert [result.exit_code for result in results] == codes


@pytest.mark.parametrize("form", ["json", "yaml"])
def test_a_plan_is_a_document(orchestrator, form):
    result = orchestrator("plan", "-f", "F", "-i", "I", "-o", form)

    document = (json.loads if form == "json" else yaml.safe_load)(result.stdout)
    assert result.exit_code == 10
    assert [step["playbook"] for step in document["steps"]] == ["site"]
