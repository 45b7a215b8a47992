"""Parses and validates CephBlockPools and all other resources except the CephCluster.

A mistake in a resource makes the whole manifest invalid. Kinds that we do not implement yet
are an exception: their mistakes only cause warnings. This lets users apply files written for
Rook without changes.

A `Finding` is an error or warning with the path of its field. `place.problems` turns findings into
`Problem`s, which have a file and a line. `Surroundings` gives access to the other resources, from
which a kind may read extra data for its planner (the `context`).
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from orchestrator.model import names
from orchestrator.model.formats.raw import Raw, mapping_at
from orchestrator.model.manifest import frame, metadata, support, validation
from orchestrator.model.manifest.checks import limits, rule
from orchestrator.model.manifest.documents import Document
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.manifest.mistakes.place import Place
from orchestrator.model.manifest.mistakes.problems import Finding, Problem
from orchestrator.model.manifest.surroundings import Surroundings
from orchestrator.model.manifest.text import nodes, texts
from orchestrator.model.objects import Child, Children
from orchestrator.model.platform import Platform
from orchestrator.model.spec import CephCluster
from orchestrator.model.spec.base import Section


@dataclass(frozen=True, slots=True, kw_only=True)
class Object:
    """One resource before validation.

    - `place`: its location, for error messages
    - `errors`: what went wrong while it and its context were read
    - `lacks_context`: a Secret or ConfigMap could not be read, so a later attempt may succeed
    - `defect`: the description of an unexpected exception; if set, the resource could not be read
    """

    kind: Kind
    raw: Mapping[str, object]
    place: Place
    platform: Platform = Platform.KUBERNETES
    cephx_status: Mapping[str, Any] = field(default_factory=dict)
    context: Any = None
    errors: tuple[Finding, ...] = ()
    lacks_context: bool = False
    defect: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reading:
    """The parse result: the valid resources (`children`), the errors, and the warnings."""

    children: Children = ()
    errors: tuple[Problem, ...] = ()
    warnings: tuple[Problem, ...] = ()


def kind_of(document: Document, kinds: Iterable[Kind]) -> Kind | None:
    """Look up the resource kind of a YAML document by its `kind` and API group.

    Return None if the kind is unknown or not supported.
    """
    name, group = document.kind, document.group
    for kind in kinds:
        if name == kind.name and group in {"", kind.group}:
            return kind
    return None


def from_document(document: Document, kind: Kind, surroundings: Surroundings) -> Object:
    """Wrap a document from a YAML file as a resource that is ready for validation."""
    context = _context(kind, document.with_namespace, surroundings)
    return Object(
        kind=kind,
        raw=document.raw,
        place=document.place,
        platform=surroundings.platform,
        context=context,
    )


def cluster_namespace(document: Document, kind: Kind, surroundings: Surroundings) -> str:
    """Return the namespace of the CephCluster to which a YAML document belongs.

    The result is empty if the document does not identify a namespace.
    """
    if kind.cluster_namespace is None:
        return document.key.namespace
    return kind.cluster_namespace(document.with_namespace, surroundings)


def _context(kind: Kind, raw: Raw, surroundings: Surroundings) -> object:
    return kind.read_context(raw, surroundings) if kind.read_context else None


def from_api_object(
    raw: Mapping[str, object], kind: Kind, surroundings: Surroundings | None = None
) -> Object:
    """Wrap an object from the API server as a resource that is ready for validation.

    The resource has no line numbers, so messages contain its name instead.
    """
    cleaned = nodes.without_nulls(raw)
    object_metadata = mapping_at(cleaned, "metadata")
    source = f"{kind.name} {object_metadata.get('namespace')}/{object_metadata.get('name')}"
    cephx = mapping_at(cleaned, "status").get("cephx", {})
    context = _context(kind, cleaned, surroundings or Surroundings())
    return Object(
        kind=kind, raw=cleaned, place=Place(source=source), cephx_status=cephx, context=context
    )


def read(objects: Iterable[Object], cluster: CephCluster) -> Reading:
    """Parse and validate the CephBlockPools and other child resources of a cluster."""
    children: dict[names.ObjectKey, Child[Section]] = {}
    places: dict[names.ObjectKey, Place] = {}
    all_errors: list[Problem] = []
    all_warnings: list[Problem] = []
    for resource in objects:
        child, errors, warnings = _parse_resource(resource, cluster)
        if child.key in children:
            first_location = places[child.key].seen_from(resource.place.source)
            errors = (*errors, _duplicate_name_error(child.key, first_location))
        if not errors:
            children[child.key] = child
            places[child.key] = resource.place
        all_errors.extend(resource.place.problems(errors))
        all_warnings.extend(_all_warnings(resource, child, warnings))
    return Reading(
        children=tuple(children.values()), errors=tuple(all_errors), warnings=tuple(all_warnings)
    )


def parse_one(
    resource: Object, cluster: CephCluster
) -> tuple[Child[Any], tuple[Problem, ...], tuple[Problem, ...]]:
    """Parse one resource, and return (resource, errors, warnings).

    Invalid values are left out of the returned resource.
    """
    child, errors, warnings = _parse_resource(resource, cluster)
    error_problems = tuple(resource.place.problems(errors))
    return child, error_problems, tuple(_all_warnings(resource, child, warnings))


def _all_warnings(
    resource: Object, child: Child[Any], warnings: Collection[Finding]
) -> Iterator[Problem]:
    """Yield a resource's warnings, plus one more that lists the fields without effect.

    A field that already has its own warning is not listed again.
    """
    yield from resource.place.problems(warnings)
    unsupported = resource.kind.supported_fields.unsupported(child.spec, resource.platform)
    # A warning's path begins with "spec", and the paths in `unsupported` do not.
    warned_paths = [warning.path[1:] for warning in warnings if warning.path[1:]]
    paths = tuple(
        path
        for path in unsupported
        if not any(path[: len(warned)] == warned for warned in warned_paths)
    )
    if paths:
        line, column = min(resource.place.locate(("spec", *path)) for path in paths)
        message = support.no_effect_message(paths)
        yield Problem(source=resource.place.source, line=line, column=column, message=message)


def wrong_namespace_warnings(
    documents: Iterable[tuple[Document, str]],
    clusters: Collection[Document],
    selected_cluster: Document,
) -> Iterator[Problem]:
    """Warn about each resource that refers to a namespace without a CephCluster.

    Each item of `documents` is a pair: the resource's YAML document, and the namespace in which
    the resource expects its CephCluster.
    """
    namespaces = {cluster.key.namespace for cluster in clusters}
    for document, expected in documents:
        if expected not in namespaces:
            finding = _wrong_namespace(document, expected, selected_cluster.key.namespace)
            yield from document.place.problems([finding])


def _wrong_namespace(document: Document, expected: str, selected: str) -> Finding:
    ignored = f"this {document.kind} is ignored"
    if expected == document.key.namespace:
        message = f"is not the namespace of a CephCluster: {ignored}"
        return Finding(("metadata", "namespace"), message, f"write namespace: {selected}", expected)
    message = f"leads to the namespace {expected}, which has no CephCluster: {ignored}"
    return Finding(("spec",), message, f"name the namespace {selected} in place of {expected}")


def _parse_resource(
    resource: Object, cluster: CephCluster
) -> tuple[Child[Section], tuple[Finding, ...], tuple[Finding, ...]]:
    """Parse one resource, and return (resource, errors, warnings).

    Invalid values are left out of the returned resource.
    """
    kind = resource.kind
    # Cut oversized values first. A kind with `cluster_namespace`, such as ObjectBucketClaim, can be
    # created by users in any namespace (tenants), so it gets stricter limits.
    raw, oversized = limits.cut_resource(resource.raw, of_tenant=bool(kind.cluster_namespace))
    meta = validation.check(metadata.Metadata, raw.get("metadata", {}), ("metadata",))
    spec = validation.check(kind.spec, raw.get("spec", {}), ("spec",), kind.name)
    child = _child(resource, meta.model, spec.model)
    if resource.errors or oversized:
        return child, (*resource.errors, *oversized), ()
    # `frame` checks the parts around the spec, such as apiVersion, kind and metadata.
    unknown = (*frame.find_unknown_fields(raw, kind.name, kind.spec), *spec.unknown_fields)
    with_spec = raw if kind.needs_spec else {"spec": {}, **raw}
    is_well_formed = not (spec.errors or meta.errors)
    errors = texts.merge_findings(
        (
            *frame.check_required_fields(with_spec, kind.api_version, kind.name),
            *_metadata_errors(meta, resource.platform),
            *spec.errors,
            *_cross_field_errors(kind, spec, cluster),
            *(kind.check_context(child, cluster.spec) if is_well_formed else ()),
        ),
        texts.check_strings(raw, unknown),
    )
    warnings = (
        *(replace(finding, message=f"{finding.message}: ignored") for finding in unknown),
        *rule.apply(kind.warnings, spec.model, spec.errors),
    )
    return child, tuple(errors), warnings


def _metadata_errors(
    meta: validation.Checked[metadata.Metadata], platform: Platform
) -> Iterator[Finding]:
    """Yield the errors in a resource's metadata.

    On hosts, the annotation `keep-name` allows a name that is not a DNS name, such as
    `my_pool`.
    """
    allows_ceph_name = platform is Platform.HOSTS and metadata.keeps_ceph_name(meta.model)
    for error in frame.check_metadata(meta):
        if not (allows_ceph_name and error.path == ("metadata", "name")):
            yield error


def _cross_field_errors(
    kind: Kind, spec: validation.Checked[Section], cluster: CephCluster
) -> Iterator[Finding]:
    """Yield the errors from the rules that compare several fields.

    If the resource's spec is valid, also check that it is compatible with the CephCluster.
    """
    errors = rule.apply(kind.error_rules, spec.model, spec.errors)
    yield from errors
    if not errors and not spec.errors:
        yield from rule.in_spec(kind.check_against_cluster(spec.model, cluster.spec))


def _duplicate_name_error(key: names.ObjectKey, first_location: str) -> Finding:
    remedy = f"keep one, or rename one; the first is at {first_location}"
    return Finding(("metadata", "name"), f"names a second {key.kind}", remedy, key.name)


def _child(resource: Object, meta: metadata.Metadata, spec: Section) -> Child[Section]:
    namespace = meta.namespace or metadata.DEFAULT_NAMESPACE
    return Child(
        key=names.ObjectKey(resource.kind.name, namespace, meta.name),
        spec=spec,
        source=resource.place.source,
        generation=meta.generation,
        deleting=bool(meta.deletion_timestamp),
        annotations=meta.annotations,
        labels=meta.labels,
        uid=meta.uid,
        cephx_status=resource.cephx_status,
        context=resource.context,
    )
