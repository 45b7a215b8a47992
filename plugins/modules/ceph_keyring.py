"""Writes keyring files without showing their keys.

Usually these are keyrings of daemons. With the option `noted` they are keyrings of applications,
which may hold several users, and which are added to an index on the host.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_keyring
short_description: Write Ceph keyring files
version_added: 0.1.0
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
description:
  - Writes keyring files with mode 0600, and creates their folders if they are missing.
  - An existing file with the right key is not changed.
  - If an entry has a O(keyrings[].service), the module saves the file's original content in
    C(/var/lib/ceph-orchestrator). When the service is removed, a file that somebody else wrote is
    left in place or restored.
options:
  keyrings:
    description: The files. Diffs and results don't show their keys.
    type: list
    elements: dict
    required: true
    suboptions:
      path:
        description: The file.
        type: path
        required: true
      entity:
        description: The user whose key it has, such as C(mgr.a).
        type: str
        required: true
      key:
        description: The key. It is not needed if O(keyrings[].state) is V(absent).
        type: str
        default: ""
      owner:
        description: User and group of the file, and of its folder if the module makes it.
        type: str
        default: ceph
      state:
        description: Whether the file must exist.
        type: str
        choices: [present, absent]
        default: present
      service:
        description: The service that reads the file, such as the crash collector. Omit it for a
          daemon's keyring.
        type: str
        default: ""
  programs:
    description: Programs that the host must have. The error for a missing one names its package.
    type: list
    elements: str
    default: []
  noted:
    description:
      - Whether these are keyrings of applications, which are added to an index on the host. Then
        M(ceph_orchestrator.ceph.ceph_host_info) reports them, and they are removed with the keys of
        the cluster.
      - Such a file keeps the keys of other users. It also keeps its owner and mode, unless
        everybody could read it.
    type: bool
    default: false
attributes:
  diff_mode:
    description: Shows the files without their keys.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Write the mgr's keyring
  ceph_orchestrator.ceph.ceph_keyring:
    keyrings:
      - path: /var/lib/ceph/mgr/ceph-a/keyring
        entity: mgr.a
        key: "{{ mgr_keys['mgr.a'] }}"
  no_log: true
"""

RETURN = r"""
written:
  description: Files that were written.
  returned: always
  type: list
  elements: str
  sample: [/var/lib/ceph/mgr/ceph-a/keyring]
rekeyed:
  description: Users of daemons that had another key. These daemons must restart.
  returned: always
  type: list
  elements: str
  sample: []
removed:
  description: Files that were removed.
  returned: always
  type: list
  elements: str
  sample: []
"""


from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import keyring
from ..module_utils.common import as_found, keyring_record, layout, managed_file, program
from ..module_utils.common.failure import Failure, collect_failure, report
from ..module_utils.conf import ceph_conf
from ..module_utils.host import client_keyrings

_FOLDER_MODE = 0o750
_SHARED_FOLDER_MODE = 0o755
_ACCESS_FOR_OTHERS = 0o007


def wanted_keyrings(entries: list[dict[str, Any]]) -> list[managed_file.ManagedFile]:
    """Return the keyring files with their desired content.

    A file that already has the right key is not changed. A keyring that existed when the host was
    adopted keeps its mode and owner.
    """
    return [_keyring_file(entry) for entry in entries if entry["state"] == "present"]


def _keyring_file(entry: dict[str, Any]) -> managed_file.ManagedFile:
    text = managed_file.read(entry["path"])
    if keyring.key_of(text, entry["entity"]) != entry["key"]:
        text = keyring.render(entry["entity"], entry["key"])
    keep = as_found.had_keyring(entry["path"])
    return managed_file.ManagedFile(
        entry["path"], text, 0o600, entry["owner"], keep_attributes=keep
    )


def _replaces_key(entry: dict[str, Any]) -> bool:
    """Return whether a daemon that has read the old keyring must restart to get the new key."""
    return keyring.needs_restart_for_key(
        managed_file.read(entry["path"]), entry["entity"], entry["key"]
    )


def application_keyrings(entries: list[dict[str, Any]]) -> list[managed_file.ManagedFile]:
    """Return the keyring files of applications, with their desired content.

    One file may contain several Ceph users. The file's owner may be the application's
    system account. An existing file keeps its mode and owner, unless other users have access to it.
    """
    files: dict[str, managed_file.ManagedFile] = {}
    for entry in entries:
        path, entity = entry["path"], entry["entity"]
        if entry["state"] == "present" or Path(path).exists():
            text = files[path].content if path in files else managed_file.read(path)
            if entry["state"] == "absent":
                text = ceph_conf.remove_options(
                    text, {entity: ceph_conf.parse(text).get(entity, {})}
                )
            elif keyring.key_of(text, entity) != entry["key"]:
                text = ceph_conf.edit(text, {entity: {"key": entry["key"]}})
            is_private = Path(path).exists() and not Path(path).stat().st_mode & _ACCESS_FOR_OTHERS
            files[path] = managed_file.ManagedFile(
                path, text, 0o600, entry["owner"], keep_attributes=is_private
            )
    return list(files.values())


