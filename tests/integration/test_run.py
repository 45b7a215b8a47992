"""Runs the real ansible-runner and Ansible against this machine, under three host names.

The tests change nothing on this machine.

A look (`observe`) is a run that only gathers facts. `members()` returns the hosts of the inventory.
The `Outcome` of a run has `reports`, the raw facts by host, and `run`, the name of its folder of
artifacts. Tests patch `content.playbook` to run a playbook of their own.
"""

import json
import os
import signal
import sys
import threading
import time
from importlib.metadata import version
from pathlib import Path

import pytest

from orchestrator.ansible import content, private
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.inventories import InventoryError
from orchestrator.ansible.launch import PlaybookRequest
from orchestrator.ansible.launching import patches
from orchestrator.ansible.results import artifacts
from orchestrator.ansible.results.events import Progress
from orchestrator.ansible.results.facts import build_facts
from orchestrator.ansible.run import Runner
from orchestrator.model.facts import FactsQuery
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from orchestrator.report import tasks

LOCAL_INVENTORY = """\
all:
  vars:
    ansible_connection: local
    ansible_python_interpreter: {python}
    ansible_password: a-password-of-the-inventory
  hosts: {{127.0.0.1: {{}}, 127.0.0.2: {{}}, 127.0.0.10: {{ceph_allow_loop_devices: true}}}}
  children: {{mons: {{hosts: {{127.0.0.1: {{}}}}}}}}
"""


@pytest.fixture
def inventory(tmp_path: Path) -> Path:
    path = tmp_path / "inventory.yml"
    path.write_text(LOCAL_INVENTORY.format(python=sys.executable))
    return path


