"""Each action plugin of the collection runs the task's module."""

import importlib

import pytest
import yaml

from tests.contract.paths import ROOT

PLUGINS = "ansible_collections.ceph_orchestrator.ceph.plugins"
ROUTES = yaml.safe_load((ROOT / "meta/runtime.yml").read_text())["plugin_routing"]["modules"]
NAMES = [*ROUTES, *(path.stem for path in ROOT.glob("plugins/action/ceph_*.py"))]
FACTS_MODULE = "ceph_host_info"  # it always runs in a process of its own


@pytest.mark.parametrize("name", sorted(set(NAMES) - {FACTS_MODULE}))
def test_an_action_runs_the_module_of_its_task(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    in_process = importlib.import_module(f"{PLUGINS}.plugin_utils.in_process")
    monkeypatch.setenv(in_process.IN_PROCESS, "1")
    action = ROUTES[name]["action_plugin"].rpartition(".")[2] if name in ROUTES else name
    action_class = importlib.import_module(f"{PLUGINS}.action.{action}").ActionModule
    assert (
        action_class.load(f"ceph_orchestrator.ceph.{name}").__name__ == f"{PLUGINS}.modules.{name}"
    )


def test_there_are_actions() -> None:
    assert {"ceph_auth", "ceph_kubernetes_daemon", "ceph_ready_info"} <= set(NAMES)


def test_the_look_has_the_time_limit_that_its_module_and_its_role_name() -> None:
    """The "look" is `ceph_host_info`, which gathers facts. Its timeout is written three times."""
    seconds = importlib.import_module(f"{PLUGINS}.plugin_utils.time_limit").SECONDS
    module = yaml.safe_load(
        importlib.import_module(f"{PLUGINS}.modules.{FACTS_MODULE}").DOCUMENTATION
    )
    role = yaml.safe_load((ROOT / "roles/facts/defaults/main.yml").read_text())
    assert seconds == module["options"]["timeout"]["default"] == role["facts_timeout"]
