"""Lists the Ceph users whose keys are rotated, and says how each user gets its new key.

The rotation of these keys is configured in `spec.security.cephx.daemon`.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.directive import Suspension
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.view import View
from orchestrator.planning.daemons import deleted_pvcs
from orchestrator.planning.upgrades import parts
from orchestrator.shared import daemon_types

OF_RESOURCES = tuple(str(kind) for kind in DaemonType if not kind.traits.belongs_to_cluster)
"""The types of daemons that belong to a CephFilesystem or another child resource."""

GROUPS = ("admin", "mon", "mgr", "crash", "exporter", *OF_RESOURCES, "osd")
"""The kinds of Ceph users, in the order in which their keys are rotated.

OSDs come last, because their rotation can take the longest.
"""


SERVICE_USERS = {"crash": "client.crash", "exporter": "client.ceph-exporter"}

UNREACHABLE_CODES = frozenset({"HostUnreachable", "HostFailed", "HostnameMismatch"})
"""Error codes that mean: we cannot use the host now, but it may have our keyrings.

Any other code means that the host belongs to another cluster.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A Ceph user whose key is rotated, or a mon that must restart to read a new key.

    - `group`: the kind of user, one of `GROUPS`; it is not an inventory group
    - `hosts`: the hosts with a copy of the key
    - `has_key`: False for a mon, because all mons share the key of the user `mon.`
    - `is_key_shared`: the key belongs to no single daemon, so any host may have a copy
    - `is_return_visible`: Ceph shows when the daemon is back after a restart, so we can wait for
      that
    - `daemon`: the name of the daemon that uses this key, unless the key is shared
    - `blocker`: why the key rotation cannot begin for this user or mon
    """

    group: str
    name: str
    hosts: tuple[HostName, ...] = ()
    has_key: bool = True
    is_key_shared: bool = False
    takes_key_while_running: bool = False
    restarts: bool = False
    is_return_visible: bool = True
    daemon: str = ""
    blocker: str = ""

    @property
    def record_name(self) -> str:
        """The name under which the mons store its rotation state, such as `osd/osd.3`."""
        return f"{self.group}/{self.name}"


def in_rotation_order(view: View, cluster: Cluster) -> list[Member]:
    """Return all members in the order of `GROUPS`. The active mgr comes after the standbys."""
    users = {"mon.", *(user.entity for user in cluster.auth)}
    daemons = list(_daemon_members(view, cluster))
    without_host = _members_without_host(view, cluster, daemons)
    candidates = (*_shared_keys(view, cluster), *daemons, *without_host)
    return sorted(
        (member for member in candidates if member.name in users or not member.has_key),
        key=lambda member: (GROUPS.index(member.group), member.name == f"mgr.{cluster.mgr.active}"),
    )


def _shared_keys(facts: Facts, cluster: Cluster) -> Iterator[Member]:
    """Yield the admin, `mon.`, and the users of the crash collector and the exporter."""
    cluster_hosts = [
        host for host in facts.hosts.values() if host.reachable and host.conf.fsid == cluster.fsid
    ]
    mon_hosts = tuple(host.name for host in cluster_hosts if host.daemons_of(DaemonType.MON))
    admin_key_hosts = tuple(
        host.name for host in cluster_hosts if host.admin_keyring or host.name in mon_hosts
    )
    yield Member(group="admin", name="client.admin", hosts=admin_key_hosts, is_key_shared=True)
    yield Member(group="mon", name="mon.", hosts=mon_hosts, is_key_shared=True)
    for name, user in SERVICE_USERS.items():
        services = {
            host.name: service
            for host in cluster_hosts
            for service in host.services
            if service.name == name
        }
        is_set_up_by_us = any(service.config_hash for service in services.values())
        if is_set_up_by_us:
            hosts = tuple(host for host, service in services.items() if service.keyring)
            # The crash collector reads its keyring again for each report.
            yield Member(
                group=name, name=user, hosts=hosts, is_key_shared=True, restarts=name != "crash"
            )


def _daemon_members(view: View, cluster: Cluster) -> Iterator[Member]:
    """Yield a member for each daemon that we manage on a reachable host."""
    uuids = {f"osd.{osd.id}": osd.uuid for osd in cluster.osds}
    down = {f"osd.{osd.id}" for osd in cluster.osds if not osd.up}
    for host in view.hosts.values():
        if not host.reachable:
            continue
        for daemon in host.daemons:
            # An OSD whose uuid differs from that in the OSD map is not the OSD with this id.
            if not parts.is_managed(host, daemon) or daemon.osd_uuid != uuids.get(daemon.name, ""):
                continue
            blocker = ""
            if daemon.name in down:
                blocker = "it is down"
            elif daemon.claim and deleted_pvcs.has_terminating_pvc(view, daemon):
                blocker = "its PVC was deleted"
            yield _daemon_member(host, daemon, view.directive(host, daemon).suspension, blocker)


def _daemon_member(
    host: Host, daemon: Daemon, suspension: Suspension | None, blocker: str
) -> Member:
    takes_key_while_running = daemon.type in {DaemonType.OSD, DaemonType.MDS}
    is_osd_in_pod = daemon.type is DaemonType.OSD and supervisor.restarts_osd_for_key(host)
    if suspension:
        blocker = suspension
    elif not daemon.config_hash:
        blocker = "it is not taken over yet"
    elif not daemon.running or supervisor.awaits_process(host, daemon):
        blocker = "it does not run"
    elif daemon.not_serving:
        state = "still serves, but" if daemon.serves_clients else "does not serve:"
        blocker = f"it {state} {daemon.not_serving}"
    return Member(
        group=str(daemon.type),
        name=daemon.type.traits.entity(daemon.id),
        hosts=(host.name,),
        has_key=daemon.type is not DaemonType.MON,
        takes_key_while_running=takes_key_while_running,
        restarts=not takes_key_while_running or is_osd_in_pod,
        is_return_visible=daemon.type is not DaemonType.NFS,
        daemon=daemon.name,
        blocker=blocker,
    )


def _members_without_host(view: View, cluster: Cluster, located: list[Member]) -> Iterator[Member]:
    """Yield a `Member` for each daemon that is in Ceph but not in `located`.

    Its keyring cannot be updated, so it keeps its key, and its group's rotation stays open.

    Ceph's maps list only the mgrs and servers that run. So while a host is unreachable, each cephx
    user of such a daemon counts too: the daemon may be on that host.
    """
    names_in_ceph = {
        **{f"mon.{mon.name}": "mon" for mon in cluster.mons},
        **{f"mgr.{name}": "mgr" for name in (cluster.mgr.active, *cluster.mgr.standbys) if name},
        **{f"osd.{osd.id}": "osd" for osd in cluster.osds},
    }
    possibly_stopped_users = cluster.auth if unreachable_hosts(view) else ()
    for user in possibly_stopped_users:
        kind, daemon_id = daemon_types.parse_entity(user.entity)
        if kind.name in ("mgr", *OF_RESOURCES) and kind.entity(daemon_id) == user.entity:
            names_in_ceph[user.entity] = kind.name
    located_names = {member.name for member in located}
    blocker = "it is not set up on any reachable host"
    for name, group in names_in_ceph.items():
        if name not in located_names:
            yield Member(group=group, name=name, has_key=group != "mon", blocker=blocker)


def unreachable_hosts(facts: Facts) -> list[HostName]:
    """Return the hosts that may have daemons and keyrings of this cluster, but cannot be used."""
    return [
        host.name
        for host in facts.hosts.values()
        if not host.reachable and host.refusal in UNREACHABLE_CODES
    ]
