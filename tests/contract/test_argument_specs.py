"""Roles document exactly the options that they use."""

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.contract.paths import ROOT

ROLES = ROOT / "roles"
NAMES = sorted(role.name for role in ROLES.iterdir() if role.name != "cluster")  # it has only vars
# Variables that come from Ansible itself or from the caller's inventory.
GIVEN_VARIABLES = {"ceph_orchestrator", "ceph_targets"}


def read_yaml(path: Path) -> Any:
    return yaml.safe_load(path.read_text()) if path.exists() else {}


def role_options(role: str) -> Mapping[str, Mapping[str, Any]]:
    """Return the options of all entry points of a role.

    An option that several entry points share must have the same texts in each.
    """
    specs = read_yaml(ROLES / role / "meta" / "argument_specs.yml")["argument_specs"]
    by_name: dict[str, Mapping[str, Any]] = {}
    for entry in specs.values():
        for name, option in entry.get("options", {}).items():
            comparable = ("type", "elements", "default", "choices", "required")
            first_definition = by_name.setdefault(name, option)
            assert [first_definition.get(key) for key in comparable] == [
                option.get(key) for key in comparable
            ]
    return by_name


@pytest.mark.parametrize("role", NAMES)
def test_defaults_are_the_documented_ones(role: str) -> None:
    documented = {
        name: option["default"]
        for name, option in role_options(role).items()
        if "default" in option
    }
    assert (read_yaml(ROLES / role / "defaults" / "main.yml") or {}) == documented


@pytest.mark.parametrize("role", NAMES)
def test_every_option_has_a_type_and_a_description(role: str) -> None:
    for name, option in role_options(role).items():
        assert option.get("type"), name
        assert option.get("description"), name


@pytest.mark.parametrize("role", NAMES)
def test_every_variable_that_a_role_reads_is_an_option(role: str) -> None:
    texts = [
        path.read_text()
        for path in (ROLES / role).rglob("*.yml")
        if "meta" not in path.relative_to(ROLES).parts
    ]
    code = "\n".join(line.split("#")[0] for text in texts for line in text.splitlines())
    # Drop what is no variable: the collection's names, flags, paths and `{section: ...}` items.
    code = re.sub(r"ceph_orchestrator\.ceph\.\w+|--[a-z-]+|/[\w/.{}-]+", "", code)
    code = re.sub(r"^\s*- \{section.*$", "", code, flags=re.MULTILINE)
    variables = set(re.findall(r"(?<![\w.'\"-])((?:ceph|%s)_\w+)\b(?!:)" % role, code))  # noqa: UP031
    tags = {f"{role}_{intent}" for intent in ("preflight", "prepare", "run")}
    results = set(re.findall(r"register: (\w+)", code))
    assert variables - GIVEN_VARIABLES - tags - results <= set(role_options(role))


def test_each_role_has_the_shape_of_all_roles() -> None:
    for role in NAMES:
        for part in ("README.md", "defaults/main.yml", "meta/main.yml", "tasks/main.yml"):
            assert (ROLES / role / part).is_file(), f"{role}/{part}"
