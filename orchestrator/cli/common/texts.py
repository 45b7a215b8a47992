"""Reads the text of a manifest from a file, a pipe or standard input (`-`, as with kubectl)."""

import codecs
import sys
from pathlib import Path

import click

from orchestrator.shared import ciphertext

STANDARD_INPUT = Path("-")
_BYTE_ORDER_MARKS = (
    (codecs.BOM_UTF8, "utf-8-sig"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)
"""Byte order marks and their encodings. PowerShell writes UTF-16."""


def source_name(path: Path) -> str:
    """Return the name of a manifest's source for messages: its path or `standard input`."""
    return "standard input" if path == STANDARD_INPUT else str(path)


def is_stream(path: Path) -> bool:
    """Return whether the manifest can be read only once, for example from a pipe."""
    return path == STANDARD_INPUT or (path.exists() and not path.is_file())


def read_manifest_text(path: Path) -> str:
    """Return the text of a manifest. Raises click.UsageError if it can't be read.

    Text from a pipe is kept in memory, because a command may need it twice.
    """
    if not is_stream(path):
        return _read_text(path)
    cached_texts: dict[Path, str] = click.get_current_context().meta.setdefault(__name__, {})
    if path not in cached_texts:
        cached_texts[path] = _read_text(path)
    return cached_texts[path]


def encoding_of(content: bytes) -> str:
    return next((name for mark, name in _BYTE_ORDER_MARKS if content.startswith(mark)), "utf-8")


def _read_text(path: Path) -> str:
    content = _read_bytes(path)
    try:
        decoded = content.decode(encoding_of(content))
    except UnicodeDecodeError as error:
        problem = "is no text in UTF-8; remedy: name a YAML file, or save it in UTF-8"
        if encrypted := ciphertext.problem_of_file(content.decode(errors="replace")):
            problem = f"{encrypted}; remedy: {ciphertext.REMEDY}"
        raise click.UsageError(f"{source_name(path)}: {problem}") from error
    return decoded.replace("\r\n", "\n").replace("\r", "\n")


def _read_bytes(path: Path) -> bytes:
    if path == STANDARD_INPUT:
        return sys.stdin.buffer.read()
    try:
        return path.read_bytes()
    except OSError as error:
        raise click.UsageError(f"{path}: cannot be read: {error.strerror}") from error