@pytest.fixture(autouse=True)
def private_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return the folder for the secret files of runs, which must be empty after each run."""
    folder = tmp_path / "private"
    folder.mkdir()
    monkeypatch.setattr(private, "TMPFS", folder)
    return folder


def make_runner(
    inventory: Path, tmp_path: Path, progress_events: list[Progress], cancel: threading.Event
) -> Runner:
    """Return a runner that appends to `progress_events`, and stops when `cancel` is set."""
    return Runner(
        inventories=(inventory,),
        artifacts=tmp_path / "runs",
        on_progress=progress_events.append,
        canceled=cancel.is_set,
    )


def test_a_look_reports_every_host_and_leaves_only_artifacts(
    inventory: Path, tmp_path: Path, private_folder: Path
) -> None:
    progress_events: list[Progress] = []
    before = signal.getsignal(signal.SIGINT), signal.getsignal(signal.SIGTERM)
    ansible = make_runner(inventory, tmp_path, progress_events, threading.Event())
    outcome = ansible.observe()
    facts = build_facts(ansible.members(), outcome)
    assert outcome.ok, outcome.failures
    assert (outcome.changed, outcome.canceled) == (0, False)
    assert list(facts.hosts) == ["127.0.0.1", "127.0.0.2", "127.0.0.10"]
    assert all(host.reachable and host.hostname for host in facts.hosts.values())
    assert facts.hosts["127.0.0.1"].groups == ("mons",)  # type: ignore[index]
    assert facts.cluster is None
    assert {progress.host for progress in progress_events if progress.kind == "ok"} == set(
        facts.hosts
    )
    assert (signal.getsignal(signal.SIGINT), signal.getsignal(signal.SIGTERM)) == before
    assert list(private_folder.iterdir()) == []
    command_record = json.loads((tmp_path / "runs" / outcome.run / "command").read_text())
    assert set(command_record) == {"command", "cwd"}
    task_records = tasks.read(tmp_path / "runs", outcome.run, "facts.yml")
    assert {(task.host, task.role) for task in task_records} == {
        (host, "facts") for host in facts.hosts
    }
    assert all(task.state is tasks.TaskState.OK and 0 < task.seconds < 300 for task in task_records)
    assert all(abs(task.start - time.time()) < 600 for task in task_records)
    artifact_files = (path for path in (tmp_path / "runs").rglob("*") if path.is_file())
    assert not [
        path for path in artifact_files if "a-password-of" in path.read_text(errors="replace")
    ]


FOREIGN_ANSIBLE_CFG = """\
[defaults]
any_errors_fatal = True
no_log = True
strategy = mitogen_linear
verbosity = 3
[inventory]
enable_plugins = ini
[tags]
run = install
"""


def test_a_look_ignores_the_ansible_cfg_of_another_project(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "ansible.cfg").write_text(FOREIGN_ANSIBLE_CFG)
    inventory = tmp_path / "hosts.ini"
    inventory.write_text("127.0.0.1 ansible_connection=local\n")
    ansible = make_runner(inventory, tmp_path, [], threading.Event())
    members = ansible.members()
    outcome = ansible.observe()
    facts = build_facts(members, outcome)
    assert outcome.ok, outcome.failures
    assert [host.reachable for host in facts.hosts.values()] == [True]


def test_a_look_at_some_hosts_leaves_the_others_alone(inventory: Path, tmp_path: Path) -> None:
    chosen_hosts = (HostName("127.0.0.10"), HostName("no-longer-listed"))
    ansible = make_runner(inventory, tmp_path, [], threading.Event())
    outcome = ansible.observe(FactsQuery(only_hosts=chosen_hosts))
    assert outcome.ok, outcome.failures
    assert list(outcome.reports) == ["127.0.0.10"]
    assert len(ansible.members()) == 3


def test_a_kind_of_object_that_fails_does_not_hold_up_the_next_one(
    inventory: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("CEPH_CONF", str(tmp_path / "ceph.conf"))  # there is no cluster
    progress_events: list[Progress] = []
    extra = {"object_roles": ["pools", "facts"], "pools_wanted": [{"name": "images"}]}
    request = PlaybookRequest(playbook="objects.yml", extra={**extra, "facts_hosts": []}, forks=1)
    outcome = make_runner(inventory, tmp_path, progress_events, threading.Event()).run(request)

    ends = [
        (progress.kind, progress.task)
        for progress in progress_events
        if progress.kind in {"ok", "failed"}
    ]
    failed = next(index for index, task_end in enumerate(ends) if task_end[0] == "failed")
    assert "Keep the pools" in ends[failed][1]
    assert any(end == "ok" and "Gather facts" in task for end, task in ends[failed:])
    assert not outcome.ok
    assert [failure.task for failure in outcome.failures] == ["Report what could not be made"]


def test_a_canceled_run_says_so_and_leaves_no_process(
    inventory: Path, tmp_path: Path, private_folder: Path
) -> None:
    cancel = threading.Event()
    cancel.set()
    outcome = make_runner(inventory, tmp_path, [], cancel).observe()
    assert (outcome.ok, outcome.canceled, outcome.failures) == (False, True, ())
    assert list(private_folder.iterdir()) == []
    assert gone_within(10.0, str(tmp_path))


SLEEP_PLAYBOOK = """\
- hosts: all
  gather_facts: false
  tasks:
    - name: Sleep
      ansible.builtin.command: sleep 300.{number}
"""


def test_a_cancel_in_mid_task_leaves_no_process_within_ten_seconds(
    inventory: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    number = f"{os.getpid()}"
    sleeping = "\0".join(("sleep", f"300.{number}"))
    playbook = tmp_path / "sleep.yml"
    playbook.write_text(SLEEP_PLAYBOOK.format(number=number))
    monkeypatch.setattr(content, "playbook", lambda _name: playbook)
    cancel = threading.Event()

    def cancel_at_start(progress: Progress) -> None:
        if progress.kind == "start":
            cancel.set()

    ansible = Runner(
        inventories=(inventory,),
        artifacts=tmp_path / "runs",
        on_progress=cancel_at_start,
        canceled=lambda: cancel.is_set() and running_now(sleeping),
    )
    before = signal.getsignal(signal.SIGINT), signal.getsignal(signal.SIGTERM)
    outcome = ansible.observe()
    assert (outcome.ok, outcome.canceled, outcome.failures) == (False, True, ())
    assert gone_within(10.0, number)
    assert (signal.getsignal(signal.SIGINT), signal.getsignal(signal.SIGTERM)) == before
    assert list((tmp_path / "processes").iterdir()) == []


def running_now(text: str) -> bool:
    """Return whether any process has this text in its command line."""
    return any(text in command_line(path) for path in Path("/proc").glob("[0-9]*/cmdline"))


PROGRAMS = {"127.0.0.2": "grep -q nothing"}
MARKER = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="
LOOP_PLAYBOOK = """\
- hosts: all
  gather_facts: false
  tasks:
    - name: Use the key
      ansible.builtin.command: "{{{{ program }}}}"
      args: {{stdin: "{{{{ ceph_admin_key }}}} {{{{ item }}}}"}}
      loop: [1, 2]
      no_log: true
