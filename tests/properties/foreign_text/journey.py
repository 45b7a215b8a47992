"""Follows one value from a manifest to the modules, and says what became of it.

The *odd* object has the awkward value, and the *sound* one is a valid neighbour that must not be
affected. The *mark* is the text with which the value begins. A *scene* is a set of facts to plan
against. A `Child` is a resource other than the CephCluster.
"""

import json
import re
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass, field
from functools import cache
from typing import Any

from orchestrator.ansible.arguments import unsafe, variables
from orchestrator.ansible.kubernetes import inventory
from orchestrator.console import escaping, plans
from orchestrator.kinds import states
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.facts import Facts
from orchestrator.model.manifest import Manifest, SpecError, children, parse_files, parse_object
from orchestrator.model.manifest.mistakes.problems import Problem
from orchestrator.model.manifest.surroundings import Surroundings
from orchestrator.model.objects import Child, Objects
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.plan import Plan, Step
from orchestrator.model.platform import Platform
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.fakes.stores import NOW
from tests.properties.foreign_text import roles, scenes, targets
from tests.properties.foreign_text.scenes import CLUSTER, VALID_NAME
from tests.properties.foreign_text.values import START_MARK, short_repr

CONTROL_CHARACTERS = re.compile(
    "[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff]"
)  # a tab steers nothing


@dataclass
class Trace:
    """All that came of some manifests.

    `errors`, `warnings` and the `refused` resources come from parsing. `sent` is what the modules
    sent and wrote.
    """

    errors: list[Problem] = field(default_factory=list)
    warnings: list[Problem] = field(default_factory=list)
    refused: list[Child] = field(default_factory=list)
    plans: list[Plan] = field(default_factory=list)
    sent: targets.Sent = field(default_factory=targets.Sent)

    @property
    def work_for_sound(self) -> set[str]:
        """The planned changes of the sound object, each as its action and subject."""
        changes = (change for plan in self.plans for change in plan.changes)
        return {f"{c.action} {c.subject}" for c in changes if VALID_NAME in str(c.subject)}


def trace_object(odd: dict, kind: str, platform: Platform, *, mark: str = START_MARK) -> Trace:
    """Parse and plan an object with its neighbours. Follow each step that has the mark."""
    journey, others = Trace(), _neighbours(kind)
    cluster, resources = (odd, others) if kind == CLUSTER else (usual_cluster(), [odd, *others])
    try:
        objects = parser_of(platform)(cluster, resources, journey)
    except SpecError as error:  # files are taken as a whole, and nothing is without its cluster
        return Trace(errors=list(error.problems))
    if journey.errors:
        _remove_refused(journey)
        assert objects == _left(kind)[0], "another object is refused or changed with it"
        return Trace(errors=journey.errors, plans=[_left(kind)[1]])
    if platform is Platform.KUBERNETES and (profile := scenes.KINDS_BY_NAME[kind].csi_profile):
        journey.sent.objects.append(asdict(profile(objects.children[0])))
    for scene_facts, mode in scenes_of(kind, platform):
        plan = planner.plan(objects, scene_facts, planner.Memory(mode=mode))
        journey.plans.append(plan)
        check_output(objects, scene_facts, plan)
        for step in plan.steps:
            trace_step(step, scene_facts, cluster, mark, journey)
    return journey


def _remove_refused(journey: Trace) -> None:
    """The operator also plans the removal of an invalid object, when somebody deletes it."""
    for child in journey.refused:
        kind = scenes.KINDS_BY_NAME[child.key.kind]
        states.deleting_state(kind, child)
        if kind.remove:
            kind.remove(child, facts_with_topic(Platform.KUBERNETES))


@cache
def _left(kind: str) -> tuple[Objects, Plan]:
    """Return the objects that stay when the odd one is refused, and their plan."""
    objects, scene_facts = (
        parse_resources(_neighbours(kind), Platform.KUBERNETES),
        facts_with_topic(Platform.KUBERNETES),
    )
    return objects, planner.plan(objects, scene_facts, planner.Memory(mode=planner.Resources()))


def parse_resources(resources: list[dict], platform: Platform) -> Objects:
    """Parse the resources with the usual cluster, as this platform does."""
    harmless = [with_harmless_word(raw) for raw in resources]
    return parser_of(platform)(usual_cluster(), harmless, Trace())


def parser_of(platform: Platform) -> Callable[[dict, list[dict], Trace], Objects]:
    return _parse_objects if platform is Platform.KUBERNETES else _parse_files


def pods_and_services(trace: Trace) -> list[dict]:
    """Return the specs of Kubernetes' own objects that the modules have sent."""
    sent = trace.sent.objects
    return [raw.get("spec", raw) for raw in sent if raw.get("kind") not in scenes.KINDS_BY_NAME]


def parse_errors(odd: dict, kind: str) -> list[Problem]:
    """Only parse an object, as the operator does."""
    journey = Trace()
    try:
        _parse_objects(*((odd, []) if kind == CLUSTER else (usual_cluster(), [odd])), journey)
    except SpecError as error:
        return list(error.problems)
    return journey.errors


