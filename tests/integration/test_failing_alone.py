"""With the real Ansible, an odd host or a failing role holds up no other."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from orchestrator.ansible.launch import PlaybookRequest
from orchestrator.ansible.results.facts import build_facts
from orchestrator.ansible.run import Runner
from tests.contract.paths import ROOT

PYTHONS = {
    "noise": f'echo Welcome; {sys.executable} "$@"; echo Goodbye',
    "garbage": "echo garbage",
    "bytes": r"printf '{\"host\": {\"hostname\": \"\377\376\"}}\n'".replace('\\"', '"'),
    "huge": "head -c 3000000 /dev/zero | tr '\\0' x",
    "list": "echo '[1]'",
    "empty": """echo '{"host": {}, "cluster": "all is well"}'""",
    "types": """echo '{"host": {"conf": 1, "daemons": 2, "devices": 3}, "failures": [{}]}'""",
    "crash": "kill -SEGV $$",
}
"""What stands in the place of each host's Python."""


def test_each_odd_host_is_unknown_and_the_others_are_read(tmp_path: Path) -> None:
    """A host whose Python gives no valid facts is unreachable, with an error of limited size.

    Extra text around a valid answer ("noise") does no harm.
    """
    hosts = {}
    for number, (name, script) in enumerate(PYTHONS.items(), 1):
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
        hosts[f"127.0.0.{number}"] = {"ansible_python_interpreter": str(tmp_path / name)}
    inventory = {"all": {"vars": {"ansible_connection": "local"}, "hosts": hosts}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump(inventory))
    runner = Runner(
        inventories=(tmp_path / "inventory.yml",),
        artifacts=tmp_path / "runs",
        on_progress=lambda _progress: None,
        canceled=lambda: False,
    )

    outcome = runner.observe()
    host_facts = dict(
        zip(PYTHONS, build_facts(runner.members(), outcome).hosts.values(), strict=True)
    )

    assert [name for name, host in host_facts.items() if host.reachable] == ["noise"]
    assert all(
        20 < len(host.error.encode()) < 2100 for name, host in host_facts.items() if name != "noise"
    )


def test_each_role_and_each_deletion_has_its_turn_after_a_failure(tmp_path: Path) -> None:
    """Without a cluster every module fails. The Secret that nobody needs cannot be read."""
    variables = {
        "ansible_python_interpreter": sys.executable,
        "ceph_secrets": {"lost": {"key": "{{ undefined }}"}},
        "object_stores_wanted": [{"name": "new"}],
        "object_stores_removed": [{"name": "old"}],
        "object_users_wanted": [{"name": "alice", "store": "new"}],
    }
    task = {
        "ansible.builtin.include_tasks": str(ROOT / "playbooks" / "tasks" / "object_role.yml"),
        "loop": ["object_stores", "object_users"],
        "loop_control": {"loop_var": "object_role"},
    }
    play = {"hosts": "all", "gather_facts": False, "vars": variables, "tasks": [task]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    program = Path(sys.executable).with_name("ansible-playbook")
    environment = {
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".venv" / "collections"),
        "ANSIBLE_STDOUT_CALLBACK": "default",
        "CEPH_CONF": str(tmp_path / "none"),
    }

    output = subprocess.run(
        [program, "-c", "local", "-i", "a,b", tmp_path / "play.yml"],
        env={**os.environ, **environment},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    ).stdout

    assert "update the realms and zones" in output, output
    # Ansible lists the hosts of an include in the order in which they answered.
    assert re.search(r"absent\.yml for (a, b|b, a) ", output), output
    assert "remove the users of the object" in output, output
    assert "undefined" not in output


@pytest.mark.parametrize(
    "task",
    [
        {},
        {"no_log": True},
        {"run_once": True},
        {"register": "answer", "until": "answer is success", "retries": 1, "delay": 0},
        {"delegate_to": "{{ item }}", "loop": ["alive", "dead"]},
        {"delegate_to": "{{ item }}", "loop": ["dead", "alive"], "no_log": True},
    ],
    ids=["plain", "secret", "once", "until", "loop", "secret loop"],
)
def test_a_dead_host_is_not_blamed_on_the_one_that_delegates_to_it(tmp_path: Path, task) -> None:
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    hosts = {
        "alive": local,
        "other": local,
        "dead": {"ansible_host": "127.0.0.1", "ansible_ssh_executable": str(tmp_path / "ssh")},
    }
    (tmp_path / "ssh").write_text("#!/bin/sh\necho No route to host >&2; exit 255\n")
    (tmp_path / "ssh").chmod(0o755)
    tasks = [{"name": "Ask", "ansible.builtin.ping": {}, "delegate_to": "{{ 'dead' }}", **task}]
    play = {"hosts": "alive,other", "gather_facts": False, "tasks": tasks}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts}}))
    shown = []
    runner = Runner(
        inventories=(tmp_path / "inventory.yml",),
        artifacts=tmp_path / "runs",
        on_progress=shown.append,
        canceled=lambda: False,
    )

    outcome = runner.run(PlaybookRequest(playbook=str(tmp_path / "play.yml"), extra={}, forks=2))

    assert [(failure.host, failure.unreachable) for failure in outcome.failures] == [("dead", True)]
    assert {progress.host for progress in shown if progress.kind == "unreachable"} == {"dead"}
