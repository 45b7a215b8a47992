"""Generates the CustomResourceDefinition of a kind from its pydantic models.

The API server therefore accepts exactly what the parser understands. deploy/crds has a file for
each supported kind.
"""

from collections.abc import Mapping
from typing import Any

import yaml

from orchestrator.model.crd import structural, validations
from orchestrator.model.manifest.kind import Column, Kind

HEAD = """\
# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
"""


ANY_OBJECT = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
"""The schema of a status for which we have no model. It allows all fields.

Without a schema, the API server would drop every field of the status.
"""


class _PlainDumper(yaml.SafeDumper):
    """A YAML dumper that indents lists, and repeats values instead of using aliases."""

    def ignore_aliases(self, _data: object) -> bool:
        return True

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:  # noqa: FBT001, FBT002
        del indentless
        super().increase_indent(flow, indentless=False)


def text(kind: Kind, descriptions: Mapping[str, str] | None = None) -> str:
    """Return the CustomResourceDefinition of a kind as YAML text, for a file in deploy/crds."""
    return HEAD + yaml.dump(
        crd(kind, descriptions), Dumper=_PlainDumper, sort_keys=False, width=100
    )


def crd(kind: Kind, descriptions: Mapping[str, str] | None = None) -> dict[str, Any]:
    """Return the whole CustomResourceDefinition of a kind as a dict.

    `descriptions` maps field paths, such as `spec.mon.count`, to the texts for `kubectl
    explain`.
    """
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": kind.crd},
        "spec": {
            "group": kind.group,
            "names": {
                "kind": kind.name,
                "listKind": f"{kind.name}List",
                "plural": kind.resource,
                **({"shortNames": list(kind.short_names)} if kind.short_names else {}),
                "singular": kind.name.lower(),
            },
            "scope": "Namespaced" if kind.namespaced else "Cluster",
            "versions": [_version(kind, descriptions or {})],
        },
    }


def _version(kind: Kind, descriptions: Mapping[str, str]) -> dict[str, Any]:
    return {
        "name": kind.version,
        "served": True,
        "storage": True,
        "subresources": {"status": {}, **_scale_subresource(kind)},
        "additionalPrinterColumns": [_column(column) for column in kind.columns],
        "schema": {"openAPIV3Schema": _annotated_schema(kind, descriptions)},
    }


def _scale_subresource(kind: Kind) -> dict[str, Any]:
    """Return the CRD's `scale` subresource, or {} if this resource kind cannot be scaled."""
    if not kind.replicas:
        return {}
    paths = {
        "specReplicasPath": kind.replicas,
        "statusReplicasPath": ".status.replicas",
        "labelSelectorPath": ".status.selector",
    }
    return {"scale": paths}


def _column(column: Column) -> dict[str, Any]:
    fields = {
        "name": column.name,
        "type": column.type,
        "jsonPath": column.path,
        "description": column.description,
        "priority": int(column.wide),
    }
    return {key: value for key, value in fields.items() if value}


def _annotated_schema(kind: Kind, descriptions: Mapping[str, str]) -> dict[str, Any]:
    """Return the schema of a kind, with the descriptions of its fields and its CEL rules."""
    schema = _schema(kind)
    fields = dict(structural.walk(schema))
    for path, description in descriptions.items():
        fields[path]["description"] = description
    for validation in validations.BY_KIND.get(kind.name, ()):
        rules = fields[f"spec.{validation.path}"].setdefault("x-kubernetes-validations", [])
        rules.append({"rule": validation.rule, "message": validation.message})
    return schema


def _schema(kind: Kind) -> dict[str, Any]:
    """Return the OpenAPI schema of a kind, without the descriptions of fields and CEL rules.

    `kind.open_spec_paths` and `kind.open_status_paths` list the paths at which unknown fields are
    preserved.
    """
    properties: dict[str, Any] = {
        "apiVersion": {"type": "string"},
        "kind": {"type": "string"},
        "metadata": {"type": "object"},
        "spec": structural.schema(kind.spec, kind.open_spec_paths),
    }
    if not kind.needs_spec:
        properties["spec"]["nullable"] = True
    properties["status"] = (
        structural.schema(kind.status, kind.open_status_paths) if kind.status else {**ANY_OBJECT}
    )
    return {
        "description": kind.about,
        "type": "object",
        "required": ["metadata", "spec"] if kind.needs_spec else ["metadata"],
        "properties": properties,
    }
