"""Lists all daemons and add-ons with their host and state, for display to the user."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from orchestrator.model import addon_requests
from orchestrator.model.daemons import overview, supervisor
from orchestrator.model.daemons.containers import OtherContainer
from orchestrator.model.daemons.supervised import Supervised
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Facts, FoundAddon, Host
from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.model.names import HostName
from orchestrator.model.view import View
from orchestrator.shared.wording import join_limited

_SEPARATORS = {DaemonType.MDS: "-", DaemonType.RGW: ".", DaemonType.NFS: "."}
"""What follows the resource's name in a daemon's id, as in `files-a` and `objects.a`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Process:
    """A daemon of Ceph, or an add-on such as haproxy. None stands for "unknown".

    `state` says whether the process runs. `serves` says whether it also does its work: a mon, for
    example, serves if it is in quorum.
    """

    type: str
    id: str
    host: HostName | None = None
    state: str = "unknown"
    serves: bool | None = None
    detail: str = ""
    version: str = ""
    ports: tuple[int, ...] = ()
    memory_bytes: int | None = None
    age_seconds: int | None = None
    unit: str = ""

    @property
    def name(self) -> str:
        return f"{self.type}.{self.id}"

    @property
    def service(self) -> str:
        return self.name.removesuffix(f".{self.host}")

    @property
    def set_name(self) -> str:
        """The name of its group of redundant processes."""
        return self.service

    def belongs_to(self, service: str) -> bool:
        return service == self.service


@dataclass(frozen=True, slots=True, kw_only=True)
class Row(Process):
    """A Ceph daemon. `host` is None if Ceph lists the daemon but no reachable host has it.

    `adopted_by` is the name of the filesystem or object store whose manifest has adopted it.
    `pods_refusing_tls` names the pods of a gateway that are ready, but serve no HTTPS.
    """

    type: DaemonType
    cephadm_service: str = ""
    zone: str = ""
    adopted_by: str = ""
    pods_refusing_tls: tuple[str, ...] = ()

    @property
    def set_name(self) -> str:
        """The name of its group of redundant daemons.

        Gateways of another tool that no manifest has adopted are grouped by their zone.
        """
        # The ids of our gateways end in letters, as in `objects.a`.
        has_foreign_name = self.cephadm_service or not self.id.rpartition(".")[2].isalpha()
        if self.zone and has_foreign_name and not self.adopted_by:
            return f"{self.type}.{self.zone}"
        return self.service

    @property
    def service(self) -> str:
        """The name of its service, as used in commands, such as `rgw.objects`."""
        separator = _SEPARATORS.get(self.type)
        if separator is None:
            return str(self.type)
        if self.cephadm_service and not self.adopted_by:
            return self.cephadm_service
        resource = self.adopted_by or self.id.rpartition(separator)[0]
        return f"{self.type}.{resource}" if resource else str(self.type)

    def belongs_to(self, service: str) -> bool:
        """Return whether it is part of this service. Its former service of cephadm counts too."""
        return service in {self.service, self.cephadm_service}


def rows(facts: Facts) -> list[Row]:
    """Return all Ceph daemons.

    `adopted_by` is filled in only if `facts` is a `View`, which adds the plan's decisions to the
    facts. The facts alone do not say which resource has adopted a daemon.
    """
    serving_by_type = overview.serving(facts)
    on_hosts = [
        _row(host, daemon, serving_by_type.get(daemon.type), facts)
        for host in facts.hosts.values()
        for daemon in host.daemons
    ]
    zones = _zones(facts, on_hosts)
    on_hosts = [
        replace(row, zone=zones[row.service]) if row.service in zones else row for row in on_hosts
    ]
    names = {row.name for row in on_hosts}
    only_in_ceph = {row.name: row for row in _known_to_ceph(facts) if row.name not in names}
    adopted_by = facts.adopted_by if isinstance(facts, View) else {}
    all_rows = (
        replace(row, adopted_by=adopted_by[row.name]) if row.name in adopted_by else row
        for row in (*on_hosts, *only_in_ceph.values())
    )
    return in_order(all_rows)


