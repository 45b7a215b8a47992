"""Hosts with their own kernel ("guests"), for tests with LVM, encryption and multipath.

These tests need the device-mapper. This machine's kernel may lack it, and all hosts
would share it. So a guest runs User-mode Linux, a kernel that is an ordinary process.
That kernel is the first process of the host's container and takes over the container's
network address. So the lab can treat a guest like any other host.
"""

import hashlib
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

from lab import cache, disks, images, keys, podman, proc
from lab.settings import Lab, Options

SETUP = Path(__file__).parent / "files" / "guest-image.sh"
OLDER_SETUP = SETUP.with_name("guest-older.sh")
SUITE = "forky"  # of the kernel and its container; older kernels take much longer to boot
SCRIPTS = "/usr/local/lib/lab"
DISKS = "/disks"
FIRST_DISK = "b"  # disk a has the guest's system
NO_CONNECTION = 255
CPU_SHARES = 4096  # otherwise a whole guest gets as little as one process


def folder(recipe: images.Recipe | None = None) -> Path:
    """Return the folder with the kernel and the system disk for new guests."""
    recipe = recipe or images.recipe(SUITE)
    newest = recipe == images.recipe(SUITE)
    parent = cache.folder("guests") if newest else folder() / f"{recipe.suite}{recipe.kind}"
    script = SETUP if recipe.suite == SUITE else OLDER_SETUP
    return (
        parent / hashlib.sha256(f"{recipe.image}\n{script.read_text()}".encode()).hexdigest()[:12]
    )


def ensure(recipe: images.Recipe | None = None) -> str:
    """Build the kernel and system disk for guests if missing. Return their container image."""
    with cache.one_at_a_time(folder().parent):
        for one in filter(None, (images.recipe(SUITE), recipe)):
            if not folder(one).exists():
                _make(one)
    return images.ensure(SUITE)


def remove_all() -> None:
    """Remove the kernel and the system disk for new guests."""
    shutil.rmtree(folder().parent, ignore_errors=True)


def disk_names(lab: Lab, host: str) -> dict[str, str]:
    """Return the name that the guest's kernel gives each of the host's disks, by letter."""
    return {
        letter: f"ubd{chr(ord(FIRST_DISK) + index)}"
        for index, letter in enumerate(disks.letters(lab, host))
    }


def words(lab: Lab, host: str, image: str) -> Iterator[str]:
    """Yield the options of podman that only guests need."""
    system = folder(images.host_recipe(lab.options() or Options()))
    # Leave podman's default cgroup. There, all containers together get only as much CPU time as one
    # process.
    yield from ("--cgroup-parent", "/", "--cpu-shares", str(CPU_SHARES))
    yield from ("--tmpfs", "/run:exec", "--volume", f"{system}:/guest:ro")
    yield from ("--volume", f"{lab.disks}:{DISKS}", "--pull", "never", image, f"{SCRIPTS}/guest.sh")
    for letter, name in disk_names(lab, host).items():
        yield f"{name}={DISKS}/{disks.image(lab, host, letter).name}"


def ready(lab: Lab, name: str, address: str) -> subprocess.CompletedProcess[str]:
    """Check over ssh whether the guest has booted. Podman cannot run commands in a guest."""
    if keys.answers(address):
        done = proc.attempt([*keys.ssh_command(lab, address), f"{SCRIPTS}/ready.sh"])
        if done.returncode != NO_CONNECTION:
            return done
    return podman.attempt("exec", name, "false")


def _make(recipe: images.Recipe) -> None:
    image, wanted = images.ensure_recipe(recipe), folder(recipe)
    older = ("--volume", f"{folder()}:/newest:ro", "--volume", f"{OLDER_SETUP}:/older.sh:ro")
    print("making the kernel and the disk of guests (half a minute, once)", flush=True)
    part = wanted.with_suffix(".part")
    part.mkdir(parents=True, exist_ok=True)
    podman.run(
        *("run", "--rm", "--network", "host", "--privileged", "--systemd=false", *podman.limits()),
        *("--volume", f"{part}:/out", "--volume", f"{SETUP}:/setup.sh:ro", "--pull", "never"),
        *((image, "/setup.sh") if recipe.suite == SUITE else (*older, image, "/older.sh")),
        timeout=1800,
    )
    for old in wanted.parent.glob("[0-9a-f]*"):
        if old != part:
            shutil.rmtree(old)
    part.rename(wanted)


if __name__ == "__main__":  # needs only the standard library: make runs it while pip installs
    ensure()
