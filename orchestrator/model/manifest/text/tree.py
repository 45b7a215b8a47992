"""Parses YAML text into nodes with line numbers.

We do not use PyYAML's own constructors, because they lack these features:

- the line number of every field
- errors for duplicate keys
- the same value types as in Kubernetes: dates and `1:30` stay strings
- limits for nesting depth and for aliases
"""

from dataclasses import dataclass

import yaml

from orchestrator.model.manifest.mistakes.problems import Problem
from orchestrator.model.manifest.text import json_text, scalars, syntax
from orchestrator.model.manifest.text.nodes import Fields, Items, Node, Scalar

MAX_NODES = 500_000

_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_CORE_TAGS = frozenset(f"tag:yaml.org,2002:{name}" for name in ("null", "bool", "int", "float"))
_TEXT_TAGS = frozenset({"!", "tag:yaml.org,2002:str"})
_COLLECTION_TAGS = frozenset({"!", "tag:yaml.org,2002:map", "tag:yaml.org,2002:seq"})


@dataclass(frozen=True, slots=True)
class Reading:
    documents: tuple[Node, ...]
    problems: tuple[Problem, ...]


class _StopReading(Exception):  # noqa: N818 (the text is not read further; not an error of the code)
    def __init__(self, problem: Problem) -> None:
        super().__init__(str(problem))
        self.problem = problem


def read(text: str, source: str) -> Reading:
    """Parse all YAML documents in the text. Return the documents and the YAML errors."""
    if unprintable := syntax.illegal_character_error(text, source):
        return Reading(documents=(), problems=(unprintable,))
    builder = _Builder(source)
    suspect_lines: list[int] = []
    try:
        for event in yaml.parse(json_text.as_yaml(text.removeprefix("\ufeff")), Loader=_LOADER):
            builder.handle_event(event)
    except _StopReading as stop:
        builder.problems.append(stop.problem)
    except yaml.YAMLError as error:
        builder.problems.append(syntax.explain_yaml_error(error, text, source))
        # The parser looks ahead, so the cause may be anywhere after the last value that it gave.
        suspect_lines.extend(range(builder.last_scalar_line + 1, builder.problems[-1].line))
    # If a line with an error has template syntax, report only that the template was not rendered.
    suspect_lines.extend(problem.line for problem in builder.problems)
    if suspect_lines and (
        template := syntax.unrendered_template_error(text, source, suspect_lines)
    ):
        return Reading(documents=(), problems=(template,))
    return Reading(tuple(builder.documents), tuple(builder.problems))


@dataclass(slots=True)
class _Frame:
    """A list or mapping whose end was not read yet.

    In a mapping, `key` is the key whose value comes next. `skip` is true if that key was not a
    scalar, so that its value must be dropped.
    """

    node: Items | Fields
    anchor: str | None
    key: Scalar | None = None
    skip: bool = False


