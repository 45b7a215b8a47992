r"""Makes text safe for a terminal, whether a tenant, a host or Ceph wrote it.

Characters that move the cursor, or hide or reorder text, are shown as escapes such as `\x1b`.
"""

import unicodedata
from collections.abc import Iterable

_UNSAFE_CATEGORIES = frozenset({"Cc", "Cf", "Cs", "Zl", "Zp"})
"""Unicode's categories of controls, format marks, surrogates and separators of lines."""


def line(text: str) -> str:
    """Escape a text as one line.

    Line breaks are escaped too, so the text cannot fake other output.
    """
    return text if text.isprintable() else "".join(map(_escape, text))


def lines(texts: Iterable[str]) -> str:
    """Join texts, each as one line."""
    return "\n".join(map(line, texts))


def paragraph(text: str) -> str:
    """Escape a text, but keep its line breaks. Use this only if we wrote the line breaks."""
    return lines(text.split("\n"))


def quoted(text: str) -> str:
    """Escape external text such as a log, and prefix each line after the first with `|`."""
    return paragraph(text.replace("\r\n", "\n")).replace("\n", "\n  | ")


def _escape(character: str) -> str:
    is_unsafe = character != "\t" and unicodedata.category(character) in _UNSAFE_CATEGORIES
    return repr(character)[1:-1] if is_unsafe else character
