"""The types that describe mistakes in a manifest, and how to correct them.

A validation rule returns a `Finding`, which has the path of the field but no file position. The
parser converts it to a `Problem`, which has the file, line, field, value, message and remedy.
"""

import json
import re
from collections.abc import Iterable
from dataclasses import dataclass

Path = tuple[str | int, ...]

_MAX_SHOWN_LENGTH = 60
_LONG_WORD = re.compile(r"(?<!\S)\S{300,}")
_CONTROL = re.compile("[\x00-\x09\x0b-\x1f\x7f-\x9f\ud800-\udfff]")
_PLAIN_KEY = re.compile(r"[A-Za-z0-9_-]{1,253}|\*")
# Messages never show values below these paths. They may be secrets, and messages appear in logs and
# in the status.
_SECRET_PATHS = (
    "spec.endpoint",
    "spec.security.kms",
)

IN_QUOTES = "write it in quotes"
"""The advice shown when a field needs a string, but has a number or a boolean.

The quoted value is appended to this text.
"""


class _Absent:
    """The sentinel for a `Finding` that has no value to show."""


ABSENT = _Absent()


@dataclass(frozen=True, slots=True)
class Finding:
    """An error or warning from a validation rule, about the field at `path`."""

    path: Path
    message: str
    remedy: str = ""
    value: object = ABSENT
    ignored: bool = False
    """True for an unknown field, which then needs no second warning that it has no effect."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Problem:
    """An error or warning with its position in a manifest. `line` is 0 if it is unknown."""

    source: str
    line: int = 0
    column: int = 0
    path: str = ""
    value: str = ""
    message: str
    remedy: str = ""

    def __str__(self) -> str:
        place = f"{self.source}:{self.line}" if self.line else self.source
        parts = [part for part in (place, self.path, self.value, self.message) if part]
        remedy = f"; remedy: {self.remedy}" if self.remedy else ""
        return ": ".join(parts) + remedy


class SpecError(Exception):
    """The manifest is invalid, so a retry does not help. `problems` lists all errors."""

    def __init__(self, problems: Iterable[Problem]) -> None:
        self.problems = sort_by_position(problems)
        super().__init__("\n".join(str(problem) for problem in self.problems))


def sort_by_position(problems: Iterable[Problem]) -> tuple[Problem, ...]:
    """Return the problems sorted by file, line and column."""
    return tuple(
        sorted(problems, key=lambda problem: (problem.source, problem.line, problem.column))
    )


def from_finding(
    finding: Finding, *, source: str, line: int = 0, column: int = 0, written: str = ""
) -> Problem:
    """Convert a `Finding` to a `Problem` by adding its position in the file.

    The argument `written` is the value exactly as it appears in the file. It may differ from the
    parsed value: YAML parses `0123` as 83.
    """
    path = path_text(finding.path)
    is_secret = path.startswith(_SECRET_PATHS)
    value = value_text(finding.value)
    remedy = finding.remedy
    if remedy == IN_QUOTES and not is_secret:
        value = written or value
        remedy = f"{IN_QUOTES}: {value_text(value)}"
    return Problem(
        source=source,
        line=line,
        column=column,
        path=path,
        value="" if is_secret else value,
        message=_shortened(finding.message),
        remedy=_shortened(remedy),
    )


def _shortened(text: str) -> str:
    """Shorten very long words and escape control characters, as a message may quote user input."""
    short = _LONG_WORD.sub(lambda word: f"{word[0][:_MAX_SHOWN_LENGTH]}…", text)
    return _CONTROL.sub(lambda control: f"\\u{ord(control[0]):04x}", short)


def path_text(path: Path) -> str:
    """Format a field path as text, such as `spec.storage.nodes[0].name`."""
    text = ""
    for part in path:
        if isinstance(part, int):
            text += f"[{part}]"
        elif _PLAIN_KEY.fullmatch(part):
            text += f".{part}" if text else part
        else:
            text += f"[{value_text(part)}]"
    return text


def value_text(value: object) -> str:
    """Format a value as one line for an error message. A long value is shortened."""
    if isinstance(value, _Absent):
        return ""
    text = json.dumps(value, ensure_ascii=False, default=str)
    text = "".join(char if char.isprintable() else f"\\u{ord(char):04x}" for char in text)
    return text if len(text) <= _MAX_SHOWN_LENGTH else text[:_MAX_SHOWN_LENGTH] + "…"
