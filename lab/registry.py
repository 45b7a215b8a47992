"""A registry for hosts with podman. They ask it for all images whose names begin with quay.io.

All labs share its folder in the cache, so an image is built and pushed only once.
"""

import hashlib
import shutil
import socket
import time
from contextlib import closing
from http import HTTPStatus
from http.client import HTTPConnection
from ipaddress import IPv4Network
from pathlib import Path

from lab import cache, images, podman
from lab.proc import LabError
from lab.settings import SUITES, Lab

NAME = "registry.lab"
PORT, PORT_WITH_PASSWORD = 5000, 5001
USER, PASSWORD = "lab", "pull-with-this"
FILES = Path(__file__).parent / "files"
RECIPE = FILES / "host-image.containerfile"
_START_SECONDS = 60


def address(net: IPv4Network) -> str:
    return str(net[2])


def start(lab: Lab, net: IPv4Network) -> None:
    if podman.attempt("start", lab.container("registry")).returncode:
        cache.folder("registry").mkdir(parents=True, exist_ok=True)
        podman.run(
            *("run", "--detach", "--replace", "--name", lab.container("registry")),
            *("--network", lab.id, "--ip", address(net), *podman.limits()),
            *("--volume", f"{cache.folder('registry')}:/images", "--volume", f"{FILES}:/lab:ro"),
            *("--env", f"LOGIN={USER}:{PASSWORD}", "--pull", "never"),
            *(images.ensure_recipe(images.cephadm_recipe()), "/lab/registry.sh"),
        )
    deadline = time.monotonic() + _START_SECONDS
    while not _answers(net):
        if time.monotonic() > deadline:
            raise LabError(f"the registry does not answer: podman logs {lab.container('registry')}")
        time.sleep(0.1)


def remove(lab: Lab) -> None:
    podman.remove(lab.container("registry"))


def remove_images() -> None:
    shutil.rmtree(cache.folder("registry"), ignore_errors=True)


def offer(net: IPv4Network, major: int) -> str:
    """Put a release of Ceph into the registry. Return the name under which hosts pull it."""
    base = images.ensure(SUITES[major])
    built = hashlib.sha256(f"{base}\n{RECIPE.read_text()}".encode()).hexdigest()[:12]
    note = cache.folder("registry") / f"{major}-{built}"
    with cache.one_at_a_time(note.parent, str(major)):
        if not note.exists():
            print(f"building the image of Ceph {major} (about a minute, once)", flush=True)
            note.write_text(_build_and_push(net, base))
    tag(net, note.read_text(), f"v{major}")
    return note.read_text()


def tag(net: IPv4Network, image: str, new: str) -> str:
    """Give an image of the registry another tag, and return that name."""
    repository, _, old = image.removeprefix("quay.io/").partition(":")
    kind, path = "application/vnd.oci.image.manifest.v1+json", f"/v2/{repository}/manifests"
    with closing(HTTPConnection(address(net), PORT, timeout=_START_SECONDS)) as connection:
        connection.request("GET", f"{path}/{old}", headers={"Accept": kind})
        connection.request(
            "PUT", f"{path}/{new}", connection.getresponse().read(), {"Content-Type": kind}
        )
        if (answer := connection.getresponse()).status != HTTPStatus.CREATED:
            raise LabError(f"the registry has not tagged {image}: {answer.read()!r}")
    return f"quay.io/{repository}:{new}"


def _build_and_push(net: IPv4Network, base: str) -> str:
    options = ("--network", "host", *podman.limits())
    recipe = ("--file", str(RECIPE), f"--build-arg=CEPH_IMAGE={base}", str(FILES))
    build = ("build", "--quiet", "--layers=false", "--pull-never")
    image = podman.run(*build, *options, *recipe).split()[-1]
    try:
        version = podman.run(
            "run", "--rm", "--pull=never", *options, image, "ceph", "--version"
        ).split()[2]
        name = f"ceph/ceph:v{version}"
        # Hosts unpack zstd several times faster than gzip.
        fast = ("--tls-verify=false", *["--compression-format=zstd"] * (not podman.is_old()))
        podman.run("push", "--quiet", *fast, image, f"{address(net)}:{PORT}/{name}")
    finally:
        podman.attempt("rmi", image)
    return f"quay.io/{name}"


def _answers(net: IPv4Network) -> bool:
    with socket.socket() as connection:
        connection.settimeout(1)
        return not connection.connect_ex((address(net), PORT))