class _Builder:
    """Builds nodes from the events of the YAML parser.

    The builder uses no recursion. So very deep nesting causes an error message, not a crash.
    """

    def __init__(self, source: str) -> None:
        self.source = source
        self.documents: list[Node] = []
        self.problems: list[Problem] = []
        self.last_scalar_line = 0
        self._anchors: dict[str, Node] = {}
        self._stack: list[_Frame] = []

    def handle_event(self, event: yaml.Event) -> None:
        match event:
            case yaml.DocumentStartEvent():
                self._anchors = {}
            case yaml.ScalarEvent():
                self._finish_node(self._scalar(event), event.anchor)
            case yaml.AliasEvent():
                self._add_to_parent(self._resolve_alias(event))
            case yaml.MappingStartEvent() | yaml.SequenceStartEvent():
                self._start_collection(event)
            case yaml.MappingEndEvent() | yaml.SequenceEndEvent():
                frame = self._stack.pop()
                self._apply_merge_keys(frame.node)
                self._finish_node(frame.node, frame.anchor)

    def _problem(self, where: tuple[int, int], message: str, remedy: str) -> Problem:
        line, column = where
        return Problem(source=self.source, line=line, column=column, message=message, remedy=remedy)

    def _scalar(self, event: yaml.ScalarEvent) -> Scalar:
        line, column = _line_and_column(event)
        self.last_scalar_line = line
        is_plain = event.implicit[0] and event.tag is None
        if is_plain or event.tag in _CORE_TAGS:
            value = scalars.resolve(event.value)
        else:
            value = event.value
            if event.tag is not None and event.tag not in _TEXT_TAGS:
                self._refuse_tag(event.tag, (line, column))
        return Scalar(line=line, column=column, value=value, text=event.value, plain=is_plain)

    def _refuse_tag(self, tag: str, where: tuple[int, int]) -> None:
        short = tag.replace("tag:yaml.org,2002:", "!!")
        self.problems.append(
            self._problem(
                where, f"has the YAML tag {short}, which has no meaning here", "remove it"
            )
        )

    def _resolve_alias(self, event: yaml.AliasEvent) -> Node:
        if event.anchor not in self._anchors:
            raise _StopReading(
                self._problem(
                    _line_and_column(event),
                    f"refers to *{event.anchor}, which is not complete or does not exist before",
                    f"put &{event.anchor} on a value further up",
                )
            )
        return self._anchors[event.anchor]

    def _start_collection(self, event: yaml.MappingStartEvent | yaml.SequenceStartEvent) -> None:
        line, column = _line_and_column(event)
        if len(self._stack) >= syntax.MAX_DEPTH:
            raise _StopReading(self._problem((line, column), *syntax.TOO_DEEP))
        if event.tag is not None and event.tag not in _COLLECTION_TAGS:
            self._refuse_tag(event.tag, (line, column))
        kind = Fields if isinstance(event, yaml.MappingStartEvent) else Items
        self._stack.append(_Frame(kind(line=line, column=column), event.anchor))

    def _finish_node(self, node: Node, anchor: str | None) -> None:
        if anchor is not None:
            self._anchors[anchor] = node
        self._add_to_parent(node)

    def _add_to_parent(self, node: Node) -> None:
        if not self._stack:
            self.documents.append(node)
            return
        frame = self._stack[-1]
        frame.node.size += node.size
        if frame.node.size > MAX_NODES:
            raise _StopReading(
                self._problem(
                    (node.line, node.column),
                    f"stands for more than {MAX_NODES} values",
                    "use fewer aliases, or split it into several documents",
                )
            )
        match frame.node:
            case Items():
                frame.node.items.append(node)
            case Fields() if frame.key is None and not frame.skip:
                self._add_key(frame, node)
            case Fields():
                self._add_value(frame, frame.node, node)

    def _add_key(self, frame: _Frame, node: Node) -> None:
        if isinstance(node, Scalar):
            frame.key = node
            if len(self._stack) == 1 and _begins_next_object(node, frame.node):
                self._begin_next_object(frame, node)
        else:
            frame.skip = True
            self.problems.append(
                self._problem(
                    (node.line, node.column),
                    "is a key that is not text",
                    "write one word before the colon",
                )
            )

    def _begin_next_object(self, frame: _Frame, key: Scalar) -> None:
        """Report a missing `---`, as in files joined with `cat`, and start a new document."""
        message = "another object begins here, and the line --- before it is missing"
        remedy = "add that line, or give each file with its own -f"
        self.problems.append(self._problem((key.line, key.column), message, remedy))
        self.documents.append(frame.node)
        frame.node = Fields(line=key.line, column=key.column)

    def _add_value(self, frame: _Frame, fields: Fields, node: Node) -> None:
        key = frame.key
        frame.key = None
        frame.skip = False
        if key is None:
            return
        if key.plain and key.text == "<<":
            fields.merged.extend(node.items if isinstance(node, Items) else [node])
        elif key.text in fields.values:
            first, _ = fields.keys[key.text]
            message = f"has the key {key.text!r} a second time; the first is on line {first}"
            self.problems.append(self._problem((key.line, key.column), message, "keep one of them"))
        else:
            fields.values[key.text] = node
            fields.keys[key.text] = (key.line, key.column)

    def _apply_merge_keys(self, node: Node) -> None:
        """Apply the YAML merge key `<<` to a mapping. The mapping's own keys take precedence."""
        if not isinstance(node, Fields):
            return
        for source in node.merged:
            if not isinstance(source, Fields):
                self.problems.append(
                    self._problem(
                        (source.line, source.column), "cannot be merged by <<", "refer to a mapping"
                    )
                )
                continue
            for key, value in source.values.items():
                if key not in node.values:
                    node.values[key] = value
                    node.keys[key] = source.keys[key]


def _begins_next_object(key: Scalar, document: Node) -> bool:
    """Return whether `key` repeats `apiVersion` or `kind` in a document with kind and metadata."""
    written = document.values if isinstance(document, Fields) else {}
    return key.text in {"apiVersion", "kind"} and {key.text, "kind", "metadata"} <= written.keys()


def _line_and_column(event: yaml.Event) -> tuple[int, int]:
    mark = event.start_mark
    return (mark.line + 1, mark.column + 1) if mark else (0, 0)
