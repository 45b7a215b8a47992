"""Turns the mgr module behind `ceph orch` on or off, and stores the state that it displays."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_orch_backend
short_description: Let ceph orch show the state that the last run observed
version_added: 0.2.0
description:
  - The hosts of the mgrs must have the files of the mgr module C(ceph_orchestrator).
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  enabled:
    description: Whether C(ceph orch) uses the module. Without a value, that is not changed.
    type: bool
  snapshot:
    description: The observed state that the mgr module displays, as config-key entries by name.
    type: dict
    default: {}
  plain_keys:
    description:
      - Further config-key entries that describe the installation, by their whole keys, such as
        C(rook/version). Their values are stored as plain text.
    type: dict
    default: {}
    version_added: 0.4.0
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Turn it off
  ceph_orchestrator.ceph.ceph_orch_backend:
    enabled: false
"""

RETURN = r"""
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [ceph mgr module disable ceph_orchestrator]
"""


import errno
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import config_keys
from ..module_utils.ceph.ceph_client import CephClient, CephError
from ..module_utils.cluster import cluster, commands
from ..module_utils.daemon import readiness
from ..module_utils.shared.stored import ORCH_MODULE

if TYPE_CHECKING:
    from collections.abc import Mapping

_BACKEND_OPTION = "mgr/orchestrator/orchestrator"
_PREFIX = "ceph-orchestrator/snapshot/"
_SECONDS = 120.0


def _store(client: CephClient, snapshot: Mapping[str, Any]) -> None:
    """Write the snapshot as one entry for each host, because the mons limit a value's size."""
    # The entry `cluster` lists the hosts, so it is written after them. Other entries are deleted.
    for name in sorted(snapshot, key=lambda name: name == "cluster"):
        config_keys.put(client, f"{_PREFIX}{name}", snapshot[name])
    current_names = {
        *snapshot,
        *(f"host/{name}" for name in snapshot.get("cluster", {}).get("hosts", ())),
    }
    for key in client.command("config-key dump", key=_PREFIX):
        if key[len(_PREFIX) :] not in current_names:
            client.command("config-key rm", key=key)


def _is_backend(client: CephClient) -> bool:
    return any(
        (option["name"], option["value"]) == (_BACKEND_OPTION, ORCH_MODULE)
        for option in client.command("config dump")
    )


def _enable(client: CephClient, params: Mapping[str, Any]) -> None:
    """Enable the mgr module as the backend of `ceph orch`, and wait until it answers.

    Both commands need `force`: the mgrs find the module only when they restart, and the option
    allows only Ceph's own names.
    """
    try:
        client.command("mgr module enable", module=ORCH_MODULE, force=True)
    except CephError:  # up to Ceph 16, `force` is a string, not a boolean
        client.command("mgr module enable", module=ORCH_MODULE, force="--force")
    client.command("config set", who="mgr", name=_BACKEND_OPTION, value=ORCH_MODULE, force=True)

    def probe() -> readiness.ProbeResult:
        try:
            with cluster.connect(params) as new_client:
                new_client.command("orch status", target="mgr")
        except CephError as error:
            return readiness.ProbeResult([error.message], {})
        return readiness.ProbeResult([], {})

    if missing := readiness.wait_until_ready(probe, _SECONDS)[0].missing:
        _disable(client)
        why = missing[0]
        raise CephError(errno.EIO, f"{ORCH_MODULE} does not answer, and is off again: {why}")


def _disable(client: CephClient) -> None:
    if _is_backend(client):
        client.command("config rm", who="mgr", name=_BACKEND_OPTION)
    _store(client, snapshot={})
    client.command("mgr module disable", module=ORCH_MODULE)


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    enabled = params["enabled"]
    command_log: list[str] = []
    with cluster.connect(params) as client:
        if params["snapshot"]:
            command_log.append(f"ceph config-key set {_PREFIX}*")
            if not module.check_mode:
                _store(client, params["snapshot"])
        for key, value in params["plain_keys"].items():
            if client.command("config-key dump", key=key).get(key) != value:
                command_log.append(f"ceph config-key set {key}")
                if not module.check_mode:
                    client.command("config-key set", key=key, inbuf=str(value).encode())
        if enabled is not None:
            is_enabled = ORCH_MODULE in client.command("mgr dump")["modules"]
            is_selected = _is_backend(client)
            if is_enabled != enabled or is_selected != enabled:
                command_log.append(
                    f"ceph mgr module {'enable' if enabled else 'disable'} {ORCH_MODULE}"
                )
                if enabled and not module.check_mode:
                    _enable(client, params)
                elif not module.check_mode:
                    _disable(client)
    return commands.result(command_log)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "enabled": {"type": "bool"},
            "snapshot": {"type": "dict", "default": {}},
            "plain_keys": {"type": "dict", "default": {}, "no_log": False},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
