"""Finds characters that come from pasted text, such as no-break spaces and typographic quotes.

Most editors hide them. They cause misleading YAML errors, or device names that match no disk.
"""

import re

_FENCE = re.compile(r"\s*(```|~~~)")
_PASTED_CHARACTERS = (
    (re.compile("[\u00a0\u2007\u202f]"), "holds a no-break space", "write a plain one"),
    (
        re.compile("[\u00ad\u200b-\u200f\u2028-\u202e\u2060\ufeff]"),
        "holds an invisible character, U+{code:04X}",
        "remove it",
    ),
    (re.compile("[\u2018-\u201f]"), "holds the typographic quote {character}", "write a plain one"),
    (
        re.compile(r"(?<!\S)[\u2010-\u2015](?=\s)"),
        "holds the long dash {character}",
        "write a plain one",
    ),
)
_COMMENT = re.compile(r"(?:^|\s)#.*")
_LOOK_BACK_LINES = 2
"""How many lines before a YAML syntax error we search for the cause of the error."""


def find_pasted_character(text: str) -> tuple[str, str] | None:
    """Return (message, remedy) for the first invisible or typographic character, or None."""
    for pattern, message, remedy in _PASTED_CHARACTERS:
        if match := pattern.search(text):
            character = match.group()
            return message.format(character=character, code=ord(character)), remedy
    return None


def find_syntax_error_cause(lines: list[str], error_line: int) -> tuple[int, str, str] | None:
    """Search for a pasted character or Markdown code fence that caused a YAML syntax error.

    Return (line, message, remedy), or None.
    """
    first_line = max(1, error_line - _LOOK_BACK_LINES)
    last_line = min(error_line, len(lines))
    for number in reversed(range(first_line, last_line + 1)):
        code = _COMMENT.sub("", lines[number - 1])
        fence = _FENCE.match(code)
        if fence:
            return number, f"begins with {fence[1]}, the mark of a code block", "remove it"
        if pasted := find_pasted_character(code):
            return number, *pasted
    return None
