"""Returns the address at which clients mount the exports of a CephNFS. They need no key."""

from orchestrator.kinds.daemon_sets import ports
from orchestrator.kinds.nfs import servers
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.kinds.object_stores.rgw import addresses
from orchestrator.model import addon_requests
from orchestrator.model.applications.access import Access
from orchestrator.model.daemons import roster
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Daemon, Facts, Host
from orchestrator.model.objects import Child, Objects
from orchestrator.shared.ips import bracket_ipv6


def describe(child: Child[NfsSpec], _wanted: Objects, facts: Facts) -> Access:
    """Return the address and port of a running NFS server, with an example of a mount command.

    If the host of a running server holds the virtual IP of the CephNFS now, that is returned, even
    if an edit of it waits. Otherwise the host of the first server that accepts clients is used.
    """
    serving = [
        (host, daemon)
        for host, daemon in servers.existing(child.key.name, facts).values()
        if daemon.serves
    ]
    if not serving:
        return Access(problem="none of its servers serves; `orchestrator plan` says why")
    # A host in maintenance may be switched off at any moment.
    serving.sort(key=lambda server: decommissioning.is_in_maintenance(server[0], facts))
    service, requested = f"nfs.{child.key.name}", addon_requests.address(child.annotations)
    reachable = [
        (host, daemon, virtual_ip)
        for holder, virtual_ip in roster.virtual_ip_holders(service, requested, facts)
        for host, daemon in serving
        if host.name == holder.name
    ] or [
        (host, daemon, addresses.host_address(host))
        for host, daemon in serving
        if not _stands_by(host, daemon, child.spec)
    ]
    if not reachable:
        return Access(
            problem="its servers stand by, because none has a virtual IP on its host; "
            "`orchestrator plan` says why"
        )
    host, daemon, server = reachable[0]
    port = ports.served_port(host, daemon, child.spec.server.port)
    source = bracket_ipv6(server)
    example = f"mount -t nfs -o nfsvers=4.1,port={port} {source}:/EXPORT /mnt"
    return Access(values={"server": server, "port": str(port)}, example=example)


def _stands_by(host: Host, daemon: Daemon, spec: NfsSpec) -> bool:
    """Return whether the server listens on loopback. Its host's probe passes, but no client can."""
    port = ports.served_port(host, daemon, spec.server.port)
    return any(
        held.daemon == daemon.name and held.port == port and addresses.is_loopback(held.address)
        for held in host.held_ports
    )
