r"""Makes text safe for a terminal, whether a tenant, a host or Ceph wrote it.

Characters that move the cursor, or hide or reorder text, are shown as escapes such as `\x1b`.
"""

import unicodedata
from collections.abc import Iterable

_STEERING = frozenset({"Cc", "Cf", "Cs", "Zl", "Zp"})
"""Unicode's categories of controls, format marks, surrogates and separators of lines."""


def line(text: str) -> str:
    """Return a text as one line. A line break in it is escaped too, so it can forge no line."""
    return text if text.isprintable() else "".join(map(_escape, text))


def lines(texts: Iterable[str]) -> str:
    """Join texts, each as one line."""
    return "\n".join(map(line, texts))


def paragraph(text: str) -> str:
    """Return a text whose line breaks are our own, and stay."""
    return lines(text.split("\n"))


def quoted(text: str) -> str:
    """Return a foreign text of several lines, such as a log. All but the first get a margin."""
    return paragraph(text.replace("\r\n", "\n")).replace("\n", "\n  | ")


def _escape(character: str) -> str:
    steers = character != "\t" and unicodedata.category(character) in _STEERING
    return repr(character)[1:-1] if steers else character
