"""Test which modules the roles of mons, mgrs and gateways call, and their arguments.

The real Ansible runs a copy of the roles. Each module is replaced by an action that
records its arguments, so nothing on this machine is changed. Each case is one host of
the inventory.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

ROOT = Path(__file__).parents[3]
BUILTIN = ("systemd_service", "wait_for")
RECORDER = """
import json
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        with open("{playbook_dir}/{inventory_hostname}.calls".format(**task_vars), "a") as file:
            print(json.dumps([self._task.action.split(".")[-1], self._task.args]), file=file)
        return {"missing": task_vars.get("not_ready", [])}
"""
MON = {"address": "192.0.2.1", "addrs": "[v2:192.0.2.1:3301,v1:192.0.2.1:6790]"}
# The task files that are run for each role. The name of a case begins with its role.
FILES = {"mon": ("mkfs", "quorum", "settings"), "mgr": ("modules", "start"), "rgw": ("run",)}
MANAGED = {"ceph_firewall": "managed"}
COMMON = {
    "ansible_connection": "local",
    "ceph_fsid": "0a1b2c3d-1111-4222-8333-444455556666",
    "ceph_mons": [{"name": "a", "host": "{{ inventory_hostname }}", **MON}],
    "mon_daemons": [{"id": "a", **MON}],
    "mgr_daemons": [{"id": "a"}],
    "rgw_daemons": [{"id": "s.a", "settings": {}, "port": 8080}, {"id": "t.a", "settings": {}}],
    "daemon_identity": {"mons": [{"id": "a"}]},
    "_mon_handled": "{{ ceph_mons }}",
}
CASES: dict[str, dict[str, Any]] = {
    "mgr_unmanaged": {"mgr_ports": ["9283/tcp"]},
    "mgr_managed": {**MANAGED, "mgr_ports": ["8443/tcp", "9283/tcp"]},
    "rgw_managed": MANAGED,
    "mon_created": {**MANAGED, "mon_new_cluster": True},
    "mon_taken_over": {"mon_new_cluster": False},
    # This is the last case, because its failure ends the playbook.
    "mon_failed": {"mon_new_cluster": True, "not_ready": ["mon.a"]},
}


def copy_collection(target: Path) -> None:
    """Copy the roles to `target`. Our modules and those in BUILTIN only record their calls."""
    shutil.copytree(ROOT / "roles", target / "roles")
    for path in target.glob("roles/*/tasks/*.yml"):
        builtin = rf"ansible\.builtin\.({'|'.join(BUILTIN)}):"
        path.write_text(re.sub(builtin, r"ceph_orchestrator.ceph.\1:", path.read_text()))
    actions = target / "plugins/action"
    actions.mkdir(parents=True)
    for name in (*BUILTIN, *(path.stem for path in ROOT.glob("plugins/modules/ceph_*.py"))):
        (actions / f"{name}.py").write_text(RECORDER)
    for path in (ROOT / "plugins").iterdir():
        if path.name not in {"action", "modules"}:
            (actions.parent / path.name).symlink_to(path)


def make_play(case: str) -> dict[str, Any]:
    """Return the play that runs the task files of a case on the host of the same name."""
    name = case.partition("_")[0]
    roles = ({"name": f"ceph_orchestrator.ceph.{name}", "tasks_from": file} for file in FILES[name])
    variables = {**COMMON, **CASES[case]}
    tasks = [{"ansible.builtin.include_role": role, "vars": variables} for role in roles]
    return {"hosts": case, "gather_facts": False, "tasks": tasks}


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Run all cases in one playbook, and return the folder with each case's module calls."""
    directory = tmp_path_factory.mktemp("roles")
    copy_collection(directory / "collections/ansible_collections/ceph_orchestrator/ceph")
    (directory / "play.json").write_text(json.dumps([make_play(case) for case in CASES]))
    (directory / "ansible.cfg").touch()
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", ",".join(CASES), "play.json"],
        cwd=directory,
        check=False,
        capture_output=True,
        text=True,
        env={
            **os.environ,
            "ANSIBLE_CONFIG": str(directory / "ansible.cfg"),
            "ANSIBLE_COLLECTIONS_PATH": str(directory / "collections"),
            "ANSIBLE_COLLECTIONS_SCAN_SYS_PATH": "false",
            "LC_ALL": "C.UTF-8",
        },
    )
    assert "not in quorum: mon.a" in done.stdout, done.stdout + done.stderr
    return directory


def module_calls(folder: Path, case: str, module: str) -> list[dict[str, Any]]:
    """Return the arguments of each call of `module` in this case."""
    lines = (folder / f"{case}.calls").read_text().splitlines()
    return [arguments for name, arguments in map(json.loads, lines) if name == module]


@pytest.mark.parametrize(
    ("case", "opened"),
    [
        ("mgr_unmanaged", []),
        ("mgr_managed", [{"daemons": ["mgr"], "ports": ["8443/tcp", "9283/tcp"]}]),
        ("rgw_managed", [{"daemons": ["rgw"], "ports": ["8080/tcp"]}]),
        ("mon_created", [{"daemons": ["mon"], "ports": ["3301/tcp", "6790/tcp"]}]),
    ],
)
def test_ports_are_opened_only_if_the_inventory_allows_it(folder, case, opened):
    assert module_calls(folder, case, "ceph_firewall") == opened


def test_ports_are_not_part_of_a_daemons_description(folder):
    (managed_setup,) = module_calls(folder, "mgr_managed", "ceph_systemd_daemon")
    assert module_calls(folder, "mgr_unmanaged", "ceph_systemd_daemon") == [managed_setup]


@pytest.mark.parametrize(
    ("case", "at_once", "later"),
    [
        ("mon_failed", False, []),
        ("mon_created", False, [{"name": "ceph-mon@a.service", "enabled": True}]),
        ("mon_taken_over", True, []),
    ],
)
def test_a_creation_that_failed_leaves_nothing_enabled(folder, case, at_once, later):
    """The mons of a new cluster are enabled at boot only after they have a quorum."""
    assert [setup["enabled"] for setup in module_calls(folder, case, "ceph_systemd_daemon")] == [
        at_once
    ]
    assert module_calls(folder, case, "systemd_service") == later


def test_bootstrap_users_are_removed_only_from_a_new_cluster(folder):
    (removal,) = module_calls(folder, "mon_created", "ceph_auth")
    assert {"entity": "client.bootstrap-mds", "state": "absent"} in removal["users"]
    assert module_calls(folder, "mon_taken_over", "ceph_auth") == []
