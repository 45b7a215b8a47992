"""docs/troubleshooting.md explains exactly the codes that the program uses."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

from orchestrator.console import links
from orchestrator.console.explanations import explanations
from orchestrator.status.condition_times import Cause
from orchestrator.stores.kubernetes import deletion_intent
from tests.contract.paths import ROOT

PAGE = ROOT / "docs" / "troubleshooting.md"
SOURCES = ROOT / "orchestrator"
CODE = re.compile(r"[A-Z][a-z]+(?:[A-Z][a-z]+)*")
FIELDS = frozenset({"code", "CODE", "refusal"})


def codes_in_sources() -> set[str]:
    """Return all reason codes in the package's sources."""
    return {code for path in SOURCES.rglob("*.py") for code in codes_in_file(path)}


def codes_in_file(path: Path) -> Iterator[str]:
    """Yield the reason codes in a source file.

    A code can be an argument, a default, an assigned value or the first item of a pair.
    """
    is_planner = path.is_relative_to(SOURCES / "planning")
    for node in ast.walk(ast.parse(path.read_text())):
        match node:
            case ast.keyword(arg=name, value=value) if name in FIELDS:
                yield from code_like_literals(value)
            case ast.AnnAssign(target=ast.Name(id=name), value=value) if name in FIELDS and value:
                yield from code_like_literals(value)
            case ast.Assign(targets=[ast.Name(id=name)], value=value) if name in FIELDS:
                yield from code_like_literals(value)
            case ast.Tuple(elts=[first, _]) if is_planner:
                yield from code_like_literals(first)


def code_like_literals(node: ast.expr) -> Iterator[str]:
    """Yield the string literals of an expression that look like a reason code."""
    match node:
        case ast.IfExp(body=body, orelse=orelse):
            yield from (*code_like_literals(body), *code_like_literals(orelse))
        case ast.Tuple(elts=[first, _]):
            yield from code_like_literals(first)
        case ast.Constant(value=str(text)) if CODE.fullmatch(text):
            yield text


def codes_on_page() -> list[str]:
    """Return the codes that have a heading on the page."""
    return re.findall(r"^### (.+)$", PAGE.read_text(), re.MULTILINE)


def test_the_page_explains_every_code_of_the_source_and_no_other() -> None:
    assert set(codes_on_page()) == codes_in_sources(), (
        "handbook/reason_codes.py says how to add a code"
    )


def test_no_code_is_explained_twice() -> None:
    codes = codes_on_page()
    assert len(codes) == len(set(codes))


def test_every_code_is_explained_in_words() -> None:
    parts = re.split(r"^#{2,3} .+$", PAGE.read_text(), flags=re.MULTILINE)
    titles = re.findall(r"^(#{2,3}) .+$", PAGE.read_text(), re.MULTILINE)
    explained = [text for title, text in zip(titles, parts[1:], strict=True) if title == "###"]
    assert len(explained) == len(codes_on_page())
    assert all(len(text.split()) >= 3 for text in explained)


def test_the_search_finds_codes_in_every_form() -> None:
    everywhere = {"HostUnreachable", "HostnameMismatch", "NoDevices", "Mounted", "Unfinished"}
    assert everywhere <= codes_in_sources()


def test_the_reference_names_every_reason_of_the_condition_up_to_date() -> None:
    page = (ROOT / "docs" / "reference" / "status.md").read_text()
    (row,) = (line for line in page.splitlines() if line.startswith("| `UpToDate` |"))
    assert {cell.strip() for cell in row.split("|")[-2].split(",")} == set(Cause)


def told_in_conditions_and_events():
    """Yield the reason codes that appear in conditions and events."""
    for name in ("status/__init__.py", "status/condition_times.py", "controller/passes.py"):
        text = (SOURCES / name).read_text()
        yield from re.findall(r'reason="(\w+)"', text)
        yield from re.findall(r'"(Health[A-Z]\w+|NotAnswered|Reconcile[A-Z]\w+)"', text)
        yield from re.findall(r'"(FieldWithoutEffect)"', text)
    for name in ("model/applications/redundancy.py", "controller/resources/object_reports.py"):
        yield from re.findall(r'"(\w*OneFailure\w*|LessSafe)"', (SOURCES / name).read_text())
    yield from re.findall(
        r'"(ReplicationWorks)"', (SOURCES / "model/applications/replication.py").read_text()
    )
    yield from re.findall(
        r'"(\w*Drivers\w*)"', (SOURCES / "controller/background/csi_drivers.py").read_text()
    )
    yield from re.findall(
        r'"(Backup\w+)"', (SOURCES / "controller/background/backups.py").read_text()
    )
    yield from (deletion_intent.INDIRECT, deletion_intent.CAUSE_UNKNOWN)
    yield from Cause


def test_the_page_has_an_anchor_for_every_reason_of_conditions_and_events():
    anchors = re.findall(r"^#### (\w+)$", PAGE.read_text(), re.MULTILINE)
    assert len(anchors) == len(set(anchors))
    assert set(anchors) == set(told_in_conditions_and_events())


def test_a_link_leads_to_the_installed_file(monkeypatch, tmp_path):
    monkeypatch.delenv(links.SITE, raising=False)
    monkeypatch.chdir(ROOT)
    assert links.help_link("NoQuorum") == "docs/troubleshooting.md#noquorum"
    for folder in (tmp_path, ROOT.parent, "/"):
        monkeypatch.chdir(folder)
        assert links.help_link("NoQuorum") == f"{PAGE.as_uri()}#noquorum"


def test_a_link_leads_to_the_site_if_one_is_served(monkeypatch):
    monkeypatch.setenv(links.SITE, "https://docs.example/ceph")
    assert links.help_link("NoQuorum") == "https://docs.example/ceph/troubleshooting/#noquorum"


def test_every_code_has_an_explanation_to_show():
    by_code = explanations()
    assert codes_in_sources() <= set(by_code)
    assert by_code["NoQuorum"][-1].startswith("What to do: ")
