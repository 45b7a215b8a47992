"""Gives an OSD its new cephx key after the key was changed in Ceph.

The OSD cannot start with the old key. On a bare host, we overwrite the OSD's copy of the
key. In Kubernetes, we restart the OSD's pod, because the pod fetches the key from Ceph
when it starts. If the OSD is up, this restart must pass `ceph osd ok-to-stop`.
"""

from collections.abc import Mapping

from orchestrator.model.daemons import key_generations, supervisor
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Host
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.names import OsdId
from orchestrator.model.plan import Action, Change
from orchestrator.planning.context import Context


def find_outdated_keys(context: Context, host: Host) -> Mapping[OsdId, bool]:
    """Return `{OSD id: must restart now}` for the host's OSDs that have an outdated cephx key.

    The value is False for an OSD that is up. It can keep using the old key for some time.

    The value is True for an OSD that is down, even if its systemd unit is stopped now. systemd
    could start that unit again with the old key, just before we write the new key.

    An OSD is left out while we are rotating its key ourselves.
    """
    cluster = context.view.cluster
    osds_in_ceph = context.known_osds or {}
    if cluster is None:
        return {}
    digests_in_ceph = _key_digests(cluster)
    must_restart_by_osd = {}
    for daemon in host.daemons_of(DaemonType.OSD):
        digest_in_ceph = digests_in_ceph.get(daemon.name, "")
        if not is_whole(daemon.id) or not _has_outdated_key(daemon, digest_in_ceph):
            continue
        is_being_rotated = key_generations.is_unfinished(context.view, f"osd/{daemon.name}")
        osd_id = OsdId(int(daemon.id))
        if not is_being_rotated and osd_id in osds_in_ceph:
            must_restart_by_osd[osd_id] = not osds_in_ceph[osd_id].up
    return must_restart_by_osd


@derived  # caches the result for each cluster
def _key_digests(cluster: Cluster) -> Mapping[str, str]:
    return {user.entity: user.key_digest for user in cluster.auth}


def needs_ok_to_stop(context: Context, host: Host, osd: OsdId) -> bool:
    """Return whether `osd` must pass `ceph osd ok-to-stop` before it can get its new key.

    That is so in Kubernetes if the OSD is up, because its pod must restart.
    """
    return supervisor.restarts_osd_for_key(host) and (context.known_osds or {})[osd].up


def _has_outdated_key(daemon: Daemon, digest_in_ceph: str) -> bool:
    return bool(digest_in_ceph and daemon.key_digest) and digest_in_ceph != daemon.key_digest


def change(host: Host, daemon: Daemon, *, restarts: bool) -> Change:
    """Return the line of the plan for an OSD that gets its new key."""
    holder = (
        "its pod started with" if supervisor.restarts_osd_for_key(host) else "its disk remembers"
    )
    reason = f"its key was changed in Ceph, and {holder} the old one"
    stops = daemon.name if restarts else ""
    return Change(
        action=Action.REPAIR, subject=daemon.subject, host=host.name, reason=reason, stops=stops
    )
