"""Computes a trial plan to check that the generated manifests would not change the cluster."""

from collections.abc import Iterator, Sequence

from orchestrator.adoption import blockers
from orchestrator.adoption.documents import Document, parse
from orchestrator.model.facts import Facts
from orchestrator.model.manifest import SpecError
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Action, AdoptionStep, Change, Plan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.daemons.daemon_repair import CONF
from orchestrator.reconcile import planner


def cluster_blockers(main: Document, facts: Facts) -> Iterator[Reason]:
    """Yield the reasons why the CephCluster manifest `main` does not match the running cluster."""
    try:
        plan = _plan(facts, main)
    except SpecError as error:
        yield blockers.reason(f"no CephCluster can describe it: {_problems(error)}")
        return
    yield from plan.blocked
    for step in plan.steps:
        if isinstance(step, AdoptionStep):
            continue  # this step is the adoption itself
        for change in step.changes:
            # Setting a Ceph option is harmless here: cluster_spec.py only copies values that the
            # daemons already use.
            copied = change.action is Action.SET and change.subject.noun is Noun.OPTION
            if not copied and not _is_harmless(change):
                text = f"{_first_run_message(change)}; settle that by hand first"
                yield blockers.reason(text, change.host)


def keep_exact_resources(
    main: Document, resources: Sequence[Document], facts: Facts
) -> tuple[list[Document], list[str]]:
    """Select the resources whose manifests match the running cluster exactly.

    Return two lists. The first has the selected resources. The second says why each of the
    other resources was left out. The argument `main` is the CephCluster manifest.
    """
    selected: dict[tuple[str, str], Document] = {}
    notes = []
    # The list of disks may be long, and no resource depends on it.
    without_storage = Document(kind=main.kind, name=main.name, spec={**main.spec, "storage": {}})
    for resource in resources:
        if (resource.kind, resource.name) in selected:
            why = "another one has the same name"
        else:
            why = "; ".join(_mismatches(without_storage, resource, facts))
        if why:
            notes.append(f"{resource.kind} {resource.spec.get('name', resource.name)}: {why}")
        else:
            selected[resource.kind, resource.name] = resource
    return list(selected.values()), notes


def _mismatches(main: Document, resource: Document, facts: Facts) -> Iterator[str]:
    try:
        plans = _plan(facts, main, resource).resources.values()
    except SpecError as error:
        yield _problems(error)
        return
    for plan in plans:
        yield from (reason.message for reason in plan.blocked)
        yield from (
            _first_run_message(change) for change in plan.changes if not _is_harmless(change)
        )


def _plan(facts: Facts, *documents: Document) -> Plan:
    manifest = parse(*documents)
    objects = Objects(cluster=manifest.cluster, children=manifest.children)
    return planner.plan(objects, facts, planner.Memory(mode=planner.Adoption()))


def _is_harmless(change: Change) -> bool:
    """Return whether a planned change is allowed in the first run after `orchestrator adopt`.

    Three kinds of change are allowed:

    - writing configuration files
    - marking something as managed by the orchestrator
    - setting up the crash collector
    """
    return change.takes_over or change.subject in {CONF, Subject(Noun.SERVICE, "crash")}


def _first_run_message(change: Change) -> str:
    return f"the first run would {change.action} {change.subject} ({change.reason})"


def _problems(error: SpecError) -> str:
    return "; ".join(f"{problem.path} {problem.message}" for problem in error.problems)
