"""Writes and removes intents. An intent is a stored note about work that takes several runs."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_intent
short_description: Store notes about work that takes longer than one run
version_added: 0.2.0
description:
  - Writes entries to the mons' config-key store, so that the next run can continue the work.
  - Entries that are not listed are not changed. An entry must not contain a secret.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  intents:
    description: Maps the name of each entry to its content, which is a dictionary.
    type: dict
    default: {}
  removed:
    description: The names of entries to remove.
    type: list
    elements: str
    default: []
  days:
    description:
      - The number of days after which the entries in O(intents) expire. With 0 they never expire.
      - Each call restarts this period. A call with O(days) also removes expired entries.
    type: int
    default: 0
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Remove a record
  ceph_orchestrator.ceph.ceph_intent:
    removed: [osd/3]
"""

RETURN = r"""
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [ceph config-key rm ceph-orchestrator/intents/osd/3]
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster, commands, stored_requests


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    days = module.params["days"]
    expiry = stored_requests.expiry_fields(days) if days else {}
    wanted = {name: {**intent, **expiry} for name, intent in module.params["intents"].items()}
    if module.check_mode and cluster.lacks_connection_files():
        return _result(written=list(wanted), removed=[])
    with cluster.connect(module.params) as client:
        stored = {
            name: stored_requests.get(client, name) for name in (*wanted, *module.params["removed"])
        }
        written = [name for name in wanted if stored[name] != wanted[name]]
        removed = [name for name in module.params["removed"] if stored[name] is not None]
        if days and wanted:  # this parses all entries, so it fails if any entry is invalid
            removed += [
                name for name in stored_requests.expired_names(client) if name not in stored
            ]
        if not module.check_mode:
            for name in written:
                stored_requests.put(client, name, wanted[name])
            for name in removed:
                stored_requests.remove(client, name)
    return _result(written, removed)


def _result(written: list[str], removed: list[str]) -> dict[str, Any]:
    return commands.result(
        [
            *(f"ceph config-key set {stored_requests.PREFIX}{name}" for name in written),
            *(f"ceph config-key rm {stored_requests.PREFIX}{name}" for name in removed),
        ]
    )


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "intents": {"type": "dict", "default": {}},
            "days": {"type": "int", "default": 0},
            "removed": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    for name, intent in module.params["intents"].items():
        if not isinstance(intent, dict):
            module.fail_json(msg=f"intents: {name} is {intent!r}; it must be a dictionary")
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
