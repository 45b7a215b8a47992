"""Rewrites the two forms of JSON that kubectl reads, and a parser of YAML does not.

They are several objects in a row, as `jq` prints them, and characters that are escaped as a pair
of surrogates. Lines keep their numbers, unless two objects share a line.
"""

import json
import re

_SPACE = re.compile(r"\s*")
_ESCAPE = re.compile(r"\\\\|(\\ud[89ab][0-9a-f]{2}\\ud[c-f][0-9a-f]{2})", re.IGNORECASE)


def as_yaml(text: str) -> str:
    """Return a row of JSON objects as documents of YAML. Return any other text as it is."""
    decoder, end = json.JSONDecoder(), 0
    parts: list[str] = []
    while (gap := _SPACE.match(text, end)) and text.startswith("{", gap.end()):
        try:
            _, end = decoder.raw_decode(text, gap.end())
        except (ValueError, RecursionError):
            end = len(text)  # the parser of YAML names the mistake
            if not parts:
                return text
        breaks = "\n" * max(gap.group().count("\n"), bool(parts))
        parts.append(f"{breaks}--- {_ESCAPE.sub(_unescaped, text[gap.end() : end])}")
    return "".join((*parts, text[end:]))


def _unescaped(escape: re.Match[str]) -> str:
    return str(json.loads(f'"{escape[1].lower()}"')) if escape[1] else escape[0]
