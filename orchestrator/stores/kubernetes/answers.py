"""Decodes a JSON response of the API server, even if it is nested very deeply.

The server accepts thousands of levels in a free-form field, such as an OBC's `additionalConfig`.
Python's json module handles only a few hundred. So one such object would make the whole list of its
kind unreadable.
"""

import json
import re
from itertools import accumulate
from typing import Any

MAX_DEPTH = 100
"""The deepest level that is decoded. Deeper values are read as empty.

That loses nothing valid: our manifest parser has a lower limit, and refuses such an object.
"""

_STRING_OR_BRACKET = re.compile(rb'"[^"\\]*(?:\\.[^"\\]*)*"?|[\[\]{}]', re.DOTALL)
_DEPTH_CHANGE_BY_BRACKET = {b"{": 1, b"[": 1, b"}": -1, b"]": -1}
_ESCAPE = re.compile(rb"\\.", re.DOTALL)
_OTHER_BYTES = bytes(set(range(256)) - set(b'"[]{}'))
_DEPTH_CHANGE_BY_BYTE = {bracket[0]: step for bracket, step in _DEPTH_CHANGE_BY_BRACKET.items()}


def decode(data: bytes) -> Any:  # noqa: ANN401 - JSON
    return json.loads(_without_deep_values(data) if _depth(data) > MAX_DEPTH else data)


def _depth(data: bytes) -> int:
    """Return the nesting depth. Strings are skipped without a regular expression, for speed."""
    quotes_and_brackets = _ESCAPE.sub(b"", data).translate(None, _OTHER_BYTES)
    # Only quotes and brackets are left, so most strings are empty. Dropping those first makes the
    # split faster.
    parts = quotes_and_brackets.replace(b'""', b"").split(b'"')
    brackets = b"".join(parts[::2])  # every second part is inside a string
    depths = accumulate(map(_DEPTH_CHANGE_BY_BYTE.__getitem__, brackets))
    return max(depths, default=0)


def _without_deep_values(data: bytes) -> bytes:
    """Return the JSON text with every list and object at the level `MAX_DEPTH` emptied."""
    pieces = []
    start = 0
    depth = 0
    for token in _STRING_OR_BRACKET.finditer(data):
        depth_change = _DEPTH_CHANGE_BY_BRACKET.get(token[0], 0)
        depth += depth_change
        if depth_change > 0 and depth == MAX_DEPTH:  # copy up to the opening bracket
            pieces.append(data[start : token.end()])
        elif depth_change < 0 and depth == MAX_DEPTH - 1:  # continue at its closing bracket
            start = token.start()
    return b"".join((*pieces, data[start:]))
