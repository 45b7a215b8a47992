"""Runs programs beside Ceph under systemd, such as haproxy and Prometheus."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_addon
short_description: Run programs beside Ceph
version_added: 0.2.0
description:
  - Installs the packages of each add-on, writes its files, and starts or reloads its own unit.
  - The units and configuration files of the packages are not used.
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
options:
  addons:
    description: The add-ons to set up, in this order.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Its name. Its unit is C(ceph-orchestrator-NAME.service).
        type: str
        required: true
      record:
        description: A text to store with it, which C(ceph_host_info) returns.
        type: str
        default: ""
      packages:
        description: The packages that it needs.
        type: list
        elements: str
        default: []
      unit:
        description: The text of its systemd unit. Without a unit, the add-on consists only of
          files.
        type: str
        default: ""
      files:
        description: The text of each file, by path. A file that begins with C(#!) is executable.
        type: dict
        default: {}
      given_files:
        description: Maps each secret file to the values in O(secrets) that form its content, each
          as I(name) and I(key).
        type: dict
        default: {}
      owner:
        description: The user who may read the secret files.
        type: str
        default: root
      check:
        description: A command that validates the add-on's files. It must succeed.
        type: list
        elements: str
        default: []
      probe:
        description: A URL at which the add-on must respond.
        type: str
        default: ""
      ports:
        description: Its TCP ports.
        type: list
        elements: int
        default: []
      protocol:
        description: Another protocol that it needs, such as V(vrrp).
        type: str
        default: ""
      peers:
        description: The addresses of the other hosts in the add-on's configuration. The firewall
          allows I(protocol) from them.
        type: dict
        default: {}
      free_address:
        description: An IP address that must not be in use by any machine yet.
        type: str
        default: ""
  removed:
    description: The names of add-ons to remove, or V(*) for all.
    type: list
    elements: str
    default: []
  secrets:
    description: Values by name and key.
    type: dict
    default: {}
  descriptions:
    description: The settings from which each config hash (C(record)) was computed. They are stored
      with the hash, so that later plans can show what has changed.
    type: dict
    default: {}
  install:
    description: Whether missing packages are installed.
    type: bool
    default: true
  repository:
    description: As in M(ceph_orchestrator.ceph.ceph_packages).
    type: raw
  release:
    description: The name of the release of Ceph, for O(repository).
    type: str
    default: ""
  firewall:
    description: Whether ports are opened in firewalld or ufw.
    type: bool
    default: false
attributes:
  diff_mode:
    description: Shows the files that are not secret.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Remove Prometheus
  ceph_orchestrator.ceph.ceph_addon:
    removed: [prometheus]
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: prometheus, code: Failed, message: prometheus does not serve}]
actions:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [remove prometheus]
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file
from ..module_utils.common.failure import Failure, collect_failure, report_messages
from ..module_utils.daemon import addon_setup
from ..module_utils.host import found_addons


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    present = found_addons.names()
    removed = present if "*" in params["removed"] else params["removed"]
    actions: list[str] = []
    diffs: list[dict[str, Any]] = []
    failures: list[Failure] = []
    for name in removed:
        if name not in present:
            continue
        with collect_failure(name, failures):
            if not module.check_mode:
                addon_setup.remove(name)
            actions.append(f"remove {name}")
    for entry in params["addons"]:
        addon = addon_setup.Addon(entry, params)
        with collect_failure(addon.name, failures):
            if not addon.is_current():
                diffs += _set_up(addon, check_mode=module.check_mode)
                actions.append(f"set up {addon.name}")
            elif not module.check_mode:
                addon.open_firewall()
    result = {"changed": bool(actions), "actions": actions, "diff": diffs}
    if failures:
        module.fail_json(**report_messages(failures), **result)
    return result


def _set_up(addon: addon_setup.Addon, *, check_mode: bool) -> list[dict[str, Any]]:
    """Set the add-on up, and return the differences of its files that are not secret."""
    plain = (file for file in addon.files() if not file.secret)
    diffs = managed_file.diff(managed_file.outdated_files(plain))
    if not check_mode:
        addon.set_up()
    return [*diffs]


def main() -> None:
    addon = {
        "name": {"type": "str", "required": True},
        "record": {"type": "str", "default": ""},
        "packages": {"type": "list", "elements": "str", "default": []},
        "unit": {"type": "str", "default": ""},
        "files": {"type": "dict", "default": {}},
        "given_files": {"type": "dict", "default": {}},
        "owner": {"type": "str", "default": "root"},
        "check": {"type": "list", "elements": "str", "default": []},
        "probe": {"type": "str", "default": ""},
        "ports": {"type": "list", "elements": "int", "default": []},
        "protocol": {"type": "str", "default": ""},
        "peers": {"type": "dict", "default": {}},
        "free_address": {"type": "str", "default": ""},
    }
    module = AnsibleModule(
        argument_spec={
            "addons": {"type": "list", "elements": "dict", "default": [], "options": addon},
            "removed": {"type": "list", "elements": "str", "default": []},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "descriptions": {"type": "dict", "default": {}},
            "install": {"type": "bool", "default": True},
            "repository": {"type": "raw"},
            "release": {"type": "str", "default": ""},
            "firewall": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
