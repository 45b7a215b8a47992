"""Prepares a host to be managed by cephadm, without stopping any daemon."""

from __future__ import annotations

import json
import os
import pwd
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import layout, managed_file
from ..common.managed_file import HostError, ManagedFile
from ..conf import conf_record
from ..daemon import container_facts, container_unit
from ..host import container_confs
from ..shared import daemon_types

if TYPE_CHECKING:
    from collections.abc import Mapping

_ONLY_FOR_FILES = ("keyring", "admin_socket", "public_addrv", "mon_initial_members", "log_file")


def options_only_in_conf() -> dict[str, dict[str, str]]:
    """Return the options that daemons would lose when cephadm rewrites their `config` files.

    These are the options that we added to the host's ceph.conf, by daemon. Options that make sense
    only in a file (`_ONLY_FOR_FILES`) are left out.
    """
    conf_text = layout.read_text_or_empty(layout.CONF)
    options = {}
    for daemon in layout.daemons_with_data_folder():
        entity = daemon_types.by_name(daemon.type).entity(daemon.id)
        # Compare with the config that the daemon had before us. For a container that we created,
        # there was none. For any other daemon, it was ceph.conf without our lines.
        original = (
            ""
            if container_unit.has_our_start_script(daemon)
            else conf_record.revert_our_lines(conf_text)
        )
        now = container_confs.effective_options(entity, conf_text).items()
        before = container_confs.effective_options(entity, original).items()
        options[entity] = {
            name: value for name, value in now - before if name not in _ONLY_FOR_FILES
        }
    return options


def write_service_names(services: Mapping[str, str]) -> list[str]:
    """Write each daemon's service name to its `unit.meta`.

    cephadm would remove a daemon whose service has no spec.
    """
    actions = []
    for daemon in layout.containers():
        wanted = services.get(daemon.name)
        if wanted and wanted != container_facts.cephadm_service_name(daemon):
            meta = container_unit.read_unit_meta(daemon)
            file = container_unit.unit_file(
                daemon, "meta", json.dumps({**meta, "service_name": wanted})
            )
            managed_file.write(file)
            actions.append(f"write {file.path}")
    return actions


def authorize_ssh_key(user: str, key: str) -> list[str]:
    """Add cephadm's public SSH key to the user's `authorized_keys`. Return the actions."""
    try:
        account = pwd.getpwnam(user)
    except KeyError:
        raise HostError(f"cephadm logs in as {user}; create that user here, with sudo") from None
    path = Path(account.pw_dir, ".ssh/authorized_keys")
    text = layout.read_text_or_empty(path)
    if not key or key.split()[1] in text.split():  # the key's base64 part is there already
        return []
    if path.parent.is_symlink() or path.is_symlink():  # root must not follow a user's link
        raise HostError(f"{path} is behind a link; add the key of `ceph cephadm get-pub-key` to it")
    created_paths = [entry for entry in (path.parent, path) if not entry.exists()]
    path.parent.mkdir(mode=0o700, exist_ok=True)
    managed_file.write(
        ManagedFile(
            str(path), f"{text.rstrip()}\n{key.strip()}\n".lstrip(), 0o600, keep_attributes=True
        )
    )
    for new_path in created_paths:
        os.chown(new_path, account.pw_uid, account.pw_gid, follow_symlinks=False)
    return [f"add cephadm's key to {path}"]
