"""The addresses of pods and Services.

Each cluster has its own addresses, because this machine has routes to all clusters.
"""

from ipaddress import IPv4Network

SPACE = IPv4Network("100.64.0.0/10")  # RFC 6598; 4096 times 1024 addresses
SIZE = 1024
MOST_NODES = 12


def inner(net: IPv4Network) -> IPv4Network:
    """Return the network for Services and pods of the cluster whose nodes are in `net`.

    `net` is one of the 4096 networks from 10.224.0.0/24 to 10.239.255.0/24 (see `lab.network`).
    """
    index = int(net.network_address) >> 8 & 0xFFF
    return IPv4Network((int(SPACE.network_address) + index * SIZE, 22))


def services(net: IPv4Network) -> IPv4Network:
    """Return the network for Services: the first quarter of the cluster's addresses."""
    return next(inner(net).subnets(new_prefix=24))


def pods(net: IPv4Network, number: int) -> IPv4Network:
    """Return the network for the pods of a node. The first node has the number 1."""
    quarter = SIZE // 4
    first = int(services(net).network_address) + quarter
    return IPv4Network((first + (number - 1) * 64, 26))
