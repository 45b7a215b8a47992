"""Prepares the pool `.nfs` and its RADOS objects for NFS servers, and unregisters old servers.

A "record" is a config-key entry that marks an NFS cluster or server as ours. A cluster's record
has the hash of its manifest (the option `record`), and ends with `-<pool id>`.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_nfs
short_description: Manage the RADOS objects that NFS servers share
version_added: 0.2.0
description:
  - Creates the list of exports and the grace database of each NFS cluster in the pool C(.nfs).
    After that, C(ceph nfs export) knows the cluster.
  - It never changes exports.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  create_pool:
    description: Whether to create the pool with Ceph's defaults if it is missing.
    type: bool
    default: false
  clusters:
    description: The NFS clusters that must be prepared.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The cluster's name. It is also its namespace in the pool.
        type: str
        required: true
      servers:
        description: The ids of servers that must be in the grace database, such as C(shares.a).
        type: list
        elements: str
        default: []
      principal:
        description: The servers' name in Kerberos. Empty removes the settings for Kerberos.
        type: str
        default: ""
      record:
        description: A hash of the desired configuration. It is stored in the cluster, so that later
          runs can detect changes.
        type: str
        default: ""
  former_servers:
    description: The ids of stopped servers that are removed from their grace database.
    type: list
    elements: str
    default: []
  former_clusters:
    description: The names of NFS clusters whose config-key entry is removed. Their RADOS objects
      are not deleted.
    type: list
    elements: str
    default: []
  evict_dead_sessions:
    description:
      - The names of NFS clusters in which no stopped server will start again.
      - The MDS evicts the sessions of their servers that are connected to no mon.
    type: list
    elements: str
    default: []
attributes:
  diff_mode:
    description: It shows what is written.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Prepare an NFS cluster with one server
  ceph_orchestrator.ceph.ceph_nfs:
    create_pool: true
    clusters: [{name: shares, servers: [shares.a]}]
"""

RETURN = r"""
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: ["add shares.a to rados://.nfs/shares/grace"]
"""

import errno
from contextlib import contextmanager
from functools import partial
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import config_keys
from ..module_utils.ceph.ceph_client import CephError
from ..module_utils.cluster import cluster, commands, managed_resources
from ..module_utils.cluster.cephfs import dead_sessions, export_changes
from ..module_utils.common.failure import ANY_ERROR, Failure
from ..module_utils.nfs import rados_objects
from ..module_utils.nfs.ganesha_conf import POOL

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..module_utils.ceph.ceph_client import CephClient

KIND = "CephNFS"
SERVER = "NfsServer"
_CLUSTER: dict[str, dict[str, Any]] = {
    "name": {"type": "str", "required": True},
    "servers": {"type": "list", "elements": "str", "default": []},
    "principal": {"type": "str", "default": ""},
    "record": {"type": "str", "default": ""},
}
_POOL_TIMEOUT_MESSAGE = (
    f"the pool {POOL} does not answer. If the cluster has too few hosts for its replicas, describe "
    f"the pool with a CephBlockPool that has `name: {POOL}`"
)


def _find_pool(client: CephClient) -> Mapping[str, Any] | None:
    listed = client.command("osd pool ls", detail="detail")
    return next((pool for pool in listed if pool["pool_name"] == POOL), None)


def _pool_commands(pool: Mapping[str, Any] | None, *, create: bool) -> list[commands.Command]:
    pool_arguments = {"pool": POOL, "yes_i_really_mean_it": True}
    enable_application = commands.Command(
        "osd pool application enable", {**pool_arguments, "app": "nfs"}
    )
    if pool is None and not create:
        raise CephError(errno.ENOENT, f"the pool {POOL} does not exist")
    if pool is None:
        return [commands.Command("osd pool create", pool_arguments), enable_application]
    return [] if pool["application_metadata"] else [enable_application]


def _request_restart_for_new_pool(client: CephClient, name: str, pool_id: int) -> None:
    """Ask for a restart of the servers if they watch objects in a pool that was deleted.

    That is the case if the cluster's record ends with another pool id. The request is a `REMOUNT`
    record: the orchestrator restarts the servers when its value changes.
    """
    stored = config_keys.get(client, f"{managed_resources.PREFIX}{KIND}/{name}")
    record = str(stored or "").strip('"')
    if record and record.rpartition("-")[2] != str(pool_id):
        managed_resources.write_record(client, export_changes.REMOUNT, name, f"pool-{pool_id}")


