"""Checks the documents of a manifest whose kind we do not process.

Most only cause a warning, because Rook's example files also contain Services, roles and more. A
document is an error if it was meant for Ceph, and ignoring it would result in a different cluster.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence

from orchestrator.model.derived import grouped
from orchestrator.model.manifest.documents import GROUP, Document
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.manifest.mistakes import fields, other_tools
from orchestrator.model.manifest.mistakes.problems import Problem
from orchestrator.model.spec import KIND

_MAX_LISTED = 20
_EDITING_FIELDS = (
    "components",
    "namePrefix",
    "nameSuffix",
    "patches",
    "patchesJson6902",
    "patchesStrategicMerge",
    "replacements",
    "transformers",
)
"""The fields with which a kustomization changes objects, for example to limit the disks."""


def errors(documents: Sequence[Document], kinds: Collection[Kind]) -> Iterator[Problem]:
    """Yield an error for each document that must not be ignored beside a CephCluster."""
    namespaces = {document.key.namespace for document in documents if document.is_cluster}
    # `companions` are related kinds that only the operator writes, such as ObjectBucket.
    kinds_by_name = {
        related.name: related for kind in kinds for related in (kind, *kind.companions)
    }
    if not namespaces:
        return
    for document in documents:
        # A cephadm spec for OSDs is an error, because the user's choice of disks would be ignored.
        if other_tools.cephadm_service(document) == "osd":
            if problem := other_tools.cephadm_spec(document):
                yield problem
        elif other_tools.is_kustomization(document):
            yield from _lost_edits(document, namespaces)
        elif document.kind in kinds_by_name:
            yield from _misspelt_group(document, kinds_by_name[document.kind])
        elif kinds_by_name and not document.is_cluster:
            yield from _unknown_kind(document, kinds_by_name.values())


def _lost_edits(kustomization: Document, namespaces: Collection[str]) -> Iterator[Problem]:
    """Reject a kustomization that would change the objects, because we do not apply it."""
    edits = [name for name in _EDITING_FIELDS if kustomization.raw.get(name)]
    if str(kustomization.raw.get("namespace", "")) not in {"", *namespaces}:
        edits.append("namespace")
    if edits:
        message = f"this kustomization changes objects ({', '.join(edits)}), and is not applied"
        yield kustomization.problem(message, other_tools.KUSTOMIZE, at=(edits[0],))


def _misspelt_group(document: Document, kind: Kind) -> Iterator[Problem]:
    """Reject a mistyped API group, such as `v1` or `rook.io/v1`, on one of our kinds.

    Unrelated groups are allowed, because other projects may have a kind of the same name.
    """
    group = document.group
    if group not in {"", kind.group} and (
        group == kind.version or fields.closest_match(group, (kind.group,))
    ):
        expected = kind.api_version
        yield document.field_problem(
            "apiVersion", f"must be {expected}", f"write apiVersion: {expected}"
        )


def _unknown_kind(document: Document, kinds: Iterable[Kind]) -> Iterator[Problem]:
    """Reject a kind that does not exist in its API group, as the API server would."""
    names = [kind.name for kind in kinds if kind.group == document.group]
    if names and not document.kind:
        yield document.field_problem("kind", "is required", f"add it, such as kind: {names[0]}")
    elif names:
        # KIND and GROUP are those of the CephCluster, which is not among `kinds`.
        suggestion = fields.closest_match(
            document.kind, [*names, KIND] if document.group == GROUP else names
        )
        remedy = f"did you mean {suggestion}?" if suggestion else "correct it, or remove the object"
        yield document.field_problem("kind", f"is not a kind of {document.group}", remedy)


def warnings(documents: Iterable[Document]) -> Iterator[Problem]:
    """Yield a warning for each document of another tool, and one for all the rest."""
    ignored = []
    for document in documents:
        if problem := _other_tool_warning(document):
            yield problem
        elif not document.is_cluster:
            ignored.append(document)
    if ignored:
        yield ignored[0].problem(f"objects of other kinds are ignored: {_list_text(ignored)}")


def _other_tool_warning(document: Document) -> Problem | None:
    return (
        other_tools.cephadm_spec(document)
        or other_tools.kustomization(document)
        or (None if document.kind else other_tools.chart_values(document))
    )


def _list_text(documents: Sequence[Document]) -> str:
    """List the documents with their locations.

    If there are many, list only the first of each kind.
    """
    if len(documents) > _MAX_LISTED:
        groups = list(grouped(documents, lambda document: document.kind).values())
    else:
        groups = [[document] for document in documents]
    entries = []
    for first, *others in groups:
        location = first.place.seen_from(documents[0].source)
        more = f", and {len(others)} more" if others else ""
        entries.append(f"{first.kind or 'an object without kind'} ({location}{more})")
    unnamed = len(entries[_MAX_LISTED:])
    return ", ".join(entries[:_MAX_LISTED]) + (f", and {unnamed} more kinds" if unnamed else "")
