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


def find(text: str, kind: type) -> Any:  # noqa: ANN401 - JSON
    """Return the first JSON value of the type `kind` (`dict` or `list`) that begins a line.

    Raise AnswerError if the text has none.
    """
    for begin in _BEGIN.finditer(text):
        with contextlib.suppress(ValueError):
            found, _end = json.JSONDecoder(strict=False).raw_decode(text, begin.start())
            if isinstance(found, kind):
                return found
    said = text.strip()
    raise AnswerError(f"its answer is not JSON: {said[:200]}" if said else "it gave no answer")
