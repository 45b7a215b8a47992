"""Recognises whole numbers in text that a user, a host or Ceph wrote."""

_MOST_DIGITS = 20
"""Ceph's numbers have 64 bits."""


def is_whole(text: str) -> bool:
    """Return whether the text is a plain decimal number.

    The length is limited, because `int()` raises an error for thousands of digits.
    """
    return len(text) <= _MOST_DIGITS and text.isascii() and text.isdecimal()
