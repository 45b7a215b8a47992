"""Creates RADOS namespaces for RBD images, and removes unwanted namespaces if they are empty."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_rados_namespace
short_description: Manage the RADOS namespaces of RBD pools
version_added: 0.2.0
description:
  - Creates namespaces in pools that exist. Each separates the images of one tenant from others.
  - Namespaces that are not listed are not changed. Only those in O(removed) are deleted.
  - If one namespace fails, the others are still processed. The module then fails and names each one
    that failed.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  namespaces:
    description: The namespaces that the pools must have.
    type: list
    elements: dict
    default: []
    suboptions:
      pool:
        description: The name of the pool.
        type: str
        required: true
      name:
        description: The name of the namespace.
        type: str
        required: true
  removed:
    description: Namespaces to delete. A namespace with images, also in the trash, is not deleted,
      and the module fails.
    type: list
    elements: dict
    default: []
    suboptions:
      pool:
        description: The name of the pool.
        type: str
        required: true
      name:
        description: The name of the namespace.
        type: str
        required: true
      emptied:
        description:
          - Whether its images are deleted first, although clients may use them. That takes a while.
            Until then the module fails, and says that the namespace is not empty.
        type: bool
        default: false
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make a namespace for the images of a team
  ceph_orchestrator.ceph.ceph_rados_namespace:
    namespaces:
      - {pool: images, name: team-a}
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: namespace team of pool vms, code: Failed, message: timed out}]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [rbd namespace create --pool images --namespace team-a]
"""


import json
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster, commands, managed_resources
from ..module_utils.cluster.pool import pool_emptying, pool_removal
from ..module_utils.common import program
from ..module_utils.common.failure import ANY_ERROR, Failure, NotEmptyError
from ..module_utils.common.managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..module_utils.ceph.ceph_client import CephClient

KIND = "CephBlockPoolRadosNamespace"
_SECONDS = 60.0
_NAMESPACE_OPTIONS = {
    "pool": {"type": "str", "required": True},
    "name": {"type": "str", "required": True},
}


class Namespaces:
    """Creates and removes RADOS namespaces by running `rbd` commands.

    The commands are logged in the attribute `change_log`. The parameter `pools` maps pool names to
    pool ids.
    """

    def __init__(self, client: CephClient, pools: Mapping[str, int], *, check: bool) -> None:
        self._client, self._pools, self._check = client, pools, check
        self.change_log: list[str] = []

    def ensure(self, pool: str, name: str) -> None:
        """Create the RADOS namespace if it is missing, and register it in the config-key store.

        The config-key entry includes the pool id. This prevents confusion with a later pool
        that has the same name.
        """
        if pool not in self._pools:
            if not self._check:
                raise HostError("there is no such pool")
            self._run("create", pool, name)
            return
        key = f"{pool}/{name}"
        exists = name in _namespace_names(pool)
        record = managed_resources.OwnerMark(
            self._client, KIND, key, self._pools[pool], check=self._check
        )
        record.claim(exists=exists)  # for a new namespace, this stores that we are creating it
        if not exists:
            self._run("create", pool, name)
        record.write()

    def empty(self, pool: str, name: str) -> None:
        """Start deleting the RBD images in a RADOS namespace."""
        if pool in self._pools and name in _namespace_names(pool):
            pool_emptying.start_for_namespace(self._client, f"{pool}/{name}")

    def remove(self, pool: str, name: str) -> None:
        """Remove a RADOS namespace and our record of it. Raise HostError if it has images."""
        if pool in self._pools and name in _namespace_names(pool):
            if contents := pool_removal.namespace_contents(pool, name):
                raise NotEmptyError(contents)
            self._run("remove", pool, name)
        if not self._check:
            managed_resources.delete_record(self._client, KIND, f"{pool}/{name}")

    def _run(self, verb: str, pool: str, name: str) -> None:
        if not self._check:
            program.run(_rbd_command(verb, pool, name), _SECONDS)
        self.change_log.append(_format_command(verb, pool, name))


def _rbd_command(verb: str, pool: str, name: str) -> list[str]:
    return ["rbd", "namespace", verb, *pool_removal.pool_and_namespace_options(pool, name)]


def _format_command(verb: str, pool: str, name: str) -> str:
    return " ".join(_rbd_command(verb, pool, name))


def _namespace_names(pool: str) -> set[str]:
    pool_options = pool_removal.pool_and_namespace_options(pool)
    command = ["rbd", "namespace", "ls", *pool_options, "--format", "json"]
    return {str(entry["name"]) for entry in json.loads(program.run(command, _SECONDS) or "[]")}


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted, removed = module.params["namespaces"], module.params["removed"]
    if module.check_mode and cluster.lacks_connection_files():
        return commands.result(
            [
                _format_command("create", namespace["pool"], namespace["name"])
                for namespace in wanted
            ]
        )
    with cluster.connect(module.params) as client:
        pools = {pool["pool_name"]: pool["pool"] for pool in client.command("osd dump")["pools"]}
        namespaces = Namespaces(client, pools, check=module.check_mode)
        to_empty = [
            namespace for namespace in removed if namespace["emptied"] and not module.check_mode
        ]
        failures = [
            *_apply_to_each(namespaces.ensure, wanted),
            *_apply_to_each(namespaces.empty, to_empty),
            *_apply_to_each(namespaces.remove, removed),
        ]
    return commands.result_or_fail(module, namespaces.change_log, failures)


def _apply_to_each(action: Any, namespaces: list[dict[str, str]]) -> Iterator[Failure]:  # noqa: ANN401 - a method
    for namespace in namespaces:
        try:
            action(namespace["pool"], namespace["name"])
        except ANY_ERROR as error:  # noqa: PERF203 - continue with the others
            yield Failure(f"namespace {namespace['name']} of pool {namespace['pool']}", error)


def main() -> None:
    places = {"type": "list", "elements": "dict", "default": [], "options": _NAMESPACE_OPTIONS}
    emptied = {"emptied": {"type": "bool", "default": False}}
    removed = {**places, "options": {**_NAMESPACE_OPTIONS, **emptied}}
    module = AnsibleModule(
        argument_spec={**cluster.ARGUMENTS, "namespaces": places, "removed": removed},
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
