"""The record of an NFS export's directory. The module writes it, and the plan reads it."""

from __future__ import annotations

from typing import NamedTuple

ROOT = "NfsRoot"


class Root(NamedTuple):
    """Our record of the directory that servers have opened for an export.

    They keep it open, also after another directory or filesystem has got its name.
    """

    filesystem_id: int
    inode: int
    export_id: int
    is_made_here: int

    @classmethod
    def parse(cls, text: str | None) -> Root | None:
        return cls(*map(int, text.split("-"))) if text else None

    def format(self) -> str:
        return "-".join(map(str, self))
