"""Lets standbys on other hosts take over from an active mgr or MDS."""

from __future__ import annotations

from typing import TYPE_CHECKING

from .commands import Command

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from ..ceph.ceph_client import CephClient


def failover_commands(client: CephClient, leaving: Collection[str]) -> Iterator[Command]:
    """Yield the commands that fail over the active mgr and MDS daemons among `leaving`.

    A daemon without a standby stays active. Daemons that are failed come back as standbys.
    """
    mgrs = client.command("mgr dump")
    has_standby = any(f"mgr.{mgr['name']}" not in leaving for mgr in mgrs["standbys"])
    if has_standby and f"mgr.{mgrs['active_name']}" in leaving:
        yield Command("mgr fail", {"who": str(mgrs["active_gid"])})
    dump = client.command("fs dump")
    free_standbys = sum(f"mds.{mds['name']}" not in leaving for mds in dump["standbys"])
    for filesystem in dump["filesystems"]:
        daemons = filesystem["mdsmap"]["info"].values()
        ranks_served_elsewhere = {
            mds["rank"] for mds in daemons if f"mds.{mds['name']}" not in leaving
        }
        for mds in daemons:
            must_fail_over = mds["state"] == "up:active" and f"mds.{mds['name']}" in leaving
            has_standby_replay = mds["rank"] in ranks_served_elsewhere
            if must_fail_over and (has_standby_replay or free_standbys):
                if not has_standby_replay:
                    free_standbys -= 1
                yield Command("mds fail", {"role_or_gid": str(mds["gid"])})
