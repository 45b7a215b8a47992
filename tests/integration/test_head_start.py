"""Ansible starts before the command has read its manifest, and lists the inventory in the look.

The look (`observe`) is the run of Ansible that gathers facts. `early` is such a run that was
started ahead. It pauses before its first task until a runner asks for the same facts. `early.token`
is in the environment of its processes. The file `touched` gets a line whenever the host's Python
starts.
"""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from orchestrator.ansible import head_start, launch, private
from orchestrator.ansible.inventories import InventoryError
from orchestrator.ansible.run import Runner
from orchestrator.model.facts import FactsQuery
from tests.waiting import eventually

INVENTORY = """\
all:
  vars: {{ansible_connection: local, ansible_python_interpreter: {folder}/python}}
  hosts: {{one: {{ceph_allow_loop_devices: true}}}}
"""


@pytest.fixture
def inventory(tmp_path, monkeypatch):
    """One host, whose Python notes each of its starts."""
    (tmp_path / "private").mkdir()
    monkeypatch.setattr(private, "TMPFS", tmp_path / "private")
    python = tmp_path / "python"
    python.write_text(f'#!/bin/sh\necho >> {tmp_path}/touched\nexec {sys.executable} "$@"\n')
    python.chmod(0o755)
    (path := tmp_path / "inventory.yml").write_text(INVENTORY.format(folder=tmp_path))
    return path


def make_runner(inventory, early=None):
    return Runner(
        inventories=(inventory,),
        artifacts=inventory.with_name("runs"),
        on_progress=lambda _progress: None,
        canceled=lambda: False,
        head_start=early,
    )


def until_held(early):
    """Wait until the early run has reached its first task, where it pauses."""
    eventually(lambda: "playbook_on_task_start" in str(early._early_events))


def processes_with(text):
    """Return the pids of the processes that have this text in their environment."""

    def has_it(path):
        try:
            return os.fsencode(text) in path.read_bytes()
        except OSError:
            return False

    return [path.parent.name for path in Path("/proc").glob("[0-9]*/environ") if has_it(path)]


@pytest.mark.parametrize("plain", ["", "1"], ids=["patched", "plain"])
def test_the_look_that_has_started_is_used_and_lists_the_inventory(
    inventory, tmp_path, monkeypatch, plain
):
    monkeypatch.setenv("CEPH_ORCHESTRATOR_PLAIN_ANSIBLE", plain)
    monkeypatch.setenv("ANSIBLE_VERBOSITY", "2")
    monkeypatch.setenv("ANSIBLE_INVENTORY_EXPORT", "True")
    monkeypatch.delattr(launch, "list_inventory")
    with head_start.start_gathering_facts([inventory], thorough=False) as early:
        ansible = make_runner(inventory, early)
        outcome = ansible.observe()
        assert list((tmp_path / "private").iterdir()) == []
    assert (outcome.ok, outcome.run, list(outcome.reports)) == (True, early.name, ["one"])
    assert [(host.name, host.allow_loop_devices) for host in ansible.members()] == [("one", True)]
    assert ansible.variables["one"]["ansible_connection"] == "local"


def test_a_look_that_nobody_asks_for_touches_no_host_and_leaves_nothing(inventory, tmp_path):
    with head_start.start_gathering_facts([inventory], thorough=False) as early:
        until_held(early)
        assert processes_with(early.token)
    assert not (tmp_path / "touched").exists()
    assert (processes_with(early.token), list((tmp_path / "private").iterdir())) == ([], [])


def test_a_look_with_other_questions_starts_anew(inventory, tmp_path):
    with head_start.start_gathering_facts([inventory], thorough=False) as early:
        outcome = make_runner(inventory, early).observe(FactsQuery(osd_sizes=True))
    assert (outcome.ok, outcome.run != early.name) == (True, True)
    assert (tmp_path / "touched").read_text() == "\n"


def test_a_broken_inventory_is_named_by_the_look(inventory, monkeypatch):
    inventory.write_text("all:\n  hosts: [\n")
    with pytest.raises(InventoryError) as alone:
        make_runner(inventory).members()
    monkeypatch.delattr(launch, "list_inventory")
    with head_start.start_gathering_facts([inventory], thorough=False) as early:
        (ansible := make_runner(inventory, early)).observe()
    with pytest.raises(InventoryError) as within:
        ansible.members()
    assert str(within.value) == str(alone.value)
    assert str(inventory) in str(within.value)


def test_ansible_ends_with_a_command_that_is_killed_while_it_loads(inventory, tmp_path):
    fifo = tmp_path / "cluster.yaml"
    os.mkfifo(fifo)  # the command waits here, after the head start
    command = [Path(sys.executable).with_name("orchestrator"), "plan", "-f", fifo, "-i", inventory]
    with subprocess.Popen(command) as plan:
        mark = f"CEPH_ORCHESTRATOR_HOLDER={plan.pid}:"
        try:
            pids = eventually(lambda: processes_with(mark))
            environment_text = Path(f"/proc/{pids[0]}/environ").read_text()
        finally:
            plan.send_signal(signal.SIGKILL)
    folder = Path(environment_text.partition(mark)[2].partition("\0")[0])
    eventually(lambda: not processes_with(mark))
    assert (folder.exists(), (tmp_path / "touched").exists()) == (False, False)
