"""Finds out which cluster a mon host belongs to, before anything is created on the host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_identity_info
short_description: Read which Ceph cluster a mon host belongs to
version_added: 0.1.0
description:
  - Reads the fsid and the keys of C(mon.) and C(client.admin) on a mon host, from C(ceph.conf), the
    data of its mons and its keyrings.
  - Fails if the host belongs to another cluster than the wanted one, or to two clusters.
  - Generates a new fsid and keys as RV(offer). They have no effect until the module
    M(ceph_orchestrator.ceph.ceph_identity) writes them.
  - The result contains keys. Use it with C(no_log).
extends_documentation_fragment: [ceph_orchestrator.ceph.reading]
options:
  fsid:
    description: The fsid of the expected cluster. It is empty if that is not known yet.
    type: str
    default: ""
  programs:
    description: Programs that the host must have. The error for a missing one names its package.
    type: list
    elements: str
    default: [ceph-mon, ceph-authtool, monmaptool]
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Read to which cluster the mon hosts belong
  ceph_orchestrator.ceph.ceph_identity_info:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
  register: held
  no_log: true
"""

RETURN = r"""
fsid:
  description: The fsid of the cluster to which this host belongs. It is empty on a new host.
  returned: always
  type: str
  sample: 0a1b2c3d-1111-4222-8333-444455556666
mon_key:
  description: The key of C(mon.), if the host has it.
  returned: always
  type: str
  sample: VALUE_SPECIFIED_IN_NO_LOG_PARAMETER
admin_key:
  description: The key of C(client.admin), if the host has it.
  returned: always
  type: str
  sample: VALUE_SPECIFIED_IN_NO_LOG_PARAMETER
mons:
  description:
    - Mons with data on this host. The epoch is 0 if a mon never had a quorum, -1 if unknown.
  returned: always
  type: list
  elements: dict
  sample:
    - id: a
      path: /var/lib/ceph/mon/ceph-a
      fsid: 0a1b2c3d-1111-4222-8333-444455556666
      epoch: 1
      members: [a, b, c]
      problem: ""
formed:
  description: Whether a mon of this host has been in a quorum, or may have been.
  returned: always
  type: bool
  sample: true
osd_fsids:
  description: Clusters whose OSDs are on this host's devices.
  returned: always
  type: list
  elements: str
  sample: [0a1b2c3d-1111-4222-8333-444455556666]
other_clusters:
  description:
    - The fsids of clusters with daemons on this host that Ceph's packaged units don't run. An fsid
      that cannot be found is C(unknown).
  returned: always
  type: list
  elements: str
  sample: [9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff]
offer:
  description: A newly generated fsid, and a newly generated value for each key that the host lacks.
  returned: always
  type: dict
  sample: {fsid: 9c0d3c54-6d3c-4b0a-8a1e-0a8f0a3c2b11, mon_key: "********", admin_key: "********"}
"""


from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import keyring
from ..module_utils.ceph.ceph_client import CephClient, CephError
from ..module_utils.cluster import cluster
from ..module_utils.common import managed_file, program
from ..module_utils.conf import ceph_conf
from ..module_utils.disk import bluestore_label, devices
from ..module_utils.host import other_clusters
from ..module_utils.mon import mon_store

_DEVICE_SECONDS = 2.0
_MON_KEY_SECONDS = 5.0


@dataclass(frozen=True)
class HostIdentity:
    """The fsids and keys found on this host: in ceph.conf, mon stores, keyrings and OSDs."""

    conf_fsid: str = ""
    mons: tuple[mon_store.MonStore, ...] = ()
    mon_key: str = field(default="", repr=False)
    admin_key: str = field(default="", repr=False)
    osd_fsids: tuple[str, ...] = ()
    other_clusters: tuple[str, ...] = ()

    @property
    def places(self) -> dict[str, str]:
        """Map the paths of the mon stores and of ceph.conf to the fsid that each contains."""
        places = {mon.path: mon.fsid for mon in self.mons if mon.fsid}
        if self.conf_fsid:
            places[cluster.CONF] = self.conf_fsid
        return places

    @property
    def fsid(self) -> str:
        return next(iter(self.places.values()), "")


