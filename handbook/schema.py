"""Makes one JSON Schema for editors from the CustomResourceDefinitions."""

import json
from typing import Any

from handbook import explain
from orchestrator.kinds.table import KINDS
from orchestrator.model import crd
from orchestrator.model.manifest.kind import Kind


def text() -> str:
    """Return the schema with one line for each kind. It allows other kinds, such as Secrets."""
    cases = ",\n".join(json.dumps(_case(kind), separators=(",", ":")) for kind in KINDS)
    return f'{{"$schema": "http://json-schema.org/draft-07/schema#", "allOf": [\n{cases}\n]}}\n'


def _case(kind: Kind) -> dict[str, Any]:
    (version,) = crd.crd(kind, explain.texts(kind))["spec"]["versions"]
    schema = json.loads(json.dumps(version["schema"]["openAPIV3Schema"]))  # its parts are shared
    schema["properties"]["status"] = {}
    _translate(schema)
    is_kind = {"type": "object", "properties": {"kind": {"const": kind.name}}, "required": ["kind"]}
    return {"if": is_kind, "then": schema}


def _translate(node: dict[str, Any]) -> None:
    """Replace the words that only Kubernetes knows. An editor should mark a mistyped field."""
    inner = (
        *node.get("properties", {}).values(),
        *map(node.get, ("items", "additionalProperties")),
    )
    for child in inner:
        if isinstance(child, dict):
            _translate(child)
    if "properties" in node and not node.get("x-kubernetes-preserve-unknown-fields"):
        node["additionalProperties"] = False
    if node.pop("nullable", False):
        for word, nothing in (("anyOf", {"type": "null"}), ("enum", None)):
            node.get(word, []).append(nothing)
        if "type" in node:
            node["type"] = [node["type"], "null"]
    for word in [word for word in node if word.startswith("x-kubernetes-")]:
        del node[word]