def in_order(all_rows: Iterable[Row]) -> list[Row]:
    order = list(DaemonType)
    return sorted(
        all_rows,
        key=lambda row: (order.index(row.type), row.service, len(row.id), row.id),
    )


def _zones(facts: Facts, all_rows: Sequence[Row]) -> dict[str, str]:
    """Return the zone of each RGW service. Only running gateways report their zone."""
    status = facts.cluster.status if facts.cluster else {}
    listed = mapping_at(status, "servicemap", "services", "rgw", "daemons").values()
    zones = {
        text_at(gateway, "metadata", "id"): text_at(gateway, "metadata", "zone_name")
        for gateway in listed
    }
    gateways = (row for row in all_rows if row.type is DaemonType.RGW and zones.get(row.id))
    return {row.service: zones[row.id] for row in gateways}


def addons(facts: Facts) -> list[Process]:
    """Return the add-ons that run a process, and the other containers that we do not manage.

    An add-on runs a process if it has ports, or is keepalived. Its name includes the host.
    """
    managed = (
        _addon(host, addon)
        for host in facts.hosts.values()
        for addon in host.addons
        if addon.ports or addon.name.startswith("keepalived.")
    )
    hosts = facts.hosts.values()
    others = (
        _container(host, container)
        for host in hosts
        for container in host.containers.unmanaged_containers
    )
    return sorted((*managed, *others), key=lambda process: process.name)


def serves_clients(process: Process, facts: Facts) -> bool:
    """Return whether clients can use anything of it. `process.serves` asks for all of its pods."""
    serves = bool(process.serves) or process.name in _gateways_with_serving_pods(facts)
    return serves and is_reachable_by_clients(process, facts)


@derived
def _gateways_with_serving_pods(facts: Facts) -> frozenset[str]:
    gateways = facts.daemons(DaemonType.RGW) if facts.platform.places_daemons else ()
    return frozenset(gateway.name for _, gateway in gateways if gateway.serves_clients)


def is_reachable_by_clients(process: Process, facts: Facts) -> bool:
    """Return False for a haproxy or NFS server whose host could not take its virtual IP."""
    if process.type not in {"haproxy", DaemonType.NFS}:
        return True
    addresses = _virtual_ips(facts).get(process.service.removeprefix("haproxy."))
    return addresses is None or process.host in addresses


def failover_set(process: Process, facts: Facts) -> str:
    """Return the name of the processes that can take its clients over.

    A host that was off during an edit of the virtual IP still has the old one, and cannot.
    A client of NFS waits for the address that it has mounted, and only a virtual IP moves.
    """
    is_nfs_server = isinstance(process, Row) and process.type is DaemonType.NFS
    if is_nfs_server and process.service not in _virtual_ips(facts):
        return process.name
    addresses = _virtual_ips(facts).get(process.service.removeprefix("haproxy."), {})
    is_split = process.type in {"haproxy", DaemonType.NFS} and len({*addresses.values()}) > 1
    if is_split and process.host in addresses:
        return f"{process.set_name} at {addresses[process.host]}"
    return process.set_name


def spares(process: Process, others: Iterable[Process], facts: Facts) -> list[Process]:
    """Return those of `others` that can take the clients of this process over, if they serve."""
    wanted_set = failover_set(process, facts)
    return [
        other
        for other in others
        if other != process
        and failover_set(other, facts) == wanted_set
        and is_reachable_by_clients(other, facts)
    ]


@derived
def installed_virtual_ips(facts: Facts) -> Mapping[str, Sequence[str]]:
    """Map each service that has keepalived, such as `nfs.files`, to the virtual IP of each host.

    They differ from the manifest's while an edit waits or has failed, and from each other while
    only some hosts have got it.
    """
    by_service: dict[str, list[str]] = {}
    for host in facts.hosts.values():
        for addon in host.addons:
            program, _, service = addon.name.partition(".")
            if program == "keepalived" and (address := addon.hashed_settings.get("address")):
                by_service.setdefault(service, []).append(address)
    return by_service


