"""Returns the address at which clients mount the exports of a CephNFS. They need no key."""

from orchestrator.kinds.nfs import servers
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.kinds.object_stores.rgw import addresses
from orchestrator.model import addon_requests
from orchestrator.model.applications.access import Access
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.shared.ips import bracket_ipv6


def describe(child: Child[NfsSpec], _wanted: Objects, facts: Facts) -> Access:
    hosts = [
        host for host, daemon in servers.existing(child.key.name, facts).values() if daemon.serves
    ]
    if not hosts:
        return Access(problem="none of its servers runs; `orchestrator run` starts them")
    virtual, port = addon_requests.address(child.annotations), child.spec.server.port
    server = virtual if addon_requests.is_assigned(virtual, facts) else addresses.of_host(hosts[0])
    source = bracket_ipv6(server)
    example = f"mount -t nfs -o nfsvers=4.1,port={port} {source}:/EXPORT /mnt"
    return Access(values={"server": server, "port": str(port)}, example=example)
