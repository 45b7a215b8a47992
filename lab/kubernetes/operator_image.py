"""Builds the operator's image from this clone, on a plain Debian.

The build has no access to PyPI. So the Python packages are downloaded first, for the Python version
in the image.
"""

import hashlib
import re
import shlex
import shutil
import sys
import tempfile
from collections.abc import Mapping
from pathlib import Path

from lab import cache, images, podman, proc, settings
from lab.kubernetes import binaries, scratch
from lab.proc import LabError

ROOT = Path(__file__).resolve().parents[2]
CONTAINERFILE = ROOT / "deploy" / "Containerfile"
STAND_IN = images.SETUP.with_name("ceph-image.containerfile")
# The image in examples/cluster-kubernetes.yaml. Nodes have no registry, so they get the lab's image
# of the same release under this name.
CEPH = "quay.io/ceph/ceph:v20.2.5"
RELEASE = 20
OLDER_CEPH = "quay.io/ceph/ceph:v18.2.7"
OLDER_RELEASE = 18
KUBECTL = "localhost/ceph-orchestrator-lab-kubectl"
REPOSITORY = "localhost/ceph-orchestrator"
BESIDE = ("ansible", "pip")  # see the Containerfile
PLATFORMS = ("manylinux_2_28_x86_64", "manylinux_2_17_x86_64", "manylinux2014_x86_64")


def ensure() -> tuple[str, str]:
    """Build the operator's image and Ceph's image from this clone, and return their names."""
    ceph = images.ensure(settings.SUITES[RELEASE])
    with tempfile.TemporaryDirectory() as name:
        context = Path(name)
        wheel = _build_wheel(context / "own")
        base = images.ensure_recipe(images.plain_recipe())
        wheels = _ensure_wheels(wheel, _python_of(base))
        (context / "wheels").mkdir()
        for path in wheels.glob("*.whl"):
            shutil.copy(path, context / "wheels")
        image = f"{REPOSITORY}:{version(wheel.name)}"
        podman.run(*build_command(context, image, _local(base)), timeout=1200)
        older = images.ensure_recipe(images.older_recipe())
        parts = {"CEPH_IMAGE": ceph, "PYTHON_IMAGE": older}
        podman.run(*build_command(context, CEPH, parts, STAND_IN), timeout=1200)
    return image, CEPH


def make_variables() -> list[str]:
    """Return the variables with which `make image` needs no registry of images."""
    base = images.ensure_recipe(images.plain_recipe())
    build = shlex.join(["env", f"CONTAINERS_CONF={podman.CONF}", "podman", *_build(_local(base))])
    return [f"BUILD={build}", f"IMAGE_PYTHON={_python_of(base)}"]


def ensure_older_ceph() -> str:
    """Return the name of an image with an older Ceph release, for upgrade tests."""
    podman.run("tag", images.ensure(settings.SUITES[OLDER_RELEASE]), OLDER_CEPH)
    return OLDER_CEPH


def collections_wheel() -> Path:
    """Return the wheel with Ansible's collections that the latest operator image contains."""
    found = cache.folder("wheels").glob("*/ansible-*.whl")
    newest = max(found, key=lambda path: path.stat().st_mtime, default=None)
    if newest is None:
        raise LabError("no operator's image was built yet: `lab kubernetes load-operator` first")
    return newest


def version(wheel: str) -> str:
    """Return the version in a wheel's file name."""
    return wheel.split("-")[1]


def build_command(
    context: Path, image: str, arguments: Mapping[str, str], recipe: Path = CONTAINERFILE
) -> list[str]:
    """Return the podman command that builds an image. It uses this machine's Debian mirror."""
    return [*_build(arguments), "--file", str(recipe), "--tag", image, str(context)]


def _build(arguments: Mapping[str, str]) -> list[str]:
    words = (f"--build-arg={name}={value}" for name, value in arguments.items())
    return [
        "build",
        "--quiet",
        "--layers",
        "--pull-never",
        "--network",
        "host",
        *podman.limits(),
        *words,
    ]


def _local(base: str) -> dict[str, str]:
    return {"BASE_IMAGE": base, "CEPH_REPOSITORY": "", "KUBECTL_IMAGE": _kubectl()}


def download_command(wheel: Path, python: str, target: Path) -> list[str]:
    """Return the pip command that downloads the wheel's dependencies for another Python."""
    platforms = [word for name in PLATFORMS for word in ("--platform", name)]
    return [
        *(sys.executable, "-m", "pip", "download", "--quiet", "--disable-pip-version-check"),
        *("--dest", str(target), "--only-binary=:all:", "--python-version", python, *platforms),
        *(f"{wheel}[kubernetes]", *BESIDE),
    ]


def _build_wheel(folder: Path) -> Path:
    build = (sys.executable, "-m", "build", "--wheel", "--no-isolation", "--outdir", str(folder))
    proc.run([*build, str(ROOT)])
    (found,) = folder.glob("*.whl")
    return found


def _ensure_wheels(wheel: Path, python: str) -> Path:
    """Return a folder with the wheel's dependencies. Download them if pyproject.toml changed."""
    recipe = (ROOT / "pyproject.toml").read_text() + python + " ".join((*BESIDE, *PLATFORMS))
    folder = cache.folder("wheels")
    wanted = folder / hashlib.sha256(recipe.encode()).hexdigest()[:12]
    with cache.one_at_a_time(folder):
        if not wanted.is_dir():
            with tempfile.TemporaryDirectory(dir=folder) as name:
                out = Path(name) / "out"
                proc.run(download_command(wheel, python, out))
                (out / wheel.name).unlink()
                out.rename(wanted)
    return wanted


def _python_of(image: str) -> str:
    said = podman.run("run", "--rm", "--network", "none", *podman.limits(), image, "python3", "-V")
    return ".".join(re.findall(r"\d+", said)[:2])


def _kubectl() -> str:
    binaries.ensure()
    image = f"{KUBECTL}:{binaries.version()}"
    return scratch.ensure(image, {"bin/kubectl": binaries.path("kubectl")})


if __name__ == "__main__":
    ensure()
