"""Finds characters that come from pasted text, such as no-break spaces and typographic quotes.

Most editors hide them. They cause misleading YAML errors, or device names that match no disk.
"""

import re

_FENCE = re.compile(r"\s*(```|~~~)")
_TRACES = (
    (re.compile("[\u00a0\u2007\u202f]"), "holds a no-break space", "write a plain one"),
    (
        re.compile("[\u00ad\u200b-\u200f\u2028-\u202e\u2060\ufeff]"),
        "holds an invisible character, U+{:04X}",
        "remove it",
    ),
    (re.compile("[\u2018-\u201f]"), "holds the typographic quote {}", "write a plain one"),
    (re.compile(r"(?<!\S)[\u2010-\u2015](?=\s)"), "holds the long dash {}", "write a plain one"),
)
_COMMENT = re.compile(r"(?:^|\s)#.*")
_BEFORE = 2
"""How many lines before a YAML syntax error we search for the cause of the error."""


def find_pasted_character(text: str) -> tuple[str, str] | None:
    """Return (message, remedy) for the first invisible or typographic character, or None."""
    for pattern, message, remedy in _TRACES:
        if match := pattern.search(text):
            sign = match.group()
            return message.format(ord(sign) if "U+" in message else sign), remedy
    return None


def find_syntax_error_cause(lines: list[str], error_line: int) -> tuple[int, str, str] | None:
    """Search for a pasted character or Markdown code fence that caused a YAML syntax error.

    Return (line, message, remedy), or None.
    """
    for number in range(min(error_line, len(lines)), max(0, error_line - _BEFORE - 1), -1):
        code = _COMMENT.sub("", lines[number - 1])
        fence = _FENCE.match(code)
        if fence:
            return number, f"begins with {fence[1]}, the mark of a code block", "remove it"
        if pasted := find_pasted_character(code):
            return number, *pasted
    return None
