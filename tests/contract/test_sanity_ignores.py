"""There is one list of exceptions for `ansible-test sanity`, with a reason for each."""

import ast
import re

import pytest

from tests.contract.paths import ROOT

SANITY = ROOT / "tests" / "sanity"
# Minor versions of ansible-core 2.
OLDEST, NEWEST = 16, 21
LICENCE = "the collection is licensed under Apache-2.0"
PROGRAM = "a program that the role puts on the hosts"


def expected_lines() -> set[str]:
    """Return the expected lines of the ignore file for `ansible-test sanity`.

    Ansible expects modules to be under the GPL, and allows a shebang line only in modules.
    """
    folders = ("connection", "lookup", "modules", "shell")
    modules = (path for folder in folders for path in ROOT.glob(f"plugins/{folder}/*.py"))
    programs = (
        path for path in ROOT.glob("roles/*/files/*.py") if path.read_text().startswith("#!")
    )
    return {
        "examples/demo.yaml yamllint!skip  # a manifest may have several documents",
        "plugins/action/in_process.py action-plugin-docs  # it serves many modules",
        "plugins/action/log_in.py action-plugin-docs  # only connect.yml uses it",
        *(
            f"{path.relative_to(ROOT)} validate-modules:missing-gplv3-license  # {LICENCE}"
            for path in modules
        ),
        *(f"{path.relative_to(ROOT)} shebang  # {PROGRAM}" for path in programs),
    }


@pytest.mark.parametrize("minor", range(OLDEST, NEWEST + 1))
def test_the_list_is_the_same_for_every_ansible(minor: int) -> None:
    lines = (SANITY / f"ignore-2.{minor}.txt").read_text().splitlines()
    assert set(lines) == expected_lines()
    assert len(lines) == len(expected_lines())


def test_there_is_no_other_list() -> None:
    versions = {re.sub(r"\D+", "", path.stem[7:]) for path in SANITY.iterdir()}
    assert versions == {f"2{minor}" for minor in range(OLDEST, NEWEST + 1)}


def test_unused_values_have_a_name_that_ansible_allows() -> None:
    """It reserves `_` for translations. Its own check is too slow for CI."""
    for path in (*ROOT.glob("plugins/**/*.py"), *ROOT.glob("roles/*/files/*.py")):
        nodes = ast.walk(ast.parse(path.read_text()))
        assert not any(isinstance(node, ast.Name) and node.id == "_" for node in nodes), path
