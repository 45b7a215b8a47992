"""The Kubernetes objects in the files of a manifest, each with its file and line."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from orchestrator.model import names
from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.model.manifest import metadata
from orchestrator.model.manifest.mistakes.place import Place, for_yaml_document
from orchestrator.model.manifest.mistakes.problems import ABSENT, Finding, Path, Problem
from orchestrator.model.manifest.text import nodes, traces, tree
from orchestrator.model.spec import API_VERSION, KIND
from orchestrator.shared import ciphertext

EXPECTED = f"apiVersion: {API_VERSION} and kind: {KIND}"
GROUP = API_VERSION.partition("/")[0]

_ANY_NAMESPACE = ""
_NOT_AN_OBJECT = (
    "is not a Kubernetes object: it must be a mapping of fields",
    "begin each object with apiVersion and kind, and put a line --- between objects",
)


@dataclass(frozen=True, slots=True)
class Document:
    """One Kubernetes object in a YAML file.

    `node` is its YAML tree with line numbers, `raw` is the same data as plain Python values, and
    `source` is the file's name.
    """

    node: nodes.Node
    raw: Mapping[str, object]
    source: str

    @property
    def place(self) -> Place:
        """An object that finds the line and column of each field, for error messages."""
        return for_yaml_document(self.node, self.source)

    @property
    def api_version(self) -> str:
        return text_at(self.raw, "apiVersion")

    @property
    def group(self) -> str:
        return self.api_version.partition("/")[0]

    @property
    def kind(self) -> str:
        return text_at(self.raw, "kind")

    @property
    def is_cluster(self) -> bool:
        return self.kind == KIND

    @property
    def key(self) -> names.ClusterKey:
        values = mapping_at(self.raw, "metadata")
        namespace = text_at(values, "namespace") or metadata.DEFAULT_NAMESPACE
        return names.ClusterKey(namespace, text_at(values, "name"))

    @property
    def with_namespace(self) -> Mapping[str, object]:
        """The object with `metadata.namespace` filled in, as an API server would store it."""
        values = mapping_at(self.raw, "metadata")
        return {**self.raw, "metadata": {**values, "namespace": self.key.namespace}}

    def answers_to(self, name: str) -> bool:
        """Return whether `name` is this object's name, or its namespace/name."""
        return name in {self.key.name, str(self.key)}

    def problem(self, message: str, remedy: str = "", at: Path = ()) -> Problem:
        """Return a problem of the whole document, on the line of the field `at`."""
        line, column = nodes.line_and_column(self.node, at)
        return Problem(source=self.source, line=line, column=column, message=message, remedy=remedy)

    def field_problem(self, name: str, message: str, remedy: str) -> Problem:
        """Return a problem of a top-level string field, such as `kind`."""
        value = text_at(self.raw, name) or ABSENT
        return self.place.problems([Finding((name,), message, remedy, value)])[0]


class Index:
    """Looks up documents by kind and name, and remembers each match in `used`.

    The namespace "" matches a document in any namespace.
    """

    def __init__(self, documents: Iterable[Document]) -> None:
        self.used: list[Document] = []
        self._documents: dict[tuple[str, str, str], Document] = {}
        for document in documents:
            for namespace in (_ANY_NAMESPACE, document.key.namespace):
                self._documents[document.kind, namespace, document.key.name] = document

    def get(self, kind: str, namespace: str, name: str) -> Mapping[str, object] | None:
        """Return the document with this kind, namespace and name, or None.

        If several documents match, the last document wins, as with `kubectl apply`.
        """
        document = self._documents.get((kind, namespace, name))
        if document is None:
            return None
        self.used.append(document)
        return document.with_namespace


def read(files: Mapping[str, str]) -> tuple[list[Document], list[Problem]]:
    """Return the objects and the errors in these files. `files` maps each name to its text."""
    results: list[Document | Problem] = []
    for source, text in files.items():
        if encryption_message := ciphertext.problem_of_file(text):
            remedy = ciphertext.REMEDY
            results.append(
                Problem(source=source, line=1, column=1, message=encryption_message, remedy=remedy)
            )
            continue
        reading = tree.read(text, source)
        results.extend(reading.problems)
        for node in reading.documents:
            results.extend(_objects(node, nodes.to_python(node), source))
    return (
        [result for result in results if isinstance(result, Document)],
        [result for result in results if isinstance(result, Problem)],
    )


def _objects(node: nodes.Node, raw: object, source: str) -> Iterator[Document | Problem]:
    """Yield the object of a document, or the items of a List. An empty document has none."""
    if isinstance(raw, Mapping):
        document = Document(node, raw, source)
        items = node.values.get("items") if isinstance(node, nodes.Fields) else None
        # Like kubectl, accept a list of any kind: an object that has `items`, and no name.
        is_nameless = bool(document.kind) and not document.key.name
        is_list = is_nameless or document.kind.endswith("List")
        # If even `kind` is encrypted, the object might be one that we need, so report it.
        if encryption_message := ciphertext.problem(document.kind):
            yield document.problem(encryption_message, ciphertext.REMEDY, ("kind",))
        elif is_list and isinstance(items, nodes.Items):
            for item, value in zip(items.items, raw["items"], strict=True):
                yield from _objects(item, _with_kind_of_list(value, document), source)
        else:
            yield document
    elif raw is not None:
        yield _not_an_object_error(node, raw, source)


def _with_kind_of_list(item: object, list_document: Document) -> object:
    """Add the `kind` to an item of a list such as SecretList. The API server omits it."""
    kind = list_document.kind.removesuffix("List")
    if kind and isinstance(item, Mapping):
        return {"apiVersion": list_document.api_version, "kind": kind, **item}
    return item


def _not_an_object_error(node: nodes.Node, raw: object, source: str) -> Problem:
    """Report a document that is no mapping. Name an invisible or typographic character, if any."""
    character_problem = traces.find_pasted_character(raw) if isinstance(raw, str) else None
    message, remedy = character_problem or _NOT_AN_OBJECT
    line, column = node.line, node.column
    return Problem(source=source, line=line, column=column, message=message, remedy=remedy)
