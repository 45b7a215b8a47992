"""Finds the regular expressions in the product's sources, and how each is applied."""

import ast
import importlib
import re
from pathlib import Path
from typing import NamedTuple

from tests.contract.paths import ROOT

FOLDERS = ("orchestrator", "plugins", "roles", "playbooks")
# For each function of `re`, the position of its argument `flags`.
FLAGS_AT = {"compile": 1, "split": 3, "sub": 4, "subn": 4} | dict.fromkeys(
    ("match", "fullmatch", "search", "findall", "finditer"), 2
)
# The method that is assumed if the real one is unknown. It tries the pattern most often.
WORST = "findall"
# Groups: 1 a filter or test, 2 the key `regexp`, 3 or 4 the quoted pattern, 5 a concatenation.
IN_JINJA = re.compile(
    r"""(?:\b(regex_(?!escape)\w+|match|search|regex)(?:\(|['"],)|\b(regexp):)\s*"""
    r"""(?:'([^']*)'|"([^"]*)")?(\s*[~+])?"""
)


class Use(NamedTuple):
    """`pattern` is None if the source computes it. `written` is its expression there."""

    path: str
    line: int
    written: str
    pattern: str | bytes | None
    method: str
    flags: int = 0


def every_use():
    sources = {path: (ROOT / path).read_text() for path in _files("*.py")}
    for path, source in sources.items():
        if re.search(r"\bre\b|\bmatching\(|\bMatching\(", source):
            yield from uses_in_python(path, source, sources.values())
    for path in (*_files("*.yml"), *_files("*.j2")):
        yield from in_jinja(path, (ROOT / path).read_text())


def _files(names):
    paths = (path for folder in FOLDERS for path in (ROOT / folder).rglob(names))
    return sorted(str(path.relative_to(ROOT)) for path in paths)


def in_jinja(path, source):
    for use in IN_JINJA.finditer(source):
        pattern = None if use[5] else use[3] or use[4]
        line, method = source.count("\n", 0, use.start()) + 1, use[1] == "match" and "match"
        yield Use(path, line, use[0], pattern and pattern.replace("\\\\", "\\"), method or WORST)


def uses_in_python(path, source, all_sources=()):
    assert not re.search(r"from re import|import re as", source), f"{path}: write `import re`"
    nodes = list(ast.walk(ast.parse(source)))
    names = {node.value: node.targets[0] for node in nodes if isinstance(node, ast.Assign)}
    for call in nodes:
        if not (function := _function(call)):
            continue
        written, methods = ast.unparse(call.args[0]), {function}
        if function == "compile":
            methods = _methods(path, getattr(names.get(call), "id", ""), nodes, all_sources)
        pattern, flags = _value(call.args[0], path), _flags(call, function, path)
        for method in sorted(methods):
            yield Use(path, call.lineno, written, pattern, method, flags)


def _function(node):
    """Return the function of `re` that the node calls, or None.

    The product's own `matching` and `Matching` count as `fullmatch`.
    """
    match node:
        case ast.Call(func=ast.Attribute(value=ast.Name(id="re"), attr=name)) if name in FLAGS_AT:
            return name
        case ast.Call(func=ast.Name(id="matching" | "Matching"), args=[_, _, _]):
            return "fullmatch"
    return None


def _flags(call, function, path):
    if isinstance(call.func, ast.Name):
        return 0
    named = [keyword.value for keyword in call.keywords if keyword.arg == "flags"]
    return sum(_value(node, path) for node in (*call.args[FLAGS_AT[function] :], *named))


def _methods(path, name, nodes, all_sources):
    """Return the methods that are called on a compiled pattern. If it is passed on, any may be."""
    called = {node.value: node.attr for node in nodes if isinstance(node, ast.Attribute)}
    uses = [node for node in nodes if isinstance(node, ast.Name) and node.id == name]
    methods = {called.get(node, WORST) for node in uses if isinstance(node.ctx, ast.Load)}
    if name[:1].isupper():
        elsewhere = re.compile(rf"(?:\b{Path(path).stem}\.|(?<![\w.])){name}\.(\w+)\(")
        methods.update(*(elsewhere.findall(text) for text in all_sources if f"{name}." in text))
    return methods & set(FLAGS_AT) or {WORST}


class _WithoutEscapes(ast.NodeTransformer):
    """Replaces each call of `re.escape` with a plain word, so the pattern can be evaluated."""

    def visit_Call(self, node):
        return ast.Constant("name") if ast.unparse(node.func) == "re.escape" else node


def _value(node, path):
    """Evaluate an expression, if need be with its module's globals. None if it needs more."""
    expression = ast.unparse(_WithoutEscapes().visit(node))
    for names in (lambda: {"re": re}, lambda: dict(vars(import_source(path)))):
        try:
            return eval(expression, names())  # noqa: S307 - our own sources
        except (NameError, ImportError):
            continue
    return None


def import_source(path):
    collection = "ansible_collections.ceph_orchestrator.ceph." if path.startswith("plugins") else ""
    return importlib.import_module(collection + path.removesuffix(".py").replace("/", "."))
