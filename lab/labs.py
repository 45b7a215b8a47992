"""Starts and removes a whole lab. Each step can be repeated: it does only what is missing."""

import dataclasses
import os
from ipaddress import IPv4Network

from lab import disks, guests, hosts, images, inventory, keys, memory, network, registry, settings
from lab.proc import LabError
from lab.settings import Lab, Options

DEFAULT_HOSTS = 3


def up(lab: Lab, count: int | None, options: Options, *, rebuild: bool = False) -> list[str]:
    """Start the hosts that don't run, and return their names."""
    if os.geteuid() != 0:
        raise LabError("run this as root: hosts need their own disks and network")
    made = lab.options()
    if made is None or (rebuild and made != options):
        down(lab)  # if the folder is gone, its keys are too, and old hosts are useless
    elif made != options:
        raise LabError(refusal(lab, made, options))
    if options.own_kernel and options.empty:
        raise LabError("--own-kernel does not work with --empty")
    if options.own_kernel and options.cluster_network:
        raise LabError("--own-kernel does not work with --cluster-network")
    _refuse_deep(lab)
    names = wanted_hosts(lab.hosts(), count)
    image = _ensure_image(options)
    lab.remember(options)
    net = network.ensure(lab, ipv6=options.ipv6)
    if options.cluster_network:
        network.ensure(network.second(lab), ipv6=options.ipv6)
    _prepare(lab, names, options, net)
    if options.has_containers:
        registry.start(lab, net)
        registry.offer(net, options.ceph)
    return hosts.boot(lab, names, image, net)


def _ensure_image(options: Options) -> str:
    if options.own_kernel:
        return guests.ensure(images.host_recipe(options))
    return images.ensure_recipe(images.host_recipe(options))


def _refuse_deep(lab: Lab) -> None:
    """Raise LabError if the path of the lab's folder is too long.

    ssh creates sockets in that folder, and the path of a socket can have at most 107 bytes.
    """
    longest = 107 - len("/0123456789.0123456789abcdef")  # the longest name that ssh gives a socket
    if len(os.fsencode(lab.control_sockets)) > longest:
        raise LabError(
            f"{lab.dir}: the path is too long for the sockets of ssh; give a shorter one by --dir"
        )


def down(lab: Lab) -> None:
    """Remove everything that the lab has made. This also works if a part is already gone."""
    keys.close_connections(lab)
    memory.forget_clusters(lab.container(host) for host in hosts.states(lab))
    hosts.remove_all(lab)
    registry.remove(lab)
    network.remove(lab)
    network.remove(network.second(lab))
    disks.detach_all(lab)
    lab.forget()
    images.remove_outdated()


def start(lab: Lab, host: str) -> None:
    """Start one host with its old disks. It keeps its files too, if its container still exists."""
    known(lab, host)
    options = lab.options() or Options()
    hosts.boot(lab, [host], _ensure_image(options), subnet(lab))


def add_disk(lab: Lab, host: str, size: str | None) -> str:
    """Add a disk to a host, and return its path there."""
    options = lab.options() or Options()
    known(lab, host)
    if options.is_guest(host):
        raise LabError("hosts with --own-kernel can get no more disks")
    letter = disks.add(lab, host, size or options.disk_size)
    hosts.rescan_disks(lab, host)
    return f"/dev/disk/by-id/lab-disk-{letter}"


def wanted_hosts(there: list[str], count: int | None) -> list[str]:
    """Return the names of all hosts that the lab should have.

    Raise LabError if `count` is lower than the number of existing hosts.
    """
    if count is not None and count < len(there):
        raise LabError(f"the lab has {len(there)} hosts, {count} asked for: `lab down` first")
    return [settings.host_name(index + 1) for index in range(count or len(there) or DEFAULT_HOSTS)]


def refusal(lab: Lab, made: Options, asked: Options) -> str:
    """Return an error message that lists the changed options of the lab and says what to do."""
    pairs = zip(dataclasses.asdict(made).items(), dataclasses.asdict(asked).values(), strict=True)
    changes = [
        f"--{name.replace('_', '-')} is {old}, {new} asked for"
        for (name, old), new in pairs
        if old != new
    ]
    remedy = "`lab up --rebuild` makes it anew, another --dir a second one"
    return f"the lab in {lab.dir} is of another kind: {', '.join(changes)}; {remedy}"


def known(lab: Lab, host: str) -> None:
    """Raise LabError if the lab has no such host. The message lists the hosts."""
    if host not in lab.hosts():
        raise LabError(f"no host {host} in {lab.dir}: there is {', '.join(lab.hosts()) or 'none'}")


def subnet(lab: Lab) -> IPv4Network:
    """Return the lab's network. Raise LabError if the lab isn't up."""
    net = network.subnet(lab)
    if net is None:
        raise LabError(f"the lab in {lab.dir} is not up")
    return net


def _prepare(lab: Lab, names: list[str], options: Options, net: IPv4Network) -> None:
    """Write all files of the lab."""
    keys.ensure_user_key(lab)
    for host in names:
        keys.ensure_host_key(lab, host)
        disks.ensure(lab, host, options.disks, options.disk_size)
    addresses = {host: network.address(net, host) for host in names}
    keys.write_known_hosts(lab, addresses)
    lines = [f"{address} {host}\n" for host, address in addresses.items()]
    if options.has_containers:
        lines.append(f"{registry.address(net)} {registry.NAME}\n")
    (lab.dir / "hosts.txt").write_text("127.0.0.1 localhost\n" + "".join(lines))
    letters = settings.disk_letters(options.disks)
    lab.inventory.write_text(inventory.text(addresses, letters, podman=options.podman))
