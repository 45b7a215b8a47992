"""Each playbook for a step holds the lock while it works, and collects facts at its end."""

import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from orchestrator.ansible.arguments.variables import TARGETS_OF
from orchestrator.planning.joined_steps import ORDER
from tests.contract.paths import ROOT

OTHER_PLAYBOOKS = {
    "backup",
    "connect",
    "request",
    "reboot",
    "shutdown",
    "snapshot",
    "metrics",
    "recover",
    "credentials",
    "upgrade_pause",
    "facts",
    "lock",
    "services",
    "unlock",
    "version",
}
STEP_PLAYBOOKS = sorted(
    {path.stem for path in (ROOT / "playbooks").glob("*.yml")} - OTHER_PLAYBOOKS
)


def read_plays(name: str) -> list[dict[str, Any]]:
    return list(yaml.safe_load(Path(ROOT / "playbooks" / f"{name}.yml").read_text()))


@pytest.mark.parametrize("name", STEP_PLAYBOOKS)
def test_a_step_holds_the_lock_from_its_first_play_on_and_ends_with_facts(name: str) -> None:
    imported = [play.get("ansible.builtin.import_playbook", "") for play in read_plays(name)]
    assert imported[0] == "lock.yml"
    assert imported[-2:] == ["unlock.yml", "facts.yml"]


def test_a_lock_that_is_held_elsewhere_stops_all_hosts() -> None:
    *_, play = read_plays("lock")
    assert play["any_errors_fatal"] is True


@pytest.mark.parametrize("name", ["facts", "lock"])
def test_every_playbook_first_refuses_an_old_ansible(name: str) -> None:
    assert read_plays(name)[0]["ansible.builtin.import_playbook"] == "version.yml"


def roles_of(play: dict[str, Any]) -> list[str]:
    imported = [task["ansible.builtin.import_role"]["name"] for task in play.get("tasks", ())]
    return [*(role["role"] for role in play.get("roles", ())), *imported]


@pytest.mark.parametrize("name", ["mon", "mgr", "osd"])
def test_site_yml_has_the_plays_of_all_daemons(name: str) -> None:
    """site.yml repeats the play of the daemon's own playbook, only with other `hosts`."""
    (daemon_play,) = [play for play in read_plays(name) if roles_of(play)]
    (site_play,) = [play for play in read_plays("site") if roles_of(play) == roles_of(daemon_play)]
    hosts = "{{ " + f"{name}_targets | default('{name}s')" + " }}"
    assert site_play == {**daemon_play, "hosts": hosts}


@pytest.mark.parametrize("name", ["mon", "mgr", "osd"])
def test_the_playbook_of_a_daemon_lists_the_task_files_of_its_role_in_order(name: str) -> None:
    playbook = (ROOT / "playbooks" / f"{name}.yml").read_text()
    role = (ROOT / "roles" / name / "tasks" / "main.yml").read_text()
    listed = re.findall(r"^#   (\w+\.yml) ", playbook, re.MULTILINE)
    assert listed == re.findall(r"_tasks: (\w+\.yml)", role)


def test_without_a_quorum_a_run_ends_for_all_hosts() -> None:
    tasks = yaml.safe_load((ROOT / "roles" / "mon" / "tasks" / "quorum.yml").read_text())
    checks = [task for task in tasks if task["name"] == "Make sure that the mons are in quorum"]
    (task,) = checks
    assert task["any_errors_fatal"] is True


def test_the_plays_of_a_whole_cluster_have_the_order_of_its_plan() -> None:
    roles = [role for play in read_plays("site") for role in roles_of(play)]
    names = [role.rpartition(".")[2] for role in roles]
    assert [f"{name}_targets" for name in names] == [TARGETS_OF[kind] for kind in ORDER]
