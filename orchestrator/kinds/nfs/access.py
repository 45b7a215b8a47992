"""Returns the address at which clients mount the exports of a CephNFS. They need no key."""

from orchestrator.kinds.daemon_sets import ports
from orchestrator.kinds.nfs import servers
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.kinds.object_stores.rgw import addresses
from orchestrator.model import addon_requests
from orchestrator.model.applications.access import Access
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.shared.ips import bracket_ipv6


def describe(child: Child[NfsSpec], _wanted: Objects, facts: Facts) -> Access:
    """Return the address and port of a running NFS server, with an example of a mount command.

    An annotation of the CephNFS may ask for a virtual IP address. If the host of a running server
    holds that address now, it is returned. Otherwise the first running server's host is used.
    """
    serving = [
        (host, daemon)
        for host, daemon in servers.existing(child.key.name, facts).values()
        if daemon.serves
    ]
    if not serving:
        return Access(problem="none of its servers runs; `orchestrator plan` says why")
    virtual_ip = addon_requests.address(child.annotations)
    on_virtual_ip_host = [
        (host, daemon)
        for host, daemon in serving
        if addon_requests.has_virtual_ip(host, virtual_ip)
    ]
    host, daemon = (on_virtual_ip_host or serving)[0]
    server = virtual_ip if on_virtual_ip_host else addresses.host_address(host)
    port = ports.served_port(host, daemon, child.spec.server.port)
    source = bracket_ipv6(server)
    example = f"mount -t nfs -o nfsvers=4.1,port={port} {source}:/EXPORT /mnt"
    return Access(values={"server": server, "port": str(port)}, example=example)
