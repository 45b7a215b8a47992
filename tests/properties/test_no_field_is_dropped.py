"""Each field of each kind is changed in turn. A plan, a variable or a warning must differ.

The fields come from the schemas, so a new one needs no line here. If it fails this test, either the
product drops it, or it acts only in a situation that `situations.py` lacks.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

import pytest

from orchestrator.ansible.arguments import variables
from orchestrator.model.platform import Platform
from tests.fakes import facts
from tests.properties.foreign_text import journey, scenes
from tests.properties.foreign_text.slots import KEY, Schema, Slot
from tests.properties.situations import SITUATIONS, Situation, merged
from tests.properties.valid_values import two_values

WITHOUT_EFFECT = {
    r"hosts .*([pP]lacement|labels)\.": "it is only compared with the labels of hosts",
    r"hosts .*network\.(hostNetwork|provider)": "hosts have no such choice",
    r"(COSIDriver|NVMeOFGateway) hosts": "a notice says that the whole kind needs Kubernetes",
    r"[pP]ools?(\[\])?\.mirroring\.mode": "a notice says that such a pool cannot be mirrored",
    r"preserveRadosNamespaceDataOnDelete": "the data is always kept, and false is the default",
    r"objectBucketName": "the provisioner writes it",
}
REFUSES = r"requireSafeReplicaSize|volumeMode|s3.*KMS_PROVIDER|^spec.storageClassName"
"""The fields that act by refusing a manifest. For the others, both values must be valid."""


@dataclass(frozen=True)
class Leaves(Schema):
    """A schema whose slots are all its single values, also the numbers and the booleans."""

    def _slots(self, schema: Mapping, path: tuple, above: tuple) -> Iterator[Slot]:
        if schema.get("type", "string") not in {"array", "object"} and path[-1] != KEY:
            yield Slot(path, above)
        for step, inner in self._steps(schema, path):
            yield from self._slots(inner, (*path, step), (*above, inner))


def fields_of(schema: Schema) -> list[Slot]:
    """Return a slot for each field of each model. A pool for metadata cannot be erasure-coded."""
    slots = (slot for slot in schema.slots() if "metadataPool.erasureCoded" not in slot.name)
    return list({slot.field: slot for slot in slots if slot.path[0] == "spec"}.values())


def outcome(kind: str, platform: Platform, document: dict, *, with_modules: bool):
    """Return the document's errors, its warnings, and its plans with all that they send."""
    mark = "" if with_modules else "\0"  # a module runs if its arguments have the mark
    trace = journey.trace_object(journey.with_harmless_word(document), kind, platform, mark=mark)
    scene_facts = (scene for scene, _ in journey.scenes_of(kind, platform))
    runs = [
        variables.for_step(step, scene, facts.OUR_FSID)
        for plan, scene in zip(trace.plans, scene_facts, strict=False)
        for step in plan.steps
    ]
    return trace.errors, trace.warnings, (trace.plans, runs, journey.pods_and_services(trace))


def is_named(slot: Slot, messages) -> bool:
    """Return whether one of these warnings or notices names the field, or its section."""
    text = re.sub(r"\[\d*\]", "", " ".join(map(str, messages)))
    field = re.sub(r"\[\]|\.some$", "", slot.name)
    return any(map(field.startswith, re.findall(r"spec\.[\w.]*\w", text)))


def acts_as_usual(kind: str, platform: Platform, schema: Schema, slot: Slot) -> bool:
    usual = scenes.manifest_for_field(kind, slot.name)
    documents = [schema.put(usual, slot, value, -1) for value in two_values(slot)]
    for with_modules in (False, True):
        first, second = (
            outcome(kind, platform, document, with_modules=with_modules) for document in documents
        )
        errors, warnings, (plans, _, _) = second
        notices = [note for plan in plans for note in plan.notices if "without" in note.message]
        assert not first[0], f"{slot.name} needs valid values: {first[0][0]}"
        assert not errors or re.search(REFUSES, slot.name), f"{slot.name}: {errors[0]}"
        if first != second or is_named(slot, [*warnings, *notices]):
            return True
    return False


def acts_in(situation: Situation, kind: str, platform: Platform, schema: Schema, slot: Slot):
    usual = merged(scenes.manifest_for_field(kind, slot.name), {"spec": situation.spec})
    values = situation.values or two_values(slot)
    documents = [journey.with_harmless_word(schema.put(usual, slot, value, -1)) for value in values]
    first, second, again = (
        situation.observe(document, kind, platform) for document in (*documents, documents[0])
    )
    assert first == again, f"the outcome for {slot.name} differs by chance"
    return first != second


def is_dropped(kind: str, platform: Platform, schema: Schema, slot: Slot) -> bool:
    def matches(pattern):
        return re.search(pattern, f"{kind} {platform} {slot.name}")

    if any(map(matches, WITHOUT_EFFECT)) or acts_as_usual(kind, platform, schema, slot):
        return False
    pattern = next(filter(matches, SITUATIONS), None)
    return not (pattern and acts_in(SITUATIONS[pattern], kind, platform, schema, slot))


@pytest.mark.long
@pytest.mark.parametrize("platform", list(Platform))
@pytest.mark.parametrize("kind", scenes.KINDS_BY_NAME)
def test_each_field_changes_a_plan_a_variable_or_a_warning(kind, platform):
    schema = Leaves(**vars(scenes.schema_of_kind(kind)))
    dropped = [slot.name for slot in fields_of(schema) if is_dropped(kind, platform, schema, slot)]
    assert not dropped, " ".join(dropped)
