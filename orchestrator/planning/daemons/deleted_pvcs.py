"""Finds mons and OSDs whose PersistentVolumeClaim somebody has deleted.

Kubernetes keeps a deleted PVC until its pod ends. The daemon's data can be saved only until then.

`facts.claims` lists the PVCs, and is None if they are unknown. `daemon.claim` names the PVC with a
daemon's data. `host.stranded` has the daemons that a host reports on behalf of unreachable nodes.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Daemon, DaemonType, Facts
from orchestrator.model.plan import Reason


def _pvc_names(facts: Facts, daemon: Daemon) -> list[str]:
    """Return the names of the daemon's PVCs. An OSD may have some for its database and log."""
    if not daemon.claim or facts.claims is None:
        return []
    osd = next((claim.osd for claim in facts.claims if claim.name == daemon.claim), None)
    return sorted(osd.volumes.values()) if osd else [daemon.claim]


def missing_pvcs(facts: Facts, daemon: Daemon) -> list[str]:
    """Return the names of the PVCs that are gone, so that the daemon's pod cannot start."""
    has_process = daemon.running_seconds >= 0
    if not daemon.claim or has_process:
        return []
    present = {claim.name for claim in facts.claims or ()}
    return [name for name in _pvc_names(facts, daemon) if name not in present]


def has_terminating_pvc(facts: Facts, daemon: Daemon) -> bool:
    """Return whether one of the daemon's PVCs is terminating, so that a restart would lose it."""
    used = _pvc_names(facts, daemon)
    return any(claim.deleting and claim.name in used for claim in facts.claims or ())


def _needed_daemons(facts: Facts) -> Iterator[Daemon]:
    """Yield the mons and OSDs on PVCs, except OSDs that Ceph has purged."""
    cluster = facts.cluster
    is_osd_map_known = cluster is not None and "osds" not in cluster.failed_queries
    uuids_in_osd_map = {osd.uuid for osd in cluster.osds} if cluster else set()
    for host in facts.hosts.values():
        for daemon in (*host.daemons, *host.stranded):
            purged = (
                is_osd_map_known
                and daemon.type is DaemonType.OSD
                and daemon.osd_uuid not in uuids_in_osd_map
            )
            if daemon.claim and not purged:
                yield daemon


def notices(facts: Facts) -> Iterator[Reason]:
    """Yield a notice for each terminating PVC that has a volume and that a daemon still needs."""
    deleted = {claim.name: claim for claim in facts.claims or () if claim.deleting and claim.volume}
    if not deleted:
        return
    for daemon in _needed_daemons(facts):
        remedy = (
            f"move its data away with `orchestrator osd remove {daemon.id}`"
            if daemon.type is DaemonType.OSD
            else "delete the pod, if the other mons have a quorum without it and its node has a "
            "free volume for a new PVC"
        )
        for name in _pvc_names(facts, daemon):
            if name not in deleted:
                continue
            text = (
                f"the PVC {name} of {daemon.name} was deleted, and goes when the pod ends. The "
                f"volume {deleted[name].volume} needs the reclaim policy Retain. Then bind it "
                f"again as docs/osds-on-pvcs.md says, or {remedy}"
            )
            yield Reason(code="ClaimDeleted", message=text)


def lost_osd_reasons(facts: Facts) -> Iterator[Reason]:
    if facts.claims is None:
        return
    for daemon in _needed_daemons(facts):
        if daemon.type is DaemonType.OSD and (lost := missing_pvcs(facts, daemon)):
            text = (
                f"{daemon.name} cannot start: its PVC {' '.join(lost)} is gone. If the volume "
                "was retained, bind it to a PVC of that name again. Otherwise run "
                f"`orchestrator osd remove {daemon.id}`"
            )
            yield Reason(code="ClaimLost", message=text)