"""


def test_a_key_is_nowhere_but_in_the_run_itself(
    inventory: Path, tmp_path: Path, private_folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    playbook = tmp_path / "loop.yml"
    playbook.write_text(LOOP_PLAYBOOK.format())
    monkeypatch.setattr(content, "playbook", lambda _name: playbook)
    command_lines: list[str] = []
    progress_events: list[Progress] = []

    def watching() -> bool:
        """Record all command lines whenever the runner asks whether to cancel."""
        command_lines.extend(command_line(path) for path in Path("/proc").glob("[0-9]*/cmdline"))
        return False

    ansible = Runner(
        inventories=(inventory,),
        artifacts=tmp_path / "runs",
        on_progress=progress_events.append,
        canceled=watching,
    )
    hosts = ("127.0.0.1", "127.0.0.2", "127.0.0.10")
    outcome = ansible.apply(
        Variables(
            playbook="loop.yml",
            targets=(),
            hosts={HostName(name): {"program": PROGRAMS.get(name, "cat")} for name in hosts},
            extra={"ceph_admin_key": MARKER},
        )
    )
    assert [failure.host for failure in outcome.failures] == ["127.0.0.2"]
    assert command_lines
    assert not [line for line in command_lines if MARKER in line]
    assert MARKER not in str(progress_events) + str(outcome)
    artifact_files = [path for path in (tmp_path / "runs").rglob("*") if path.is_file()]
    assert not [path for path in artifact_files if MARKER in path.read_text(errors="replace")]
    assert list(private_folder.iterdir()) == []


TOUCH_PLAYBOOK = """\
- hosts: all
  gather_facts: false
  tasks:
    - name: Show what a role would get
      ansible.builtin.file:
        path: "{{ place }}/{{ inventory_hostname }} {{ osd_crush_location }} {{ osd_restarts }}"
        state: touch
        mode: "0600"
"""


def test_variables_of_another_project_do_not_reach_our_roles(
    inventory: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    playbook = tmp_path / "plays" / "touch.yml"
    playbook.parent.mkdir()
    playbook.write_text(TOUCH_PLAYBOOK)
    monkeypatch.setattr(content, "playbook", lambda _name: playbook)
    foreign_variables = "{osd_crush_location: {root: default, rack: r1}, osd_restarts: [7]}"
    for place in ("host_vars/127.0.0.1.yml", "group_vars/mons.yml", "group_vars/all.yml"):
        (tmp_path / place).parent.mkdir(exist_ok=True)
        (tmp_path / place).write_text(foreign_variables)
    output_folder = tmp_path / "told"
    output_folder.mkdir()
    ansible = make_runner(inventory, tmp_path, [], threading.Event())
    ansible.members()
    outcome = ansible.apply(
        Variables(
            playbook="touch.yml",
            targets=(),
            hosts={HostName("127.0.0.1"): {"osd_crush_location": "host=a"}},
            extra={"place": str(output_folder)},
        )
    )
    assert outcome.ok, outcome.failures
    assert [path.name for path in output_folder.iterdir()] == ["127.0.0.1 host=a []"]


PYTHON_PLAYBOOK = """\
- hosts: all
  gather_facts: false
  tasks:
    - name: Have a module say which Python runs it
      ansible.builtin.setup: {gather_subset: ["!all", "!min", python]}
    - name: Show it
      ansible.builtin.file:
        path: "{{ place }}/{{ ansible_facts.python.executable | replace('/', ' ') }}"
        state: touch
        mode: "0600"
