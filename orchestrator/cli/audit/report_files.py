"""Reads a saved `ceph report`, which may be compressed, in UTF-16, or surrounded by other text."""

import bz2
import gzip
import io
import json
import lzma
import re
import sys
import zipfile
import zlib
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import IO, Any

import click

from orchestrator.cli.common import texts

_HEADING = re.compile(r"^#ceph (.{1,20})\n", re.MULTILINE)
MOST_MIB = 200
"""A report of 1,000 OSDs has about 5 MiB."""
OLDEST = 16

_MAX_BYTES = MOST_MIB << 20
_REMEDY = "make it with `ceph report > report.json`"
_SECTIONS = ("monmap", "osdmap", "crushmap", "fsmap", "pool_stats", "num_pg_by_state", "version")
_BEGINNING = re.compile(r'\{\s{0,64}"cluster_fingerprint"')
_NO_NUMBER = re.compile(r'(?<=":) ?-?(?:inf|nan)\b')  # some releases print these
_OTHER_COMMANDS = {
    "pgmap": "status",
    "osd_xinfo": "osd dump",
    "tunables": "osd crush dump",
    "nodes": "osd tree",
}


class UnreadableError(click.ClickException):
    exit_code = 2


def _largest_zip_member(packed: IO[bytes]) -> IO[bytes]:
    archive = zipfile.ZipFile(packed)
    return archive.open(max(archive.infolist(), key=lambda member: member.file_size))


_DECOMPRESSORS: Mapping[bytes, Callable[[IO[bytes]], Any]] = {
    b"\x1f\x8b": gzip.open,
    b"BZh": bz2.open,
    b"\xfd7zXZ": lzma.open,
    b"PK\x03\x04": _largest_zip_member,
}
_ZSTD = b"\x28\xb5\x2f\xfd"


def read(path: Path) -> dict[str, Any]:
    name = texts.source_name(path)
    content = _unpacked(_content(path, name), name)
    return parse(content.decode(texts.encoding_of(content), "replace"), name)


def _content(path: Path, name: str) -> bytes:
    if path == texts.STANDARD_INPUT:
        if sys.stdin.isatty():
            raise UnreadableError("nothing is piped in; write `ceph report | orchestrator audit -`")
        return _limited(sys.stdin.buffer, name)
    try:
        _refuse_if_large(path.stat().st_size, name)
        with path.open("rb") as file:
            return _limited(file, name)
    except OSError as error:
        raise UnreadableError(f"{name} cannot be read: {error.strerror}") from error


def _limited(file: IO[bytes], name: str) -> bytes:
    content = file.read(_MAX_BYTES + 1)
    _refuse_if_large(len(content), name)
    return content


def _refuse_if_large(size: int, name: str) -> None:
    if size > _MAX_BYTES:
        raise UnreadableError(f"{name} has more than {MOST_MIB} MiB, the limit for a report")


def _unpacked(content: bytes, name: str) -> bytes:
    if content.startswith(_ZSTD):
        raise UnreadableError(
            f"{name} is packed with zstd; use `zstdcat FILE | orchestrator audit -`"
        )
    for opened in (opened for mark, opened in _DECOMPRESSORS.items() if content.startswith(mark)):
        try:
            return _limited(opened(io.BytesIO(content)), name)
        except (
            EOFError,
            OSError,
            RuntimeError,
            ValueError,
            lzma.LZMAError,
            zipfile.BadZipFile,
            zlib.error,
        ) as error:
            raise UnreadableError(f"{name} cannot be unpacked ({error}); copy it again") from error
    return content


def parse(text: str, name: str) -> dict[str, Any]:
    """Parse and validate a report. Lines around it, such as Ceph's `report 1234`, are skipped."""
    if not text.strip():
        raise UnreadableError(f"{name} is empty; {_REMEDY}, and look at its error")
    beginning = _BEGINNING.search(text)
    try:
        report = decoded(text[beginning.start() if beginning else text.index("{") :])
    except (ValueError, RecursionError) as error:
        raise UnreadableError(
            f"{name} {_describe_parse_error(text, error, is_report=bool(beginning))}; {_REMEDY}"
        ) from error
    if lacking := [section for section in _SECTIONS if section not in report]:
        other = next(
            (f"`ceph {_OTHER_COMMANDS[key]}`" for key in _OTHER_COMMANDS if key in report), ""
        )
        what = f"is the output of {other}" if other else f"is no report, as it has no {lacking[0]}"
        raise UnreadableError(f"{name} {what}; {_REMEDY}")
    major = str(report["version"]).partition(".")[0]
    if major.isdecimal() and int(major) < OLDEST:
        raise UnreadableError(
            f"{name} is of Ceph {major}, and only Ceph {OLDEST} and newer are known"
        )
    return dict(report)


def decoded(text: str) -> Any:  # noqa: ANN401 - JSON
    try:
        return json.JSONDecoder().raw_decode(text.lstrip())[0]
    except ValueError:
        return json.JSONDecoder(strict=False).raw_decode(_NO_NUMBER.sub("null", text.lstrip()))[0]


def _describe_parse_error(text: str, error: Exception, *, is_report: bool) -> str:
    if not (is_report and isinstance(error, json.JSONDecodeError)):
        return f"is no report: it begins with {text.strip()[:60]!r}"
    if "\n" not in error.doc[error.pos :].strip():
        return f"is cut off after {len(text.splitlines())} lines"
    return f"is damaged in line {error.lineno} of the report"


def split_answers(printed: str, name: str) -> dict[str, Any]:
    """Split the output of ask_ceph.sh by command, and parse each part. Skip unparsable parts."""
    _, *parts = _HEADING.split(printed)
    given = dict(zip(parts[::2], parts[1::2], strict=True))
    answers: dict[str, Any] = {"report": parse(given.pop("report", ""), f"the report of {name}")}
    for command, text in given.items():
        with suppress(ValueError):
            answers[command] = text if command == "pg ls" else decoded(text)
    return answers
