"""Compares the plan for a manifest and the facts of its hosts with stored text files.

Each folder is one case. It has the expected plan, Ansible variables and status.
`UPDATE_GOLDEN=1 pytest tests/golden` writes the new results. Before you commit them,
read the diff as an admin would.
"""

import os
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from orchestrator import planning, status
from orchestrator.ansible.arguments import variables
from orchestrator.ansible.inventories import inventory
from orchestrator.ansible.inventories.host_labels import taints
from orchestrator.ansible.results import facts as answers
from orchestrator.ansible.results.facts import Member
from orchestrator.console.documents import dumps
from orchestrator.console.placements import placements_text
from orchestrator.console.plans import plan_text
from orchestrator.model.facts import StoredIdentity
from orchestrator.model.manifest import parse_manifest
from orchestrator.model.names import Fsid
from orchestrator.model.outcome import Failure, Outcome
from tests.fakes.plans import plan_for
from tests.fakes.stores import NOW

HERE = Path(__file__).parent
CASES = sorted(path.parent.name for path in HERE.glob("*/cluster.yaml"))
NEW_FSID = Fsid("77777777-0000-4000-8000-000000000000")
"""The fsid that the store would choose for a new cluster."""


def facts_outcome(raw):
    """Return the outcome of a run that only collected facts from these hosts."""
    failures = tuple(
        Failure(host=name, task="", message=text, unreachable=True)
        for name, text in raw.get("unreachable", {}).items()
    )
    reports = {name: {"host": host, "cluster": None} for name, host in raw["hosts"].items()}
    if raw.get("cluster"):
        next(iter(reports.values()))["cluster"] = raw["cluster"]
    return Outcome(
        ok=not failures, run="1", playbook="facts.yml", failures=failures, reports=reports
    )


def parse_facts(raw):
    """Return the facts for `raw`, the content of a case's facts.yaml."""
    members = [_member(member) for member in raw["members"]]
    stored = raw.get("identity")
    identity = StoredIdentity(**stored) if stored else None
    return replace(answers.build_facts(members, facts_outcome(raw)), identity=identity)


def _member(raw):
    """Return the inventory host for one entry of `members` in facts.yaml."""
    return Member(**{**raw, "taints": taints({"ceph_taints": raw.get("taints")})})


def step_variables(plan, facts):
    """Return the Ansible variables of every step.

    All steps use the same facts, as if the earlier steps had changed nothing.
    """
    step_variables = [variables.for_step(step, facts, step.fsid or NEW_FSID) for step in plan.steps]
    return [
        {
            "playbook": run.playbook,
            "extra": dict(run.extra),
            "inventory": inventory.step_inventory(run),
        }
        for run in step_variables
    ]


def _plan_text(cluster, plan, facts):
    """Return the plan as text. If the manifest has a placement, add the reason for each host."""
    text = plan_text(cluster.key, plan)
    if not cluster.spec.placement:
        return text
    return f"{text}\n{placements_text(planning.explain(cluster.spec, facts, plan))}"


def render_outputs(folder):
    """Return the texts that the code produces for a case, by the name of their file."""
    cluster = parse_manifest((folder / "cluster.yaml").read_text(), source="cluster.yaml").cluster
    raw = yaml.safe_load((folder / "facts.yaml").read_text())
    facts = parse_facts(raw)
    plan = plan_for(cluster.spec, facts, deleting=cluster.deleting, annotations=cluster.annotations)
    condition = status.end_of_pass_condition(plan, None, deleting=cluster.deleting)
    cluster_status = status.build_status(cluster, facts, condition, raw.get("previous") or {}, NOW)
    cluster_status = status.with_devices(cluster_status, plan.devices)
    del cluster_status[status.WRITER_VERSION]  # it changes with each release
    return {
        "plan.txt": _plan_text(cluster, plan, facts) + "\n",
        "variables.yaml": dumps(step_variables(plan, facts), "yaml") + "\n",
        "status.yaml": dumps(cluster_status, "yaml") + "\n",
    }


@pytest.mark.parametrize("case", CASES)
def test_the_outcome_is_as_reviewed(case):
    folder = HERE / case
    texts_by_file = render_outputs(folder)

    if os.environ.get("UPDATE_GOLDEN"):
        for name, text in texts_by_file.items():
            (folder / name).write_text(text)
    assert {name: (folder / name).read_text() for name in texts_by_file} == texts_by_file


def test_every_case_is_here():
    assert len(CASES) >= 13
