"""Builds the error message for a manifest that contains no CephCluster."""

from collections.abc import Mapping, Sequence

from orchestrator.model.manifest.documents import EXPECTED, GROUP, Document
from orchestrator.model.manifest.mistakes import fields, other_tools
from orchestrator.model.manifest.mistakes.problems import Problem
from orchestrator.model.spec import KIND

_ROOK_DOMAIN = "rook.io"
_OLD_KIND = "Cluster"
_GROUPS_OF_CHILDREN = (GROUP, "objectbucket.io")
_ADD_CLUSTER_REMEDY = (
    f"add the file of the {KIND} with another -f, or name a folder with both (-R for subfolders)"
)
_RENDER_COMMANDS: Mapping[str, str] = {
    "Application": "`argocd app manifests`",
    "HelmChart": "`helm template`",
    "HelmRelease": "`helm template`",
    "Kustomization": "`kustomize build`",
}
"""Kinds that can generate a CephCluster, such as HelmRelease.

Each kind maps to the command that prints the generated YAML.
"""


def no_cluster_error(documents: Sequence[Document]) -> Problem:
    """Return an error that names the most likely cause, such as a misspelt `kind`."""
    for diagnose in (
        _obsolete_kind_error,
        _misspelt_kind_error,
        other_tools.chart_values,
        _lone_child_error,
        _unrendered_object_error,
        other_tools.kustomization,
        other_tools.cephadm_spec,
    ):
        for document in documents:
            if problem := diagnose(document):
                return problem
    return _wrong_kind_error(documents[0])


def _obsolete_kind_error(document: Document) -> Problem | None:
    if document.kind != _OLD_KIND or not document.group.endswith(_ROOK_DOMAIN):
        return None
    message = f"is what {KIND} was called before Rook 0.9"
    return document.field_problem("kind", message, f"write {EXPECTED}")


def _misspelt_kind_error(document: Document) -> Problem | None:
    suggestion = fields.closest_match(document.kind, (KIND,))
    is_foreign_group = document.group and not document.group.endswith(_ROOK_DOMAIN)
    if not suggestion or is_foreign_group:
        return None
    return document.field_problem("kind", f"is not a {KIND}", f"did you mean {suggestion}?")


def _lone_child_error(document: Document) -> Problem | None:
    if not document.kind or document.group not in _GROUPS_OF_CHILDREN:
        return None
    return document.field_problem(
        "kind", f"must be given together with its {KIND}", _ADD_CLUSTER_REMEDY
    )


def _unrendered_object_error(document: Document) -> Problem | None:
    tool = _RENDER_COMMANDS.get(document.kind)
    if tool is None:
        return None
    message = f"is not a {KIND}, but a tool can make one of it"
    return document.field_problem("kind", message, f"give the output of {tool}")


def _wrong_kind_error(document: Document) -> Problem:
    if document.kind:
        return document.field_problem("kind", f"is not a {KIND}", _ADD_CLUSTER_REMEDY)
    return document.field_problem("kind", "is required", f"begin the manifest with {EXPECTED}")
