"""Finds the JSON in a program's output.

ceph-volume, Python and wrapper scripts may print other lines before and after the JSON.
"""

from __future__ import annotations

import contextlib
import json
import re
from typing import Any

_BEGIN = re.compile(r"^[\[{]", re.MULTILINE)


class AnswerError(Exception):
    """A program's output contains no JSON. Callers must not treat this as an empty result."""


def find_json(text: str, expected_type: type) -> Any:  # noqa: ANN401 - JSON
    """Find the first JSON value of the requested type (`dict` or `list`) in a program's output.

    The value must start at the beginning of a line. Raise AnswerError if there is no such value.
    """
    for begin in _BEGIN.finditer(text):
        with contextlib.suppress(ValueError):
            parsed, _end = json.JSONDecoder(strict=False).raw_decode(text, begin.start())
            if isinstance(parsed, expected_type):
                return parsed
    output = text.strip()
    raise AnswerError(f"its answer is not JSON: {output[:200]}" if output else "it gave no answer")
