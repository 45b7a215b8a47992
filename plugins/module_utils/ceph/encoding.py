"""Reads the binary form in which Ceph stores its structures in RADOS objects.

A structure begins with its version, the oldest version that a reader must know, and its length.
Releases only add fields at the end. After any other change, Ceph raises the second number
(`struct_compat`), and we refuse to read the structure.
"""

from __future__ import annotations

import struct
from typing import TYPE_CHECKING, TypeVar

if TYPE_CHECKING:
    from collections.abc import Callable

_Value = TypeVar("_Value")
_ANY_VERSION = 255


class EncodingError(ValueError):
    """The bytes have an unknown format. The error message never includes the bytes."""


class Reader:
    """Reads the fields of one structure, in order."""

    def __init__(self, data: bytes, version: int = 0) -> None:
        self._data = data
        self._offset = 0
        self.version = version

    def number(self, code: str) -> int:
        """Read an integer. `code` is its letter in the module `struct`."""
        return int(struct.unpack(f"<{code}", self._take(struct.calcsize(f"<{code}")))[0])

    def flag(self) -> bool:
        return bool(self.number("B"))

    def text(self) -> str:
        return self._take(self.number("I")).decode("utf-8", "replace")

    def structure(self, newest: int = _ANY_VERSION) -> Reader:
        """Return a reader for a nested structure.

        `newest` is the highest version of the structure that the caller can parse.
        """
        version, struct_compat = self._take(2)
        if struct_compat > newest:
            raise EncodingError(
                f"Ceph stores version {struct_compat} of a structure, and {newest} is known"
            )
        return Reader(self._take(self.number("I")), version)

    def texts(self) -> list[str]:
        return [self.text() for __ in range(self.number("I"))]

    def mapping(self, value: Callable[[Reader], _Value]) -> dict[str, _Value]:
        return {self.text(): value(self) for __ in range(self.number("I"))}

    def skip(self, *, texts: int = 0, structures: int = 0) -> None:
        for __ in range(texts):
            self.text()
        for __ in range(structures):
            self.structure()

    def _take(self, count: int) -> bytes:
        start = self._offset
        self._offset += count
        if self._offset > len(self._data):
            raise EncodingError("a structure of Ceph ends too early")
        return self._data[start : self._offset]
