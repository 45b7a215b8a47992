"""Every field of every kind has an effect, or a warning names it.

In OUTRANKED, a parameter overrides compressionMode.

A kind's `supported_fields` is its table of fields: those with an effect `everywhere`, those with
one only `in_pods`, and those `in_plan`, about which the planner warns itself. `unsupported(spec)`
returns the fields that need a warning. `[]` in a path stands for the items of a list.
"""

import pytest

from handbook.fields import fields
from orchestrator.model.platform import Platform
from tests.unit.kinds.filesystems.test_filesystem_planning import (
    FILESYSTEM_SPEC,
    metadata_server_fields,
)
from tests.unit.kinds.test_invalid_specs import KINDS, parse_resource

STORE, FILES = "CephObjectStore", "CephFilesystem"
POOL = {"replicated": {"size": 3}}
OUTRANKED = {**POOL, "compressionMode": "none", "parameters": {"compression_mode": "force"}}
VALID_SPECS = {
    STORE: {"gateway": {"port": 80}},
    FILES: FILESYSTEM_SPEC,
    "CephClient": {"caps": {"mon": "allow r"}},
    "CephBlockPool": POOL,
    "CephBlockPoolRadosNamespace": {"blockPoolName": "a"},
    "CephFilesystemSubVolumeGroup": {"filesystemName": "a"},
    "CephBucketNotification": {"topic": "a"},
    "CephBucketTopic": {
        "objectStoreName": "a",
        "objectStoreNamespace": "rook-ceph",
        "endpoint": {"http": {"uri": "http://a"}},
    },
    "CephCOSIDriver": {},
    "CephNVMeOFGateway": {"group": "a", "instances": 1, "pool": "a"},
    "CephFilesystemMirror": {},
    "CephObjectRealm": {},
    "CephObjectStoreAccount": {"store": "a"},
    "CephNFS": {"server": {"active": 1}},
    "CephObjectStoreUser": {"store": "a"},
    "CephObjectZone": {"zoneGroup": "a"},
    "CephObjectZoneGroup": {"realm": "a"},
    "CephRBDMirror": {"count": 1},
}


def warning_text(kind, spec, platform):
    """Return, as one text, the warnings about a valid resource with these further fields."""
    return "\n".join(
        map(str, parse_resource(kind, platform, spec={**VALID_SPECS[kind], **spec}).warnings)
    )


def spec_with_gateway(**values):
    """Return a store's spec with these fields of spec.gateway."""
    return {"gateway": {"port": 80, **values}}


@pytest.mark.parametrize("platform", Platform)
@pytest.mark.parametrize(
    ("kind", "spec", "path"),
    [
        (STORE, spec_with_gateway(dashboardEnabled=True), "gateway.dashboardEnabled"),
        (STORE, spec_with_gateway(dashboardEnabled=False), "gateway.dashboardEnabled"),
        (STORE, {"dataPool": OUTRANKED}, "dataPool.compressionMode"),
        (FILES, {"dataPools": [{**POOL, "enableRBDStats": True}]}, "dataPools[].enableRBDStats"),
        (FILES, {"metadataPool": OUTRANKED}, "metadataPool.compressionMode"),
        (FILES, {"dataPools": []}, "metadataPool"),
        (FILES, {"statusCheck": {"mirror": {"disabled": True}}}, "statusCheck"),
    ],
)
def test_a_field_without_effect_is_named_once(kind, spec, path, platform):
    assert warning_text(kind, spec, platform).count(f"spec.{path}") == 1


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        (FILES, metadata_server_fields(priorityClassName="high")),
        (STORE, spec_with_gateway(priorityClassName="high")),
    ],
)
def test_a_field_for_pods_is_named_only_on_hosts(kind, spec):
    assert "priorityClassName" in warning_text(kind, spec, Platform.HOSTS)
    assert "priorityClassName" not in warning_text(kind, spec, Platform.KUBERNETES)


# A bucket claim is valid only together with its StorageClass. The bucket tests parse both.
@pytest.mark.parametrize("kind", [kind for kind in KINDS if kind != "ObjectBucketClaim"])
def test_a_plain_object_gets_no_warning(kind):
    assert "does not act on" not in warning_text(kind, {}, Platform.HOSTS)


def nested_models(annotation):
    """Yield the pydantic models inside a type annotation, such as `tuple[Model, ...] | None`."""
    if hasattr(annotation, "model_fields"):
        yield annotation
    for argument in getattr(annotation, "__args__", ()):
        yield from nested_models(argument)


def model_with_field(model, path):
    """Return an unvalidated `model` in which only the field at `path` is set."""
    head, _, rest = path.partition(".")
    model_fields = model.model_fields
    name = next(
        field_name
        for field_name in model_fields
        if model_fields[field_name].alias == head.removesuffix("[]")
    )
    value = (
        model_with_field(next(nested_models(model_fields[name].annotation)), rest)
        if rest
        else "set"
    )
    required = {
        field_name: "" for field_name in model_fields if model_fields[field_name].is_required()
    }
    return model.model_construct(**{**required, name: (value,) if "[]" in head else value})


@pytest.mark.parametrize("platform", Platform)
@pytest.mark.parametrize("kind", KINDS.values(), ids=list(KINDS))
def test_every_field_is_either_in_the_table_or_named(kind, platform):
    table = kind.supported_fields
    for field in fields(kind.spec):
        path = field.path.replace("[]", "")
        planner_warns = any(
            f"{path}.".startswith(f"{prefix}.".replace("[]", "")) for prefix in table.in_plan
        )
        warned_paths = table.unsupported(model_with_field(kind.spec, field.path), platform)
        assert bool(warned_paths) != (planner_warns or table.acts_on(field.path, platform)), (
            field.path
        )


@pytest.mark.parametrize("kind", KINDS.values(), ids=list(KINDS))
def test_the_table_lists_single_fields_so_that_a_new_field_gets_a_warning(kind):
    table = kind.supported_fields
    assert {*table.everywhere, *table.in_pods} <= {field.path for field in fields(kind.spec)}
