"""Runs a program of Ceph's image as if it were installed on the host.

A container needs up to a second for each call, and it outlives a caller that is killed.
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
from typing import Any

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
_NEW_MOUNTS, _DETACH = 0x20000, 2
_READ_ONLY, _AGAIN, _BIND, _BELOW, _UNBINDABLE, _FOLLOW = 1, 32, 1 << 12, 1 << 14, 1 << 17, 1 << 19
_LIBC = ctypes.CDLL(None, use_errno=True)


def record() -> dict[str, Any]:
    """Return what the module ceph_image has stored. It documents the fields."""
    with suppress(OSError, ValueError, TypeError):
        return dict(json.loads(RECORD.read_bytes()))
    return {}


def root_of(image: str, engine: str = "podman") -> Path:
    """Return the folder with the image's files. It is mounted once after each boot."""
    link = _link(image, engine)
    layer = link.with_suffix(".layer")  # it leads nowhere once Docker has removed the image
    if not (link / "usr").exists() or (layer.is_symlink() and not layer.exists()):
        (MOUNTS / "root").mkdir(parents=True, exist_ok=True)
        is_docker = engine == "docker"
        _point(link, _overlay(image, layer) if is_docker else _ask(image, engine, "image", "mount"))
    return link.readlink()


def _link(image: str, engine: str) -> Path:
    return MOUNTS / hashlib.sha256(f"{engine} {image}".removeprefix("podman ").encode()).hexdigest()


def _point(link: Path, target: str) -> None:
    new = link.with_suffix(f".{os.urandom(8).hex()}")
    new.symlink_to(target)
    new.replace(link)


def _ask(image: str, *words: str, after: tuple[str, ...] = ()) -> str:
    command = ["timeout", "60", *words, image, *after]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise OSError(f"the image {image} cannot be opened: {done.stderr.strip()}")
    return done.stdout.strip()


def _overlay(image: str, layer: Path) -> str:
    """Docker cannot mount an image. So a container says where the layers are."""
    words = ("docker", "run", "--rm", "--pull=never", "--net=none", "--entrypoint=cat")
    layers = layers_in(_ask(image, *words, after=("/proc/self/mounts",)))
    if not layers:
        raise OSError(f"the image {image} cannot be opened: Docker's storage driver is no overlay")
    folder = layer.with_suffix(f".mount-{os.urandom(8).hex()}")
    folder.mkdir()
    lower = ":".join((*layers, str(folder)))  # without an upper folder, one layer is not enough
    _mount("overlay", folder, _READ_ONLY, "overlay", f"lowerdir={lower}")
    _point(layer, layers[0])
    return str(folder)


def layers_in(mounts: str) -> list[str]:
    """List the layers below a container's root. The first one is not the image's, but Docker's."""
    roots = (line.split()[3] for line in mounts.splitlines() if line.split()[1] == "/")
    options = (option.partition("=") for option in next(roots, "").split(","))
    lower = [text for name, _equal, text in options if name in ("lowerdir", "lowerdir+")]
    return ":".join(lower).split(":")[1:]


def unmount(image: str, engine: str) -> None:
    if engine != "docker":
        _ask(image, engine, "image", "unmount", "--force")
    for folder in MOUNTS.glob(f"{_link(image, engine).name}.mount-*"):
        _LIBC.umount2(os.fsencode(folder), _DETACH)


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


def _mount(
    source: str | Path, target: str | Path, flags: int = 0, kind: str = "tmpfs", options: str = ""
) -> None:
    words = (*map(os.fsencode, (source, target, kind)), ctypes.c_ulong(flags))
    _check(_LIBC.mount(*words, os.fsencode(options or "mode=755")), f"mount {target}")


def _check(result: int, what: str) -> None:
    if result:
        raise OSError(f"{what}: {os.strerror(ctypes.get_errno())}")


def main(name: str, *words: str) -> None:
    if Path(name).name == Path(PROGRAM).name:
        image, folder, *command = words
    else:
        image, command = record().get("image", {}).get("digest", ""), [Path(name).name, *words]
        folder = next(
            (f"{path.parent}:/run/ceph" for path in Path("/run/ceph").glob("*/*.asok")), ""
        )
    enter(root_of(image, record().get("engine", "podman")))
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
        raise SystemExit(f"{sys.argv[0]}: {'run it as root' if os.geteuid() else error}") from None