"""


@pytest.mark.parametrize(
    ("host_variable", "chosen"),
    [
        ("", " usr bin python3"),
        ("ansible_interpreter_python_fallback: [/usr/bin/python3.11]", " usr bin python3.11"),
    ],
    ids=["usual", "of the inventory"],
)
def test_hosts_work_with_the_python_that_ceph_is_packaged_for(
    host_variable: str, chosen: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)  # away from an ansible.cfg that names one
    playbook = tmp_path / "choose.yml"
    playbook.write_text(PYTHON_PLAYBOOK)
    monkeypatch.setattr(content, "playbook", lambda _name: playbook)
    inventory = tmp_path / "hosts.yml"
    inventory.write_text(f"all: {{hosts: {{a: {{ansible_connection: local, {host_variable}}}}}}}")
    output_folder = tmp_path / "told"
    output_folder.mkdir()
    ansible = make_runner(inventory, tmp_path, [], threading.Event())
    outcome = ansible.run(
        PlaybookRequest(playbook="choose.yml", extra={"place": str(output_folder)}, forks=1)
    )
    assert outcome.ok, outcome.failures
    assert [path.name for path in output_folder.iterdir()] == [chosen]


ECHO_PLAYBOOK = """\
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.fail:
        msg: "got {{ [extra, own, common] | map('dict2items') | list | to_json }}"
"""


def test_no_variable_of_a_run_is_a_template(
    inventory: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    playbook = tmp_path / "echo.yml"
    playbook.write_text(ECHO_PLAYBOOK)
    monkeypatch.setattr(content, "playbook", lambda _name: playbook)
    texts = ["{{ 1 }}", "{% if true %}a{% endif %}", "pass{#word", '{"a": 1}', "off"]
    value = {"{{ 2 }}": texts}
    overlay = {"all": {"hosts": {"127.0.0.1": {"own": value}}, "vars": {"common": value}}}
    request = PlaybookRequest(
        playbook="echo.yml", extra={"extra": value}, overlay=overlay, limit=["127.0.0.1"], forks=1
    )
    (failure,) = make_runner(inventory, tmp_path, [], threading.Event()).run(request).failures
    assert failure.message == f"got {json.dumps([[{'key': '{{ 2 }}', 'value': texts}]] * 3)}"


def gone_within(seconds: float, word: str) -> bool:
    """Return whether all processes with `word` in their command line end within `seconds`."""
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        if not any(word in command_line(path) for path in Path("/proc").glob("[0-9]*/cmdline")):
            return True
        time.sleep(0.1)
    return False


def command_line(path: Path) -> str:
    try:
        return path.read_text(errors="replace")
    except OSError:
        return ""  # it ended meanwhile


def test_the_second_run_uses_the_module_that_the_first_one_packed(
    inventory: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    ansible = make_runner(inventory, tmp_path, [], threading.Event())
    request = PlaybookRequest(playbook="facts.yml", extra={}, limit=["127.0.0.1"], forks=1)
    assert ansible.run(request).ok
    (packed,) = (tmp_path / "orchestrator/modules").glob("*/*ceph_host_info*")
    packed.write_text("no module")
    assert not ansible.run(request).ok


def test_old_runs_are_rotated_away(
    inventory: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(artifacts, "KEPT_RUNS", 2)
    ansible = make_runner(inventory, tmp_path, [], threading.Event())
    runs = [ansible.observe().run for _ in range(4)]
    left = sorted(path.name for path in (tmp_path / "runs").iterdir())
    assert runs[-1] in left
    assert len(left) <= 3


def test_other_runs_do_not_remove_the_artifacts_of_a_long_one(
    inventory: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(artifacts, "KEPT_RUNS", 1)
    last_other_run: list[str] = []

    def meanwhile() -> bool:
        """Make two other runs when the runner first asks whether to cancel."""
        if not last_other_run:
            last_other_run.append("")
            for _ in range(2):
                last_other_run[0] = (
                    make_runner(inventory, tmp_path, [], threading.Event()).observe().run
                )
        return False

    ansible = Runner(
        inventories=(inventory,),
        artifacts=tmp_path / "runs",
        on_progress=lambda _: None,
        canceled=meanwhile,
    )
    outcome = ansible.observe()
    assert outcome.ok, outcome.failures
    assert last_other_run[0] > outcome.run
    assert (tmp_path / "runs" / outcome.run / "rc").read_text() == "0"
    assert tasks.read(tmp_path / "runs", outcome.run, "facts.yml")


def test_an_inventory_that_ansible_refuses_is_named_with_its_reason(tmp_path: Path) -> None:
    broken = tmp_path / "inventory.yml"
    broken.write_text("all: [")
    with pytest.raises(InventoryError, match=r"inventory\.yml"):
        make_runner(broken, tmp_path, [], threading.Event()).members()


def test_a_broken_inventory_file_is_not_skipped(inventory: Path, tmp_path: Path) -> None:
    broken = tmp_path / "more.yml"
    broken.write_text("all: [")
    ansible = Runner(
        inventories=(inventory, broken),
        artifacts=tmp_path / "runs",
        on_progress=lambda _: None,
        canceled=lambda: False,
    )
    with pytest.raises(InventoryError, match=r"more\.yml:2: is no inventory: YAML parsing failed"):
        ansible.members()


TEMPLATES = r"""
- hosts: 127.0.0.1,127.0.0.2
  gather_facts: false
  tasks:
    - ansible.builtin.debug: {msg: "{{ not a template ( }}"}
      when: false
    - ansible.builtin.debug: {msg: "{{ inventory_hostname }}"}
    - ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname | regex_replace('.*\.(\d)', '\1') }} {{ plain }}
      vars:
        plain: !unsafe "{{ inventory_hostname }}"
