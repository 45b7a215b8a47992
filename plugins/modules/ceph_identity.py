"""Writes a cluster's fsid and keys on a mon host before the first mon is created.

If the creation is interrupted, the next run continues with the same fsid and the same keys.

`current` maps each file's path to its present text. `keys` maps each keyring's path to the name and
the key of its main user.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_identity
short_description: Write a Ceph cluster's identity on a mon host
version_added: 0.1.0
description:
  - Writes the fsid into C(/etc/ceph/ceph.conf).
  - Writes the keys into C(/etc/ceph/ceph.client.admin.keyring) and C(/etc/ceph/ceph.mon.keyring),
    both with mode 0600.
  - Fails if a file already has another fsid or another key.
extends_documentation_fragment: [ceph_orchestrator.ceph.identity, ceph_orchestrator.ceph.changing]
attributes:
  diff_mode:
    description: Shows the files without their keys.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Write the cluster's identity
  ceph_orchestrator.ceph.ceph_identity:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    mon_key: "{{ ceph_mon_key }}"
    admin_key: "{{ ceph_admin_key }}"
  no_log: true
"""

RETURN = r"""
written:
  description: Files that were written.
  returned: always
  type: list
  elements: str
  sample: [/etc/ceph/ceph.conf, /etc/ceph/ceph.client.admin.keyring]
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import keyring
from ..module_utils.cluster import cluster
from ..module_utils.common import as_found, managed_file
from ..module_utils.conf import ceph_conf


def observe() -> dict[str, str]:
    """Read ceph.conf, the admin's keyring and the mons' keyring."""
    paths = (cluster.CONF, cluster.ADMIN_KEYRING, cluster.MON_KEYRING)
    return {path: managed_file.read(path) for path in paths}


def conflict_message(current: dict[str, str], fsid: str, keys: dict[str, tuple[str, str]]) -> str:
    """Return an error message if an existing file has a different fsid or key, else "".

    The message never contains a key.
    """
    conf_fsid = ceph_conf.parse(current[cluster.CONF]).get("global", {}).get("fsid", "").lower()
    if conf_fsid and conf_fsid != fsid:
        return f"{cluster.CONF} belongs to the cluster {conf_fsid}, not to {fsid}: refused"
    for path, (entity, key) in keys.items():
        if keyring.key_of(current[path], entity) not in ("", key):
            return f"{path} holds another key of {entity} than the cluster {fsid}: refused"
    return ""


def wanted_files(
    current: dict[str, str], fsid: str, keys: dict[str, tuple[str, str]]
) -> list[managed_file.ManagedFile]:
    """Return ceph.conf, the admin keyring and the mon keyring, with their desired content.

    ceph.conf comes first, because only its fsid shows which cluster the keyrings belong to.
    """
    admin, mon = keys[cluster.ADMIN_KEYRING], keys[cluster.MON_KEYRING]
    admin_text = keyring.render(*admin, dict.fromkeys(("mds", "mgr", "mon", "osd"), "allow *"))
    # A mon's new store gets its users from this keyring, so client.admin must be in it.
    mon_text = keyring.render(*mon, {"mon": "allow *"}) + admin_text
    return [
        managed_file.conf_file(cluster.CONF, {"global": {"fsid": fsid}}),
        _keyring_file(cluster.ADMIN_KEYRING, current, [admin], admin_text),
        _keyring_file(cluster.MON_KEYRING, current, [mon, admin], mon_text),
    ]


def _keyring_file(
    path: str, current: dict[str, str], users: list[tuple[str, str]], text: str
) -> managed_file.ManagedFile:
    """Return a keyring file with its desired content.

    If the existing file already has the keys of all the given users, its content stays. Otherwise
    the given text replaces it.
    """
    has_keys = all(keyring.key_of(current[path], entity) == key for entity, key in users)
    # A keyring that the host had before we adopted it keeps its mode and owner.
    keep = as_found.had_keyring(path)
    return managed_file.ManagedFile(
        path, current[path] if has_keys else text, 0o600, keep_attributes=keep
    )


def _keys(parameters: dict[str, Any]) -> dict[str, tuple[str, str]]:
    return {
        cluster.ADMIN_KEYRING: ("client.admin", parameters["admin_key"]),
        cluster.MON_KEYRING: ("mon.", parameters["mon_key"]),
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "fsid": {"type": "str", "required": True},
            "mon_key": {"type": "str", "required": True, "no_log": True},
            "admin_key": {"type": "str", "required": True, "no_log": True},
        },
        supports_check_mode=True,
    )
    fsid = module.params["fsid"].lower()
    keys = _keys(module.params)
    current = observe()
    problem = conflict_message(current, fsid, keys)
    if problem:
        module.fail_json(msg=problem)
    changes = managed_file.outdated_files(wanted_files(current, fsid, keys))
    diff = managed_file.diff(changes)
    if not module.check_mode:
        for file in changes:
            managed_file.write(file)
    module.exit_json(changed=bool(changes), written=[file.path for file in changes], diff=diff)


if __name__ == "__main__":
    main()
