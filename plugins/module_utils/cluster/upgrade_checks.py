"""Asks Ceph whether upgraded daemons have rejoined, and whether the next OSDs may stop."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..systemd.supervisor import SUPERVISOR
from . import restart_checks
from .osds import pg_copies, stoppable

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ..ceph.ceph_client import CephClient

_OK_TO_STOP_SECONDS = 1.0


def why_not_rejoined(client: CephClient, daemons: Sequence[str], version: str) -> str:
    """Check that the daemons have rejoined the cluster with the Ceph version `version`.

    Return "" if all have rejoined. Otherwise return a message about the first missing daemon.

    The version is checked because Ceph's maps may still list a daemon's old process. Only
    the version distinguishes the old process from the new process.
    """
    outdated = next((name for name in daemons if not _has_version(client, name, version)), "")
    missing = outdated or _first_unlisted(client, daemons)
    if not missing:
        return ""
    return (
        f"{missing} has not joined the cluster with Ceph {version}; "
        f"`{SUPERVISOR.log_command(*missing.split('.', 1))}` on its host says why"
    )


def _first_unlisted(client: CephClient, daemons: Sequence[str]) -> str:
    """Return the first daemon that Ceph's maps do not show as running, or ""."""
    up_since = pg_copies.boot_epochs(client.command("osd dump")) if _osd_ids(daemons) else {}
    for daemon in daemons:
        kind, __, name = daemon.partition(".")
        is_listed = (
            int(name) in up_since if kind == "osd" else restart_checks.process_ids(client, daemon)
        )
        if not is_listed:
            return daemon
    return ""


def _has_version(client: CephClient, daemon: str, version: str) -> bool:
    kind, __, name = daemon.partition(".")
    if kind == "osd":
        listed = [client.command("osd metadata", id=int(name))]
    else:
        listed = [
            metadata for metadata in client.command(f"{kind} metadata") if metadata["name"] == name
        ]
    versions = {metadata.get("ceph_version_short", "").partition("-")[0] for metadata in listed}
    return version.partition("-")[0] in versions


def why_next_osds_wait(client: CephClient, restarted: Sequence[str], osds: Sequence[int]) -> str:
    """Return "" if at least one of `osds` may stop now. Otherwise return the reason to wait.

    `restarted` lists the daemons that have just restarted. Each restarted OSD must first send
    new placement group statistics, or its copies would not count for the next batch.
    """
    osd_map = client.command("osd dump")
    up_since = pg_copies.boot_epochs(osd_map)
    for osd in _osd_ids(restarted):
        if osd not in up_since or not _has_reported_since(client, osd, up_since[osd]):
            return f"the placement groups of osd.{osd} have not reported since its restart"
    results = stoppable.check_until_ok(
        client, osds, max_osds=1, timeout=_OK_TO_STOP_SECONDS, osd_map=osd_map
    )
    return results[-1]["reason"]


def peering_pgs(client: CephClient, osds: Sequence[int]) -> list[str]:
    """Return the placement groups that have not finished peering since these OSDs came up."""
    up_since = pg_copies.boot_epochs(client.command("osd dump"))
    pgids = []
    for osd in up_since.keys() & osds:
        for pg in stoppable.read_pg_reports(client, osd):
            is_old_report = int(pg["reported_epoch"]) < up_since[osd]
            if is_old_report or {"peering", "activating", "stale"} & set(pg["state"].split("+")):
                pgids.append(pg["pgid"])
    return pgids


def request_pg_reports(client: CephClient, restarted: Sequence[str]) -> None:
    """Make the placement groups of restarted OSDs report their state immediately.

    Normally a report takes up to 5 seconds. If an OSD refuses the command, the error is
    ignored, and the caller only waits longer.
    """
    osds = _osd_ids(restarted)
    primaries = {
        pg["acting_primary"] for osd in osds for pg in stoppable.read_pg_reports(client, osd)
    }
    targets = sorted(osd for osd in {*osds, *primaries} if osd >= 0)
    client.together([("flush_pg_stats", {"target": f"osd.{osd}"}) for osd in targets])


def _has_reported_since(client: CephClient, osd: int, epoch: int) -> bool:
    return all(int(pg["reported_epoch"]) >= epoch for pg in stoppable.read_pg_reports(client, osd))


def _osd_ids(daemons: Sequence[str]) -> list[int]:
    return [int(name.removeprefix("osd.")) for name in daemons if name.startswith("osd.")]
