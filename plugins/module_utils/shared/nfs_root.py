"""The stored identity of an NFS export's directory. A module writes it for the planner."""

from __future__ import annotations

from typing import NamedTuple

ROOT = "NfsRoot"


class Root(NamedTuple):
    """Identifies the directory that the NFS servers have opened for an export.

    The servers continue to use it even if the directory or filesystem is replaced under the same
    name.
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
