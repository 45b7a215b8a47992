"""Runs a host's helper services, such as the crash collector, under systemd."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_systemd_service
short_description: Run services beside Ceph's daemons under systemd
version_added: 0.1.0
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
description:
  - Enables and starts a packaged unit, or creates a timer that runs a command at intervals. Also
    writes the files that the service needs.
  - An absent service is stopped and disabled, and its files are removed. With
    O(services[].as_found), a packaged unit keeps running if it ran before the service was set up.
  - Writes a state file for each service in C(/var/lib/ceph-orchestrator).
options:
  descriptions:
    description: The settings from which each config hash (C(record)) was computed. They are stored
      with the hash, so that later plans can show what has changed.
    type: dict
    default: {}
  services:
    description: The services.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Its name. The names of its units and of its state file contain it.
        type: str
        required: true
      state:
        description: Whether the host runs it.
        type: str
        choices: [present, absent]
        default: present
      as_found:
        description:
          - With V(absent), whether to leave the service running if it ran before it was set up. It
            is stopped if that is unknown.
        type: bool
        default: false
      record:
        description:
          - A hash of the desired configuration. It is stored with the service, so that later runs
            can detect changes.
        type: str
        default: ""
      unit:
        description: The packaged unit. Without a command, the default is C(ceph-NAME.service).
        type: str
        default: ""
      command:
        description: The command that runs at intervals.
        type: list
        elements: str
        default: []
      every:
        description: Seconds from the end of one run of the command to the next.
        type: int
        default: 900
      program:
        description: The program that must be installed.
        type: str
        default: ""
      resources:
        description: Limits for the service. A change does not restart it.
        type: dict
        default: {}
        suboptions:
          memory_limit:
            description: Bytes of memory. 0 means no limit.
            type: int
            default: 0
          cpu_limit:
            description: Thousandths of a CPU. 0 means no limit.
            type: int
            default: 0
      files:
        description: Files that the service needs. They are removed with it.
        type: list
        elements: dict
        default: []
        suboptions:
          path:
            description: The file.
            type: path
            required: true
          content:
            description: Its text.
            type: str
            default: ""
          mode:
            description: Its mode.
            type: str
            default: "0644"
      folders:
        description: Folders that must belong to the user C(ceph).
        type: list
        elements: path
        default: []
attributes:
  diff_mode:
    description: Shows files and states that would change.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Collect crashes
  ceph_orchestrator.ceph.ceph_systemd_service:
    services:
      - name: crash
        unit: ceph-crash.service
        folders: [/var/lib/ceph/crash/posted]
"""

RETURN = r"""
actions:
  description: What was done, in order.
  returned: always
  type: list
  elements: str
  sample: ["own /var/lib/ceph/crash/posted", "enable ceph-crash.service"]
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file, program
from ..module_utils.daemon import (
    container_services,
    container_setup,
    daemon_description,
    service_setup,
)


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    entries = module.params["services"]
    services = [service_setup.parse(entry, module.params["descriptions"]) for entry in entries]
    required_programs = {
        entry["program"] for entry in entries if entry["state"] == "present" and entry["program"]
    }
    program.require(sorted(required_programs))
    services = [container_services.adapt_to_containers(service) for service in services]
    uses_containers = container_setup.uses_containers()
    for service in services:
        # On a host with containers, the crash collector runs in a container of its own.
        if service.name == "crash" and not module.check_mode:
            if service.present and uses_containers:
                container_services.prepare_collector()
            else:
                container_services.remove_collector()
    state = service_setup.observe(services)
    # Fail if the unit of a wanted service is not installed. Hosts with containers skip this check.
    service_setup.check(state, [] if uses_containers else services)
    changes = service_setup.difference(state, services)
    diff = service_setup.diff(changes)
    if not module.check_mode:
        service_setup.apply(changes)
    return {"changed": bool(changes.actions()), "actions": changes.actions(), "diff": diff}


def main() -> None:
    file = {
        "path": {"type": "path", "required": True},
        "content": {"type": "str", "default": ""},
        "mode": {"type": "str", "default": "0644"},
    }
    entry = {
        "name": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "as_found": {"type": "bool", "default": False},
        "record": {"type": "str", "default": ""},
        "unit": {"type": "str", "default": ""},
        "command": {"type": "list", "elements": "str", "default": []},
        "every": {"type": "int", "default": 900},
        "program": {"type": "str", "default": ""},
        "resources": {"type": "dict", "default": {}, "options": daemon_description.LIMITS},
        "files": {"type": "list", "elements": "dict", "default": [], "options": file},
        "folders": {"type": "list", "elements": "path", "default": []},
    }
    module = AnsibleModule(
        argument_spec={
            "descriptions": {"type": "dict", "default": {}},
            "services": {"type": "list", "elements": "dict", "required": True, "options": entry},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
