"""Lets standbys on other hosts take over from an active mgr or MDS."""

from __future__ import annotations

from typing import TYPE_CHECKING

from .commands import Command

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from ..ceph.ceph_client import CephClient


def commands(client: CephClient, leaving: Collection[str]) -> Iterator[Command]:
    """A daemon without a standby stays active. Daemons that are failed come back as standbys."""
    mgrs = client.command("mgr dump")
    has_heir = any(f"mgr.{one['name']}" not in leaving for one in mgrs["standbys"])
    if has_heir and f"mgr.{mgrs['active_name']}" in leaving:
        yield Command("mgr fail", {"who": str(mgrs["active_gid"])})
    dump = client.command("fs dump")
    spare = sum(f"mds.{one['name']}" not in leaving for one in dump["standbys"])
    for filesystem in dump["filesystems"]:
        daemons = filesystem["mdsmap"]["info"].values()
        staying = {one["rank"] for one in daemons if f"mds.{one['name']}" not in leaving}
        for one in daemons:
            is_due = one["state"] == "up:active" and f"mds.{one['name']}" in leaving
            if is_due and (one["rank"] in staying or spare):
                spare -= one["rank"] not in staying
                yield Command("mds fail", {"role_or_gid": str(one["gid"])})
