"""Disks are scanned while the mons are created.

Neither job waits for the other job or fails because of it.
"""

import threading
from contextlib import contextmanager
from types import SimpleNamespace

import pytest

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.kubernetes import runner
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from tests.fakes.runners import make_cluster_runner

NODE = HostName("node-1")
MONS = Variables(playbook=runner.MON_PLAYBOOK, targets=(), hosts={}, extra={})
TIMEOUT_SECONDS = 60.0


class Machine:
    """A fake runner setup with one mon step and one disk scan (a look).

    Each of the two playbooks continues only after both have started; `began` has their events.
    `heard` lists the playbooks whose results were cached as disk scans. If `refused` is set,
    starting the scan's pods fails with this message.
    """

    def __init__(self, tmp_path, monkeypatch):
        self.began = {
            runner.MON_PLAYBOOK: threading.Event(),
            runner.FACTS_PLAYBOOK: threading.Event(),
        }
        self.heard = []
        self.refused = ""
        self.runner = make_cluster_runner(tmp_path, lambda: {"metadata": {}})
        self.runner._nodes_to_scan_early = [NODE]
        self.mon_pods = ["a pod"]
        api = SimpleNamespace(pods=lambda _selector: self.mon_pods)
        monkeypatch.setattr(runner.ClusterRunner, "_api", api)
        self.runner._disks = SimpleNamespace(access_pods=self.access_pods, scan_pods=self.scan_pods)
        for name, value in {
            "_run_playbook": self.ran,
            "_node_states": lambda _found: {},
            "_nodes": tuple,
            "_cache_disk_scans": lambda outcome, _bases: self.heard.append(outcome.playbook),
            "_refresh_reports": lambda outcome, _variables, _bases: outcome,
        }.items():
            monkeypatch.setattr(self.runner, name, value)

    @contextmanager
    def access_pods(self, _names, _purpose):
        yield {}

    @contextmanager
    def scan_pods(self, names, _purpose):
        if self.refused:
            self.began[runner.FACTS_PLAYBOOK].set()
            raise OSError(self.refused)
        yield {name: f"pod-of-{name}" for name in names}

    def ran(self, variables, _pods, callbacks=None, *, check=False):
        """Stand in for running a playbook. Except in check mode, wait until all have started."""
        self.began[variables.playbook].set()
        assert (callbacks is None) is (variables.playbook != runner.FACTS_PLAYBOOK)
        if not check:
            assert all(event.wait(TIMEOUT_SECONDS) for event in self.began.values())
        return Outcome(ok=True, run="", playbook=variables.playbook)


@pytest.fixture
def machine(tmp_path, monkeypatch):
    return Machine(tmp_path, monkeypatch)


def test_the_look_is_stored_and_only_the_step_reports_progress(machine):
    assert machine.runner.apply(MONS).ok
    assert machine.heard == [runner.FACTS_PLAYBOOK]


def test_a_failed_look_does_not_fail_the_mons(machine):
    machine.refused = "no Job may be made"
    assert machine.runner.apply(MONS).ok
    assert machine.heard == []


def test_disks_are_not_scanned_if_no_mon_gets_a_pod(machine):
    machine.mon_pods, machine.began = [], {runner.MON_PLAYBOOK: threading.Event()}
    assert machine.runner.apply(MONS).ok
    assert machine.heard == []


@pytest.mark.parametrize("playbook", ["mgr.yml", "config.yml"])
def test_disks_are_looked_at_only_while_mons_are_made(machine, playbook):
    machine.began = {playbook: threading.Event()}
    other = Variables(playbook=playbook, targets=(), hosts={}, extra={})
    assert machine.runner.apply(other).ok
    assert machine.heard == []


def test_a_rehearsal_makes_no_pod(machine):
    """Check mode starts no disk scan."""
    assert machine.runner.apply(MONS, check=True).ok
    assert not machine.began[runner.FACTS_PLAYBOOK].is_set()
