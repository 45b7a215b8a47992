"""Saves a host's state before adoption, and restores it for `orchestrator release`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_host_adoption
short_description: Save the original state of an adopted host, or restore it
version_added: 0.2.0
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
description:
  - With O(state=adopted), saves a copy of C(ceph.conf) and a list of daemons, keyrings and enabled
    units in C(/var/lib/ceph-orchestrator/as-found). The first copy is never replaced.
  - With O(state=released), removes the drop-ins, keyrings and state files that the roles added, and
    restores C(ceph.conf). Anything that daemons created since the adoption need is left in place.
  - No daemon stops or restarts.
options:
  fsid:
    description: The cluster's fsid. A host whose C(ceph.conf) names another one is refused.
    type: str
    required: true
  state:
    description: V(adopted) takes the host over. V(released) hands it back, as C(orchestrator
      release) does.
    type: str
    choices: [adopted, released]
    default: adopted
  options:
    description:
      - Options by section and name. V(adopted) removes them from C(ceph.conf), and V(released)
        writes them back.
    type: dict
    default: {}
  running:
    description: Options to set in running daemons, by daemon and name. They apply until a daemon
      restarts.
    type: dict
    default: {}
  mons_changed:
    description: With V(released), whether the restored C(ceph.conf) must list the mons' current
      addresses instead of the original ones.
    type: bool
    default: true
attributes:
  diff_mode:
    description: Shows the files that are written, never keys.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Record the host before its first change
  ceph_orchestrator.ceph.ceph_host_adoption:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
"""

RETURN = r"""
actions:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [write /var/lib/ceph-orchestrator/as-found/ceph.conf]
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster
from ..module_utils.common import managed_file
from ..module_utils.conf import ceph_conf
from ..module_utils.daemon import adoption, release, running_options


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted_fsid = module.params["fsid"].lower()
    conf_fsid = ceph_conf.parse(managed_file.read(cluster.CONF)).get("global", {}).get("fsid", "")
    if conf_fsid.lower() not in ("", wanted_fsid):
        raise managed_file.HostError(
            f"{cluster.CONF} names the cluster {conf_fsid}, not {wanted_fsid}"
        )
    if module.params["state"] == "adopted":
        actions, diff = _adopt(module)
    else:
        actions, diff = _release(module)
    return {"changed": bool(actions), "actions": actions, "diff": diff}


def _adopt(module: AnsibleModule) -> tuple[list[str], list[dict[str, str]]]:
    """Save the host's state, and remove the module's `options` from ceph.conf.

    The parameter `running` maps daemons to options, which are set in the running processes.
    Return the descriptions of the actions, and the diff.
    """
    diff = _write(module, adoption.original_state_files())
    diff += _write(module, adoption.files_after_option_move(module.params["options"]))
    actions = [f"write {entry['after_header']}" for entry in diff]
    for daemon, options in module.params["running"].items():
        current_options = running_options.collect([daemon]).get(daemon, {})
        for name, value in options.items():
            if current_options.get(name, {}).get("value") != str(value):
                actions.append(f"set {name} of {daemon}")
                if not module.check_mode:
                    running_options.set_at_runtime(daemon, name, str(value))
    return actions, diff


def _write(module: AnsibleModule, files: list[managed_file.ManagedFile]) -> list[dict[str, str]]:
    diff = managed_file.diff(files)
    if not module.check_mode:
        for file in files:
            managed_file.write(file)
    return diff


def _release(module: AnsibleModule) -> tuple[list[str], list[dict[str, str]]]:
    """Undo the adoption. With `mons_changed`, the restored ceph.conf lists the current mons."""
    changes = release.changes(module.params["options"], mons_changed=module.params["mons_changed"])
    diff = managed_file.diff(changes.files)
    if not module.check_mode:
        release.apply(changes)
    return changes.actions(), diff


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "fsid": {"type": "str", "required": True},
            "state": {"type": "str", "choices": ["adopted", "released"], "default": "adopted"},
            "options": {"type": "dict", "default": {}},
            "running": {"type": "dict", "default": {}},
            "mons_changed": {"type": "bool", "default": True},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
