"""Test which daemons the roles mon and mgr set up for an inventory without `ansible_host`.

The real Ansible runs a copy of the roles, whose modules only record their arguments.

The host `one` already has mon.a and mgr.a, but is left out by --limit. `two` has mon.b and mgr.b,
`new` has no daemon, and `off` is unreachable.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.fakes.members import FIRST_MEMBER, MONMAP, NEW_HOST, SECOND_MEMBER
from tests.privileges import needs_root
from tests.unit.roles.test_daemon_tasks import RECORDER, copy_collection, module_calls

IDENTITY = {
    "fsid": MONMAP["fsid"],
    "formed": True,
    "mons": [],
    "osd_fsids": [],
    "mon_key": "k",
    "admin_key": "k",
    "offer": {},
}
HOSTS = {
    "off": {"unreachable": True, "msg": "no route"},
    "new": NEW_HOST,
    "two": SECOND_MEMBER,
    "one": FIRST_MEMBER,
}
# What each fake module returns. A string is Python code that the module evaluates.
ANSWERS = {
    "ceph_members_info": f"{HOSTS}[task_vars['_daemon_host']]",
    "ceph_identity_info": IDENTITY,
    "ceph_ready_info": {"missing": [], "mons": MONMAP["mons"]},
    "ceph_auth": {"fsid": MONMAP["fsid"], "keys": {}},
}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """Run both roles, and return the folder with the recorded module calls of each host."""
    directory = tmp_path_factory.mktemp("names")
    collection = directory / "collections/ansible_collections/ceph_orchestrator/ceph"
    copy_collection(collection)
    for module, answer in ANSWERS.items():
        action = f"{RECORDER.rpartition('return')[0]}return {answer}\n"
        (collection / f"plugins/action/{module}.py").write_text(action)
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    group = {"hosts": dict.fromkeys(HOSTS, local)}
    (directory / "hosts.json").write_text(json.dumps({"mons": group, "mgrs": group}))
    plays = [
        {"hosts": f"{role}s", "gather_facts": False, "roles": [f"ceph_orchestrator.ceph.{role}"]}
        for role in ("mon", "mgr")
    ]
    (directory / "play.json").write_text(json.dumps(plays))
    (directory / "ansible.cfg").touch()
    program = Path(sys.executable).with_name("ansible-playbook")
    done = subprocess.run(
        [program, "-i", "hosts.json", "--limit", "!one", "play.json"],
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
    assert "its mons and mgrs are unknown: no route" in done.stdout, done.stdout + done.stderr
    assert done.stdout.count("failed=0") == 2, done.stdout + done.stderr
    return directory


@pytest.mark.parametrize(
    ("host", "expected"), [("new", ["mon.c", "mgr.c"]), ("two", ["mon.b", "mgr.b"]), ("off", [])]
)
@needs_root
def test_names_do_not_follow_the_order_or_the_limit(folder, host, expected):
    setups = module_calls(folder, host, "ceph_systemd_daemon")
    daemons = [daemon for setup in setups for daemon in setup["daemons"]]
    assert [f"{daemon['type']}.{daemon['id']}" for daemon in daemons] == expected


@needs_root
def test_present_mons_keep_their_addresses_and_their_order_in_ceph_conf(folder):
    setups = module_calls(folder, "two", "ceph_systemd_daemon")
    assert {setup["conf"]["global"]["mon_host"] for setup in setups} == {
        "[v2:192.0.2.1:3300],[v2:192.0.2.2:3300],[v2:192.0.2.3:3300,v1:192.0.2.3:6789]"
    }