def observe() -> HostIdentity:
    conf = ceph_conf.parse(managed_file.read(cluster.CONF))
    mons = tuple(mon_store.observe())
    return HostIdentity(
        conf_fsid=conf.get("global", {}).get("fsid", "").lower(),
        mons=mons,
        mon_key=_mon_key(mons),
        admin_key=_admin_key(mons),
        osd_fsids=_osd_fsids(),
        other_clusters=tuple(
            other["fsid"] or "unknown" for other in other_clusters.collect(errors=[])
        ),
    )


def _mon_key(mons: tuple[mon_store.MonStore, ...]) -> str:
    paths = [f"{mon.path}/keyring" for mon in mons] + [cluster.MON_KEYRING]
    keys = (keyring.key_of(managed_file.read(path), "mon.") for path in paths)
    return next((key for key in keys if key), "")


def _admin_key(mons: tuple[mon_store.MonStore, ...]) -> str:
    """Return the key of `client.admin`, or "" if it cannot be found.

    Try the admin keyring first. If the key is not there, connect with a local mon's keyring
    and run `auth get`.
    """
    key = keyring.key_of(managed_file.read(cluster.ADMIN_KEYRING), "client.admin")
    # A mon whose monmap has epoch 0 was never in quorum.
    paths = [f"{mon.path}/keyring" for mon in mons if mon.epoch > 0]
    if key or not paths or not Path(paths[0]).exists():
        return key
    try:
        with CephClient("mon.", keyring=paths[0], timeout=_MON_KEY_SECONDS) as client:
            answer = client.command("auth get", entity="client.admin")
    except CephError:
        return ""
    return str(answer[0]["key"]) if isinstance(answer, list) and answer else ""


def _osd_fsids() -> tuple[str, ...]:
    try:
        disks = devices.collect(_DEVICE_SECONDS)
    except (devices.DeviceError, bluestore_label.LabelError):
        return ()
    fsids = {str(device.osd["fsid"]) for device in disks if device.osd}
    return tuple(sorted(fsid for fsid in fsids if fsid))


def conflict_message(identity: HostIdentity, wanted_fsid: str) -> str:
    """Return an error message if this host may belong to a different cluster, else "".

    The fsids in ceph.conf and in the mon stores must match the expected fsid. An unreadable mon
    store is accepted only if ceph.conf contains `wanted_fsid`.
    """
    unreadable = [f"{mon.path}: {mon.problem}" for mon in identity.mons if mon.problem]
    if unreadable and (not wanted_fsid or identity.conf_fsid != wanted_fsid):
        return f"cluster state unknown: {'; '.join(unreadable)}"
    expected = wanted_fsid or identity.fsid
    foreign = {place: fsid for place, fsid in identity.places.items() if fsid != expected}
    if not foreign:
        return ""
    details = ", ".join(f"{place} belongs to {fsid}" for place, fsid in sorted(foreign.items()))
    return (
        f"this host does not belong to the cluster {expected}: {details}. Nothing was changed. If "
        f"that cluster is gone, remove {', '.join(sorted(foreign))} by hand and run again"
    )


def result(identity: HostIdentity) -> dict[str, Any]:
    return {
        "fsid": identity.fsid,
        "mon_key": identity.mon_key,
        "admin_key": identity.admin_key,
        "mons": [asdict(mon) for mon in identity.mons],
        # Whether a mon was, or may have been, in quorum.
        "formed": any(mon.formed for mon in identity.mons),
        "osd_fsids": list(identity.osd_fsids),
        "other_clusters": list(identity.other_clusters),
        # A new fsid, and each key that is missing, in case the caller creates a new cluster.
        "offer": keyring.generate_identity(identity.mon_key, identity.admin_key),
    }


def _gather_identity(module: AnsibleModule) -> dict[str, Any]:
    program.require(module.params["programs"])
    existing = observe()
    problem = conflict_message(existing, module.params["fsid"].lower())
    if problem:
        raise managed_file.HostError(problem)
    return {"changed": False, **result(existing)}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "fsid": {"type": "str", "default": ""},
            "programs": {
                "type": "list",
                "elements": "str",
                "default": ["ceph-mon", "ceph-authtool", "monmaptool"],
            },
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _gather_identity)


if __name__ == "__main__":
    main()
