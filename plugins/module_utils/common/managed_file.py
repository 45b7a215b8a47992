"""Reads, compares and writes files whose whole content comes from an Ansible module.

Files are replaced atomically. Diffs hide Ceph keys.
"""

from __future__ import annotations

import contextlib
import hashlib
import os
import tempfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..conf import ceph_conf, conf_record
from ..shared import conf_syntax, redact
from . import host_image

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

    from ansible.module_utils.basic import AnsibleModule


class HostError(Exception):
    """The host is not ready, or it refuses a change. The message tells the user what to do."""


@dataclass(frozen=True)
class ManagedFile:
    """The desired content, mode and owner of a file on the host.

    - `keep_attributes`: if true, an existing file keeps its mode and owner, and a symlink stays
    - `undo_record`: a second file that records what this write replaces. It is written first.
    - `secret`: if true, the file is left out of diffs
    """

    path: str
    content: str = field(repr=False)
    mode: int = 0o644
    owner: str = "root"
    keep_attributes: bool = False
    undo_record: ManagedFile | None = None
    secret: bool = False

    @property
    def sha256(self) -> str:
        return hashlib.sha256(self.content.encode()).hexdigest()


def read(path: str) -> str:
    """Return the file's text, or "" if the file is missing."""
    try:
        return Path(path).read_text(encoding="utf-8", errors="surrogateescape")
    except FileNotFoundError:
        return ""


def outdated_files(files: Iterable[ManagedFile]) -> list[ManagedFile]:
    """Return the `files` that are missing on the host or differ in content, mode or owner."""
    return [file for file in files if not _is_same(file)]


def write(file: ManagedFile) -> None:
    """Replace `file` atomically: after a power cut it has either the old or the new content."""
    if file.undo_record:
        write(file.undo_record)
    target = _link_target(Path(file.path)) if file.keep_attributes else Path(file.path)
    target.parent.mkdir(parents=True, exist_ok=True)
    descriptor, name = tempfile.mkstemp(dir=target.parent, prefix=f".{target.name}.")
    try:
        with os.fdopen(descriptor, "w", encoding="utf-8", errors="surrogateescape") as stream:
            user, group, mode = _attributes(file)
            os.fchown(stream.fileno(), user, group)
            os.fchmod(stream.fileno(), mode)
            stream.write(file.content)
            stream.flush()
            os.fsync(stream.fileno())
        Path(name).replace(target)
    except BaseException:
        with contextlib.suppress(FileNotFoundError):
            Path(name).unlink()
        raise


def remove(path: Path) -> None:
    """Remove a file, and also its folder if the folder is empty then."""
    path.unlink(missing_ok=True)
    with contextlib.suppress(OSError):
        path.parent.rmdir()


def _link_target(path: Path) -> Path:
    """Follow symlinks from `path`, and return the final path.

    We follow a symlink only if it belongs to the current user, usually root. Otherwise the user
    `ceph` could trick root into overwriting any file. We also stop at a broken symlink.
    """
    while path.is_symlink() and path.exists() and path.lstat().st_uid == os.geteuid():
        path = path.parent / path.readlink()
    return path


def make_folder(path: str, owner: str, mode: int) -> None:
    """Create the folder if it is missing. An existing folder keeps its mode and owner."""
    if Path(path).is_dir():
        return
    Path(path).mkdir(parents=True, exist_ok=True)
    os.chown(path, *uid_and_gid(owner, path))
    Path(path).chmod(mode)


def chown_tree(folder: str | Path, owner: str) -> None:
    """Change the owner of a folder and its content.

    The folder itself is changed last, so its owner shows whether the change was completed.
    """
    uid_gid = uid_and_gid(owner, folder)
    for path in Path(folder).rglob("*"):
        os.chown(path, *uid_gid, follow_symlinks=False)
    os.chown(folder, *uid_gid)


def diff(files: Iterable[ManagedFile]) -> list[dict[str, str]]:
    """Return Ansible diffs for writing `files`. Keys and other secrets are hidden."""
    return [
        {
            "before_header": file.path,
            "after_header": file.path,
            "before": redact.redact_file(read(file.path)),
            "after": redact.redact_file(file.content),
        }
        for file in files
        if not file.secret
    ]


def uid_and_gid(owner: str, path: str | Path = "") -> tuple[int, int]:
    """Return the uid of a user and the gid of the group with the same name, for a file.

    Raise HostError if either does not exist. Ceph's packages create the user `ceph`.
    """
    try:
        return host_image.uid_gid_for_file(owner, path)
    except KeyError:
        raise HostError(f"there is no user {owner} here: install the package ceph-common") from None


def conf_file(
    path: str,
    settings: Mapping[str, Any],
    defaults: Mapping[str, Any] | None = None,
    removed: Mapping[str, list[str]] | None = None,
) -> ManagedFile:
    """Return the host's ceph.conf with `settings` applied. Other lines stay unchanged.

    Settings with an empty value are ignored. An option from `defaults` is added only if
    ceph.conf does not have that option yet. `removed` names options to take out, by section.
    """
    text = read(path)
    existing = ceph_conf.parse(text)
    edited = _edited_conf(path, text, _non_empty_settings(settings))
    if removed:
        edited = ceph_conf.remove_options(edited, removed)
    missing_defaults = {}
    for section, options in _non_empty_settings(defaults or {}).items():
        missing_defaults[section] = {
            name: value
            for name, value in options.items()
            if ceph_conf.option_name(name) not in existing.get(section, {})
        }
    content = _edited_conf(path, edited, missing_defaults)
    edit_record = ManagedFile(conf_record.PATH, conf_record.updated_record(text, content))
    return ManagedFile(
        path, content, keep_attributes=True, undo_record=None if content == text else edit_record
    )


def _edited_conf(path: str, text: str, settings: Mapping[str, Mapping[str, str]]) -> str:
    try:
        return ceph_conf.edit(text, settings)
    except conf_syntax.ConfSyntaxError as error:
        raise HostError(f"{error}, which {path} cannot hold") from None


def run_and_exit(
    module: AnsibleModule, reconcile: Callable[[AnsibleModule], dict[str, Any]]
) -> None:
    """Run the Ansible module's main function, and exit with its result.

    If the function raises HostError, the module fails with the error's text.
    """
    try:
        module.exit_json(**reconcile(module))
    except HostError as error:
        module.fail_json(msg=str(error))


def _non_empty_settings(settings: Mapping[str, Any]) -> dict[str, dict[str, str]]:
    non_empty = {}
    for section, options in settings.items():
        # A YAML block scalar ends with a line break, which is not part of the value.
        non_empty[section] = {
            name: str(value).rstrip("\n") for name, value in (options or {}).items() if value
        }
    return non_empty


def _attributes(file: ManagedFile) -> tuple[int, int, int]:
    """Return the uid, the gid and the mode that the file should have."""
    if file.keep_attributes and Path(file.path).exists():
        status = Path(file.path).stat()
        return status.st_uid, status.st_gid, status.st_mode & 0o7777
    return (*uid_and_gid(file.owner, file.path), file.mode)


def _is_same(file: ManagedFile) -> bool:
    try:
        status = Path(file.path).stat()
    except FileNotFoundError:
        return False
    current = (status.st_uid, status.st_gid, status.st_mode & 0o7777)
    return current == _attributes(file) and read(file.path) == file.content
