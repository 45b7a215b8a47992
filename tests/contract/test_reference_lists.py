"""The manual's lists of annotations, inventory variables and immutable fields are complete."""

import re

import yaml

from orchestrator.kinds.table import KINDS
from orchestrator.model import addon_requests
from tests.contract.paths import ROOT


def names_in_reference(page: str) -> set[str]:
    """Return the names in the first column of a reference page's tables."""
    text = (ROOT / "docs" / "reference" / page).read_text()
    cells = re.findall(r"^\| ([^|]+)\|", text, re.MULTILINE)
    return {name for cell in cells for name in re.findall(r"`([^`]+)`", cell)}


def in_sources(pattern: str, *globs: str) -> set[str]:
    """Return all matches of the pattern in the files that the globs select."""
    paths = (path for glob in globs for path in ROOT.glob(glob))
    return {name for path in paths for name in re.findall(pattern, path.read_text())}


def test_the_page_lists_every_annotation_and_no_other() -> None:
    sources = ("orchestrator/**/*.py", "plugins/**/*.py", "deploy/helm/*/templates/*.yaml")
    used = in_sources(r'"(ceph-orchestrator/[a-z-]+)"', *sources) | set(addon_requests.KINDS)
    config_keys = {f"ceph-orchestrator/{key}" for key in names_in_reference("state.md")}
    ours = {
        name
        for name in names_in_reference("annotations.md")
        if name.startswith("ceph-orchestrator/")
    }

    assert ours == used - config_keys


def test_the_page_lists_every_inventory_variable_and_no_other() -> None:
    used = in_sources(r'\.get\("(ceph_\w+)"', "orchestrator/ansible/inventories/*.py")
    for path in ROOT.glob("roles/*/meta/argument_specs.yml"):
        for entry in yaml.load(path.read_text(), yaml.CSafeLoader)["argument_specs"].values():
            used.update(entry.get("options") or ())
    settable = re.compile(r"ceph_\w+|\w+_timeout").fullmatch

    assert set(filter(settable, names_in_reference("inventory.md"))) == set(filter(settable, used))


def test_the_page_lists_every_immutable_field_and_no_other() -> None:
    page = (ROOT / "docs" / "reference" / "operator.md").read_text()
    section = page.partition("## Immutable fields")[2].partition("\n## ")[0]
    rows = re.findall(r"^\| (Ceph\w+) \| (.*) \|$", section, re.MULTILINE)

    assert {kind: set(re.findall(r"`(\w+)`", fields)) for kind, fields in rows} == {
        kind.name: set(kind.immutable) for kind in KINDS if kind.immutable
    }
