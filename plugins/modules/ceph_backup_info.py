"""Reads the data that only the mons store, and encrypts it before it leaves the host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_backup_info
short_description: Read an encrypted backup of the mons' keys, options and maps
version_added: 0.2.0
description:
  - Reads users, options, config-keys and maps. It changes nothing in the cluster.
  - They are packed with tar and gzip, and encrypted on the host with C(age).
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.reading]
requirements: [age]
options:
  recipients:
    description: Public keys of age or SSH. Any of their private keys can decrypt the backup.
    type: list
    elements: str
    required: true
  dest:
    description:
      - A new file on the Ansible controller, to which the backup is written, except in check mode.
      - With a C(/) at its end, it is a folder. A file is added only if the folder's newest backup
        has other content, and old backups in the folder are pruned.
    type: str
    default: ""
  install:
    description: Whether the package C(age) is installed if the host lacks it, except in check mode.
    type: bool
    default: false
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Save a backup that my SSH key opens
  ceph_orchestrator.ceph.ceph_backup_info:
    recipients: ["{{ lookup('ansible.builtin.file', '~/.ssh/id_ed25519.pub') }}"]
    dest: /srv/backups/ceph.age
"""

RETURN = r"""
archive:
  description: The encrypted backup, as text.
  returned: without O(dest)
  type: str
  sample: "-----BEGIN AGE ENCRYPTED FILE-----"
file:
  description: The new file. It is empty if the folder already had a backup with this content.
  returned: with O(dest), except in check mode
  type: str
  sample: /srv/backups/ceph.age
recorded:
  description: Whether the last backup that is noted in the cluster has the same content.
  returned: success
  type: bool
  sample: false
summary:
  description: The backup's format, cluster and time, and the uuids of the OSDs whose passphrases it
    contains.
  returned: success
  type: dict
  sample: {format: 1, fsid: "…", made: "2026-01-01T12:00:00Z", encryptedOsds: [], digest: "…"}
"""


import errno
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephError
from ..module_utils.cluster import backup_archive, cluster
from ..module_utils.common import program
from ..module_utils.common.managed_file import HostError
from ..module_utils.packages import installation


def _install_age_if_missing() -> bool:
    """Install age from the host's own repositories if it is missing. Return whether it was."""
    try:
        program.require(["age"])
    except HostError as missing:
        if not installation.manager_name():
            raise
        try:
            installation.install_from_host_repositories(["age"])
        except HostError as error:
            raise HostError(f"{missing}; that was tried, and failed: {error}") from error
        return True
    return False


def _read(module: AnsibleModule) -> dict[str, Any]:
    may_install = module.params["install"] and not module.check_mode
    try:
        installed = _install_age_if_missing() if may_install else False
    except HostError as error:
        raise CephError(errno.ENOPKG, str(error)) from error
    with cluster.connect(module.params) as client:
        files, summary = backup_archive.collect(client)
        recorded = backup_archive.matches_last_backup(client, summary)
    try:
        archive = backup_archive.encrypt(backup_archive.pack(files), module.params["recipients"])
    except HostError as error:
        raise CephError(errno.EIO, str(error)) from error
    return {"changed": installed, "archive": archive, "summary": summary, "recorded": recorded}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "recipients": {"type": "list", "elements": "str", "required": True},
            "dest": {"type": "str", "default": ""},
            "install": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _read)


if __name__ == "__main__":
    main()
