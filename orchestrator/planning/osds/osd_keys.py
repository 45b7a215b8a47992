"""Gives an OSD its new cephx key after the key was changed in Ceph.

The OSD cannot start with the old key. On bare hosts, the new key is written to the place
where the OSD reads it. In Kubernetes, the pod must restart, because it asks Ceph for the
key when it starts. If the OSD is up, Ceph must allow this restart.
"""

from collections.abc import Mapping

from orchestrator.model import key_generations
from orchestrator.model.facts import Daemon, DaemonType, Host
from orchestrator.model.names import OsdId
from orchestrator.model.plan import Action, Change
from orchestrator.planning.context import Context


def find_outdated_keys(context: Context, host: Host) -> Mapping[OsdId, bool]:
    """Find the host's OSDs with an outdated cephx key, and say whether each must restart now.

    An OSD that is up maps to False, because it can use the old key for some time. An OSD
    that is down maps to True, even if its unit is stopped: systemd may start the unit again
    before the step runs.
    """
    cluster, known = context.facts.cluster, context.known_osds or {}
    if cluster is None:
        return {}
    keys = {one.entity: one.key_digest for one in cluster.auth}
    found = {
        OsdId(int(one.id)): one
        for one in host.daemons_of(DaemonType.OSD)
        if one.id.isdecimal() and _has_outdated_key(one, keys.get(one.name, ""))
        if not key_generations.is_unfinished(context.facts, f"osd/{one.name}")
    }
    return {osd: not known[osd].up for osd in found if osd in known}


def needs_ok_to_stop(context: Context, host: Host, osd: OsdId) -> bool:
    """Return whether `osd` must pass `ceph osd ok-to-stop` before it can get its new key.

    That is so in Kubernetes if the OSD is up, because its pod must restart.
    """
    return host.pods and (context.known_osds or {})[osd].up


def _has_outdated_key(daemon: Daemon, key: str) -> bool:
    return bool(key and daemon.key_digest) and key != daemon.key_digest and not daemon.left_alone


def change(host: Host, daemon: Daemon) -> Change:
    holder = "its pod started with" if host.pods else "its disk remembers"
    reason = f"its key was changed in Ceph, and {holder} the old one"
    return Change(action=Action.REPAIR, subject=daemon.name, host=host.name, reason=reason)
