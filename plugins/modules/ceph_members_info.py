"""Reads which mons and mgrs a host has, so that they keep their names."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_members_info
short_description: Read which mons and mgrs a host has
version_added: 0.2.0
description:
  - Reads the names of the host's mons and mgrs, the host's addresses, and its copy of the monmap.
  - It needs no quorum, and also works on a host without Ceph.
  - The filters P(ceph_orchestrator.ceph.placed_mons#filter) and
    P(ceph_orchestrator.ceph.placed_mgrs#filter) take its results.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.reading]
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Read which mons and mgrs the host has
  ceph_orchestrator.ceph.ceph_members_info:
    timeout: 15
  register: members
"""

RETURN = r"""
addresses:
  description: The host's IP addresses. The one to which Ansible has connected comes first.
  returned: always
  type: list
  elements: str
  sample: [192.0.2.11]
mons:
  description: The mons with data on this host.
  returned: always
  type: list
  elements: dict
  sample: [{id: a}]
mgrs:
  description: The mgrs with a keyring on this host.
  returned: always
  type: list
  elements: dict
  sample: [{id: a}]
monmap:
  description: The newest monmap that the host knows. Its epoch is 0 before the first quorum.
  returned: if the host has a readable mon, or can ask the cluster
  type: dict
  sample:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    epoch: 1
    mons: [{name: a, address: 192.0.2.11, addrs: "[v2:192.0.2.11:3300,v1:192.0.2.11:6789]"}]
mgr_users:
  description: The ids of all mgrs that have a user in the cluster.
  returned: if the host can ask the cluster
  type: list
  elements: str
  sample: [a, b]
"""


from contextlib import suppress
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephError
from ..module_utils.cluster import cluster
from ..module_utils.common import layout
from ..module_utils.host import addresses
from ..module_utils.mon import mon_store, monmap

if TYPE_CHECKING:
    from collections.abc import Mapping


def observe(parameters: Mapping[str, Any]) -> dict[str, Any]:
    mon_ids = mon_store.local_ids()
    mgrs = [
        mgr for mgr in layout.daemons_with_data_folder("mgr") if (mgr.folder / "keyring").exists()
    ]
    report: dict[str, Any] = {
        "addresses": _own_addresses(),
        "mons": [{"id": mon_id} for mon_id in mon_ids],
        "mgrs": [{"id": mgr.id} for mgr in mgrs],
    }
    views = []  # what each local mon knows: its monmap and the quorum
    for mon_id in mon_ids:
        with suppress(CephError):  # the role mon reports a store that cannot be read
            views.append(mon_store.read_monmap(mon_id))
    if views:
        report["monmap"] = _describe(max(views, key=lambda view: view.epoch))
    # Without a quorum, asking would only wait for the timeout.
    may_ask = any(view.quorum for view in views) if views else not cluster.lacks_connection_files()
    if may_ask:
        with suppress(CephError):
            report.update(_ask_cluster(parameters))
    return report


def _ask_cluster(parameters: Mapping[str, Any]) -> dict[str, Any]:
    with cluster.connect(parameters) as client:
        view = monmap.parse_status({"monmap": client.command("mon dump")})
        users = [user["entity"] for user in client.command("auth ls")["auth_dump"]]
    mgrs = [user.removeprefix("mgr.") for user in users if user.startswith("mgr.")]
    return {"monmap": _describe(view), "mgr_users": mgrs}


def _describe(view: monmap.MonView) -> dict[str, Any]:
    mons = [{"name": mon.name, "address": mon.address, "addrs": mon.vector} for mon in view.members]
    return {"fsid": view.fsid, "epoch": view.epoch, "mons": mons}


def _own_addresses() -> list[str]:
    """Return the host's IP addresses: first the one that Ansible uses, and virtual ones last.

    `moves` marks an address that may disappear or move to another host.
    """
    host_addresses = sorted(addresses.collect(), key=lambda address: address.moves)
    connected = addresses.connection_address(host_addresses)
    texts = (address.text.partition("/")[0] for address in host_addresses)
    return sorted(texts, key=lambda text: text != connected)


def main() -> None:
    module = AnsibleModule(argument_spec={**cluster.ARGUMENTS}, supports_check_mode=True)
    module.exit_json(changed=False, **observe(module.params))


if __name__ == "__main__":
    main()