class _Task:
    """Prepares and removes NFS clusters. If one cluster fails, the others are still processed."""

    def __init__(self, client: CephClient, *, check: bool) -> None:
        self._client, self._check = client, check
        self.change_log: list[str] = []
        self.failures: list[Failure] = []

    def ensure_clusters(self, params: Mapping[str, Any]) -> None:
        pool_commands = _pool_commands(
            _find_pool(self._client), create=params["create_pool"] or self._check
        )
        if not self._check:
            for command in pool_commands:
                self._client.command(command.prefix, **command.arguments)
        self.change_log += [command.command_line for command in pool_commands]
        if pool := _find_pool(self._client):
            for wanted in params["clusters"]:
                with self._isolate_errors(f"NFS cluster {wanted['name']}"):
                    self._ensure(wanted, pool["pool_id"])

    def _ensure(self, wanted: Mapping[str, Any], pool_id: int) -> None:
        client, check = self._client, self._check
        name = wanted["name"]
        self.change_log += client.call(partial(rados_objects.prepare, wanted=wanted, check=check))
        if wanted["record"]:
            if not check:
                _request_restart_for_new_pool(client, name, pool_id)
            # Write the cluster's record, and then one for each server that names its cluster.
            managed_resources.OwnerMark(client, KIND, name, pool_id, check=check).write(
                wanted["record"]
            )
            if not check:
                for server in wanted["servers"]:
                    managed_resources.write_record(client, SERVER, server, name)

    def remove(self, params: Mapping[str, Any]) -> None:
        client, check = self._client, self._check
        has_pool = params["former_servers"] and _find_pool(client)
        for server in params["former_servers"]:
            with self._isolate_errors(f"nfs.{server}"):
                removal = partial(rados_objects.remove_server, server=server, check=check)
                if has_pool:
                    self.change_log += client.call(removal)
                if not check:
                    managed_resources.delete_record(client, SERVER, server)
        if check:
            return
        for name in params["former_clusters"]:
            with self._isolate_errors(f"NFS cluster {name}"):
                managed_resources.delete_record(client, export_changes.REMOUNT, name)
                managed_resources.delete_record(client, KIND, name)

    @contextmanager
    def _isolate_errors(self, name: str) -> Iterator[None]:
        try:
            yield
        except ANY_ERROR as error:
            if isinstance(error, CephError) and error.errno == errno.ETIMEDOUT:
                raise  # all clusters share the pool, so each would hit the same timeout
            self.failures.append(Failure(name, error))


def _evict(client: CephClient, module: AnsibleModule) -> list[str]:
    names = module.params["evict_dead_sessions"]
    try:
        return dead_sessions.evict(client, names, check=module.check_mode) if names else []
    except CephError as error:  # no failure: the MDS eventually evicts the sessions by itself
        module.warn(f"files of a former NFS server can hang for five minutes: {error.message}")
        return []


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params, check = module.params, module.check_mode
    if check and cluster.lacks_connection_files():
        return commands.result([f"prepare {nfs['name']}" for nfs in params["clusters"]])
    with cluster.connect(params) as client:
        try:
            task = _Task(client, check=check)
            if params["clusters"]:
                task.ensure_clusters(params)
            task.remove(params)
            done = [*task.change_log, *_evict(client, module)]
            return commands.result_or_fail(module, done, task.failures)
        except CephError as error:
            if error.errno != errno.ETIMEDOUT:
                raise
            raise CephError(error.errno, f"{_POOL_TIMEOUT_MESSAGE} ({error.message})") from error


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "create_pool": {"type": "bool", "default": False},
            "clusters": {"type": "list", "elements": "dict", "default": [], "options": _CLUSTER},
            "former_servers": {"type": "list", "elements": "str", "default": []},
            "former_clusters": {"type": "list", "elements": "str", "default": []},
            "evict_dead_sessions": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
