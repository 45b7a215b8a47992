"""Finds the CephCluster among the documents of a YAML file, which often has other kinds too."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field

from orchestrator.model import names
from orchestrator.model.manifest import metadata, missing, nodes, traces
from orchestrator.model.manifest.problems import Problem, SpecError
from orchestrator.model.spec import KIND

_NO_OBJECT = (
    "is not a Kubernetes object: it must be a mapping of fields",
    f"begin the document with {missing.EXPECTED}",
)


@dataclass(frozen=True, slots=True)
class Document:
    """One Kubernetes object in a YAML file."""

    node: nodes.Node
    raw: Mapping[str, object]

    @property
    def api_version(self) -> str:
        return _string_or_empty(self.raw.get("apiVersion"))

    @property
    def kind(self) -> str:
        return _string_or_empty(self.raw.get("kind"))

    @property
    def is_cluster(self) -> bool:
        return self.kind == KIND

    @property
    def key(self) -> names.ClusterKey:
        found = self.raw.get("metadata")
        values = found if isinstance(found, Mapping) else {}
        namespace = _string_or_empty(values.get("namespace")) or metadata.DEFAULT_NAMESPACE
        return names.ClusterKey(namespace, _string_or_empty(values.get("name")))

    @property
    def with_namespace(self) -> Mapping[str, object]:
        """The object with `metadata.namespace` filled in, as an API server would store it."""
        found = self.raw.get("metadata")
        values = found if isinstance(found, Mapping) else {}
        return {**self.raw, "metadata": {**values, "namespace": self.key.namespace}}

    def answers_to(self, name: str) -> bool:
        return name in {self.key.name, str(self.key)}


@dataclass(slots=True)
class Index:
    """Looks up the documents of a YAML file by kind and name, and remembers each match."""

    documents: tuple[Document, ...]
    used: list[Document] = field(default_factory=list)

    def get(self, kind: str, namespace: str, name: str) -> Mapping[str, object] | None:
        """Return the document with this kind, namespace and name, or None.

        If several documents match, the last document wins, as with `kubectl apply`.
        """
        for one in reversed(self.documents):
            if (one.kind, one.key.name) == (kind, name) and namespace in {"", one.key.namespace}:
                self.used.append(one)
                return one.with_namespace
        return None


def split(
    values: tuple[nodes.Node, ...], source: str
) -> tuple[tuple[Document, ...], list[Problem]]:
    """Split parsed YAML into Kubernetes objects and errors. A List is replaced by its items.

    Empty documents are ignored.
    """
    documents: list[Document] = []
    problems: list[Problem] = []
    for node in values:
        raw = nodes.to_python(node)
        if raw is None:
            continue
        if isinstance(raw, Mapping):
            documents.extend(_expand_list(Document(node, raw)))
        else:
            problems.append(_not_an_object_error(node, raw, source))
    return tuple(documents), problems


def _not_an_object_error(node: nodes.Node, raw: object, source: str) -> Problem:
    trace = traces.find_pasted_character(raw) if isinstance(raw, str) else None
    message, remedy = trace or _NO_OBJECT
    line, column = node.line, node.column
    return Problem(source=source, line=line, column=column, message=message, remedy=remedy)


def select_cluster(documents: tuple[Document, ...], *, source: str, name: str) -> Document:
    """Select the CephCluster with the given name from the YAML documents.

    If no name is given, there must be exactly one CephCluster.
    """
    clusters = [document for document in documents if document.is_cluster]
    if name:
        clusters = [document for document in clusters if document.answers_to(name)]
    match clusters:
        case [cluster]:
            return cluster
        case []:
            raise SpecError([_no_cluster_error(documents, source=source, name=name)])
        case _:
            raise SpecError([_several_clusters_error(clusters, source)])


def ignored_kind_warnings(documents: Iterable[Document], source: str) -> Iterator[Problem]:
    """Yield one warning that lists the given YAML documents as ignored.

    CephClusters are left out of the list.
    """
    ignored = [document for document in documents if not document.is_cluster]
    if ignored:
        kinds = ", ".join(
            f"{document.kind or 'an object without kind'} (line {document.node.line})"
            for document in ignored
        )
        yield Problem(
            source=source,
            line=ignored[0].node.line,
            column=ignored[0].node.column,
            message=f"objects of other kinds are ignored: {kinds}",
        )


def _expand_list(document: Document) -> Iterator[Document]:
    """Yield the items of a Kubernetes List. Yield any other document unchanged."""
    items = document.raw.get("items")
    node = document.node
    if not document.kind.endswith("List") or not isinstance(items, tuple):
        yield document
        return
    held = node.values["items"] if isinstance(node, nodes.Fields) else node
    if isinstance(held, nodes.Items):
        for item, raw in zip(held.items, items, strict=True):
            if isinstance(raw, Mapping):
                yield Document(item, raw)


def _no_cluster_error(documents: tuple[Document, ...], *, source: str, name: str) -> Problem:
    if not documents:
        return Problem(
            source=source,
            message="holds no object: the file is empty",
            remedy=f"write a CephCluster into it, with {missing.EXPECTED}",
        )
    if name and any(document.is_cluster for document in documents):
        return Problem(
            source=source,
            message=f"holds no CephCluster named {name}",
            remedy=f"choose one of: {_format_cluster_list(documents)}",
        )
    return missing.no_cluster_error([(one.node, one.raw) for one in documents], source)


def _several_clusters_error(clusters: list[Document], source: str) -> Problem:
    second = clusters[1]
    differ = len({cluster.key for cluster in clusters}) == len(clusters)
    return Problem(
        source=source,
        line=second.node.line,
        column=second.node.column,
        message=f"holds {len(clusters)} CephClusters: {_format_cluster_list(tuple(clusters))}",
        remedy="choose one with --name" if differ else "keep one of them",
    )


def _format_cluster_list(documents: tuple[Document, ...]) -> str:
    return ", ".join(
        f"{document.key} (line {document.node.line})"
        for document in documents
        if document.is_cluster
    )


def _string_or_empty(value: object) -> str:
    return value if isinstance(value, str) else ""
