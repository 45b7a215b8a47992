"""Writes the output of a command that has keys to a file that only its owner can read."""

import os
import tempfile
from pathlib import Path

import click


def check_path(target: Path, inputs: tuple[Path, ...]) -> None:
    """Raise a usage error if `--file` points to something that must not be overwritten.

    This applies to symlinks, special files, the manifest and the inventory files.
    """
    try:
        target.parent.stat()
        special = target.is_symlink() or (target.exists() and not target.is_file())
    except OSError as error:
        raise click.FileError(str(target), error.strerror) from error
    if special:
        raise click.UsageError(f"--file {target} is not a regular file")
    if target.resolve() in {path.resolve() for path in inputs}:
        raise click.UsageError(f"--file {target} is the manifest or an inventory")


def write(target: Path, text: str) -> None:
    """Write the file atomically. Only its owner can read it."""
    try:
        handle, name = tempfile.mkstemp(dir=target.parent, prefix=f".{target.name}.")
        try:
            with os.fdopen(handle, "w", encoding="utf-8") as file:
                file.write(text)
                file.flush()
                os.fsync(handle)
            Path(name).replace(target)
        finally:
            Path(name).unlink(missing_ok=True)
    except OSError as error:
        raise click.FileError(str(target), error.strerror) from error
