"""Removes our config-key entries, pool tags and Ceph users for `orchestrator release`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_cluster_release
short_description: Remove the orchestrator's config-key entries and pool tags from a cluster
version_added: 0.2.0
description:
  - Removes the owner tags of pools, and the entries below C(ceph-orchestrator/) in the mons'
    config-key store. Pools, options and data are not changed.
  - The lock is not removed. Neither is the dashboard's password, because it may be the only copy.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  users:
    description: Users of Ceph that are removed too.
    type: list
    elements: str
    default: []
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Remove all records
  ceph_orchestrator.ceph.ceph_cluster_release:
"""

RETURN = r"""
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [config-key rm key=ceph-orchestrator/config]
"""

from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import owned
from ..module_utils.cluster import cluster, commands, locks, stored_requests
from ..module_utils.cluster.pool import pools

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

_PREFIX = "ceph-orchestrator/"
_ADOPTION = f"{stored_requests.PREFIX}adoption/"


def tag_removals(dump: Mapping[str, Any]) -> Iterator[commands.Command]:
    for pool in dump["pools"]:
        for application, tags in pool["application_metadata"].items():
            if pools.OWNER in tags:
                place = {"pool": pool["pool_name"], "app": application, "key": pools.OWNER}
                yield commands.Command("osd pool application rm", place)


def record_removals(keys: Iterable[str]) -> Iterator[commands.Command]:
    """Yield the commands that delete our config-key entries.

    The lock and the dashboard login stay. The entries about the adoption are deleted last, so
    that an interrupted `orchestrator release` can continue.
    """
    for key in sorted(keys, key=lambda key: key.startswith(_ADOPTION)):
        if key.startswith(_PREFIX) and not key.startswith((locks.PREFIX, owned.DASHBOARD)):
            yield commands.Command("config-key rm", {"key": key})


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    with cluster.connect(module.params) as client:
        known = {user["entity"] for user in client.command("auth ls")["auth_dump"]}
        users = sorted(known.intersection(module.params["users"]))
        pending = [
            *(commands.Command("auth rm", {"entity": user}) for user in users),
            *tag_removals(client.command("osd dump")),
            *record_removals(client.command("config-key dump", key=_PREFIX)),
        ]
        if not module.check_mode:
            for command in pending:
                client.command(command.prefix, **command.arguments)
    return commands.result([command.command_line for command in pending])


def main() -> None:
    users = {"type": "list", "elements": "str", "default": []}
    module = AnsibleModule(
        argument_spec={**cluster.ARGUMENTS, "users": users}, supports_check_mode=True
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
