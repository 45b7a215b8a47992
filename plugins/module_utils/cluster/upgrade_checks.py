"""Asks Ceph whether upgraded daemons are back, and whether the next OSDs can follow."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import (
    restart_checks,
    stoppable,
)

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
        CephClient,
    )

_ASKING_SECONDS = 1.0


def why_not_back(client: CephClient, daemons: Sequence[str], version: str) -> str:
    """Name the first daemon that does not work with this version. Return "" if all do.

    Ceph's maps may still have the old process. Only the version tells it from the new one.
    """
    for daemon in daemons:
        if not (_has_version(client, daemon, version) and restart_checks.instances(client, daemon)):
            return (
                f"{daemon} has not joined the cluster with Ceph {version}; "
                f"`journalctl -u ceph-{daemon.replace('.', '@', 1)}` on its host says why"
            )
    return ""


def _has_version(client: CephClient, daemon: str, version: str) -> bool:
    kind, _, name = daemon.partition(".")
    if kind == "osd":
        listed = [client.command("osd metadata", id=int(name))]
    else:
        listed = [one for one in client.command(f"{kind} metadata") if one["name"] == name]
    versions = {one.get("ceph_version_short", "").partition("-")[0] for one in listed}
    return version.partition("-")[0] in versions


def why_next_osds_wait(client: CephClient, restarted: Sequence[str], osds: Sequence[int]) -> str:
    """Say why none of `osds` can stop after the restart of other daemons. Return "" if one can."""
    for daemon in restarted:
        if daemon.startswith("osd.") and not _has_fresh_reports(client, daemon):
            return f"the placement groups of {daemon} have not reported since its restart"
    return str(stoppable.check_until_ok(client, osds, 1, _ASKING_SECONDS)[-1]["reason"])


def _has_fresh_reports(client: CephClient, osd: str) -> bool:
    """OSDs report every few seconds. Until then `ok-to-stop` does not know of the restart."""
    boots = [int(epoch) for epoch in restart_checks.instances(client, osd)]
    number = int(osd.partition(".")[2])
    groups = client.command("pg ls-by-osd", target="mgr", osd=number).get("pg_stats", ())
    return bool(boots) and all(int(one["reported_epoch"]) >= boots[0] for one in groups)
