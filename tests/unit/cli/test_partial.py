"""Test that `run` and `plan` tell "done, except on a dead host" from work that is stuck.

The fixtures `orchestrator` and `orchestrator_with_cluster` run a command against three simulated
hosts. The files are "F" and "I". `fake_runner.machines` has these hosts.
"""

import json

import pytest

COMMANDS = [("run",), ("run", "--check"), ("plan",), ("plan", "--strict")]
FILES = ("-f", "F", "-i", "I")


def switch_off(fake_runner, *hosts):
    for host in hosts:
        fake_runner.machines.machines[host].reachable = False


@pytest.fixture
def with_dead_host(orchestrator, fake_runner, tmp_path):
    """Return the command for a cluster with one mon and one mgr, whose host store-3 is off."""
    manifest = tmp_path / "cluster.yaml"
    manifest.write_text(
        manifest.read_text().replace("count: 3", "count: 1").replace("count: 2", "count: 1")
    )
    assert orchestrator("run", *FILES).exit_code == 0
    switch_off(fake_runner, "store-3")
    return orchestrator


@pytest.mark.parametrize("command", COMMANDS, ids=" ".join)
def test_only_the_flag_makes_a_dead_host_a_success(with_dead_host, command):
    assert with_dead_host(*command, *FILES).exit_code == 3
    assert with_dead_host(*command, *FILES, "--allow-partial").exit_code == 0


def test_output_and_json_name_the_host(with_dead_host):
    last_line = with_dead_host("run", *FILES).stderr.splitlines()[-1]
    assert last_line == "rook-ceph/test: done, except on store-3"
    plan = json.loads(with_dead_host("plan", *FILES, "-o", "json").stdout)
    assert plan["done_except_on"] == ["store-3"]


@pytest.mark.parametrize("command", COMMANDS, ids=" ".join)
def test_a_cluster_without_quorum_is_stuck(orchestrator_with_cluster, fake_runner, command):
    switch_off(fake_runner, "store-2", "store-3")
    result = orchestrator_with_cluster(
        *command, *FILES, "--allow-partial", *["--timeout", "0"] * ("run" in command)
    )
    assert result.exit_code == 3
    assert "done, except" not in result.output
