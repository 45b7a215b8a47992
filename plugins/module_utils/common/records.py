"""Reads the JSON files that record how we set up each daemon on this host.

It also finds what has changed since that setup.
"""

from __future__ import annotations

import hashlib
import json
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..shared import daemon_types

if TYPE_CHECKING:
    from collections.abc import Mapping

FOLDER = Path("/var/lib/ceph-orchestrator")
SYS = Path("/sys/class/block")
_START_PRE_SETTING = b"\nExecStartPre="
_TIMEOUT_SETTING = b"\nTimeoutStartSec="
_CHANGED = "changed"
_TIMEOUT_TOO_SHORT = "gives the start of an OSD 90 s, and opening volumes can take longer"


@dataclass(frozen=True)
class SetupRecord:
    """What a host remembers about our setup of a daemon or a service.

    - `config_hash`: the hash of `applied_settings`; empty if the host remembers nothing
    - `files`: maps the path of each file that we wrote to the file's digest
    - `was_on_before_setup`: whether the systemd unit was enabled or active (None: unknown)
    """

    config_hash: str = ""
    files: dict[str, str] = field(default_factory=dict)
    applied_settings: dict[str, str] = field(default_factory=dict)
    read_error: str = ""
    was_on_before_setup: bool | None = None

    def settings_to_store(
        self, config_hash: str, settings_by_hash: Mapping[str, dict[str, str]]
    ) -> dict[str, str]:
        """Return the settings to store beside `config_hash`.

        If the hash is unchanged, the stored settings are kept.
        """
        return (
            self.applied_settings
            if config_hash == self.config_hash
            else settings_by_hash.get(config_hash, {})
        )

    def unit_changed_at(self) -> float | None:
        """Return when our files for systemd last changed, as a Unix time, or None."""
        times = []
        for path in self.files:
            if "/systemd/" in path:
                with suppress(OSError):
                    times.append(Path(path).stat().st_mtime)
        return max(times, default=None)

    def changed_files(self) -> list[str]:
        """Return the paths of our files that exist with another content."""
        return [path for path, problem in _problems_by_path(self.files) if problem == _CHANGED]

    def describe_drift(self) -> list[str]:
        """Describe each file that has changed or disappeared since we wrote it."""
        changed_files = [
            f"{path}: {problem}" for path, problem in _problems_by_path(self.files) if problem
        ]
        return [self.read_error, *changed_files] if self.read_error else changed_files


def state_file_path(kind: str, daemon_id: str) -> Path:
    return FOLDER / f"{kind}.{daemon_id}.json"


def recorded_daemons() -> set[tuple[str, str]]:
    """List the type and id of every daemon that we have set up on this host."""
    names = (path.stem.partition(".") for path in FOLDER.glob("*.*.json"))
    return {(kind, daemon_id) for kind, __, daemon_id in names if kind in daemon_types.TYPES}


def read(kind: str, daemon_id: str) -> SetupRecord:
    path = state_file_path(kind, daemon_id)
    try:
        return _parse_record(json.loads(path.read_bytes()))
    except FileNotFoundError:
        return SetupRecord()
    except (OSError, ValueError) as error:
        return SetupRecord(read_error=f"{path}: unreadable ({error})")


def _parse_record(document: Any) -> SetupRecord:  # noqa: ANN401 - JSON
    if not isinstance(document, dict) or not isinstance(document.get("files", {}), dict):
        raise ValueError("not a record")  # noqa: TRY004 - the content is damaged, like broken JSON
    files = {str(path): str(digest) for path, digest in document.get("files", {}).items()}
    was_on = document.get("was_on")
    settings = document.get("described")
    if not isinstance(settings, dict):
        settings = {}
    return SetupRecord(
        config_hash=str(document.get("record") or ""),
        files=files,
        applied_settings={name: str(value) for name, value in settings.items()},
        was_on_before_setup=was_on if isinstance(was_on, bool) else None,
    )


def _problems_by_path(files: dict[str, str]) -> list[tuple[str, str]]:
    return [(path, _file_problem(Path(path), digest)) for path, digest in sorted(files.items())]


def _file_problem(path: Path, digest: str) -> str:
    """Return what is wrong with a file that we wrote, such as `missing`, or "" if nothing is."""
    try:
        content = path.read_bytes()
    except FileNotFoundError:
        return "missing"
    except OSError as error:
        return f"unreadable ({error.strerror})"
    if hashlib.sha256(content).hexdigest() != digest:
        return _CHANGED
    return _TIMEOUT_TOO_SHORT if _needs_timeout(content) else ""


def _needs_timeout(content: bytes) -> bool:
    """Return whether a start timeout must be added to an OSD's systemd drop-in.

    Opening logical volumes can be slow. So on a host with logical volumes, an OSD needs more
    time to start than systemd allows by default.
    """
    if _START_PRE_SETTING not in content or _TIMEOUT_SETTING in content:
        return False
    return any(uuid_file.read_text().startswith("LVM-") for uuid_file in SYS.glob("*/dm/uuid"))
