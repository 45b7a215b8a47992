"""The shell plugin `quick_sh`, in a real run of Ansible."""

import json
import sys
import threading

from orchestrator.ansible import content
from orchestrator.ansible.run import Order
from tests.integration.test_run import runner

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
    playbook, inventory, told = (tmp_path / name for name in ("play.yml", "hosts", "told"))
    playbook.write_text(PLAYBOOK)
    inventory.write_text(f"a ansible_connection=local ansible_python_interpreter={sys.executable}")
    (tmp_path / "library").mkdir()
    (tmp_path / "library" / "probe.py").write_text(PROBE)
    monkeypatch.setattr(content, "playbook", lambda _name: playbook)

    order = Order(playbook="play.yml", extra={"place": str(told)}, forks=1)
    outcome = runner(inventory, tmp_path, [], threading.Event()).run(order)

    assert outcome.ok, outcome.failures
    assert json.loads(told.read_text())["saved"] > 10
