"""The pages for contributors are correct."""

import re
from typing import Any

import pytest
import yaml

from tests.contract.paths import ROOT

MAKEFILE = (ROOT / "Makefile").read_text()
FORMS = sorted((ROOT / ".github" / "ISSUE_TEMPLATE").glob("*.yml"))


def hooks() -> dict[str, dict[str, Any]]:
    """Return the hooks of pre-commit by id."""
    config = yaml.safe_load((ROOT / ".pre-commit-config.yaml").read_text())
    return {hook["id"]: hook for repo in config["repos"] for hook in repo["hooks"]}


def test_a_commit_runs_the_checks_of_make_lint() -> None:
    (linters,) = re.findall(r"^LINTERS := (.*)$", MAKEFILE, re.MULTILINE)
    assert {name: hook["entry"] for name, hook in hooks().items()} == {
        name: f"make lint-{name}" for name in linters.split()
    }


def test_hooks_fetch_nothing() -> None:
    config = yaml.safe_load((ROOT / ".pre-commit-config.yaml").read_text())
    assert [repo["repo"] for repo in config["repos"]] == ["local"]
    assert {hook["language"] for hook in hooks().values()} == {"system"}


def test_make_targets_in_contributing_exist() -> None:
    targets = set(re.findall(r"^([a-z-]+):", MAKEFILE, re.MULTILINE))
    texts = [ROOT / "CONTRIBUTING.md", ROOT / ".github" / "pull_request_template.md"]
    mentioned_targets = {
        name for path in texts for name in re.findall(r"\bmake ([a-z-]+)", path.read_text())
    }
    assert "test-fast" in mentioned_targets
    assert mentioned_targets <= targets


def test_paths_in_contributing_exist() -> None:
    text = (ROOT / "CONTRIBUTING.md").read_text()
    table = [line for line in text.splitlines() if line.startswith("| ")]
    mentioned_paths = {path for line in table for path in re.findall(r"`([a-z]+/[\w/.]+)`", line)}
    assert len(mentioned_paths) > 20
    assert not [path for path in sorted(mentioned_paths) if not (ROOT / path).exists()]


@pytest.mark.parametrize(
    "package", ["orchestrator", "orchestrator/planning", "plugins/module_utils"]
)
def test_contributing_names_every_folder(package: str) -> None:
    page = (ROOT / "CONTRIBUTING.md").read_text()
    folders = {path.parent.name for path in (ROOT / package).glob("*/*.py")}
    section = page.partition(f"### `{package}`\n")[2].partition("\n#")[0]
    cells = re.findall(r"^\| (`[^|]+) \|", section, re.MULTILINE)
    assert {name for cell in cells for name in re.findall(r"`(\w+)`", cell)} == folders


@pytest.mark.parametrize("path", FORMS, ids=lambda path: path.name)
def test_issue_forms_are_valid(path: Any) -> None:
    form = yaml.safe_load(path.read_text())
    if path.name == "config.yml":
        assert form == {"blank_issues_enabled": True}
        return
    assert form["name"]
    assert form["description"]
    ids = [field["id"] for field in form["body"] if field["type"] != "markdown"]
    assert len(ids) == len(set(ids)) > 0
    assert all(
        field["attributes"].get("label") for field in form["body"] if field["type"] != "markdown"
    )


@pytest.mark.parametrize("name", ["SECURITY.md", "CONTRIBUTING.md", "README.md"])
def test_links_of_the_first_pages_work(name: str) -> None:
    text = (ROOT / name).read_text()
    links = [link for link in re.findall(r"\]\(([^)#]+)[^)]*\)", text) if "://" not in link]
    assert not [link for link in links if not (ROOT / link).exists()]
