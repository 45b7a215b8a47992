"""Removes the Deployments of OSDs that are down, out and safe to destroy.

The manifest turns this on with `removeOSDsIfOutAndSafeToRemove`. The rules are Rook's:
- No data is lost, because other OSDs have all the data of such an OSD.
- The Deployment must be older than an hour. This gives a new OSD time to start.
- The OSD keeps its id, its key, its place in the CRUSH map and its disk.
- The Deployment is not created again while the OSD stays in this state.
"""

from collections.abc import Iterator, Mapping

from orchestrator.model.facts import Daemon, DaemonType, Host, Osd
from orchestrator.model.names import OsdId
from orchestrator.model.phases import Phase
from orchestrator.model.plan import AbsentStep, DataPolicy, Reason
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import daemon_removal

GRACE_SECONDS = 3600.0
"""A Deployment is only removed if it is older than this, as in Rook."""

FIELD = "spec.removeOSDsIfOutAndSafeToRemove"


def unneeded_osds(context: Context) -> Mapping[OsdId, Osd]:
    """Return the OSDs that are down, out and safe to destroy, by id.

    This applies only in Kubernetes, with `spec.removeOSDsIfOutAndSafeToRemove` turned on.
    Otherwise the result is empty.
    """
    cluster = context.view.cluster
    if cluster is None or not _is_removal_enabled(context):
        return {}
    safe = set(cluster.safe_to_destroy or ())
    return {osd.id: osd for osd in cluster.osds if _is_down_and_out(osd) and osd.id in safe}


def _is_removal_enabled(context: Context) -> bool:
    is_wanted = context.spec.remove_osds_if_out_and_safe_to_remove
    follows_rooks_rules = context.view.platform.deletes_like_rook
    return is_wanted and follows_rooks_rules


def _is_down_and_out(osd: Osd) -> bool:
    return not osd.up and not osd.in_


def needed_osds(context: Context, host: Host, uuid_by_osd: Mapping[OsdId, str]) -> dict[OsdId, str]:
    """Return the OSDs on the host that should run.

    `uuid_by_osd` has the OSDs whose disks are on the host. An OSD is left out in three cases:

    - It is down, out and safe to destroy. Its Deployment is old or already gone.
    - It has no Deployment, and Ceph could not tell us whether it is safe to destroy.
    - It is down and is being removed. Its systemd unit or Deployment is already gone.
    """
    unneeded = unneeded_osds(context)
    not_to_start = _osds_of_unknown_safety(context, uuid_by_osd) | set(unneeded)
    daemons = host.daemons_of(DaemonType.OSD)
    daemon_ids_that_stay = {
        daemon.id for daemon in daemons if not _is_removable(context, host, daemon, unneeded)
    }
    leaving_uuids_without_daemon = _leaving_and_down(context) - {
        daemon.osd_uuid for daemon in host.daemons
    }
    needed = {}
    for osd, uuid in uuid_by_osd.items():
        is_left_stopped = osd in not_to_start and str(osd) not in daemon_ids_that_stay
        if not is_left_stopped and uuid not in leaving_uuids_without_daemon:
            needed[osd] = uuid
    return needed


def _leaving_and_down(context: Context) -> set[str]:
    """Return the uuids of OSDs that are down and are being drained, removed or replaced.

    These OSDs get no new systemd unit or Deployment. `requests` has the stored requests to drain,
    remove, replace or keep an OSD.
    """
    known = context.known_osds or {}
    uuids = set()
    for request in context.disk_inventory.requests:
        osd = known.get(request.id)
        is_up = osd is not None and osd.up
        if request.goal is not OsdGoal.KEEP and not is_up:
            uuids.add(request.uuid)
    return uuids


def _osds_of_unknown_safety(context: Context, uuid_by_osd: Mapping[OsdId, str]) -> set[OsdId]:
    """Return the OSDs that may be safe to destroy, if Ceph did not answer whether they are."""
    cluster = context.view.cluster
    if cluster is None or not _is_removal_enabled(context):
        return set()
    if "osds" in cluster.failed_queries:
        return set(uuid_by_osd)
    is_answered = cluster.safe_to_destroy is not None
    return set() if is_answered else {osd.id for osd in cluster.osds if _is_down_and_out(osd)}


def steps(context: Context) -> Iterator[AbsentStep]:
    """Yield one step that removes the Deployments of OSDs that the cluster no longer needs.

    Only Deployments that are older than an hour are removed.
    """
    if removals := list(_osds_to_remove(context)):
        yield daemon_removal.step(
            Phase.OSD_CLEANUP,
            removals,
            DataPolicy.KEEP,
            context.fsid,
            context.mons,
            context.admin_host,
        )


def notices(context: Context) -> Iterator[Reason]:
    """Report OSDs that the cluster no longer needs, so that an admin can purge them.

    An OSD is reported only if it has no Deployment, not even on an unreachable node (`stranded`),
    and no unfinished request deals with it.
    """
    hosts = context.view.hosts.values()
    deployed = {daemon.id for host in hosts for daemon in (*host.daemons, *host.stranded)}
    leaving = {request.id for request in context.disk_inventory.requests if not request.done}
    for osd in sorted(unneeded_osds(context).keys() - leaving):
        if str(osd) not in deployed:
            text = (
                f"osd.{osd} is down, out and safe to destroy, so it is not started ({FIELD}); "
                f"`ceph osd purge {osd}` removes it for good, `ceph osd in {osd}` brings it back"
            )
            yield Reason(code="SpareOsd", message=text)


def _osds_to_remove(context: Context) -> Iterator[daemon_removal.Removal]:
    """Yield each removable OSD with its host and the reason.

    `host.stranded` has the Deployments of unreachable nodes, which this host reports in their
    place.
    """
    unneeded = unneeded_osds(context)
    for host in context.view.hosts.values():
        for daemon in (*host.daemons_of(DaemonType.OSD), *host.stranded):
            if _is_removable(context, host, daemon, unneeded):
                node_note = ", and its node is unreachable" if daemon in host.stranded else ""
                why = f"it is down, out and safe to destroy{node_note}"
                yield host, daemon, f"{why}; Ceph keeps its number and its key"


def _is_removable(
    context: Context, host: Host, daemon: Daemon, unneeded: Mapping[OsdId, Osd]
) -> bool:
    """Return whether the daemon is an OSD in `unneeded` whose Deployment is old enough.

    Both the id and the uuid must match, because Ceph may give the id of a purged OSD to a
    new OSD. A suspended OSD, as on a host in maintenance, is never removable. `made_seconds` is the
    age of the Deployment.
    """
    known = next((osd for osd in unneeded.values() if str(osd.id) == daemon.id), None)
    if known is None or known.uuid != daemon.osd_uuid:
        return False
    is_suspended = bool(context.view.directive(host, daemon).suspension)
    return daemon.made_seconds >= GRACE_SECONDS and not is_suspended
