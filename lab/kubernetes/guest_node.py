"""An extra node with its own kernel, for pods that need the device-mapper, RBD or CephFS.

The node is slow, so a taint keeps other pods away. Its disks are local
PersistentVolumes.
"""

from collections.abc import Iterator
from pathlib import Path

from lab import guests, hosts, images, network, podman, proc, settings
from lab.kubernetes import addresses, binaries, kubectl, nodes, operator_image, pods, volumes
from lab.kubernetes.cluster import Cluster
from lab.settings import LABEL

NAME = f"guest-{addresses.MOST_NODES}"
TOLERATION = {"key": "own-kernel", "operator": "Exists"}
LETTERS = "bcdefgh"  # disk a has the guest's system
READY_SECONDS = 600


def add(cluster: Cluster, storage_class: str, disks: int, *more_images: str) -> None:
    """Start the node with `disks` blank volumes, and wait until it is ready."""
    lab, net = cluster.lab, cluster.subnet()
    image = guests.ensure()
    _make_system(_system(cluster), *more_images)
    nodes.write(lab, [*cluster.nodes, NAME], net, cluster.plane(net))
    _add_routes(cluster)
    lab.disks.mkdir(exist_ok=True)
    for letter in LETTERS[:disks]:
        file, device = volumes.image(lab, f"{NAME}-{letter}"), {"path": f"/dev/ubd{letter}"}
        proc.run(["truncate", "--size", volumes.SIZE.removesuffix("i"), str(file)])
        volumes.apply(
            cluster.kubeconfig, file.stem, NAME, storage_class, volumeMode="Block", local=device
        )
    podman.run(*_create_command(cluster, image), *_kernel_options(cluster))
    kubectl.wait_for(cluster.kubeconfig, f"node/{NAME}", READY_SECONDS)
    kubectl.run(cluster.kubeconfig, "taint", "node", NAME, f"{TOLERATION['key']}:NoSchedule")
    ready = ("wait", "--for=condition=Ready", f"--timeout={READY_SECONDS}s", f"node/{NAME}")
    kubectl.run(cluster.kubeconfig, *ready, timeout=2 * READY_SECONDS)


def start(cluster: Cluster) -> None:
    """Start the node again after `hosts.kill`. Each disk gets the current size of its file."""
    podman.run("start", cluster.lab.container(NAME))


def _add_routes(cluster: Cluster) -> None:
    lab, net = cluster.lab, cluster.subnet()
    route = (
        "ip",
        "route",
        "replace",
        str(nodes.pods(NAME, net)),
        "via",
        network.address(net, NAME),
    )
    proc.run(route)
    for node in cluster.nodes:
        podman.run("exec", lab.container(node), *route)
    with (lab.host_dir(NAME) / "routes").open("a") as routes:
        routes.write(f"{addresses.services(net)} {network.address(net, cluster.nodes[0])}\n")


def _system(cluster: Cluster) -> Path:
    return cluster.lab.dir / "state" / NAME


def _make_system(folder: Path, *more_images: str) -> None:
    (folder / "containerd").mkdir(parents=True)
    save = ("save", "--quiet", "--multi-image-archive", "--output", str(folder / "images.tar"))
    podman.run(*save, pods.ensure_pause(), operator_image.CEPH, *more_images)
    podman.run(
        *("run", "--rm", "--network", "host", "--privileged", "--systemd=false", *podman.limits()),
        *("--volume", f"{folder}:/out", "--volume", f"{folder}/containerd:/var/lib/containerd"),
        *("--volume", f"{guests.folder()}:/newest:ro", "--volume", f"{nodes.FILES}:/files:ro"),
        *("--pull", "never", images.ensure_recipe(images.node_recipe())),
        "/files/guest-node-image.sh",
        timeout=1800,
    )


def _create_command(cluster: Cluster, image: str) -> list[str]:
    lab = cluster.lab
    shared = {
        "/guest": _system(cluster),
        "/lab": lab.host_dir(NAME),
        "/usr/local/lib/kubernetes": binaries.folder(),
        hosts.INSIDE: hosts.FILES,
        nodes.INSIDE: nodes.FILES,
    }
    return [
        *("run", "--detach", "--name", lab.container(NAME), "--hostname", NAME),
        *("--label", f"{LABEL}={lab.id}", "--privileged", "--systemd=false", *podman.limits()),
        *("--network", lab.id, "--ip", network.address(cluster.subnet(), NAME)),
        *("--mac-address", settings.mac_address(lab.id, NAME), "--tmpfs", "/run:exec"),
        *("--cgroup-parent", "/", "--cpu-shares", str(guests.CPU_SHARES)),
        *(f"--volume={outside}:{inside}:ro" for inside, outside in shared.items()),
        *("--volume", f"{lab.disks}:{guests.DISKS}", "--pull", "never", image),
        f"{guests.SCRIPTS}/guest.sh",
    ]


def _kernel_options(cluster: Cluster) -> Iterator[str]:
    yield from ("init=/lab-init", "mem=4G")
    for file in sorted(cluster.lab.disks.glob(f"{NAME}-?.img")):
        yield f"ubd{file.stem[-1]}={guests.DISKS}/{file.name}"
