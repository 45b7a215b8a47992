"""Finds the texts that may be reports in a file, or in the archive or folder of a bundle."""

import bz2
import gzip
import io
import lzma
import sys
import tarfile
import zipfile
import zlib
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import IO, Any

import click

from orchestrator.cli.common import texts

MOST_MIB = 200
"""A report of 1,000 OSDs has about 5 MiB."""

FIRST_FIELD = '"cluster_fingerprint"'
"""Each report has this field near its beginning, and the output of no other command has it."""

_MAX_BYTES = MOST_MIB << 20
_HEAD_BYTES = 1 << 16
_MAX_NESTING = 4
_DECOMPRESSORS: Mapping[bytes, Callable[[IO[bytes]], Any]] = {
    b"\x1f\x8b": gzip.open,
    b"BZh": bz2.open,
    b"\xfd7zXZ": lzma.open,
}
_ZIP_MAGIC, _ZSTD_MAGIC = b"PK\x03\x04", b"\x28\xb5\x2f\xfd"
_TAR_MAGIC = b"ustar"
_TAR_MAGIC_OFFSET = 257
_UNPACKING_ERRORS = (
    EOFError,
    OSError,
    RuntimeError,
    ValueError,
    lzma.LZMAError,
    tarfile.TarError,
    zipfile.BadZipFile,
    zlib.error,
)

NamedText = tuple[str, str]


class UnreadableError(click.ClickException):
    exit_code = 2


def texts_in(path: Path) -> Iterator[NamedText]:
    """Yield the name and text of a file, or of each member of a bundle that begins as a report."""
    name = texts.source_name(path)
    try:
        if path == texts.STANDARD_INPUT:
            yield from _unpacked_texts(
                io.BytesIO(_read_limited(_standard_input(), name)), name, nesting=0
            )
        elif path.is_dir():
            for member in sorted(filter(Path.is_file, path.rglob("*"))):
                with member.open("rb") as file:
                    yield from _texts_in_member(file, str(member), nesting=1)
        else:
            with path.open("rb") as file:
                seekable = file if file.seekable() else io.BytesIO(_read_limited(file, name))
                yield from _unpacked_texts(seekable, name, nesting=0)
    except OSError as error:
        raise UnreadableError(
            f"{error.filename or name} cannot be read: {error.strerror}"
        ) from error


def _standard_input() -> IO[bytes]:
    if sys.stdin.isatty():
        raise UnreadableError("nothing is piped in; write `ceph report | orchestrator audit -`")
    return sys.stdin.buffer


def _unpacked_texts(
    file: IO[bytes], name: str, nesting: int, *, is_member: bool = False
) -> Iterator[NamedText]:
    head = file.read(_HEAD_BYTES)
    file.seek(0)
    if head.startswith(_ZSTD_MAGIC) and not is_member:
        raise UnreadableError(
            f"{name} is packed with zstd; use `zstdcat FILE | orchestrator audit -`"
        )
    if not _is_packed(head):
        if not is_member or FIRST_FIELD in _decoded(head):
            yield name, _decoded(_read_limited(file, name))
        return
    if nesting > _MAX_NESTING:
        raise UnreadableError(f"{name} is packed more than {_MAX_NESTING} times; unpack it")
    try:
        if head.startswith(_ZIP_MAGIC):
            yield from _texts_in_zip(file, name, nesting + 1)
        elif head.startswith(_TAR_MAGIC, _TAR_MAGIC_OFFSET):
            yield from _texts_in_tar(file, name, nesting + 1)
        else:
            decompress = next(
                opener for mark, opener in _DECOMPRESSORS.items() if head.startswith(mark)
            )
            yield from _unpacked_texts(decompress(file), name, nesting + 1, is_member=is_member)
    except _UNPACKING_ERRORS as error:
        # A bundle may have a log that was cut off while it was rotated.
        if not is_member or "report" in Path(name).name:
            raise UnreadableError(f"{name} cannot be unpacked ({error}); copy it again") from error


def _is_packed(head: bytes) -> bool:
    return head.startswith((_ZIP_MAGIC, *_DECOMPRESSORS)) or head.startswith(
        _TAR_MAGIC, _TAR_MAGIC_OFFSET
    )


def _texts_in_zip(file: IO[bytes], name: str, nesting: int) -> Iterator[NamedText]:
    with zipfile.ZipFile(file) as archive:
        for member in archive.infolist():
            with archive.open(member) as content:
                yield from _texts_in_member(content, f"{name}/{member.filename}", nesting)


def _texts_in_tar(file: IO[bytes], name: str, nesting: int) -> Iterator[NamedText]:
    with tarfile.open(fileobj=file, mode="r|") as archive:
        for member in archive:
            if member.isfile() and (content := archive.extractfile(member)):
                yield from _texts_in_member(content, f"{name}/{member.name}", nesting)


def _texts_in_member(file: IO[bytes], name: str, nesting: int) -> Iterator[NamedText]:
    """Yield the reports in one member of a bundle. Of a log, only the beginning is read."""
    head = file.read(_HEAD_BYTES)
    if _is_packed(head) or FIRST_FIELD in _decoded(head):
        content = io.BytesIO(head + file.read(_MAX_BYTES + 1))
        yield from _unpacked_texts(content, name, nesting, is_member=True)


def _read_limited(file: IO[bytes], name: str) -> bytes:
    content = file.read(_MAX_BYTES + 1)
    if len(content) > _MAX_BYTES:
        raise UnreadableError(f"{name} has more than {MOST_MIB} MiB, the limit for a report")
    return content


def _decoded(content: bytes) -> str:
    return content.decode(texts.encoding_of(content), "replace")
