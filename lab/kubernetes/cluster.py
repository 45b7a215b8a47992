"""Starts and removes a whole Kubernetes. A repeated step does only the missing work."""

import os
import shutil
from dataclasses import dataclass
from ipaddress import IPv4Network
from pathlib import Path

from lab import disks, hosts, images, network
from lab.kubernetes import addresses, binaries, kubectl, nodes, pods, volumes
from lab.kubernetes.plane import WHOLE, ControlPlane
from lab.kubernetes.where import Where
from lab.proc import LabError
from lab.settings import Lab, Options

DEFAULT_NODES = 3
READY_SECONDS = 120


@dataclass(frozen=True, slots=True)
class Cluster:
    """A control plane and its nodes. Their files are in a lab's folder, next to the lab's hosts."""

    folder: Path

    @property
    def lab(self) -> Lab:
        """Return the lab that has the nodes, their disks and their network."""
        return Lab(self.folder / "kubernetes")

    @property
    def kubeconfig(self) -> Path:
        return self.folder / "kubeconfig"

    @property
    def nodes(self) -> list[str]:
        return nodes.known(self.lab)

    def subnet(self) -> IPv4Network:
        """Return the nodes' network. Raise LabError if there is none."""
        net = network.subnet(self.lab)
        if net is None:
            raise LabError(f"no Kubernetes is up in {self.folder}: `lab kubernetes up` first")
        return net

    def plane(self, net: IPv4Network | None = None) -> ControlPlane:
        """Return the control plane. Nodes reach it at the gateway address of their network."""
        folder = self.lab.dir / "control-plane"
        where = (
            Where(folder=folder, reached_at=str(net[1]), services=addresses.services(net))
            if net
            else Where(folder=folder)
        )
        return ControlPlane(where=where, programs=WHOLE)


def up(cluster: Cluster, count: int | None, options: Options, *pod_images: str) -> list[str]:
    """Start the parts of the cluster that are not running, and wait until all are ready.

    Return the nodes that were started. The nodes of a new cluster get `pod_images`.
    """
    if os.geteuid() != 0:
        raise LabError("run this as root: nodes need their own disks and network")
    binaries.ensure()
    image = images.ensure_recipe(images.node_recipe())
    lab = cluster.lab
    lab.remember(options)
    net = network.ensure(lab)
    network.keep_local(str(addresses.inner(net)))
    plane = cluster.plane(net)
    plane.write()
    names = nodes.wanted(cluster.nodes, count or DEFAULT_NODES)
    for node in names:
        disks.ensure(lab, node, options.disks, options.disk_size)
    nodes.write(lab, names, net, plane)
    if pod_images and not (lab.dir / "state").exists():
        first, *others = names
        nodes.boot(lab, [first], image, net)
        pods.load(lab, [first], *pod_images)
        hosts.kill(lab, first)
        for node in others:
            pods.share(lab, first, node)
    booted = nodes.boot(lab, names, image, net)
    nodes.route(names, net)
    plane.up()  # after the nodes: its address is on the bridge that their containers create
    shutil.copy(plane.kubeconfig, cluster.kubeconfig)
    pods.load(lab, names, pods.ensure_pause())
    _wait_ready(cluster, names)
    return booted


def down(cluster: Cluster) -> None:
    """Remove the cluster and everything made for it. This also works if a part is already gone."""
    lab = cluster.lab
    if not lab.dir.exists():
        return
    cluster.plane().down()
    volumes.release(lab)
    hosts.remove_all(lab)
    if net := network.subnet(lab):
        network.release(str(addresses.inner(net)))
    network.remove(lab)
    disks.detach_all(lab)
    shutil.rmtree(lab.dir)
    cluster.kubeconfig.unlink(missing_ok=True)


def start(cluster: Cluster, node: str) -> None:
    """Start a node that was killed. The node keeps its old disks and files."""
    known(cluster, node)
    nodes.boot(cluster.lab, [node], images.ensure_recipe(images.node_recipe()), cluster.subnet())
    _wait_ready(cluster, [node])
    volumes.restore(cluster.lab, node)


def known(cluster: Cluster, node: str) -> None:
    """Raise LabError if the cluster has no such node. The message lists the nodes."""
    if node not in cluster.nodes:
        there = ", ".join(cluster.nodes) or "none"
        raise LabError(f"no node {node} in {cluster.folder}: there is {there}")


def add_disk(cluster: Cluster, node: str, size: str | None) -> str:
    """Add a disk to a node, and return its path there."""
    known(cluster, node)
    options = cluster.lab.options() or Options()
    letter = disks.add(cluster.lab, node, size or options.disk_size)
    hosts.rescan_disks(cluster.lab, node)
    return f"/dev/disk/by-id/lab-disk-{letter}"


def _wait_ready(cluster: Cluster, names: list[str]) -> None:
    """Wait until each node has registered and is Ready."""
    words = [f"node/{name}" for name in names]
    for name in names:
        kubectl.wait_for(cluster.kubeconfig, f"node/{name}", READY_SECONDS)
    within = f"--timeout={READY_SECONDS}s"
    kubectl.run(cluster.kubeconfig, "wait", "--for=condition=Ready", within, *words)