def virtual_ip_holders(service: str, requested: str, facts: Facts) -> list[tuple[Host, str]]:
    """Return each host that has a virtual IP of the service now, with that address.

    The manifest's address, `requested`, comes first, because the others are about to go.
    """
    addresses = set(installed_virtual_ips(facts).get(service, [requested]))
    return [
        (host, address)
        for address in sorted(addresses, key=lambda address: (address != requested, address))
        for host in facts.hosts.values()
        if addon_requests.has_virtual_ip(host, address)
    ]


@derived
def _virtual_ips(facts: Facts) -> Mapping[str, Mapping[HostName | None, str]]:
    """Map each service with a virtual IP, such as `rgw.objects`, to what each host can take."""
    by_service: dict[str, dict[HostName | None, str]] = {}
    for host in facts.hosts.values():
        for addon in host.addons:
            program, _, service = addon.name.partition(".")
            if program == "keepalived":
                addresses = by_service.setdefault(service, {})
                if addon.running and not addon.not_serving:
                    addresses[host.name] = addon.hashed_settings.get("address", "")
    return by_service


def auxiliary_processes(facts: Facts) -> list[Process]:
    """Return the processes that are not Ceph daemons: crash collectors and add-ons."""
    collectors = []
    for host in facts.hosts.values():
        for service in host.services:
            if service.name != "crash" or not service.unit:
                continue
            if service.running or service.config_hash:  # it has a hash if we have set it up
                collectors.append(
                    Process(
                        type=service.name,
                        id=host.name,
                        host=host.name,
                        state=_state(service),
                        serves=service.running and not service.not_serving,
                        detail=service.not_serving,
                        age_seconds=int(service.uptime) if service.uptime >= 0 else None,
                        unit=service.unit,
                    )
                )
    return [*collectors, *addons(facts)]


def _state(unit: Supervised) -> str:
    if unit.running:
        return "running"
    return "stopped" if unit.stopped else unit.active


def _container(host: Host, other: OtherContainer) -> Process:
    kind, _, process_id = other.name.partition(".")
    return Process(
        type=kind,
        id=process_id,
        host=host.name,
        state=_state(other),
        serves=None if other.running else False,
        detail="not managed",
        age_seconds=int(other.uptime) if other.uptime >= 0 else None,
        unit=other.unit,
    )


def _addon(host: Host, addon: FoundAddon) -> Process:
    program, _, process_id = f"{addon.name}.{host.name}".partition(".")
    # For keepalived, the stored settings (`hashed_settings`) name the virtual IP.
    address = addon.hashed_settings.get("address", "")
    has_address = program == "keepalived" and addon_requests.has_virtual_ip(host, address)
    return Process(
        type=program,
        id=process_id,
        host=host.name,
        state=_state(addon),
        serves=addon.running and not addon.not_serving,
        detail=addon.not_serving or (f"has {address}" if has_address else ""),
        ports=addon.ports,
        unit=supervisor.addon_unit(addon.name),
        memory_bytes=addon.memory_bytes or None,
        age_seconds=int(addon.uptime) if addon.uptime >= 0 else None,
    )


