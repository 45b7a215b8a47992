"""Writes and reads single lines of ceph.conf and of keyrings, which have the same grammar.

The grammar is that of Ceph's `src/common/ConfUtils.cc`. A `$` has no meaning in it and is written
as it is. Ceph expands metavariables such as `$name` later, wherever an option comes from, and has
no escape for them.
"""

from __future__ import annotations

import re

BLANKS = " \t\n\r\v\f"
"""What Ceph trims from both ends of a value, even in quotes."""

_UNWRITABLE = re.compile("[\0\n\r\ud800-\udfff]")
_NAME = re.compile(r"[^\0-\x1f\x7f=\[#;\\\ud800-\udfff]+")
_SPECIAL = re.compile(r"""[\\#;]|^["']""")
_SPECIAL_IN_QUOTES = re.compile(r'[\\#;"]')
_ESCAPE = re.compile(r"\\(.)")
_QUOTED = re.compile(r"""("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')[ \t]*(?:[#;].*)?""")
_UNQUOTED = re.compile(r"(?:\\.|[^\\#;])*")


class ConfSyntaxError(ValueError):
    """A text cannot be written to ceph.conf. The message omits the value, which may be secret."""


def value_problem(value: str) -> str:
    """Return why Ceph could not read `value` back from a file, or "" if it can."""
    if _UNWRITABLE.search(value):
        return "has a line break, a NUL or text that is not UTF-8"
    return "begins or ends with white space" if value != value.strip(BLANKS) else ""


def name_problem(name: str) -> str:
    """Return why `name` is not a valid option name, or "". Names cannot be escaped."""
    if not name.strip():
        return "is empty"
    return "" if _NAME.fullmatch(name) else "has a control character or one of = [ # ; \\"


def heading(section: str) -> str:
    """Return the line that begins a section, without its line break."""
    problem = value_problem(section) if section else "is empty"
    if problem:
        raise ConfSyntaxError(f"the name of the section {section!r} {problem}")
    return "[" + re.sub(r"[\\#;\]]", r"\\\g<0>", section) + "]"


def option(name: str, value: str, *, quoted: bool = False) -> str:
    """Return the line that sets an option, without its line break.

    Only what Ceph would misread gets a backslash, because a changed file restarts daemons.
    """
    if problem := name_problem(name):
        raise ConfSyntaxError(f"the name of the option {name!r} {problem}")
    if problem := value_problem(value):
        raise ConfSyntaxError(f"the value of the option {name} {problem}")
    escaped = (_SPECIAL_IN_QUOTES if quoted else _SPECIAL).sub(r"\\\g<0>", value)
    return f'{name} = "{escaped}"' if quoted else f"{name} = {escaped}"


def read_value(written: str) -> str:
    """Parse the text after `=` as Ceph does: remove the comment, quotes and escapes."""
    written = written.lstrip(" \t")
    if quoted := _QUOTED.fullmatch(written):
        return unescape(quoted[1][1:-1])
    return unescape(before_comment(written))


def before_comment(text: str) -> str:
    """Return a line up to its comment, or up to a backslash at its end."""
    match = _UNQUOTED.match(text)
    return match[0] if match else ""


def unescape(text: str) -> str:
    return _ESCAPE.sub(r"\1", text).strip(BLANKS)
