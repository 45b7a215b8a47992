"""No code reads a message or parses a subject, so better words never change what happens."""

import ast
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2] / "orchestrator"
# The attributes that hold text for people.
TEXT_ATTRIBUTES = {"message", "reason", "subject", "risk"}
PARSING_METHODS = {
    "startswith",
    "endswith",
    "removeprefix",
    "removesuffix",
    "find",
    "index",
    "count",
}
PARSING_METHODS |= {
    "split",
    "rsplit",
    "partition",
    "rpartition",
    "match",
    "fullmatch",
    "search",
    "findall",
}


def is_text(node, names=TEXT_ATTRIBUTES):
    """Return whether the expression is such a text, also inside an f-string or `str()`."""
    if isinstance(node, ast.JoinedStr):
        return any(is_text(getattr(part, "value", None), names) for part in node.values)
    if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "str":
        return any(is_text(argument, names) for argument in node.args)
    if isinstance(node, ast.Name):  # of plain variables, only `subject` counts
        return node.id == "subject" and "subject" in names
    return getattr(node, "attr", "") in names


def interprets_text(node):
    """Return whether the node parses, searches or compares a text. Subjects may be compared."""
    match node:
        case ast.Call(args=[ast.Constant(value="\n"), *_]):  # layout, such as the first line
            return False
        case ast.Call(func=ast.Attribute(attr=method, value=text)) if method in PARSING_METHODS:
            return any(map(is_text, (text, *node.args)))
        case ast.Compare(ops=[ast.In() | ast.NotIn()], comparators=[text]):
            return is_text(text)
        case ast.Compare(ops=[ast.Eq() | ast.NotEq()], left=left, comparators=[right]):
            return any(is_text(side, TEXT_ATTRIBUTES - {"subject"}) for side in (left, right))
    return False


def text_interpreting_expressions(source):
    """Return the source of each expression that interprets a text."""
    return [ast.unparse(node) for node in ast.walk(ast.parse(source)) if interprets_text(node)]


def test_no_code_reads_a_message_or_parses_a_subject():
    offenders = []
    for path in ROOT.rglob("*.py"):
        source = path.read_text()
        if any(name in source for name in TEXT_ATTRIBUTES):
            lines = text_interpreting_expressions(source)
            offenders += [f"{path.relative_to(ROOT)}: {line}" for line in lines]
    assert offenders == []


@pytest.mark.parametrize(
    "line",
    [
        "failure.message.split('; ')",
        "'is not empty' in failure.message",
        "change.reason == NOT_SET_UP",
        "subject.startswith('pool ')",
        "f' {change.subject}'.endswith(name)",
        "re.match('osd', str(change.subject))",
    ],
)
def test_each_way_to_read_is_found(line):
    assert text_interpreting_expressions(line) == [line]