def _row(
    host: Host, daemon: Daemon, serving_by_id: overview.ServingById | None, facts: Facts
) -> Row:
    """Build the row of a daemon on a host. `serving_by_id` is None if Ceph did not answer."""
    # In Kubernetes, `daemon.running` is true even if the Deployment still waits for its pod.
    is_running = daemon.running and not supervisor.awaits_process(host, daemon)
    age = max(daemon.uptime, daemon.running_seconds)  # an unknown age is negative
    if is_running:
        state = "running"
        serves = None if serving_by_id is None else serving_by_id.get(daemon.id, False)
    else:
        state = "stopped" if daemon.stopped else supervisor.state_of(host, daemon)
        serves = False
    ports = {port.port for port in host.held_ports if port.daemon == daemon.name and port.listens}
    return Row(
        type=daemon.type,
        id=daemon.id,
        host=host.name,
        state=state,
        serves=serves,
        detail=daemon.not_serving
        or daemon.problem
        or (_role(host, daemon, facts) if is_running else ""),
        version="" if daemon.own_image else daemon.version,
        cephadm_service=host.containers.services.get(daemon.name, ""),
        pods_refusing_tls=daemon.pods_refusing_tls,
        # `runs_image` means that the host runs its daemons in pods, which have no unit.
        unit="" if supervisor.runs_image(host) else supervisor.unit_name(daemon),
        ports=tuple(sorted(ports)),
        memory_bytes=daemon.memory_bytes or None,
        age_seconds=int(age) if age >= 0 else None,
    )


def _role(host: Host, daemon: Daemon, facts: Facts) -> str:
    if daemon.own_image:
        return f"runs {daemon.own_image}"
    if daemon.type is DaemonType.NFS and daemon.hashed_settings.get("mode") == "failover":
        addresses = installed_virtual_ips(facts).get(daemon.name.rpartition(".")[0], ())
        held = (address for address in addresses if addon_requests.has_virtual_ip(host, address))
        return next((f"active at {address}" for address in held), "standby")
    if facts.cluster and daemon.type in {DaemonType.MGR, DaemonType.MDS}:
        if is_leader_or_active(daemon, facts):
            return "active"
        return _standby_role(daemon, facts.cluster)
    return daemon.mon_state


def _standby_role(daemon: Daemon, cluster: Cluster) -> str:
    """Return Ceph's word for a standby mgr or MDS, or "". Ceph drops one that hangs."""
    if daemon.type is DaemonType.MGR:
        return "standby" if daemon.id in cluster.mgr.standbys else ""
    states = ((each.mds_states or {}).get(daemon.id, "") for each in cluster.filesystems or ())
    return next((state.removeprefix("up:") for state in states if "standby" in state), "")


def is_leader_or_active(daemon: Daemon, facts: Facts) -> bool:
    """Return whether it is the leader of the mons, the active mgr, or an active MDS."""
    cluster = facts.cluster
    if cluster and daemon.type is DaemonType.MDS:
        return any(daemon.id in filesystem.active for filesystem in cluster.filesystems or ())
    if cluster and daemon.type is DaemonType.MGR:
        return daemon.id == cluster.mgr.active
    return daemon.mon_state == "leader"


def _known_to_ceph(facts: Facts) -> Iterator[Row]:
    """Yield the daemons that appear in Ceph's maps or have a cephx user.

    The users of removed daemons may still exist, so users are considered only while a host is
    unreachable.
    """
    if facts.cluster is None:
        return
    detail = "on no reachable host"
    if unreachable := [host.name for host in facts.hosts.values() if not host.reachable]:
        detail += f" (unreachable: {join_limited(unreachable)})"
        for kind in (DaemonType.MGR, DaemonType.MDS, DaemonType.RGW, DaemonType.NFS):
            # The start of the cephx user names of this daemon type, such as `mgr.`.
            prefix = kind.traits.entity("")
            for user in facts.cluster.auth:
                if user.entity.startswith(prefix):
                    yield Row(type=kind, id=user.entity.removeprefix(prefix), detail=detail)
    # The mons list a dead standby for another 30 seconds, and nothing else would show its end.
    doubtful_mgrs = facts.cluster.mgr.standbys if unreachable else ()
    for kind, serving_by_id in overview.serving_by_maps(facts.cluster).items():
        for name, serves in serving_by_id.items():
            is_doubtful = kind is DaemonType.MGR and name in doubtful_mgrs
            yield Row(type=kind, id=name, serves=None if is_doubtful else serves, detail=detail)
