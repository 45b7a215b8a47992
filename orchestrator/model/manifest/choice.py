"""Selects the CephCluster of a manifest, and resolves objects that are defined in two files."""

from collections.abc import Container, Sequence

from orchestrator.model.manifest.documents import EXPECTED, Document
from orchestrator.model.manifest.mistakes import missing
from orchestrator.model.manifest.mistakes.problems import Problem, SpecError
from orchestrator.model.plan import Reason


def apply_overrides(
    documents: Sequence[Document], overriding: Container[str]
) -> tuple[list[Document], list[Problem]]:
    """Drop each object that a later file in `overriding` defines again.

    Return the remaining documents, and a warning for each dropped document.
    """
    last_definitions = {
        (document.group, document.kind, document.key): document for document in documents
    }
    remaining, warnings = [], []
    for document in documents:
        later = last_definitions[document.group, document.kind, document.key]
        if document.key.name and later.source != document.source and later.source in overriding:
            place = later.place.seen_from(document.source)
            text = f"{document.kind} {document.key} is ignored: the one at {place} replaces it"
            warnings.append(document.problem(text))
        else:
            remaining.append(document)
    return remaining, warnings


def select_cluster(documents: Sequence[Document], *, source: str, name: str) -> Document:
    """Return the CephCluster with the given name. Without a name, there must be exactly one.

    `source` is what messages call the manifest as a whole.
    """
    matching = [
        document
        for document in documents
        if document.is_cluster and (not name or document.answers_to(name))
    ]
    match matching:
        case [cluster]:
            return cluster
        case []:
            raise SpecError([_no_cluster_error(documents, source=source, name=name)])
        case clusters:
            raise SpecError([_several_clusters_error(clusters)])


def _no_cluster_error(documents: Sequence[Document], *, source: str, name: str) -> Problem:
    if not documents:
        return Problem(
            source=source,
            message="holds no object: the file is empty",
            remedy=f"write a CephCluster into it, with {EXPECTED}",
        )
    if clusters := [document for document in documents if document.is_cluster]:
        return Problem(
            source=source,
            message=f"holds no CephCluster named {name}",
            remedy=f"choose one of: {_names_with_locations(clusters, source)}",
        )
    return missing.no_cluster_error(documents)


def _several_clusters_error(clusters: Sequence[Document]) -> Problem:
    second = clusters[1]
    have_distinct_names = len({cluster.key for cluster in clusters}) == len(clusters)
    verb = "holds" if all(cluster.source == second.source for cluster in clusters) else "is one of"
    return second.problem(
        f"{verb} {len(clusters)} CephClusters: {_names_with_locations(clusters, second.source)}",
        "choose one with --name" if have_distinct_names else "keep one of them",
    )


def _names_with_locations(clusters: Sequence[Document], source: str) -> str:
    return ", ".join(f"{cluster.key} ({cluster.place.seen_from(source)})" for cluster in clusters)


def several_clusters_reason(other_names: Sequence[str]) -> Reason:
    names = ", ".join(other_names)
    return Reason(
        code="SeveralClusters",
        message=f"the namespace has other CephClusters too: {names}; it has room for one, so mons, "
        "mgrs and OSDs are left as they are, until the others are deleted",
    )
