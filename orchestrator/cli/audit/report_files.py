"""Reads a saved `ceph report`, which may be compressed, in UTF-16, or surrounded by other text."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from orchestrator.cli.audit import bundles, old_reports
from orchestrator.cli.audit.bundles import UnreadableError
from orchestrator.cli.common import ending, texts
from orchestrator.model.formats.raw import text_at
from orchestrator.shared.wording import join_limited

Json = dict[str, Any]

_MAX_VALUES = 5_000_000
"""A report of 1,000 OSDs has about 150,000. Each needs up to 80 bytes of memory."""

_HEADING = re.compile(r"^#ceph (.{1,20})\n", re.MULTILINE)
_REMEDY = "make it with `ceph report > report.json`"
_SECTIONS = ("version", "monmap", "osdmap", "crushmap", "fsmap")
_STATISTICS = ("pool_stats", "num_pg_by_state")
_BEGINNING = re.compile(r'\{\s{0,64}"cluster_fingerprint"')
_CHECKSUM_LINE = re.compile(r"report \d{1,10}\r?\n")
"""Ceph prints this to stderr. With `2>&1` it can land anywhere, even inside a word."""

_INF_OR_NAN = re.compile(r'(?<=":) ?-?(?:inf|nan)\b')  # some releases print these
# A field by which the JSON output of another command is recognized, and that command.
_OTHER_COMMANDS = {
    "pgmap": "status",
    "osd_xinfo": "osd dump",
    "tunables": "osd crush dump",
    "nodes": "osd tree",
}


def read(path: Path) -> Json:
    """Return the report in a file or bundle, or the newest of several of one cluster."""
    name = texts.source_name(path)
    reports: list[tuple[str, Json]] = []
    try:
        for member, text in bundles.texts_in(path):
            for report in _reports_in(text, member):
                if all(report != other for _, other in reports):
                    reports.append((member, report))
    except MemoryError:
        raise UnreadableError(f"{name} needs more memory than this process may use") from None
    if not reports:
        raise UnreadableError(f"{name} has no file with a report; {_REMEDY}")
    if len(reports) > 1:
        return _newest(reports, name)
    _, only_report = reports[0]
    return only_report


def _newest(reports: Sequence[tuple[str, Json]], name: str) -> Json:
    members = join_limited(list(dict.fromkeys(member for member, _ in reports)))
    summary = f"{name} has {len(reports)} reports" + (f" ({members})" if members != name else "")
    clusters = {text_at(report, "monmap", "fsid") for _, report in reports}
    by_time = {}
    for _, report in reports:
        if time := made_at(report):
            by_time[time] = report
    if len(clusters) > 1:
        raise UnreadableError(f"{summary}, of {len(clusters)} clusters; give each on its own")
    if len(by_time) < len(reports):
        raise UnreadableError(f"{summary}, and their times give no order; give each on its own")
    ending.print_to_stderr(
        f"Warning: {summary}; only the newest is judged, of {max(by_time):%Y-%m-%d %H:%M:%S} UTC"
    )
    return by_time[max(by_time)]


def made_at(report: Mapping[str, Any]) -> datetime | None:
    """Return when a report was made. Before Ceph 15 it has no time zone, and UTC is assumed."""
    try:
        time = datetime.fromisoformat(text_at(report, "timestamp"))
        return time.astimezone(UTC) if time.tzinfo else time.replace(tzinfo=UTC)
    except (OverflowError, ValueError):
        return None


def _reports_in(text: str, name: str) -> Iterator[Json]:
    """Parse and validate each report in a text. Lines around them are skipped."""
    if not text.strip():
        raise UnreadableError(f"{name} is empty; {_REMEDY}, and look at its error")
    value_count = sum(text.count(mark) for mark in ",[{")  # an estimate
    if value_count > _MAX_VALUES:
        raise UnreadableError(
            f"{name} has more than {_MAX_VALUES:,} values, the limit for a report"
        )
    remaining_text = _CHECKSUM_LINE.sub("", text)
    while True:
        report, remaining_text = _first_object(remaining_text, name)
        yield _validated(report, name)
        if bundles.FIRST_FIELD not in remaining_text:
            return


def _first_object(text: str, name: str) -> tuple[Json, str]:
    """Return the first report in a text, or else its first JSON object, and the text after it."""
    beginning = _BEGINNING.search(text)
    # `FIRST_FIELD` is "cluster_fingerprint", which Ceph prints first. If it occurs earlier without
    # a brace before it, that is a report whose fields a program has sorted. Begin with that one.
    if beginning and text.find(bundles.FIRST_FIELD, 0, beginning.start()) >= 0:
        beginning = None
    try:
        start = beginning.start() if beginning else text.index("{")
        return _decoded_with_rest(text[start:])
    except (ValueError, RecursionError) as error:
        why = _describe_parse_error(text, error, is_report=bundles.FIRST_FIELD in text)
        raise UnreadableError(f"{name} {why}; {_REMEDY}") from error


def _validated(report: Json, name: str) -> Json:
    """Return the report in today's format, or raise UnreadableError if that is not possible."""
    if "cluster_fingerprint" not in report and "osdmap_first_committed" not in report:
        for field, command in _OTHER_COMMANDS.items():
            if field in report:
                raise UnreadableError(f"{name} is the output of `ceph {command}`; {_REMEDY}")
    version = text_at(report, "version").partition("-")[0]
    digits = version.partition(".")[0][:3]
    major = int(digits) if digits.isdecimal() else old_reports.CURRENT_FORMAT
    message_start = (
        f"{name} is a report of Ceph {version}, and" if version else f"{name} is no report, as it"
    )
    if major < old_reports.OLDEST:
        raise UnreadableError(f"{message_start} only Ceph {old_reports.OLDEST} and newer are known")
    _require(report, _SECTIONS, message_start)
    if not report["monmap"]:
        raise UnreadableError(f"{message_start} has an empty monmap; {_REMEDY}")
    if major < old_reports.CURRENT_FORMAT:
        try:
            report = old_reports.converted(report)
        except (AttributeError, LookupError, TypeError, ValueError) as error:
            why = f"{type(error).__name__}: {error}"
            raise UnreadableError(
                f"{message_start} is not understood ({why}); {_REMEDY}"
            ) from error
    _require(report, _STATISTICS, message_start)
    return report