def record_files(entries: list[dict[str, Any]]) -> list[managed_file.ManagedFile]:
    """Return the backup files that preserve the keyrings as they were before we changed them.

    Each service, such as the crash collector, has its own backup file.
    """
    present = [entry for entry in entries if entry["state"] == "present"]
    services = {entry["service"] for entry in present if entry["service"] != ""}
    backups: list[managed_file.ManagedFile] = []
    for service in sorted(services):
        keyrings = [_keyring_file(entry) for entry in present if entry["service"] == service]
        if backup := keyring_record.build_record_file(service, keyrings):
            backups.append(backup)
    return backups


def keyrings_to_restore(entries: list[dict[str, Any]]) -> list[managed_file.ManagedFile]:
    """Return the keyring files that stay on the host when their service is removed.

    - If somebody edited a keyring after we wrote it, the edited content stays.
    - Otherwise, if the keyring existed before our setup, it gets its original content back.
    """
    texts = {
        entry["path"]: keyring_record.content_after_removal(entry["service"], entry["path"])
        for entry in entries
        if entry["state"] == "absent" and entry["service"] and Path(entry["path"]).exists()
    }
    return [
        managed_file.ManagedFile(path, text, keep_attributes=True)
        for path, text in texts.items()
        if text is not None
    ]


def paths_to_remove(entries: list[dict[str, Any]]) -> list[str]:
    """List the paths of the keyring files to remove.

    The backup of the original keyrings is not listed, because a rerun of this task needs it.
    The backup is removed later, together with the service. A keyring that existed when the host
    was adopted is never removed.
    """
    preserved = {file.path for file in keyrings_to_restore(entries)}
    paths = [entry["path"] for entry in entries if entry["state"] == "absent"]
    preserved |= set(filter(as_found.had_keyring, paths))
    return [path for path in paths if path not in preserved and Path(path).exists()]


def apply(
    changes: list[managed_file.ManagedFile], removals: list[str], folder_mode: int = _FOLDER_MODE
) -> None:
    for file in changes:
        managed_file.make_folder(str(Path(file.path).parent), file.owner, folder_mode)
        managed_file.write(file)
    for path in removals:
        Path(path).unlink()


def _update_keyrings(
    entries: list[dict[str, Any]], *, noted: bool, check: bool
) -> dict[str, list[Any]]:
    """Write and remove keyrings of daemons or, with `noted`, of applications. List the changes."""
    backups = managed_file.outdated_files(record_files(entries))
    if noted:
        all_files = application_keyrings(entries)
        # An application's keyring is deleted when its last user is removed.
        removals = [file.path for file in all_files if not ceph_conf.parse(file.content)]
        files = [file for file in all_files if file.path not in removals]
    else:
        files = wanted_keyrings(entries)
        removals = paths_to_remove(entries)
    changes = managed_file.outdated_files([*files, *keyrings_to_restore(entries)])
    rekeyed = [entry["entity"] for entry in filter(_replaces_key, entries)]
    diff = managed_file.diff(changes)
    if not check:
        if noted:
            client_keyrings.record_paths(file.path for file in files)
        apply([*backups, *changes], removals, _SHARED_FOLDER_MODE if noted else _FOLDER_MODE)
    written = [file.path for file in (*backups, *changes)]
    return {"written": written, "rekeyed": rekeyed, "removed": removals, "diff": diff}


def _with_host_paths(entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the entries with their paths on the host, which differ for a daemon in a container."""
    return [{**entry, "path": layout.to_host_path(entry["path"])} for entry in entries]


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    """Write and remove the keyrings.

    Each keyring of an application is processed separately, so that its failure affects no other.
    The keyrings of daemons are processed together, because they share their backup files.
    """
    entries, check = _with_host_paths(module.params["keyrings"]), module.check_mode
    program.require(module.params["programs"])
    daemon_entries = [] if module.params["noted"] else entries
    application_entries = entries if module.params["noted"] else []
    result = _update_keyrings(daemon_entries, noted=False, check=check)
    failures: list[Failure] = []
    for path in dict.fromkeys(entry["path"] for entry in application_entries):
        with collect_failure(path, failures):
            file_entries = [entry for entry in entries if entry["path"] == path]
            for name, items in _update_keyrings(file_entries, noted=True, check=check).items():
                result[name] += items
    changed = bool(result["written"] or result["removed"])
    if failures:
        module.fail_json(changed=changed, **report(failures), **result)
    return {"changed": changed, **result}


def main() -> None:
    entry = {
        "path": {"type": "path", "required": True},
        "entity": {"type": "str", "required": True},
        "key": {"type": "str", "default": "", "no_log": True},
        "owner": {"type": "str", "default": "ceph"},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "service": {"type": "str", "default": ""},
    }
    module = AnsibleModule(
        argument_spec={
            "keyrings": {
                "type": "list",
                "elements": "dict",
                "required": True,
                "options": entry,
                "no_log": False,
            },
            "programs": {"type": "list", "elements": "str", "default": []},
            "noted": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    entries = _with_host_paths(module.params["keyrings"])
    empty = [entry["path"] for entry in entries if entry["state"] == "present" and not entry["key"]]
    if empty and not module.check_mode:
        module.fail_json(msg=f"no key given for {', '.join(empty)}")
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
