"""Each field of each kind is changed in turn. A plan, a variable or a warning must differ.

The fields come from the schemas, so a new one needs no line here. If it fails this test, either the
product drops it, or the scenes of `foreign_text` lack what it needs.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache

import pytest

from orchestrator.ansible.arguments import variables
from orchestrator.model.platform import Platform
from tests.contract.paths import ROOT
from tests.fakes import facts
from tests.properties.foreign_text import journey, scenes
from tests.properties.foreign_text.slots import ITEM, KEY, Schema, Slot

NEEDS_MORE = {
    r"cleanupPolicy|preserveRadosNamespaceDataOnDelete": "a deletion, or another cluster's disk",
    r"allowUnsupported|[uU]pgrade|cephVersion\.image$": "another version of Ceph",
    r"pgHealth|osdMaxUpdates|waitTimeout|flappingRestart|osdMaintenance": "OSDs that restart",
    r"managePodBudgets|crashCollector|logCollector|monitoring\.": "hosts that report services",
    r"daemonHealth|removeOSDsIfOut|externalMonIDs": "a daemon that has failed, or a foreign mon",
    r"allowMultiplePerNode|scheduleAlways|onlyApplyOSDPlacement": "too few suitable hosts",
    r"storage\.(nodes.*)?(device(Path)?Filter|config\.)|storage\.allow": "other disks",
    r"storageClassDeviceSets|security\.keyRotation": "OSDs on bound PVCs",
    r"security\.cephx|spec\.csi\.": "keys that exist, or the CSI drivers",
    r"enableCrushUpdates|requireSafeReplicaSize|subFailureDomain": "a pool of another shape",
    r"mirroring\.": "a mirrored pool or filesystem with peers",
    r"cacheMemory|prometheusEndpointSSLVerify": "the setting that it modifies",
    r"keystone|securePort|sslCertificateRef|security\.(ssl|cipher|tls)": "a Secret with these keys",
    r"advertiseEndpoint|externalRgwEndpoints|readAffinity|clusterID|csiMeta": "a client that asks",
    r"allowUsersInNamespaces|clusterNamespace|objectStoreNamespace": "a second namespace",
}
"""What these fields need, and no scene has. For them it is enough that the product reads them."""

WITHOUT_EFFECT = {
    r"hosts .*([pP]lacement|labels)\.": "it is only compared with the labels of hosts",
    r"hosts .*(network\.hostNetwork|resources\.claims)": "hosts have no such choice",
    r"(COSIDriver|NVMeOFGateway) hosts": "a notice says that the whole kind needs Kubernetes",
    r"\.optional$": "as in Rook, the Secret is always required",
    r"objectBucketName": "the provisioner writes it",
}


@dataclass(frozen=True)
class Leaves(Schema):
    """A schema whose slots are all its single values, also the numbers and the booleans."""

    def _slots(self, schema: Mapping, path: tuple, above: tuple) -> Iterator[Slot]:
        if schema.get("type", "string") not in {"array", "object"} and path[-1] != KEY:
            yield Slot(path, above)
        for step, inner in self._steps(schema, path):
            yield from self._slots(inner, (*path, step), (*above, inner))


def two_values(slot: Slot):
    """Return two functions that each make another value of the sample in a slot."""
    schema = slot.schemas[-1]
    if choices := sorted(filter(None, schema.get("enum", ()))):
        return (lambda _: choices[0]), (lambda _: choices[-1])
    return {
        "boolean": (lambda _: False, lambda _: True),
        "integer": (lambda old: old, lambda old: old + 2),
        "number": (lambda _: 0.9, lambda _: 0.91),
    }.get(schema.get("type"), (lambda old: old, lambda old: f"{old}2"))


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
    specs = [
        sent.get("spec", sent) for sent in trace.sent.objects if "Ceph" not in sent.get("kind", "")
    ]
    return trace.errors, trace.warnings, (trace.plans, runs, specs)


def is_dropped(kind: str, platform: Platform, schema: Schema, slot: Slot) -> bool:
    usual = scenes.manifest_for_field(kind, slot.name)
    documents = [schema.put(usual, slot, value) for value in two_values(slot)]
    field = re.sub(r"\[\]|\.some$", "", slot.name)
    for with_modules in (False, True):
        first, second = (
            outcome(kind, platform, document, with_modules=with_modules) for document in documents
        )
        errors, warnings, _ = second
        warned = re.findall(r"spec[\w.]+", re.sub(r"\[\d*\]", "", " ".join(map(str, warnings))))
        if first != second or errors or any(map(field.startswith, warned)):
            return False
    return True


@cache
def words_in_product() -> set[str]:
    """Return the names that the code uses outside of the schemas, without case and underscores."""
    paths = (*ROOT.glob("orchestrator/**/*.py"), *ROOT.glob("plugins/**/*.py"))
    texts = (path.read_text() for path in paths if path.name != "support.py")
    uses = (word for text in texts for word in re.findall(r'[."](\w+)', text))
    return {word.replace("_", "").lower() for word in uses}


def is_read(slot: Slot) -> bool:
    name = next(step for step in reversed(slot.path) if step != ITEM)
    return name.replace("_", "").lower() in words_in_product()


@pytest.mark.long
@pytest.mark.parametrize("platform", list(Platform))
@pytest.mark.parametrize("kind", scenes.KINDS_BY_NAME)
def test_each_field_changes_a_plan_a_variable_or_a_warning(kind, platform):
    def is_in(table, slot):
        return any(re.search(pattern, f"{kind} {platform} {slot.name}") for pattern in table)

    schema = Leaves(**vars(scenes.schema_of_kind(kind)))
    fields = {slot.field: slot for slot in schema.slots() if slot.path[0] == "spec"}
    dropped = [
        slot.name
        for slot in fields.values()
        if not (is_in(WITHOUT_EFFECT, slot) or (is_in(NEEDS_MORE, slot) and is_read(slot)))
        if is_dropped(kind, platform, schema, slot)
    ]
    assert not dropped, " ".join(dropped)
