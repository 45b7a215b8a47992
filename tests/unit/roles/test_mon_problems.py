"""Test the problems for which the mon role refuses to run.

The real Ansible evaluates the role's variables.
"""

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

VARIABLES = Path(__file__).parents[3] / "roles/mon/vars/main.yml"
OURS = "0a1b2c3d-1111-4222-8333-444455556666"
OTHER = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
REPORT: dict[str, Any] = {
    "fsid": "",
    "mons": [],
    "formed": False,
    "osd_fsids": [],
    "mon_key": "",
    "admin_key": "",
    "offer": {"fsid": OURS, "mon_key": "k", "admin_key": "k"},
}
REFUSED = (
    f"another Ceph cluster is on these hosts: {OTHER}. To make a new one anyway, list it in "
    "mon_new_cluster_despite"
)
CASES: dict[str, tuple[dict[str, Any], dict[str, Any], list[str]]] = {
    "blank": ({}, {}, []),
    "cephadm": ({"other_clusters": [OTHER]}, {}, [REFUSED]),
    "disks": ({"osd_fsids": [OTHER]}, {}, [REFUSED]),
    "named": ({"osd_fsids": [OTHER]}, {"mon_new_cluster_despite": [OTHER]}, []),
    "the_orchestrator_asked": ({"osd_fsids": [OTHER]}, {"ceph_targets": "ceph_targets"}, []),
    "adopted_by_cephadm": ({"other_clusters": [OTHER], "fsid": OTHER}, {}, [REFUSED]),
    "begun_earlier": ({"osd_fsids": [OTHER], "fsid": OURS}, {}, []),
}


def task(name: str, folder: Path) -> dict[str, Any]:
    """Return a task that writes the problems of the named case to a file.

    The role's preflight check finds these problems in the hosts' reports.
    """
    report, values, _expected = CASES[name]
    told = {"content": "{{ _mon_problems | to_json }}", "dest": str(folder / name), "mode": "0600"}
    given = {
        "_mon_members": [{"name": "a", "host": "localhost"}],
        "_mon_reports": [{**REPORT, **report}],
        "_mon_reporters": ["localhost"],
        "mon_new_cluster_despite": [],
    }
    return {"ansible.builtin.copy": told, "vars": {**given, **values}}


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Run all cases in one playbook, and return the folder with one result file per case."""
    made = tmp_path_factory.mktemp("role")
    play = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "vars": {"ansible_python_interpreter": sys.executable},
        "vars_files": [str(VARIABLES)],
        "tasks": [task(name, made) for name in CASES],
    }
    (made / "play.json").write_text(json.dumps([play]))
    (made / "ansible.cfg").touch()
    subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", "localhost,", "play.json"],
        cwd=made,
        check=True,
        env={**os.environ, "ANSIBLE_CONFIG": str(made / "ansible.cfg"), "LC_ALL": "C.UTF-8"},
    )
    return made


@pytest.mark.parametrize("case", CASES)
def test_a_playbook_run_by_hand_makes_no_second_cluster(folder: Path, case: str) -> None:
    assert json.loads((folder / case).read_text()) == CASES[case][2]
