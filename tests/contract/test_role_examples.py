"""The example in each role's README is a valid play and uses only options of the role."""

import re
import subprocess
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from tests.contract.paths import ROOT
from tests.packaging.conftest import VENV_BIN
from tests.privileges import needs_root

ROLES = ROOT / "roles"
NAMES = sorted(role.name for role in ROLES.iterdir() if role.name != "cluster")  # it has only vars
FENCE = re.compile(r"```yaml\n(.*?)```", re.DOTALL)
PREFIX = "ceph_orchestrator.ceph."
# Variables of the inventory that every role may get.
CLUSTER = "ceph_"
GROUPS = ("mons", "mgrs", "osds", "rgws", "nfss")
HOST = {"localhost": {"ansible_connection": "local"}}


def readme_plays(role: str) -> list[dict[str, Any]]:
    """Return the plays in a role's README. A single task is wrapped in a play for all hosts."""
    (text,) = FENCE.findall((ROLES / role / "README.md").read_text())
    entries: list[dict[str, Any]] = yaml.safe_load(text)
    return [entry if "hosts" in entry else {"hosts": "all", "tasks": [entry]} for entry in entries]


def example_variables(role: str) -> Iterator[Mapping[str, Any]]:
    """Yield the variables that the README example passes to its role."""
    for play in readme_plays(role):
        for role_entry in play.get("roles", ()):
            if role_entry["role"] == PREFIX + role:
                yield {**play.get("vars", {}), **role_entry.get("vars", {})}
        for task in play.get("tasks", ()):
            if task.get("ansible.builtin.include_role", {}).get("name") == PREFIX + role:
                yield {**play.get("vars", {}), **task.get("vars", {})}


def role_options(role: str) -> dict[str, Any]:
    """Return the options of the role's main entry point."""
    specs = yaml.safe_load((ROLES / role / "meta" / "argument_specs.yml").read_text())
    role_options: dict[str, Any] = specs["argument_specs"]["main"].get("options", {})
    return role_options


@pytest.mark.parametrize("role", NAMES)
def test_it_uses_the_role_as_its_options_say(role: str) -> None:
    uses = list(example_variables(role))
    assert uses, "the example does not use the role"
    for variables in uses:
        unknown = set(variables) - set(role_options(role))
        unknown_to_daemon_role = unknown - set(role_options("daemon"))
        assert not {name for name in unknown_to_daemon_role if not name.startswith(CLUSTER)}
        known = {name: value for name, value in variables.items() if name not in unknown}
        validation = ArgumentSpecValidator(role_options(role)).validate(known)
        assert not validation.error_messages


def test_a_wrong_example_would_be_seen() -> None:
    wrong = {"osd_devices": [{"device_class": "hdd"}]}
    assert ArgumentSpecValidator(role_options("osd")).validate(wrong).error_messages


def validate_plays(folder: Path, plays: list[dict[str, Any]]) -> subprocess.CompletedProcess[str]:
    """Run the plays so that Ansible only validates the arguments of each role."""
    (folder / "examples.yml").write_text(yaml.safe_dump(plays))
    (folder / "hosts.yml").write_text(yaml.safe_dump({name: {"hosts": HOST} for name in GROUPS}))
    words = ("--tags", "none", "-i", str(folder / "hosts.yml"), str(folder / "examples.yml"))
    return subprocess.run(
        [str(VENV_BIN / "ansible-playbook"), *words, "--extra-vars", "my_ceph_cluster={}"],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
    )


@needs_root
def test_ansible_takes_all_of_them(tmp_path: Path) -> None:
    """Ansible's argument validation must accept the examples of all roles.

    An example may set options of nested roles in `vars`. Ansible refuses these options if
    they stand directly next to the role's name.
    """
    plays = [play for role in NAMES for play in readme_plays(role)]
    done = validate_plays(tmp_path, plays)
    assert done.returncode == 0, done.stdout + done.stderr
    uses = sum(len(play.get("roles", ())) for play in plays)
    assert done.stdout.count("Validating arguments") == uses


def test_ansible_refuses_a_wrong_one(tmp_path: Path) -> None:
    wrong = {"role": f"{PREFIX}csi", "daemon_supervisor": "kubernetes"}
    done = validate_plays(tmp_path, [{"hosts": "all", "gather_facts": False, "roles": [wrong]}])
    assert "daemon_supervisor" in done.stdout
    assert done.returncode != 0
