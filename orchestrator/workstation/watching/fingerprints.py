"""Finds out whether the watched files have changed."""

import hashlib
import os
from collections.abc import Iterable, Iterator
from pathlib import Path

VARIABLES = ("group_vars", "host_vars")


def hash_inventories(paths: Iterable[Path]) -> str:
    """Return a hash of the inventories in `paths`, with their variables."""
    return hash_files(file for path in paths for file in _files(path))


def hash_files(files: Iterable[Path]) -> str:
    """Return a hash of the names and contents of files.

    An unreadable file counts as empty. The error is reported later, when the file is parsed.
    """
    digest = hashlib.sha256()
    for file in files:
        digest.update(os.fsencode(f"{file}\0{_digest(file)}\0"))
    return digest.hexdigest()


def _files(path: Path) -> Iterator[Path]:
    """Yield the files to watch for one path.

    For a folder, these are all files in it. For a file, these are the file itself and all files in
    the `group_vars` and `host_vars` folders next to it.
    """
    if path.is_dir():
        yield from sorted(file for file in path.rglob("*") if file.is_file())
        return
    yield path
    for name in VARIABLES:
        yield from sorted(file for file in (path.parent / name).rglob("*") if file.is_file())


def _digest(file: Path) -> str:
    try:
        return hashlib.sha256(file.read_bytes()).hexdigest()
    except OSError:
        return ""
