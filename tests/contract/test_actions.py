"""Each action plugin of the collection runs the module with the same name."""

import importlib

import pytest
import yaml

from tests.contract.paths import ROOT

PLUGINS = "ansible_collections.ceph_orchestrator.ceph.plugins"
NAMES = sorted(path.stem for path in (ROOT / "plugins" / "action").glob("*.py"))
LOOK = "ceph_host_info"  # it always runs in a process of its own


@pytest.mark.parametrize("name", sorted(set(NAMES) - {LOOK}))
def test_an_action_runs_the_module_that_it_is_named_after(
    name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    in_process = importlib.import_module(f"{PLUGINS}.plugin_utils.in_process")
    monkeypatch.setenv(in_process.VARIABLE, "1")
    found = importlib.import_module(f"{PLUGINS}.action.{name}")
    assert importlib.reload(found).ActionModule.code.__name__ == f"{PLUGINS}.modules.{name}"


def test_there_are_actions() -> None:
    assert {"ceph_auth", "ceph_kubernetes_daemon", "ceph_ready_info"} <= set(NAMES)


def test_the_look_has_the_time_limit_that_its_module_and_its_role_name() -> None:
    seconds = importlib.import_module(f"{PLUGINS}.plugin_utils.time_limit").SECONDS
    module = yaml.safe_load(importlib.import_module(f"{PLUGINS}.modules.{LOOK}").DOCUMENTATION)
    role = yaml.safe_load((ROOT / "roles/facts/defaults/main.yml").read_text())
    assert seconds == module["options"]["timeout"]["default"] == role["facts_timeout"]
