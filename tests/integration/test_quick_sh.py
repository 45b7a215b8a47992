"""The shell plugin `quick_sh`, in a real run of Ansible.

The plugin caches the bytecode of zipped modules under /run, but only on hosts that have
/var/lib/ceph-orchestrator. `PROBE` is a module that reports how many compilations a cache has
saved.
"""

import json
import subprocess
import sys
import threading
import zipfile

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.shell import quick_sh

from orchestrator.ansible import content
from orchestrator.ansible.launch import PlaybookRequest
from tests.integration.test_run import make_runner

PLAYBOOK = """\
- hosts: all
  gather_facts: false
  tasks:
    - probe: {path: "{{ place }}"}
"""
PROBE = """\
import json, zipimport
from ansible.module_utils.basic import AnsibleModule

module = AnsibleModule({"path": {}})
with open(module.params["path"], "w") as file:
    json.dump({"saved": zipimport._compile_source.cache_info().hits}, file)
module.exit_json()
"""


def test_a_module_is_compiled_once(tmp_path, monkeypatch):
    playbook = tmp_path / "play.yml"
    inventory = tmp_path / "hosts"
    result_file = tmp_path / "result"
    playbook.write_text(PLAYBOOK)
    inventory.write_text(f"a ansible_connection=local ansible_python_interpreter={sys.executable}")
    (tmp_path / "library").mkdir()
    (tmp_path / "library" / "probe.py").write_text(PROBE)
    monkeypatch.setattr(content, "playbook", lambda _name: playbook)

    request = PlaybookRequest(playbook="play.yml", extra={"place": str(result_file)}, forks=1)
    outcome = make_runner(inventory, tmp_path, [], threading.Event()).run(request)

    assert outcome.ok, outcome.failures
    assert json.loads(result_file.read_text())["saved"] > 10


def import_zipped(root, source):
    """Import a zipped source as a host does. Return its output, and "compiled" if it was."""
    with zipfile.ZipFile(root / "payload.zip", "w") as payload:
        payload.writestr("zipped.py", source)
    program = quick_sh.READ_AND_RUN
    for folder in ("/run/", "/var/lib/"):
        program = program.replace(folder, f"{root}{folder}")
    piped = (
        f"sys.path.append({payload.filename!r})\n"
        "sys.addaudithook(lambda event, _: event == 'compile' and print('compiled'))\n"
        "import zipped"
    )
    return subprocess.check_output([sys.executable, "-c", program], input=piped, text=True).split()


@pytest.fixture
def managed_host_root(tmp_path):
    """Return the root folder of a fake host that the orchestrator manages."""
    (tmp_path / "var/lib/ceph-orchestrator").mkdir(parents=True)
    return tmp_path


def test_a_host_that_is_not_ours_keeps_nothing(tmp_path):
    assert import_zipped(tmp_path, "print(1)") == ["compiled", "1"]
    assert not (tmp_path / "run").exists()


def test_our_host_compiles_only_a_source_that_is_new(managed_host_root):
    outputs = [import_zipped(managed_host_root, f"print({number})") for number in (1, 1, 2)]

    assert outputs == [["compiled", "1"], ["1"], ["compiled", "2"]]
    assert (managed_host_root / "run/ceph-orchestrator-code").stat().st_mode & 0o777 == 0o700


def test_damaged_code_is_replaced(managed_host_root):
    import_zipped(managed_host_root, "print(1)")
    (cache_file,) = managed_host_root.glob("run/*/*")
    cache_file.write_bytes(cache_file.read_bytes()[:20])

    assert [import_zipped(managed_host_root, "print(1)") for _ in range(2)] == [
        ["compiled", "1"],
        ["1"],
    ]


def test_modules_run_where_nothing_can_be_kept(managed_host_root):
    (managed_host_root / "run").touch()

    assert import_zipped(managed_host_root, "print(1)") == ["compiled", "1"]
