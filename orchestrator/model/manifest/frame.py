"""Validates the top-level fields of a Kubernetes object: apiVersion, kind and metadata."""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from pydantic import BaseModel

from orchestrator.model.manifest import metadata, validation
from orchestrator.model.manifest.mistakes import fields, misplaced
from orchestrator.model.manifest.mistakes.problems import ABSENT, Finding

_TOP_LEVEL_FIELDS = ("apiVersion", "kind", "metadata", "spec", "status")


def check_required_fields(
    raw: Mapping[str, object], api_version: str, kind: str
) -> Iterable[Finding]:
    for key, expected in (("apiVersion", api_version), ("kind", kind)):
        value = raw.get(key, ABSENT)
        if value != expected:
            message = "is required" if value is ABSENT else f"must be {expected}"
            yield Finding((key,), message, f"write {key}: {expected}", value)
    if "spec" not in raw:
        yield Finding(("spec",), "is required", "add spec")


def find_unknown_fields(
    raw: Mapping[str, object], kind: str, spec: type[BaseModel]
) -> Iterable[Finding]:
    """Report each unknown top-level field of a resource."""
    for key, value in raw.items():
        if key not in _TOP_LEVEL_FIELDS:
            suggestion = fields.suggest_name(key, _TOP_LEVEL_FIELDS, raw)
            finding = misplaced.unknown_top_level_field(key, value, kind, spec)
            yield replace(finding, remedy=suggestion) if suggestion else finding


def check_metadata(meta: validation.Checked[metadata.Metadata]) -> Iterable[Finding]:
    """Yield the errors in a resource's name and other metadata, at most one for each field."""
    yield from meta.errors
    invalid_paths = {finding.path for finding in meta.errors}
    for finding in (*metadata.check_names(meta.model), *metadata.check_annotations(meta.model)):
        if finding.path not in invalid_paths and ("metadata",) not in invalid_paths:
            yield finding
