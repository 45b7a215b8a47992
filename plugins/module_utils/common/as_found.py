"""Defines and reads the file that describes a host before its cluster was adopted.

`orchestrator release` uses this file to restore the host.
"""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass, field
from pathlib import Path

from . import managed_file

FOLDER = Path("/var/lib/ceph-orchestrator/as-found")


@dataclass(frozen=True)
class HostAsFound:
    """The state of a host at the time when its cluster was adopted.

    - `daemons`: maps each daemon's name to its uuid (only OSDs have a uuid)
    - `keyrings`: the paths of the keyrings in /etc/ceph and in the daemons' folders
    - `links`: the symlinks that enabled Ceph's systemd units
    - `moved`: the options that were later moved from ceph.conf to the mons, by section and name
    """

    daemons: dict[str, str] = field(default_factory=dict)
    keyrings: list[str] = field(default_factory=list)
    links: list[str] = field(default_factory=list)
    moved: dict[str, dict[str, str]] = field(default_factory=dict)

    def file(self) -> managed_file.ManagedFile:
        text = json.dumps(asdict(self), indent=1, sort_keys=True) + "\n"
        return managed_file.ManagedFile(str(record_path()), text)


def record_path() -> Path:
    return FOLDER / "host.json"


def conf_copy_path() -> Path:
    return FOLDER / "ceph.conf"


def read() -> HostAsFound | None:
    """Read the state that this host had before its adoption.

    Return None if the host was not adopted. Raise HostError if the file is damaged.
    """
    try:
        return HostAsFound(**json.loads(record_path().read_bytes()))
    except FileNotFoundError:
        return None
    except (OSError, TypeError, ValueError) as error:
        problem = f"{record_path()} cannot be read ({error}); restore it from a backup"
        raise managed_file.HostError(problem) from error


def had_keyring(path: str) -> bool:
    """Return whether this keyring file already existed when the host was adopted.

    Callers do not delete such a keyring. Return False if the host was not adopted.

    The answer comes from a file that was saved during the adoption. If that file cannot be
    read, return True, so that no keyring is deleted by mistake.
    """
    try:
        record = read()
    except managed_file.HostError:
        return True
    return record is not None and path in record.keyrings
