"""The CRDs are up to date, differ from Rook's only as listed, and fit the oldest Kubernetes.

`crd(kind)` generates our CRD. `structural.walk` yields the dotted path and schema of each field.
`rook_fields` is a recorded summary of Rook's CRDs. In it, `takes` is a text that a field's pattern
accepts, `rules` is the number of CEL rules, and `outline` has the names, scope and columns.
"""

import json
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from typing import Any

import pytest
import yaml

from handbook import objects
from orchestrator.kinds.table import KINDS
from orchestrator.model.crd import crd, structural
from orchestrator.model.crd.cluster import CEPH_CLUSTER
from orchestrator.model.crd.status import Status
from orchestrator.model.facts import Outage
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.mons import mon_outages
from tests import rook_fields
from tests.contract.paths import ROOT

each_kind = pytest.mark.parametrize("kind", KINDS, ids=lambda kind: kind.name)
GOLDEN_STATUS_FILES = sorted((ROOT / "tests" / "golden").glob("*/status.yaml"))
PRESERVE_UNKNOWN = "x-kubernetes-preserve-unknown-fields"
TYPE_KEYS = ("type", "x-kubernetes-int-or-string")
KNOWN_DIFFERENCES = yaml.safe_load(rook_fields.TABLE.with_stem("rook_differences").read_text())


def openapi_schema(definition: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the OpenAPI schema of a CRD."""
    return definition["spec"]["versions"][0]["schema"]["openAPIV3Schema"]


def field_schemas(definition: Mapping[str, Any], name: str) -> dict[str, Mapping[str, Any]]:
    """Return the schema of each field of a CRD's `spec` or `status`, by path."""
    return dict(
        structural.walk(openapi_schema(definition)["properties"].get(name, {"type": "object"}))
    )


@pytest.fixture
def rook_crd_summary(kind: Kind) -> Mapping[str, Any]:
    """The summary of Rook's CRD for the kind."""
    return rook_fields.recorded_kinds()[kind.name]


def test_the_committed_files_are_what_the_models_say():
    for name, text in objects.made().items():
        assert (objects.DEPLOY / name).read_text() == text, "run `make crds`"


def test_no_definition_is_left_of_a_kind_that_is_not_read():
    assert {path.stem for path in (objects.DEPLOY / "crds").iterdir()} == {
        kind.crd for kind in objects.DEFINED
    }


@each_kind
def test_names_columns_and_subresources_are_rooks(kind, rook_crd_summary):
    ours = crd(kind)
    if kind.name in {"CephCOSIDriver", "ObjectBucketClaim"}:  # Rook gives these no columns
        ours["spec"]["versions"][0]["additionalPrinterColumns"] = []
    if kind.name == "CephFilesystem":  # Rook prints the number of active MDS as a text
        ours["spec"]["versions"][0]["additionalPrinterColumns"][0]["type"] = "string"

    assert rook_fields.outline(ours) == rook_crd_summary["outline"]
    assert ours["spec"]["versions"][0]["subresources"]["status"] == {}


def narrowing_constraints(ours: Mapping[str, Any], rooks: Mapping[str, Any]) -> Iterator[str]:
    """Name the constraints of a field that refuse or drop something that Rook takes."""
    is_no_narrower = {
        "required": set(ours.get("required", ())) <= set(rooks.get("required", ())),
        "enum": "enum" not in ours or set(rooks.get("enum", ())) <= set(ours["enum"]),
        "nullable": ours.get("nullable") or not rooks.get("nullable"),
        "pattern": "pattern" not in ours or "takes" in rooks,
        "format": ours.get("format") in {None, rooks.get("format", "int64")},
        "unknown fields": PRESERVE_UNKNOWN in ours or PRESERVE_UNKNOWN not in rooks,
        **{key: ours.get(key) in {None, rooks.get(key)} for key in rook_fields.BOUNDS},
    }
    return (name for name, is_met in is_no_narrower.items() if not is_met)


def differences_from_rook(
    kind: Kind, rook_crd_summary: Mapping[str, Any], section: str
) -> Iterator[str]:
    """Yield `PATH: WHAT` for each field of Rook that ours lacks, types otherwise or narrows."""
    ours = field_schemas(crd(kind), section)
    free_form_prefixes = tuple(
        f"{path}."
        for path, field in ours.items()
        if PRESERVE_UNKNOWN in field and "properties" not in field
    )
    for path, rooks in structural.walk({"type": "object", **rook_crd_summary[section]}):
        name = f"{section}.{path}".rstrip(".")
        if path not in ours:
            if not path.startswith(free_form_prefixes):
                yield f"{name}: missing"
        elif any(ours[path].get(key) != rooks.get(key) for key in TYPE_KEYS):
            yield f"{name}: type"
        elif section == "spec":
            yield from (
                f"{name}: {constraint}" for constraint in narrowing_constraints(ours[path], rooks)
            )


@each_kind
def test_each_field_of_rook_is_there_with_its_type_and_no_narrower(kind, rook_crd_summary):
    differences = [
        *differences_from_rook(kind, rook_crd_summary, "spec"),
        *differences_from_rook(kind, rook_crd_summary, "status"),
    ]

    assert differences == KNOWN_DIFFERENCES.get(kind.name, [])


@pytest.mark.parametrize("kind", [CEPH_CLUSTER], ids=["CephCluster"])
def test_cel_rules_stand_at_the_same_fields_as_rooks(kind, rook_crd_summary):
    fields = field_schemas(crd(kind), "spec").items()
    ours = {path: len(field.get("x-kubernetes-validations", ())) for path, field in fields}

    assert ours == {
        path: field.get("rules", 0) for path, field in structural.walk(rook_crd_summary["spec"])
    }
    assert sum(ours.values()) == 13


@each_kind
def test_it_fits_into_the_annotation_that_kubectl_apply_writes(kind):
    text = (objects.DEPLOY / "crds" / f"{kind.crd}.yaml").read_text()

    assert len(json.dumps(yaml.load(text, Loader=yaml.CSafeLoader))) < 256 * 1024


@each_kind
def test_the_schema_is_structural_and_sets_no_defaults(kind):
    for path, schema in (
        *field_schemas(crd(kind), "spec").items(),
        *field_schemas(crd(kind), "status").items(),
    ):
        assert "default" not in schema, "a default would be a change of the spec by the server"
        assert "$ref" not in schema, path
        assert schema.get("type") or schema.get("x-kubernetes-int-or-string"), path


@pytest.mark.parametrize("path", GOLDEN_STATUS_FILES, ids=lambda path: path.parent.name)
def test_every_status_we_write_is_named_in_the_schema(path):
    written = yaml.safe_load(path.read_text())

    Status.model_validate(written, strict=False)


def test_what_the_status_keeps_of_mons_is_named_in_the_schema():
    now = datetime(2030, 1, 1, tzinfo=UTC)
    mon_status = mon_outages.build_mon_status({"c": Outage(since=now, seconds=0.0)}, now)

    Status.model_validate({"mon": mon_status}, strict=False)
