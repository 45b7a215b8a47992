"""Repairs the private SSH keys that the inventory names, if ssh would refuse them.

ssh refuses a key file if its last newline is missing, if it has Windows line endings,
or if other users can read it. The run gets a corrected copy of such a key. The original
file isn't changed. We never ask for the passphrase of a key.
"""

import base64
import binascii
import os
import struct
from collections.abc import Mapping
from pathlib import Path
from typing import Any

VARIABLES = ("ansible_ssh_private_key_file", "ansible_private_key_file")
_PEM_HEADER = "-----BEGIN "
_MAGIC = b"openssh-key-v1\0"
_LENGTH_BYTES = 4
_GROUP_AND_OTHER_BITS = 0o077


class KeyRefusedError(Exception):
    """An SSH key cannot be used. The message says why and what to do."""


def repair_keys(
    variables_by_host: Mapping[str, Mapping[str, Any]],
    inventory_dir: Path,
    environment: Mapping[str, str],
) -> dict[str, str]:
    """Find private SSH keys that ssh would refuse, and return a repaired copy for each host.

    `inventory_dir` is the folder of the inventory. A key with a passphrase is accepted only if an
    ssh-agent is running, because the agent may hold the key.
    """
    key_paths = {
        host: _key_path(variables, inventory_dir) for host, variables in variables_by_host.items()
    }
    texts = {path: _repaired_key(path, environment) for path in {*key_paths.values()} if path}
    return {host: texts[path] for host, path in key_paths.items() if path and texts[path]}


def write_key_files(
    private_dir: Path, overlay: Mapping[str, Any] | None, keys: Mapping[str, str]
) -> Mapping[str, Any] | None:
    """Write the repaired SSH keys to files in the run's private folder.

    Returns an updated copy of the run's extra inventory (`overlay`). It tells Ansible to use the
    new key files.
    """
    if not keys:
        return overlay
    all_group = dict((overlay or {}).get("all") or {})
    hosts = {name: dict(variables) for name, variables in (all_group.get("hosts") or {}).items()}
    keys_of_run = keys
    if overlay:  # the run only uses the hosts of its extra inventory
        keys_of_run = {name: key for name, key in keys.items() if name in hosts}
    folder = private_dir / "keys"
    folder.mkdir(mode=0o700)
    for number, (name, text) in enumerate(keys_of_run.items()):
        path = folder / str(number)
        path.touch(mode=0o600)
        path.write_text(text)
        hosts.setdefault(name, {})[VARIABLES[0]] = str(path)
    return {"all": {**all_group, "hosts": hosts}}


def _key_path(host_variables: Mapping[str, Any], folder: Path) -> Path | None:
    """Return a host's key file, or None if it has none or only Ansible can resolve the path."""
    value = next((str(host_variables[name]) for name in VARIABLES if host_variables.get(name)), "")
    value = value.replace("{{ inventory_dir }}", str(folder))
    path = Path(value).expanduser()
    return path if value and "{{" not in value and path.is_file() else None


def _repaired_key(path: Path, environment: Mapping[str, str]) -> str:
    """Return the corrected text of a key file, or "" if ssh accepts the file as it is."""
    try:
        original = path.read_bytes().decode()
    except (OSError, UnicodeDecodeError):
        return ""
    if _PEM_HEADER not in original:
        return ""
    if _has_passphrase(original):
        if not environment.get("SSH_AUTH_SOCK"):
            raise KeyRefusedError(
                f"{path}: the key is protected by a passphrase; load it into ssh-agent, "
                "or name a key without one"
            )
        return ""
    repaired = original.replace("\r\n", "\n").rstrip("\n") + "\n"
    open_to_others = bool(
        path.stat().st_mode & _GROUP_AND_OTHER_BITS and path.stat().st_uid == os.getuid()
    )
    return repaired if repaired != original or open_to_others else ""


def _has_passphrase(text: str) -> bool:
    """Return whether a key is encrypted. An OpenSSH key names its cipher after the magic bytes."""
    if "ENCRYPTED" in text:
        return True
    lines = [line.strip() for line in text.splitlines()]
    body = "".join(line for line in lines if line and not line.startswith("-----"))
    try:
        raw = base64.b64decode(body, validate=True)
    except (ValueError, binascii.Error):
        return False
    if not raw.startswith(_MAGIC) or len(raw) < len(_MAGIC) + _LENGTH_BYTES:
        return False
    (length,) = struct.unpack_from(">I", raw, len(_MAGIC))
    start = len(_MAGIC) + _LENGTH_BYTES
    cipher = raw[start : start + length]
    return cipher != b"none"
