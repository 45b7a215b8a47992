"""A refusal by Ceph holds up only what needs the refused thing, and still fails the role.

The real Ansible runs a copy of the roles on two hosts, as in `test_daemon_tasks.py`. A module fails
if `refusals` has a result for it.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.unit.roles.test_daemon_tasks import MON, RECORDER, copy_collection, module_calls

REFUSER = RECORDER.replace(
    'return {"missing": task_vars.get("not_ready", [])}',
    """refusal = task_vars["refusals"].get(self._task.action.split(".")[-1])
        if refusal is None:
            return {"keys": {"mgr.a": "a key"}}
        return {"failed": True, "msg": "Ceph says no", **refusal}""",
)
USERS = ("client.gone", "client.kept")
CLIENTS = {
    "clients_removed": list(USERS),
    "clients_keyrings_removed": [{"entity": user, "path": f"/etc/{user}"} for user in USERS],
}


def refused_user(entity):
    failure = {"object": f"user {entity}", "code": "Failed", "message": "no"}
    return {"ceph_auth": {"failures": [failure]}}


REFUSED_MODULE = {"ceph_mgr_module": {}}
# The name of a case begins with its role.
CASES = {
    "clients_other": {**CLIENTS, "refusals": refused_user("client.new")},
    "clients_removed": {**CLIENTS, "refusals": refused_user("client.kept")},
    "clients_all": {**CLIENTS, "refusals": {"ceph_auth": {}}},
    "mirroring_module": {
        "mirroring_modules": [{"name": "mirroring"}],
        "mirroring_wanted": [{"name": "pool/images"}],
        "refusals": REFUSED_MODULE,
    },
    "nfs_module": {
        "nfs_enable_module": True,
        "nfs_clusters": [{"name": "new"}],
        "nfs_former_servers": ["old.a"],
        "refusals": REFUSED_MODULE,
    },
    "mirroring_both": {
        "mirroring_modules": [{"name": "mirroring"}],
        "mirroring_wanted": [{"name": "filesystem/files"}],
        "refusals": {**REFUSED_MODULE, "ceph_mirroring": {"msg": "it is off"}},
    },
    "nfs_both": {
        "nfs_enable_module": True,
        "nfs_exports": [{"cluster": "new"}],
        "refusals": {**REFUSED_MODULE, "ceph_nfs_export": {"msg": "it is off"}},
    },
    "mgr_module": {"mgr_modules": [{"name": "odd"}], "refusals": REFUSED_MODULE},
}


def make_play(case):
    """Return a play that runs the role. Like `objects.yml`, it goes on after a failure."""
    role = {"name": f"ceph_orchestrator.ceph.{case.partition('_')[0]}", "rolespec_validate": False}
    report = {
        "ceph_orchestrator.ceph.ceph_intent": {"error": "{{ ansible_failed_result.msg }}"},
        "when": "ansible_failed_result is defined",
    }
    variables = {
        "ansible_connection": "local",
        "ceph_fsid": "0a1b2c3d-1111-4222-8333-444455556666",
        "ceph_admin_host": case,
        "ceph_mons": [{"name": "a", "host": case, **MON}],
        "mgr_daemons": [{"id": "a"}],
        **CASES[case],
    }
    task = {"block": [{"ansible.builtin.include_role": role}], "rescue": [report]}
    return {"hosts": f"{case},{case}_2", "gather_facts": False, "vars": variables, "tasks": [task]}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    directory = tmp_path_factory.mktemp("refusals")
    collection = directory / "collections/ansible_collections/ceph_orchestrator/ceph"
    copy_collection(collection)
    for action in collection.glob("plugins/action/*.py"):
        action.write_text(REFUSER)
    (directory / "play.json").write_text(json.dumps([make_play(case) for case in CASES]))
    (directory / "ansible.cfg").touch()
    hosts = [host for case in CASES for host in (case, f"{case}_2")]
    for host in hosts:
        (directory / f"{host}.calls").touch()
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", ",".join(hosts), "play.json"],
        cwd=directory,
        check=False,
        stdin=subprocess.DEVNULL,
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
    assert "PLAY RECAP" in done.stdout, done.stdout + done.stderr
    return directory


@pytest.mark.parametrize("case", CASES)
def test_the_role_fails_with_the_reason_of_ceph(folder, case):
    error = "Ceph says no; it is off" if case.endswith("_both") else "Ceph says no"
    assert module_calls(folder, case, "ceph_intent") == [{"error": error}]


@pytest.mark.parametrize(
    ("case", "removed"),
    [("clients_other", list(USERS)), ("clients_removed", ["client.gone"]), ("clients_all", [])],
)
def test_only_a_user_that_may_still_exist_keeps_its_keyring(folder, case, removed):
    for host in (case, f"{case}_2"):
        calls = module_calls(folder, host, "ceph_keyring")
        assert [keyring["entity"] for call in calls for keyring in call["keyrings"]] == removed


@pytest.mark.parametrize(
    ("case", "module", "argument"),
    [
        ("mirroring_module", "ceph_mirroring", "mirrored"),
        ("nfs_module", "ceph_nfs", "clusters"),
        ("nfs_module", "ceph_nfs", "former_servers"),
        ("mgr_module", "ceph_ready_info", "mgrs"),
    ],
)
def test_a_refused_mgr_module_holds_up_no_other_task(folder, case, module, argument):
    assert any(call.get(argument) for call in module_calls(folder, case, module))
