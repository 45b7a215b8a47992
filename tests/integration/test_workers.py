"""Runs the real Ansible with more hosts than forks. All hosts are this machine."""

import sys
from importlib.metadata import version
from pathlib import Path

import pytest
import yaml

from orchestrator.ansible import content
from orchestrator.ansible.launch import PlaybookRequest
from orchestrator.ansible.launching import patches
from orchestrator.ansible.run import Runner

pytestmark = [
    pytest.mark.timeout(300),
    pytest.mark.skipif(
        patches.Patches.WORKERS not in patches.for_release(version("ansible-core"), {}),
        reason="another Ansible",
    ),
]

FACTS, DEBUG = "ceph_orchestrator.ceph.ceph_host_info", "ansible.builtin.debug"
# A Jinja filter that runs in Ansible's worker and logs the host. With the fault "dies" it kills the
# worker. With "waits" it blocks until the other two hosts are logged.
FILTER = """
import os, pathlib, time

LOG = pathlib.Path(__file__).with_name("log")

def note(host, fault):
    if fault == "dies":
        os.kill(os.getpid(), 9)
    while fault == "waits" and not (LOG.exists() and LOG.read_text().count("\\n") == 2):
        time.sleep(0.1)
    with LOG.open("a") as log:
        print(host, file=log)
    return 0

class FilterModule:
    def filters(self):
        return {"note": note}
"""


@pytest.fixture
def run_task(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """Return a function that runs one task on three hosts with one fork. Host `a` has a fault."""
    (tmp_path / "filter_plugins").mkdir()
    (tmp_path / "filter_plugins" / "noting.py").write_text(FILTER)
    monkeypatch.setattr(content, "playbook", lambda name: tmp_path / name)

    def run(action: str, fault: str = "", **order):
        local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
        hosts = {"a": {"fault": fault}, "b": {}, "c": {}}
        inventory = tmp_path / "inventory.yml"
        inventory.write_text(yaml.safe_dump({"all": {"vars": local, "hosts": hosts}}))
        filter_call = "{{ inventory_hostname | note(fault | default('')) }}"
        task = {action: {"timeout" if action == FACTS else "verbosity": filter_call}}
        plays = [{"hosts": "all", "gather_facts": False, "tasks": [task]}]
        (tmp_path / "play.yml").write_text(yaml.safe_dump(plays))
        runner = Runner(
            inventories=(inventory,),
            artifacts=tmp_path / "runs",
            on_progress=lambda _progress: None,
            canceled=lambda: False,
        )
        return runner.run(PlaybookRequest(playbook="play.yml", extra={}, forks=1, **order))

    return run


def test_the_switch_leaves_ansible_as_it_is(run_task, tmp_path, monkeypatch):
    """CEPH_ORCHESTRATOR_PLAIN_ANSIBLE turns our patches of Ansible off, so nothing is cached."""
    monkeypatch.setenv("CEPH_ORCHESTRATOR_PLAIN_ANSIBLE", "1")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    assert run_task(FACTS).ok
    assert not (tmp_path / "cache").exists()


def test_a_slow_host_gives_its_place_to_the_others(run_task, tmp_path):
    """After `slow_after` seconds, `a` no longer occupies the only fork, so it finishes last."""
    assert run_task(FACTS, "waits", slow_after=0.5).ok
    assert (tmp_path / "filter_plugins" / "log").read_text().split()[-1] == "a"


@pytest.mark.parametrize("action", [FACTS, DEBUG])
def test_a_killed_worker_fails_the_run(run_task, action):
    (failure,) = run_task(action, "dies").failures
    assert "worker of Ansible" in failure.message
    assert "has died" in failure.message


def test_a_target_that_no_play_reaches_fails_the_run(run_task):
    (failure,) = run_task(DEBUG, limit=["a", "b"], targets=["a", "b", "c"]).failures
    assert failure.host == "c"
    assert "without a result" in failure.message
