"""`validate --kubernetes` refuses the new objects that a real API server refuses.

`BY_KIND` has the CEL rules of each kind. `ROWS` has valid manifests of the kinds.
"""

import json

import pytest
from kubernetes import client, config

from orchestrator.kinds.table import CHILDREN, KINDS
from orchestrator.model.crd import structural
from orchestrator.model.crd.validations import BY_KIND
from orchestrator.model.manifest import Platform, SpecError, parse_manifest
from tests.fakes.refused_in_kubernetes import (
    REFUSED_BY_API_SERVER,
    cluster_with_image,
    run_validate,
)
from tests.integration.apiserver.test_definitions import needs_cel
from tests.laws.rows import ROWS

NO_CLUSTER_WARNING = "which has no CephCluster"
"""The warning for an object that names the namespace of another cluster."""


@pytest.fixture
def error_of(site, control_plane):
    """Yield a function that creates a manifest in a dry run, and returns the error or ""."""
    with config.new_client_from_config(str(control_plane.kubeconfig)) as connection:

        def dry_run(manifest):
            matching_kinds = [kind for kind in KINDS if kind.name == manifest["kind"]]
            (kind,) = matching_kinds
            placed = manifest | {"metadata": manifest["metadata"] | {"namespace": site.namespace}}
            try:
                client.CustomObjectsApi(connection).create_namespaced_custom_object(
                    kind.group, kind.version, site.namespace, kind.resource, placed, dry_run="All"
                )
            except client.ApiException as error:
                return error.body
            return ""

        yield dry_run


@needs_cel
def test_the_server_refuses_each_object_of_the_table(error_of):
    errors = {message: error_of(manifest) for message, manifest in REFUSED_BY_API_SERVER.items()}
    assert error_of(cluster_with_image()) == ""
    assert [message for message, error in errors.items() if not error] == []
    of_new_objects = (rule for rule in BY_KIND["CephCluster"] if "oldSelf" not in rule.rule)
    assert [rule for rule in of_new_objects if rule.message[:30] not in str(errors)] == []


def minimal_value(schema):
    """Return a value that the schema takes, with only the required fields."""
    if "enum" in schema:
        return schema["enum"][-1]
    if schema.get("type") == "object":
        return {
            name: minimal_value(schema["properties"][name]) for name in schema.get("required", ())
        }
    if schema.get("type") == "array":
        return [minimal_value(schema["items"])] * schema.get("minItems", 0)
    value_by_type = {"string": "a", "number": 0.5, "boolean": True}
    return value_by_type.get(schema.get("type"), max(1, schema.get("minimum", 1)))


def beyond_limits(schema):
    """Return values at or beyond the limits of a schema, and values of a wrong type."""
    match schema.get("type"):
        case "string":
            return ["", 7, "A b\n", "a" * (schema.get("maxLength", 0) + 1)]
        case "array":
            item = minimal_value(schema["items"])
            return [[], [None], [item] * 2, [item] * (schema.get("maxItems", 0) + 1)]
        case "object":
            return [
                {},
                *(minimal_value(schema) | {name: None} for name in schema.get("required", ())),
            ]
    return [-1, 0, 1.5, 2**31, 2**63, ""]


def variants(schema, value, tried):
    """Yield the value with one part changed. Of fields with equal schemas, only the first is."""
    if (text := json.dumps(schema)) in tried:
        return
    tried.add(text)
    yield from beyond_limits(schema)
    value = value or minimal_value(schema)
    parts = schema.get("properties", {})
    if "additionalProperties" in schema:
        parts = {next(iter(value), "mon"): schema["additionalProperties"]}
    for name, part in parts.items():
        yield from (value | {name: new} for new in variants(part, value.get(name), tried))
    if "items" in schema:
        yield from ([new] for new in variants(schema["items"], next(iter(value), None), tried))


def is_parsed(manifest):
    """Return whether our parser accepts the manifest. This is cheaper than a whole command."""
    documents = (
        [manifest] if manifest["kind"] == "CephCluster" else [cluster_with_image(), manifest]
    )
    text = "\n---\n".join(map(json.dumps, documents))
    try:
        parse_manifest(text, source="", platform=Platform.KUBERNETES, kinds=CHILDREN)
    except SpecError:
        return False
    return True


@pytest.mark.long
def test_the_server_takes_each_variant_that_is_valid(error_of, tmp_path):
    """If the server refuses a variant, `validate` refuses it or warns of a missing cluster."""
    valid_manifests = {row.kind: row.manifest for row in ROWS} | {
        "CephCluster": cluster_with_image()
    }
    tried = set()
    edited = (
        valid_manifests[kind.name] | {"spec": spec}
        for kind in KINDS
        for spec in variants(
            structural.schema(kind.spec, kind.open_spec_paths),
            valid_manifests[kind.name]["spec"],
            tried,
        )
    )
    refused = [manifest for manifest in edited if is_parsed(manifest) and error_of(manifest)]
    results = ((manifest, run_validate(tmp_path, manifest)) for manifest in refused)
    assert refused
    assert [
        doc
        for doc, result in results
        if result.exit_code != 2 and NO_CLUSTER_WARNING not in result.stderr
    ] == []