def _require(report: Json, sections: Sequence[str], message_start: str) -> None:
    if missing := [section for section in sections if section not in report]:
        raise UnreadableError(f"{message_start} has no {missing[0]}; {_REMEDY}")


def _decoded_with_rest(text: str) -> tuple[Any, str]:
    try:
        value, end = json.JSONDecoder().raw_decode(text)
    except ValueError:
        text = _INF_OR_NAN.sub("null", text)
        value, end = json.JSONDecoder(strict=False).raw_decode(text)
    return value, text[end:]


def _describe_parse_error(text: str, error: Exception, *, is_report: bool) -> str:
    if not (is_report and isinstance(error, json.JSONDecodeError)):
        return f"is no report: it begins with {text.strip()[:60]!r}"
    if "\n" not in error.doc[error.pos :].strip():
        return f"is cut off after {len(text.splitlines())} lines"
    return f"is damaged in line {error.lineno} of the report"


def split_answers(printed: str, name: str) -> Json:
    """Split the output of ask_ceph.sh by command, and parse each part. Skip unparsable parts.

    The script runs several Ceph commands, and prints a line such as `#ceph pg ls` before each
    output. The output of `pg ls` stays text.
    """
    _, *parts = _HEADING.split(printed)
    output_by_command = dict(zip(parts[::2], parts[1::2], strict=True))
    answers: Json = {
        "report": next(_reports_in(output_by_command.pop("report", ""), f"the report of {name}"))
    }
    for command, text in output_by_command.items():
        with suppress(ValueError):
            answers[command] = text if command == "pg ls" else _decoded_with_rest(text.lstrip())[0]
    return answers
