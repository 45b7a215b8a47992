"""Builds the error message for a YAML file that contains no CephCluster."""

from collections.abc import Iterator, Mapping, Sequence

from orchestrator.model.manifest import fields, nodes
from orchestrator.model.manifest.problems import Path, Problem, value_text
from orchestrator.model.spec import API_VERSION, KIND

EXPECTED = f"apiVersion: {API_VERSION} and kind: {KIND}"

_GROUP = "rook.io/"
_OLD_KIND = "Cluster"
_VALUES = "cephClusterSpec"
_CHART = "rook-ceph-cluster"
_RENDERED = f"give the output of `helm template`, or {_VALUES} as spec of a {KIND}"
_TOOLS: Mapping[str, str] = {
    "Application": "`argocd app manifests`",
    "HelmChart": "`helm template`",
    "HelmRelease": "`helm template`",
    "Kustomization": "`kustomize build`",
}
"""Kinds that can generate a CephCluster, such as HelmRelease.

Each kind maps to the command that prints the generated YAML.
"""

Object = tuple[nodes.Node, Mapping[str, object]]


def no_cluster_error(objects: Sequence[Object], source: str) -> Problem:
    """Return the error for a YAML file that contains no CephCluster.

    It points to the most likely cause in the file, such as a misspelt `kind` or Helm values.
    """
    for judge in (
        _obsolete_kind_error,
        _misspelt_kind_error,
        _helm_values_error,
        _unrendered_object_error,
    ):
        for node, raw in objects:
            if found := judge(node, raw, source):
                return found
    return _wrong_kind_error(*objects[0], source)


def _obsolete_kind_error(
    node: nodes.Node, raw: Mapping[str, object], source: str
) -> Problem | None:
    if raw.get("kind") != _OLD_KIND or _GROUP not in str(raw.get("apiVersion")):
        return None
    message = f"is what {KIND} was called before Rook 0.9"
    return _error_at_kind_field(node, raw, source, message, f"write {EXPECTED}")


def _misspelt_kind_error(
    node: nodes.Node, raw: Mapping[str, object], source: str
) -> Problem | None:
    near = fields.closest_match(str(raw.get("kind", "")), (KIND,))
    if not near or _GROUP not in str(raw.get("apiVersion", _GROUP)):
        return None
    return _error_at_kind_field(node, raw, source, f"is not a {KIND}", f"did you mean {near}?")


def _helm_values_error(node: nodes.Node, raw: Mapping[str, object], source: str) -> Problem | None:
    """Return an error if the document has Helm values instead of a CephCluster.

    We look for values of Rook's cluster chart. They may be in a plain values file, or inside an
    object such as a HelmRelease.
    """
    path = next(_helm_values_paths(raw, ()), None)
    if path is None:
        return None
    line, column = nodes.line_and_column(node, path)
    message = f"these are values of the chart {_CHART}, not a {KIND}"
    return Problem(source=source, line=line, column=column, message=message, remedy=_RENDERED)


def _helm_values_paths(value: object, path: Path) -> Iterator[Path]:
    """Yield the path of each Helm key `cephClusterSpec`, even if it is inside a string."""
    match value:
        case Mapping():
            if _VALUES in value:
                yield (*path, _VALUES)
            for key, inner in value.items():
                yield from _helm_values_paths(inner, (*path, str(key)))
        case tuple():
            for index, inner in enumerate(value):
                yield from _helm_values_paths(inner, (*path, index))
        case str() if f"{_VALUES}:" in value:
            yield path


def _unrendered_object_error(
    node: nodes.Node, raw: Mapping[str, object], source: str
) -> Problem | None:
    tool = _TOOLS.get(str(raw.get("kind")))
    if tool is None:
        return None
    message = f"is not a {KIND}, but a tool can make one of it"
    return _error_at_kind_field(node, raw, source, message, f"give the output of {tool}")


def _wrong_kind_error(node: nodes.Node, raw: Mapping[str, object], source: str) -> Problem:
    named = isinstance(raw.get("kind"), str)
    message = f"is not a {KIND}" if named else "is required"
    return _error_at_kind_field(node, raw, source, message, f"begin the manifest with {EXPECTED}")


def _error_at_kind_field(
    node: nodes.Node, raw: Mapping[str, object], source: str, message: str, remedy: str
) -> Problem:
    line, column = nodes.line_and_column(node, ("kind",))
    kind = raw.get("kind")
    return Problem(
        source=source,
        line=line,
        column=column,
        path="kind",
        value=value_text(kind) if isinstance(kind, str) else "",
        message=message,
        remedy=remedy,
    )
