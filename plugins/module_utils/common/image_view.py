"""Runs a program of Ceph's image as if it were installed on the host.

`podman run` needs up to a second for each call, and its container outlives a caller that is killed.
Here the program stays the caller's child. It only gets other files: /usr and /etc of the image, and
the rest of the host. Daemons do not run so; they have containers.

Hosts also have this file as a program, so it imports only Python's own library. Under the name
`in-image` it takes IMAGE, FOLDER:TARGET and a command. Under any other name, such as `ceph`, it
runs that program of the host's image.
"""

from __future__ import annotations

import ctypes
import hashlib
import json
import os
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

PROGRAM = "/usr/local/libexec/ceph-orchestrator/in-image"
RECORD = Path("/var/lib/ceph-orchestrator/containers.json")
MOUNTS = Path("/run/ceph-orchestrator-images")
_OF_IMAGE = ("usr", "bin", "sbin", "lib", "lib64")
_MOUNTED = ("dev", "proc", "sys", "run", "tmp", "var")
_ETC_OF_HOST = ("ceph", "hosts", "hostname", "localtime", "machine-id", "resolv.conf")
_DATA = Path("/var/lib/ceph")
ENVIRONMENT = {
    "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin",
    "SYSTEMD_IGNORE_CHROOT": "1",
    "CEPH_VOLUME_SKIP_RESTORECON": "yes",
}
_NEW_MOUNTS = 0x20000
_READ_ONLY, _AGAIN, _BIND, _BELOW, _UNBINDABLE, _FOLLOW = 1, 32, 1 << 12, 1 << 14, 1 << 17, 1 << 19
_LIBC = ctypes.CDLL(None, use_errno=True)


def root_of(image: str) -> Path:
    """Return the folder with the image's files. podman mounts it once after each boot."""
    link = MOUNTS / hashlib.sha256(image.encode()).hexdigest()
    if not (link / "usr").exists():
        command = ["timeout", "60", "podman", "image", "mount", image]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode:
            raise OSError(f"the image {image} cannot be opened: {done.stderr.strip()}")
        (MOUNTS / "root").mkdir(parents=True, exist_ok=True)
        new = link.with_suffix(f".{os.urandom(8).hex()}")
        new.symlink_to(done.stdout.strip())
        new.replace(link)
    return link.readlink()


def enter(image: Path) -> None:
    """Give this process the image's files. No other process sees the mounts that this makes."""
    root, here = MOUNTS / "root", os.readlink("/proc/self/cwd")  # noqa: PTH115
    mask = os.umask(0o022)
    _check(_LIBC.unshare(_NEW_MOUNTS), "unshare")
    _mount("", "/", _FOLLOW | _BELOW)
    _mount("tmpfs", root)
    _mount("", root, _UNBINDABLE)
    # With /rootfs, ceph-volume uses the host's LVM.
    for name, source in (("rootfs", "/"), *((name, f"/{name}") for name in _MOUNTED)):
        _bind(source, root / name)
    for name, folder in ((".image", image), ("usr", image / "usr")):
        _bind(folder, root / name)
        _mount("", root / name, _AGAIN | _BIND | _READ_ONLY)
    (root / "etc").mkdir()
    _link_all(root, image)
    os.chroot(root)
    os.chdir(here if Path(here).is_dir() else "/")
    if _DATA.is_dir():
        _cover_data()
    os.umask(mask)


def _cover_data() -> None:
    """With packages on the host, the image's user may not enter that folder.

    The folders that ceph-volume makes for OSDs stay private, or cephadm would list them as daemons.
    """
    folders = [path for path in _DATA.iterdir() if path.is_dir() and path.name != "osd"]
    _mount("tmpfs", _DATA)
    (_DATA / "osd").mkdir()
    for folder in folders:
        _bind(f"/rootfs{folder}", folder)


def _link_all(root: Path, image: Path) -> None:
    # Where a name comes twice, the first one counts.
    links = (
        *((name, f"/usr/{name}") for name in _OF_IMAGE),
        *((path.name, f"/rootfs{path}") for path in Path("/").iterdir()),
        *((f"etc/{name}", f"/rootfs{Path('/etc', name).resolve()}") for name in _ETC_OF_HOST),
        ("etc/mtab", "/proc/self/mounts"),
        *((f"etc/{path.name}", f"/.image/etc/{path.name}") for path in (image / "etc").iterdir()),
    )
    for name, target in links:
        with suppress(FileExistsError):
            (root / name).symlink_to(target)


def _bind(source: str | Path, target: Path) -> None:
    target.mkdir(parents=True, exist_ok=True)
    _mount(source, target, _BIND | _BELOW)


def _mount(source: str | Path, target: str | Path, flags: int = 0) -> None:
    words = (os.fsencode(source), os.fsencode(target), b"tmpfs", ctypes.c_ulong(flags))
    _check(_LIBC.mount(*words, None if flags else b"mode=755"), f"mount {target}")


def _check(result: int, what: str) -> None:
    if result:
        raise OSError(f"{what}: {os.strerror(ctypes.get_errno())}")


def main(name: str, *words: str) -> None:
    if Path(name).name == Path(PROGRAM).name:
        image, folder, *command = words
    else:
        image, command = (
            json.loads(RECORD.read_bytes())["image"]["digest"],
            [Path(name).name, *words],
        )
        folder = next(
            (f"{path.parent}:/run/ceph" for path in Path("/run/ceph").glob("*/*.asok")), ""
        )
    enter(root_of(image))
    if folder:
        source, _colon, target = folder.partition(":")
        if Path(target).is_relative_to(_DATA):  # so that no folder is made on the host
            Path(target).parent.mkdir(exist_ok=True)
            _mount("tmpfs", Path(target).parent)
        _bind(source, Path(target))
    os.execvpe(command[0], command, {**os.environ, **ENVIRONMENT})  # noqa: S606


if __name__ == "__main__":
    try:
        main(*sys.argv)
    except OSError as error:
        sys.exit(f"{sys.argv[0]}: {'run it as root' if os.geteuid() else error}")