"""


def test_templates_that_are_compiled_once_give_each_host_its_own_text(
    inventory: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    playbook = tmp_path / "templates.yml"
    playbook.write_text(TEMPLATES)
    monkeypatch.setattr(content, "playbook", lambda _name: playbook)
    request = PlaybookRequest(playbook="templates.yml", extra={}, forks=1)
    outcome = make_runner(inventory, tmp_path, [], threading.Event()).run(request)
    assert [failure.message for failure in outcome.failures] == [
        "1 {{ inventory_hostname }}",
        "2 {{ inventory_hostname }}",
    ]


INHERITANCE_FILTER = """
import gc, sys

def inherited(_value):
    instances = [item for item in gc.get_objects() if type(item).__name__ == "Templates"]
    (templates,) = instances
    compiled = templates._code_by_template.values()
    ahead = {id(part) for code in compiled if code for part in code.co_consts}
    frame = sys._getframe()
    while frame.f_code.co_filename != "<template>":
        frame = frame.f_back
    filters = "ansible_collections.ceph_orchestrator.ceph.plugins.filter.ceph"
    return f"template {id(frame.f_code) in ahead}, filters {filters in sys.modules}"

class FilterModule:
    def filters(self):
        return {"inherited": inherited}
"""
INHERITANCE_PLAYBOOK = """\
- hosts: 127.0.0.1
  gather_facts: false
  vars:
    near: {list: ["{{ far }}"]}
    far: "{{ 2 | inherited }}"
    asked: "{{ 3 | inherited }}"
  tasks:
    - ansible.builtin.fail: {msg: "{{ 1 | inherited }}; {{ near.list[0] }}"}
      when: asked == 'template True, filters True'
"""


@pytest.mark.skipif(not patches.for_release(version("ansible-core"), {}), reason="another Ansible")
def test_a_worker_inherits_the_code_of_its_templates_and_our_filters(
    inventory: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "filter_plugins").mkdir()
    (tmp_path / "filter_plugins" / "inherited.py").write_text(INHERITANCE_FILTER)
    (tmp_path / "ask.yml").write_text(INHERITANCE_PLAYBOOK)
    monkeypatch.setattr(content, "playbook", lambda name: tmp_path / name)
    request = PlaybookRequest(playbook="ask.yml", extra={}, forks=1)
    (failure,) = make_runner(inventory, tmp_path, [], threading.Event()).run(request).failures
    assert failure.message.split("; ") == ["template True, filters True"] * 2


def test_a_question_goes_to_all_hosts_only_if_the_last_speaker_is_silent(tmp_path, monkeypatch):
    """A question for Ceph goes to the host that answered last, and to all if that one does not."""
    ansible = make_runner(tmp_path / "hosts.yml", tmp_path, [], threading.Event())
    asked_hosts = []

    def run(request):
        asked_hosts.append("".join(request.limit or "ab"))
        cluster = {"fsid": "x", "quorum_names": ["a"], "mons": [{"name": "a", "rank": 0}]}
        reports = {speaker: {"cluster": cluster}} if speaker in asked_hosts[-1] else {}
        return Outcome(playbook=request.playbook, ok=True, run="", reports=reports)

    monkeypatch.setattr(ansible, "run", run)
    # `speaker` is the only host that answers for Ceph: twice a, then twice b.
    for speaker in "aabb":
        assert speaker in ansible.observe(FactsQuery(placement_question={"each": ["host"]})).reports
    assert asked_hosts == ["ab", "a", "a", "ab", "b"]
