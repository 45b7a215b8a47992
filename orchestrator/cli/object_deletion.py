"""The part of `orchestrator delete` that deletes single resources, such as a CephBlockPool."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

import click

from orchestrator.cli.common import ending
from orchestrator.kinds import leaving
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.objects import Child, Children
from orchestrator.model.outcome import causes_of
from orchestrator.model.plan import Plan, Reason
from orchestrator.reconcile.planner import ObjectDeletion
from orchestrator.workstation import on_hosts

LOST = "\nThere is no way back to any data that this removes."


def plan(workstation: on_hosts.Workstation, wanted: Mapping[str, Kind]) -> Plan:
    """Return the plan that deletes the given resources, such as `CephBlockPool/rbd`.

    The deletion is first tried in Ansible's check mode. This can fail, for example if a pool still
    has RBD images. The plan then has no steps, and `plan.blocked` gives the reasons.
    """
    deletable_resources, outcome = workstation.deletable_resources()
    ending.exit_if_no_facts(workstation, outcome)
    workstation.dependencies.memory.mode = ObjectDeletion(
        tuple(_find_resource(name, kind, deletable_resources) for name, kind in wanted.items())
    )
    deletion, _ = workstation.plan()
    dry_runs = workstation.dry_run() if deletion.steps else ()
    failures = [failure for _, outcome in dry_runs for failure in outcome.failures]
    causes = [str(cause) for cause in causes_of(failures)]
    texts = causes or [failure.message for failure in failures]
    reasons = tuple(Reason(code="ObjectNotDeleted", message=text) for text in dict.fromkeys(texts))
    return replace(deletion, steps=(), blocked=reasons) if reasons else deletion


def parse_kind(name: str) -> Kind:
    """Return the Kind for an argument such as `CephBlockPool/replicapool`."""
    kind_name, _, resource_name = name.partition("/")
    kind = next(
        (candidate for candidate in leaving.DELETABLE if candidate.answers_to(kind_name)), None
    )
    if kind is None or not resource_name:
        accepted_forms = ", ".join(f"{candidate.name}/NAME" for candidate in leaving.DELETABLE)
        raise click.UsageError(f"{name!r} is no object that can be deleted; use {accepted_forms}")
    return kind


def _find_resource(argument: str, resource_kind: Kind, resources: Children) -> Child[Any]:
    """Return the one resource that `KIND/NAME` means, or raise UsageError.

    NAME may be the name of the resource, or its name in Ceph, which `Kind.name_in_ceph` returns.
    """
    resource_name = argument.partition("/")[2]
    of_kind = [child for child in resources if child.key.kind == resource_kind.name]
    matches = [
        child
        for child in of_kind
        if resource_name in {child.key.name, resource_kind.name_in_ceph(child)}
    ]
    if len(matches) == 1:
        return matches[0]
    names = ", ".join(leaving.label(child) for child in matches or of_kind) or "none"
    text = "several objects have this name" if matches else "there is no such object"
    raise click.UsageError(f"{argument}: {text}; these can be deleted: {names}")
