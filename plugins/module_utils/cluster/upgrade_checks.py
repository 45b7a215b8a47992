"""Asks Ceph whether upgraded daemons have rejoined, and whether the next OSDs may stop."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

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
    """Check that the daemons have rejoined the cluster with the Ceph version `version`.

    Return "" if all have rejoined. Otherwise return a message about the first missing daemon.

    The version is checked because Ceph's maps may still list a daemon's old process. Only
    the version distinguishes the old process from the new process.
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
    """Return "" if at least one of `osds` may stop now. Otherwise return the reason to wait.

    `restarted` lists the daemons that have just restarted. Each restarted OSD must first send
    new placement group statistics, so that `ok-to-stop` uses current data.
    """
    for daemon in restarted:
        if daemon.startswith("osd.") and not _has_fresh_reports(client, daemon):
            return f"the placement groups of {daemon} have not reported since its restart"
    return str(stoppable.check_until_ok(client, osds, 1, _ASKING_SECONDS)[-1]["reason"])


def ask_for_reports(client: CephClient, restarted: Sequence[str]) -> None:
    """Make the placement groups of restarted OSDs report their state immediately.

    Normally a report takes up to 5 seconds. If an OSD refuses the command, the error is
    ignored, and the caller only waits longer.
    """
    osds = [one for one in restarted if one.startswith("osd.")]
    primaries = {group["acting_primary"] for osd in osds for group in _groups(client, osd)}
    targets = {*osds, *(f"osd.{one}" for one in primaries if one >= 0)}
    client.together([("flush_pg_stats", {"target": one}) for one in sorted(targets)])


def _has_fresh_reports(client: CephClient, osd: str) -> bool:
    """Return whether the OSD is up and has fresh reports from all its placement groups.

    A report is fresh if it was sent after the OSD started.
    """
    boots = [int(epoch) for epoch in restart_checks.instances(client, osd)]
    groups = _groups(client, osd)
    return bool(boots) and all(int(one["reported_epoch"]) >= boots[0] for one in groups)


def _groups(client: CephClient, osd: str) -> list[dict[str, Any]]:
    answer = client.command("pg ls-by-osd", target="mgr", osd=int(osd.removeprefix("osd.")))
    return list(answer.get("pg_stats", ()))
