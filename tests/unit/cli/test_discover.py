"""`orchestrator discover` starts the program that reports a node's disks."""

import os
import tempfile
from pathlib import Path

import pytest
from click.testing import CliRunner

from orchestrator.ansible.kubernetes import discovery_program
from orchestrator.cli import cli

POD_ENVIRONMENT = {"NODE_NAME": "node-1", "POD_NAMESPACE": "rook-ceph"}


@pytest.fixture
def execve_calls(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> list:
    """Return a list that collects each `os.execve` as (program, arguments, environment)."""
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))  # the program keeps its folder
    exec_calls: list = []
    monkeypatch.setattr(os, "execve", lambda *arguments: exec_calls.append(arguments))
    return exec_calls


def run_discover(*arguments: str, **environment: str):
    return CliRunner().invoke(cli, ["discover", *arguments], env={**POD_ENVIRONMENT, **environment})


def test_it_gets_its_node_and_finds_the_collection(execve_calls: list) -> None:
    assert run_discover(ROOK_DISCOVER_DEVICES_INTERVAL="90s").exit_code == 0
    ((program, arguments, environment),) = execve_calls
    assert arguments == [program, "-m", discovery_program.MODULE, "90.0"]
    assert (environment["NODE_NAME"], environment["POD_NAMESPACE"]) == ("node-1", "rook-ceph")
    path = Path(environment["PYTHONPATH"], *discovery_program.MODULE.split("."))
    assert path.with_suffix(".py").is_file()


@pytest.mark.parametrize("interval", ["60m", "0"])
def test_an_hour_is_the_default(execve_calls: list, interval: str) -> None:
    assert run_discover("--interval", interval).exit_code == 0
    assert execve_calls[0][1][-1] == "3600.0"


def test_without_a_node_it_does_not_begin(execve_calls: list) -> None:
    assert run_discover(NODE_NAME="").exit_code == 2
    assert execve_calls == []
