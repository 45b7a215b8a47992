"""The stored identity of an NFS export's directory.

An Ansible module writes it to the mons' config-key store, and the planner reads it. The key ends in
`NfsRoot/<NFS cluster><export's path>`. The value is the fields of `Root`, such as
`1-1099511627776-3-1`.
"""

from __future__ import annotations

from typing import NamedTuple

ROOT = "NfsRoot"


class Root(NamedTuple):
    """Identifies the directory that the NFS servers have opened for an export.

    The servers continue to use it even if the directory or filesystem is replaced under the same
    name.

    `is_made_here` is 1 if we created the directory, and 0 if it existed already.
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
