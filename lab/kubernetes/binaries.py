"""Downloads the programs of Kubernetes once and keeps them in the user's cache.

If micromamba is installed, it gets them from conda-forge. Otherwise they come from the official
release. The name of their folder has a hash of the recipe.
"""

import hashlib
import os
import shutil
import sys
import tempfile
from pathlib import Path

from lab import cache, conda, proc
from lab.kubernetes import release
from lab.proc import LabError

FILES = Path(__file__).parent / "files"
VERSION = "1.34.3"
OLDEST = "1.20.3"
"""The oldest release that we support. `make test-long` tests the operator with it."""
SECOND_OLDEST = "1.21.0"
"""For the tests that conda-forge's build of the oldest release cannot run."""
FETCHED = (
    "kube-apiserver",
    "kube-controller-manager",
    "kube-proxy",
    "kube-scheduler",
    "kubectl",
    "kubelet",
)
NAMES = (*FETCHED, "pause")
PACKAGES = ("kubernetes-server", "kubernetes-node", "kubernetes-client")


def version() -> str:
    """Return the version in LAB_KUBERNETES, or else the default."""
    return os.environ.get("LAB_KUBERNETES") or VERSION


def folder() -> Path:
    """Return the folder for the programs. They may not be there yet."""
    recipe = "\n".join((version(), (FILES / "pause.c").read_text()))
    digest = hashlib.sha256(recipe.encode()).hexdigest()[:12]
    return cache.folder("kubernetes") / f"{version()}-{digest}"


def path(name: str) -> Path:
    """Return the path of a program. If it is missing, raise LabError that says how to get it."""
    found = folder() / name
    if not found.exists():
        raise LabError(f"{name} {version()} is not here; `make kubernetes` fetches it")
    return found


def fetched() -> bool:
    return folder().is_dir()


def ensure() -> Path:
    """Return the folder with the programs. Download them if they are missing."""
    wanted = folder()
    if fetched():
        return wanted
    with cache.one_at_a_time(wanted.parent):
        if not fetched():
            print(f"fetching Kubernetes {version()} (half a minute, once)", flush=True)
            _fetch(wanted)
    return wanted


def remove_all() -> None:
    shutil.rmtree(cache.folder("kubernetes"), ignore_errors=True)


def install_command(micromamba: str, prefix: Path) -> list[str]:
    return conda.install_command(micromamba, prefix, *(f"{one}={version()}" for one in PACKAGES))


def _fetch(wanted: Path) -> None:
    """Download the programs to a temporary folder, then move them into the cache.

    So the cache never contains an incomplete download.
    """
    with tempfile.TemporaryDirectory(prefix="fetch-", dir=wanted.parent) as name:
        scratch, out = Path(name), Path(name) / "out"
        out.mkdir()
        micromamba = shutil.which("micromamba")
        if micromamba:
            _install(micromamba, scratch, out)
        else:
            release.unpack(version(), FETCHED, out)
        _compile_pause(out)
        _checked(out)
        _remove_others(wanted, scratch)
        out.rename(wanted)


def _install(micromamba: str, scratch: Path, out: Path) -> None:
    """Install the packages into a temporary environment, and take only the programs out of it."""
    prefix = scratch / "prefix"
    root = {**os.environ, "MAMBA_ROOT_PREFIX": str(scratch / "root")}
    proc.run(install_command(micromamba, prefix), env=root, timeout=1800)
    for name in FETCHED:
        if (prefix / "bin" / name).exists():
            (prefix / "bin" / name).rename(out / name)


def _compile_pause(out: Path) -> None:
    """Compile `pause`, the first process of every pod. No package provides this program."""
    proc.run(["gcc", "-Os", "-static", "-o", str(out / "pause"), str(FILES / "pause.c")])


def _remove_others(wanted: Path, scratch: Path) -> None:
    """Remove the folders of old recipes and of interrupted downloads."""
    for old in wanted.parent.iterdir():
        if old.is_dir() and old != scratch and not _is_of_another_release(old):
            shutil.rmtree(old)


def _is_of_another_release(old: Path) -> bool:
    kept = {VERSION, OLDEST, SECOND_OLDEST} - {version()}
    return old.name.partition("-")[0] in kept


def _checked(out: Path) -> None:
    missing = [name for name in NAMES if not os.access(out / name, os.X_OK)]
    if missing:
        raise LabError(f"Kubernetes {version()} came without {', '.join(missing)}")


if __name__ == "__main__":  # needs only the standard library: make runs it while pip installs
    print(ensure(), file=sys.stderr)
