"""Turns plans and results into documents for `-o json` and `-o yaml`."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

import yaml

from orchestrator.ansible.arguments import variables
from orchestrator.console import forecasts, links
from orchestrator.model.daemons.upgrade import Upgrade
from orchestrator.model.outcome import Failure
from orchestrator.model.plan import Change, Plan, Reason, Step
from orchestrator.reconcile.one_round import Result

# Subjects and config hashes are subclasses of str. Dump them as plain strings.
yaml.SafeDumper.add_multi_representer(str, lambda dumper, text: dumper.represent_str(str(text)))


def plan_document(plan: Plan) -> dict[str, Any]:
    """Return the document `{fsid, steps: [{playbook, changes}], blocked, notices}`.

    If the plan has them, it also gets `later` (postponed changes), `data` (the forecast of data
    movement), `upgrade`, `approvals` (the ids of plans that wait for approval), and
    `done_except_on` (the broken hosts, if nothing else is left).
    """
    document: dict[str, Any] = {
        "fsid": plan.fsid,
        "steps": [
            {
                "playbook": playbook(step),
                "changes": [_change_document(change) for change in step.changes],
            }
            for step in plan.steps
        ],
        "blocked": [_reason_document(reason) for reason in plan.blocked],
        "notices": [_reason_document(notice) for notice in plan.notices],
    }
    if plan.done_except_on:
        document["done_except_on"] = list(plan.done_except_on)
    if plan.postponed:
        document["later"] = [_change_document(change) for change in plan.postponed]
    if plan.forecast and plan.forecast.pools:
        document["data"] = forecasts.document(plan.forecast)
    if plan.approvals:
        document["approvals"] = [approval.id for approval in plan.approvals]
    if plan.upgrade:
        document["upgrade"] = upgrade_document(plan.upgrade)
    return document


def upgrade_document(upgrade: Upgrade) -> dict[str, Any]:
    document: dict[str, Any] = json.loads(json.dumps(asdict(upgrade)))  # plain types, for YAML
    return document


def result_document(result: Result) -> dict[str, Any]:
    """Return a run's result as a document: success, failures and the remaining plan."""
    outcome = result.outcome
    return {
        "ok": not result.failed and result.plan.converged,
        "canceled": bool(outcome and outcome.canceled),
        "run": outcome.run if outcome else None,
        "failures": list(map(failure_document, outcome.failures)) if outcome else [],
        **plan_document(result.plan),
    }


def playbook(step: Step) -> str:
    """Return the name of a step's playbook without `.yml`."""
    return variables.playbook(step).removesuffix(".yml")


def _change_document(change: Change) -> dict[str, Any]:
    """Return a change as a document.

    `subject` is what changes, such as `osd.3`. `object` is the resource that the change belongs to.
    `differs` lists the settings that differ from the manifest.
    """
    return {
        "action": str(change.action),
        "subject": str(change.subject),
        "host": change.host,
        "reason": change.reason,
        **({"risk": change.risk} if change.risk else {}),
        **({"object": asdict(change.object)} if change.object else {}),
        **({"differs": list(map(asdict, change.differs))} if change.differs else {}),
    }


def _reason_document(reason: Reason) -> dict[str, Any]:
    return {
        "code": reason.code,
        "host": reason.host,
        "message": reason.message,
        "help": links.help_link(reason.code),
        **({"object": asdict(reason.object)} if reason.object else {}),
        **({"subject": str(reason.subject)} if reason.subject else {}),
    }


def dumps(document: Mapping[str, Any] | Sequence[Any], form: str) -> str:
    """Return the document as text. `form` is `json` or `yaml`."""
    if form == "json":
        return json.dumps(document, indent=2)
    return yaml.safe_dump(document, sort_keys=False).rstrip("\n")


def event_line(kind: str, event: Any) -> str:  # noqa: ANN401 - any of our frozen values
    """Format an event as one line of JSON. The key `event` holds the type of the event."""
    # The `moves` of a Change are its edits of Ceph's maps, which are input for the forecast.
    fields = {name: value for name, value in asdict(event).items() if name != "moves"}
    return json.dumps({"event": kind, **fields}, default=str)


def dumps_line(kind: str, document: Mapping[str, Any]) -> str:
    """Format a document as one line of JSON. The key `event` holds the given `kind`."""
    return json.dumps({"event": kind, **document})


def failure_document(failure: Failure) -> dict[str, Any]:
    return {name: value for name, value in asdict(failure).items() if name != "has_remedy"}
