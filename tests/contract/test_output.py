"""All printing goes through `orchestrator/console/output.py` and `styled.py`, which escape."""

import ast
import re
from pathlib import Path

SOURCES = Path(__file__).parents[2] / "orchestrator"
PRINTING_CALLS = re.compile(
    r"print|input|(rich\.\w+\.)?(Console|Text)(\.from_\w+)?|rich\.print\w*"
    r"|click\.(s?echo\w*|confirm|pause)|sys\.std(out|err)(\.buffer)?\.write\w*"
)
EXEMPT_PATHS = (
    "console/output.py",
    "console/styled.py",
    "model/crd/__main__.py",  # prints our own schema
    "workstation/shells/programs/",  # run on hosts, and a command reads what they print
)


def writes_unescaped(node: ast.AST) -> bool:
    if isinstance(node, ast.ImportFrom):
        return node.module == "click" and any("echo" in alias.name for alias in node.names)
    if isinstance(node, ast.Attribute) and ast.unparse(node) == "click.echo":
        return True  # also as a callback
    if not isinstance(node, ast.Call):
        return False
    if (name := ast.unparse(node.func)) == "click.prompt":
        question = node.args[0]
        return not (isinstance(question, ast.Constant) or "escaping.line(" in ast.unparse(question))
    return bool(PRINTING_CALLS.fullmatch(name))


def test_all_output_is_escaped():
    places = set()
    for path in SOURCES.rglob("*.py"):
        name = str(path.relative_to(SOURCES))
        if not name.startswith(EXEMPT_PATHS):
            nodes = ast.walk(ast.parse(path.read_text()))
            places |= {f"{name}:{node.lineno}" for node in nodes if writes_unescaped(node)}
    assert not places, "use echo of orchestrator.console.output, or orchestrator.console.styled"
