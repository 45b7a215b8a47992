"""Records which keyring files we wrote for a service, and their previous content.

We may overwrite a keyring that an administrator created. When the service is removed,
we restore that keyring from the record.

Early versions of this code wrote no record. So if a keyring is not in the record, we
assume that we created the keyring.
"""

from __future__ import annotations

import hashlib
import json
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from . import managed_file, records

if TYPE_CHECKING:
    from collections.abc import Sequence

KIND = "keyring"
_MODE = 0o600


@dataclass(frozen=True)
class Entry:
    """Our change to one keyring file.

    - `wrote`: the digest of the text that we wrote, or "" if the file needed no change
    - `before`: the previous text of the file, or None if the file did not exist
    """

    wrote: str = ""
    before: str | None = None


def record_path(service: str) -> Path:
    return records.state_file_path(KIND, service)


def build_record_file(
    service: str, keyrings: Sequence[managed_file.ManagedFile]
) -> managed_file.ManagedFile | None:
    """Build the JSON file that tracks our changes to a service's keyrings.

    Call this before writing the keyrings, because the file saves their old content. Return
    None if there is nothing to track, or if the existing JSON file cannot be read.
    """
    entries = _read(service)
    if entries is None:
        return None
    for file in keyrings:
        entry = _entry(service, file, entries.get(file.path))
        if entry:
            entries[file.path] = entry
    if not entries:
        return None
    document = {path: asdict(entry) for path, entry in entries.items()}
    text = json.dumps(document, indent=1, sort_keys=True) + "\n"
    return managed_file.ManagedFile(str(record_path(service)), text, _MODE)


def content_after_removal(service: str, path: str) -> str | None:
    """Return the content that a keyring file should have after its service is removed.

    Return None if we created the file. The caller must then delete it.
    """
    entries = _read(service)
    text = managed_file.read(path)
    if entries is None:
        return text  # perhaps the file is not ours, so it stays
    entry = entries.get(path)
    if entry is None:
        return None
    return entry.before if entry.wrote == _digest(text) else text


def _entry(
    service: str, file: managed_file.ManagedFile, previous_entry: Entry | None
) -> Entry | None:
    """Return the entry to store for a keyring that we are about to write, or None for no entry."""
    exists = Path(file.path).exists()
    text = managed_file.read(file.path)
    # An early version has set up the service, and wrote no record of its keyrings.
    predates_record = (
        exists and not previous_entry and records.state_file_path("service", service).exists()
    )
    if predates_record or (previous_entry and text == file.content):
        return previous_entry
    if text == file.content:
        return Entry()
    if previous_entry and previous_entry.wrote == _digest(text):
        return Entry(_digest(file.content), previous_entry.before)
    return Entry(_digest(file.content), text if exists else None)


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode("utf-8", "surrogateescape")).hexdigest()


def _read(service: str) -> dict[str, Entry] | None:
    """Read the file that tracks a service's keyrings. Map each keyring's path to its entry.

    Return None if the file cannot be read.
    """
    try:
        document = json.loads(record_path(service).read_bytes())
        return {
            str(path): Entry(entry["wrote"], entry["before"]) for path, entry in document.items()
        }
    except FileNotFoundError:
        return {}
    except (OSError, ValueError, AttributeError, KeyError, TypeError):
        return None
