"""Lets standbys on other hosts take over from an active mgr or MDS."""

from __future__ import annotations

from typing import TYPE_CHECKING

from .commands import Command

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from ..ceph.ceph_client import CephClient


def commands(client: CephClient, leaving: Collection[str]) -> Iterator[Command]:
    """Yield the commands that fail over the active mgr and MDS daemons among `leaving`.

    A daemon without a standby stays active. Daemons that are failed come back as standbys.
    """
    mgrs = client.command("mgr dump")
    has_standby = any(f"mgr.{mgr['name']}" not in leaving for mgr in mgrs["standbys"])
    if has_standby and f"mgr.{mgrs['active_name']}" in leaving:
        yield Command("mgr fail", {"who": str(mgrs["active_gid"])})
    dump = client.command("fs dump")
    spare = sum(f"mds.{mds['name']}" not in leaving for mds in dump["standbys"])
    for filesystem in dump["filesystems"]:
        daemons = filesystem["mdsmap"]["info"].values()
        staying = {mds["rank"] for mds in daemons if f"mds.{mds['name']}" not in leaving}
        for mds in daemons:
            must_fail_over = mds["state"] == "up:active" and f"mds.{mds['name']}" in leaving
            if must_fail_over and (mds["rank"] in staying or spare):
                spare -= mds["rank"] not in staying
                yield Command("mds fail", {"role_or_gid": str(mds["gid"])})