def scenes_of(kind: str, platform: Platform) -> Iterator[tuple[Facts, Any]]:
    """Yield the facts and the planner's mode for each plan that this kind gets."""
    if kind == CLUSTER:
        yield scenes.empty_host_facts(platform), None
    plans_only_resources = platform is Platform.KUBERNETES and kind != CLUSTER
    yield facts_with_topic(platform), planner.Resources() if plans_only_resources else None


@cache
def facts_with_topic(platform: Platform) -> Facts:
    """Return the healthy cluster, in which the topic of the notifications is as its object says."""
    objects = parse_resources(_neighbours("CephBucketNotification"), Platform.KUBERNETES)
    planned = scenes.KINDS_BY_NAME["CephBucketTopic"].plan(
        objects, scenes.running_cluster_facts(platform)
    )
    (topic,) = planned.roles["notifications"]["notifications_topics"]
    return scenes.running_cluster_facts(platform, topic["record"])


def with_harmless_word(document: dict) -> dict:
    """Return a copy in which a harmless word replaces the placeholder `scenes.PLACEHOLDER`."""
    return json.loads(json.dumps(document).replace(scenes.PLACEHOLDER, "some"))


@cache
def _neighbours(kind: str) -> list[dict]:
    return [with_harmless_word(document) for document in scenes.supporting_manifests(kind)]


@cache
def usual_cluster() -> dict:
    """Return the CephCluster without any awkward value."""
    return with_harmless_word(scenes.valid_manifest(CLUSTER, "c"))


@cache
def _usual_manifest() -> Manifest:
    return parse_object(usual_cluster(), source="c")


def _parse_files(cluster: dict, resources: list[dict], journey: Trace) -> Objects:
    """Read as the command line does: one invalid document raises SpecError for all."""
    listed = (cluster, scenes.STORAGE_CLASS, *resources)
    files = {f"{number}.json": json.dumps(document) for number, document in enumerate(listed)}
    manifest = parse_files(files, source="all", kinds=CHILDREN)
    journey.warnings += manifest.warnings
    return Objects(cluster=manifest.cluster, children=manifest.children)


def _parse_objects(cluster: dict, resources: list[dict], journey: Trace) -> Objects:
    """Read as the operator does: an invalid resource is left out, and the others go on."""
    manifest = (
        _usual_manifest() if cluster is usual_cluster() else parse_object(cluster, source="c")
    )
    valid = []
    journey.warnings += manifest.warnings
    known = {
        (raw["kind"], raw["metadata"]["name"]): raw for raw in (*resources, scenes.STORAGE_CLASS)
    }
    secret = {"metadata": {"uid": "1"}, "data": {"some": "c29tZQ=="}}
    surroundings = Surroundings(
        get=lambda kind, _, name: (
            secret if (kind, name) == ("Secret", "some") else known.get((kind, name))
        ),
        settings=OperatorSettings(claim_config=None),
    )
    for raw in resources:
        prepared = children.from_api_object(raw, scenes.KINDS_BY_NAME[raw["kind"]], surroundings)
        child, errors, warnings = children.parse_one(prepared, manifest.cluster)
        journey.errors += errors
        journey.warnings += warnings
        (journey.refused if errors else valid).append(child)
    return Objects(cluster=manifest.cluster, children=tuple(valid))


def check_output(objects: Objects, seen: Facts, plan: Plan) -> None:
    """Print the plan and make every status. No control character may reach a terminal."""
    text = escaping.paragraph(plans.plan_text(objects.cluster.key, plan))
    assert "the orchestrator has failed on it" not in text, short_repr(
        text.partition("failed on it")[2]
    )
    assert "\n[global]" not in text, "a value has its own line in the plan"
    assert not CONTROL_CHARACTERS.search(text), (
        f"the plan prints {short_repr(text[CONTROL_CHARACTERS.search(text).start() - 60 :])}"
    )
    for child in (child for child in objects.children if child.key in plan.resources):
        kind = scenes.KINDS_BY_NAME[child.key.kind]
        state = states.compute_after_run(kind, child, plan.resources[child.key], seen, ())
        json.dumps(states.build_status(state, {}, 1, NOW))


def trace_step(step: Step, seen: Facts, cluster: dict, mark: str, journey: Trace) -> None:
    """Make a step's variables, and give them to the roles on the first host that gets the mark."""
    run = variables.for_step(step, seen, facts.OUR_FSID)
    common, extra = {}, run.extra
    if seen.platform is Platform.KUBERNETES:
        common = inventory.step_inventory(run, cluster, {})["all"]["vars"]
        extra = inventory.extra_variables(run, [])
    marked = (name for name, own in run.hosts.items() if mark in str(own))
    host = next(marked, run.targets[0])
    given = {**common, **run.hosts.get(host, {}), **extra}
    # Each daemon of a new cluster gets the CephCluster, so the later steps need not show that.
    if mark not in str({**given, "daemon_cluster": ""} if seen.cluster else given):
        return
    for name, arguments in roles.module_calls(run.playbook, host, unsafe.mark_strings(given)):
        if mark in str(arguments):
            targets.deliver(name, arguments, journey.sent)
