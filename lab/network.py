"""Makes a network (a bridge) for each lab. The addresses of hosts never change."""

import hashlib
import ipaddress
import json
from collections.abc import Iterator
from ipaddress import IPv4Network
from pathlib import Path
from typing import Any

from lab import podman, proc
from lab.proc import LabError
from lab.settings import FIRST_HOST, LABEL, Lab, number

INTERFACES = Path("/sys/class/net")


def second(lab: Lab) -> Lab:
    """Return a Lab object that stands for the lab's second network, the cluster network.

    Pass it to the functions of this module to work on that network.
    """
    return Lab(lab.dir / "cluster-network")


def subnet(lab: Lab) -> IPv4Network | None:
    """Return the lab's subnet, or None if it has no network."""
    found = _inspect(lab.id)
    subnets = [one["subnet"] for one in found["subnets"]] if found else []
    return next((IPv4Network(text) for text in subnets if ":" not in text), None)


def ensure(lab: Lab, *, ipv6: bool = False) -> IPv4Network:
    """Return the lab's IPv4 subnet. Make the network if it is missing, with IPv6 if asked."""
    net = subnet(lab) or _create(lab, ipv6=ipv6)
    for one in (str(net), *[subnet6(lab)] * ipv6):
        keep_local(one)
    return net


def keep_local(destination: str) -> None:
    """Keep packets for a lab's subnet on this machine while all of its hosts are off.

    podman removes the bridge with the last host. They would then follow the default route, where
    a stranger's machine may have the same address.
    """
    proc.run(["ip", "route", "replace", *_last_route(destination)])


def release(destination: str) -> None:
    """Remove the route of `keep_local`, if there is one."""
    proc.attempt(["ip", "route", "delete", *_last_route(destination)])


def _last_route(destination: str) -> tuple[str, ...]:
    return ("unreachable", destination, "metric", "4096")  # the bridge's own route wins


def remove(lab: Lab) -> None:
    """Remove the network and its bridge, if there are any."""
    found = _inspect(lab.id)
    if found is None:
        return
    podman.run("network", "rm", "--force", lab.id)
    for one in found["subnets"]:
        release(one["subnet"])
    bridge = found["network_interface"]
    if (INTERFACES / bridge).exists():  # podman leaves it when it has lost track of a host
        proc.run(["ip", "link", "delete", bridge])


def address6(lab: Lab, host: str) -> str:
    """Return the host's IPv6 address. It ends with the same number as its IPv4 address."""
    return f"{_prefix6(lab)}::{FIRST_HOST - 1 + number(host)}"


def subnet6(lab: Lab) -> str:
    return f"{_prefix6(lab)}::/64"


def _prefix6(lab: Lab) -> str:
    """Return the first 64 bits of the lab's private IPv6 network (RFC 4193)."""
    digits = f"fd{hashlib.sha256(lab.id.encode()).hexdigest()[:14]}"
    return ":".join(f"{int(digits[at : at + 4], 16):x}" for at in range(0, 16, 4))


def address(network: IPv4Network, host: str) -> str:
    """Return the host's IPv4 address: `ceph-1` is .11."""
    return str(network[FIRST_HOST - 1 + number(host)])


def candidates(lab_id: str) -> Iterator[IPv4Network]:
    """Yield the subnets to try. Each lab has its own order, so two labs rarely pick the same."""
    first = int(lab_id.removeprefix("lab"), 16)
    for step in range(4096):
        second, third = divmod((first + step) % 4096, 256)
        yield IPv4Network(f"10.{224 + second}.{third}.0/24")


def free(lab_id: str, taken: list[IPv4Network]) -> IPv4Network:
    """Return the first subnet that isn't taken. Raise LabError if there is none."""
    for candidate in candidates(lab_id):
        if not any(candidate.overlaps(other) for other in taken):
            return candidate
    raise LabError("no free subnet between 10.224.0.0 and 10.239.255.0")


def _inspect(name: str) -> dict[str, Any] | None:
    found = podman.attempt("network", "inspect", name)
    if found.returncode != 0:
        return None
    network: dict[str, Any] = json.loads(found.stdout)[0]
    if bridge := next(iter(network.get("plugins", ())), None):  # the form of podman 3
        subnets = [one for ranges in bridge.get("ipam", {}).get("ranges", ()) for one in ranges]
        return {"subnets": subnets, "network_interface": bridge.get("bridge")}
    return network


def _create(lab: Lab, *, ipv6: bool) -> IPv4Network:
    chosen = free(lab.id, _taken())
    six = ("--ipv6", "--subnet", subnet6(lab)) if ipv6 else ()
    podman.run(
        *("network", "create", "--disable-dns", "--label", f"{LABEL}={lab.id}"),
        *("--subnet", str(chosen), *six, *["--opt=isolate=false"] * (not podman.is_old()), lab.id),
    )
    return chosen


def _taken() -> list[IPv4Network]:
    """Return the subnets that this machine has routes to or that podman uses."""
    routes = json.loads(proc.run(["ip", "-json", "-4", "route", "show"]) or "[]")
    networks = podman.listed("network", "ls", "--format", "json")
    if podman.is_old():
        networks = [_inspect(entry["Name"]) or {} for entry in networks]
    texts = [route["dst"] for route in routes if route["dst"] != "default"]
    texts += [net["subnet"] for entry in networks for net in entry.get("subnets") or ()]
    parsed = (ipaddress.ip_network(text, strict=False) for text in texts)
    return [net for net in parsed if isinstance(net, IPv4Network)]
