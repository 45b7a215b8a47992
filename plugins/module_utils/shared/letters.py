"""Names daemons with letters, as Rook does: a to z, then aa, ab and so on."""

from __future__ import annotations

NO_INDEX = -1
"""The result of `index_of()` for a name with characters other than a to z."""

_LETTERS = "abcdefghijklmnopqrstuvwxyz"


def letter(index: int) -> str:
    """Convert an index to a daemon name: 0 is "a", 25 is "z", and 26 is "aa"."""
    name = ""
    index += 1
    while index > 0:
        index, remainder = divmod(index - 1, len(_LETTERS))
        name = _LETTERS[remainder] + name
    return name


def index_of(name: str) -> int:
    """Convert a daemon name to its index: "a" is 0, and "aa" is 26.

    Return `NO_INDEX` if the name is invalid.
    """
    number = 0
    for character in name:
        if character not in _LETTERS:
            return NO_INDEX
        number = number * len(_LETTERS) + _LETTERS.index(character) + 1
    return number - 1
