"""Writes rotated cephx keys into a host's keyrings, and restarts the given daemons."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_systemd_key
short_description: Replace rotated keys in the keyrings of a host
version_added: 0.2.0
extends_documentation_fragment: [ceph_orchestrator.ceph.changing.keys]
description:
  - Replaces the keys of daemons, C(mon.), C(client.admin) and C(client.crash) in their keyrings.
    The files keep their other lines, their owner and their mode.
  - Fails if the keyring of a daemon is missing. A stopped daemon is not started.
options:
  new_keys:
    description: The new key of each user.
    type: dict
    default: {}
  restarts:
    description: The daemons that restart afterwards, such as C(mgr.a) or C(client.rgw.store.a).
    type: list
    elements: str
    default: []
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Give a mgr its new key
  ceph_orchestrator.ceph.ceph_systemd_key:
    new_keys: "{{ begun.new_keys }}"
    restarts: [mgr.a]
  no_log: true
"""

RETURN = r"""
written:
  description: Files that were written.
  returned: always
  type: list
  elements: str
  sample: [/var/lib/ceph/mgr/ceph-a/keyring]
"""


from pathlib import Path
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import keyring
from ..module_utils.common import keyring_record, layout, managed_file
from ..module_utils.common.managed_file import HostError, ManagedFile
from ..module_utils.conf import ceph_conf
from ..module_utils.shared import daemon_types
from ..module_utils.systemd.supervisor import SUPERVISOR

if TYPE_CHECKING:
    from collections.abc import Iterable

ETC = Path("/etc/ceph")
_RESTART_SECONDS = 300.0


def files_to_write(user: str, key: str) -> list[ManagedFile]:
    """Return the files that must hold the user's new key, in the order of writing."""
    if user in ("mon.", "client.admin"):
        shared = [ETC / "ceph.client.admin.keyring", ETC / "ceph.mon.keyring"]
        # `cephadm shell` uses this copy of the admin keyring.
        shared.append(layout.DATA / layout.container_cluster_fsid() / "config" / shared[0].name)
        return _keyrings_with_new_key(
            [*shared, *(mon.folder / "keyring" for mon in layout.daemons_with_data_folder("mon"))],
            user,
            key,
        )
    if user == "client.crash":
        files = _keyrings_with_new_key([ETC / f"ceph.{user}.keyring"], user, key)
        # Update our record of the keyring files that we created. Otherwise they would not be
        # removed together with the service. `content_after_removal` is None for such a file.
        created_by_us = [
            file
            for file in files
            if keyring_record.content_after_removal("crash", file.path) is None
        ]
        record_file = keyring_record.build_record_file("crash", created_by_us)
        return [record_file, *files] if record_file else files
    return _daemon_files(user, key)


def _daemon_files(user: str, key: str) -> list[ManagedFile]:
    kind, daemon_id = daemon_types.parse_entity(user)
    folder = layout.find_daemon(kind.name, daemon_id).folder
    files = _keyrings_with_new_key([folder / "keyring"], user, key)
    if not files:
        raise HostError(f"{folder}/keyring has no key of {user}, so it cannot get a new one")
    if kind.name != "osd":
        return files
    # The file `keyring.<OSD uuid>` is a second copy of the new key. Each time the OSD starts, it
    # overrides the key in the OSD's disk label.
    key_copy = folder / f"keyring.{managed_file.read(str(folder / 'fsid')).strip()}"
    return [ManagedFile(str(key_copy), files[0].content, 0o600, "ceph"), *files]


def _keyrings_with_new_key(paths: Iterable[Path], user: str, key: str) -> list[ManagedFile]:
    """Return those keyrings that have a key of the user, with the new key in its place."""
    texts = {str(path.resolve()): managed_file.read(str(path)) for path in paths}
    return [
        ManagedFile(path, ceph_conf.edit(text, {user: {"key": key}}), 0o600, keep_attributes=True)
        for path, text in texts.items()
        if keyring.key_of(text, user)
    ]


def _restart(daemon: str) -> None:
    kind, daemon_id = daemon_types.parse_entity(daemon)
    if SUPERVISOR.running(kind.name, [daemon_id]):
        SUPERVISOR.restart(kind.name, daemon_id, _RESTART_SECONDS)


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    written: list[str] = []
    restarts = module.params["restarts"]
    for user, key in module.params["new_keys"].items():
        for file in managed_file.outdated_files(files_to_write(user, key)):
            written.append(file.path)
            if not module.check_mode:
                managed_file.write(file)
    # A running container still sees the replaced file, so the crash collector must restart.
    if str(ETC / "ceph.client.crash.keyring") in written:
        restarts += [
            container.name for container in layout.containers() if container.type == "crash"
        ]
    if not module.check_mode:
        for daemon in restarts:
            _restart(daemon)
    return {"changed": bool(written or restarts), "written": written}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "new_keys": {"type": "dict", "default": {}, "no_log": True},
            "restarts": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
