"""Evaluates regular expressions with the engine RE2, as Rook does.

Python's `re` accepts patterns that RE2 refuses, such as look-around and back-references. With
`re`, the same device filter could select different disks in Kubernetes and on bare hosts.
"""

import re
from functools import lru_cache
from typing import Protocol

import re2

_METACHARACTERS = re.compile(r"[\^$*?|\\()\[\]{}]")


class _Compiled(Protocol):
    def search(self, text: bytes) -> object | None: ...


class PatternError(ValueError):
    """The pattern is not valid in RE2. The error message comes from RE2."""


def check(pattern: str) -> None:
    """Raise PatternError if RE2 refuses the pattern."""
    _compile_pattern(pattern)


def search(pattern: str, text: str) -> bool:
    """Return whether the pattern matches any part of the text. For example, `sd` matches `sda`."""
    # With bytes, the library does not have to convert the positions of a match, which is slow.
    return _compile_pattern(pattern).search(text.encode()) is not None


def looks_like_regex(text: str) -> bool:
    """Return whether `text` looks like a regular expression, such as `^sd[a-c]`."""
    return _METACHARACTERS.search(text) is not None


@lru_cache(maxsize=1024)
def _compile_pattern(pattern: str) -> _Compiled:
    options = re2.Options()
    options.log_errors = False
    try:
        compiled: _Compiled = re2.compile(pattern.encode(), options)
    except re2.error as error:
        raise PatternError(_error_text(error)) from None
    return compiled


def _error_text(error: Exception) -> str:
    reason = error.args[0] if error.args else "cannot be compiled"
    return reason.decode(errors="replace") if isinstance(reason, bytes) else str(reason)
