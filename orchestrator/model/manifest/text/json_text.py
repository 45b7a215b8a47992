"""Converts two forms of JSON that kubectl accepts, but a YAML parser does not.

The first is a sequence of objects, as `jq` prints them. The second is a character escaped as a
surrogate pair. Line numbers are preserved, unless two objects share a line.
"""

import json
import re

_WHITESPACE = re.compile(r"\s*")
_BACKSLASH_OR_SURROGATES = re.compile(
    r"\\\\|(\\ud[89ab][0-9a-f]{2}\\ud[c-f][0-9a-f]{2})", re.IGNORECASE
)


def as_yaml(text: str) -> str:
    """Convert a sequence of JSON objects to YAML documents. Return other text unchanged."""
    decoder = json.JSONDecoder()
    end = 0
    parts: list[str] = []
    while (gap := _WHITESPACE.match(text, end)) and text.startswith("{", gap.end()):
        try:
            _, end = decoder.raw_decode(text, gap.end())
        except (ValueError, RecursionError):
            end = len(text)  # let the YAML parser report the error
            if not parts:
                return text
        # Keep the line breaks between objects. Each `---` but the first needs at least one.
        min_breaks = 1 if parts else 0
        breaks = "\n" * max(gap.group().count("\n"), min_breaks)
        parts.append(
            f"{breaks}--- {_BACKSLASH_OR_SURROGATES.sub(_unescaped, text[gap.end() : end])}"
        )
    return "".join((*parts, text[end:]))


def _unescaped(escape: re.Match[str]) -> str:
    """Decode an escaped surrogate pair. An escaped backslash stays as it is."""
    return str(json.loads(f'"{escape[1].lower()}"')) if escape[1] else escape[0]
