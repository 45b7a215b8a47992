"""Runs a program of Ansible with less processor time: `launcher.py CACHE SOURCES PROGRAM ...`.

Before Ansible sends a module to a host, it packs the module with all its imports. This takes up to
a second for each module, and Ansible repeats it in every run. The launcher saves the packed modules
in the folder CACHE, until Ansible or a file in the folder SOURCES changes. They contain only code:
Ansible adds the arguments of a task later.

This file is a script. It imports nothing from the orchestrator.
"""

import gc
import hashlib
import os
import runpy
import shutil
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

ALLOCATIONS_BETWEEN_COLLECTIONS = 100_000
"""With Python's default of 700, a short run spends much of its time on garbage collection."""

POLL_SECONDS = 0.005
"""How often Ansible checks whether a task has ended. Its default of 1 ms keeps a processor busy."""

_OUR_MODULES = ("ansible_collections.ceph_orchestrator.", "ansible.modules.")
_NO_MODULES = (".lock", "-part")


def fingerprint(files: list[Path]) -> str:
    """Return a hash that changes when one of `files` is edited or replaced."""
    states = ((str(path), path.stat()) for path in sorted(files))
    marks = [(name, state.st_size, state.st_ctime_ns) for name, state in states]
    return hashlib.sha256(repr(marks).encode()).hexdigest()[:16]


def restore_modules(cache_dir: Path, ansible_dir: Path) -> None:
    """Link the packed modules from our cache into the directory where Ansible reads them."""
    if _is_private(cache_dir.parent):  # Ansible runs the content of these files
        ansible_dir.mkdir(exist_ok=True)
        for path in _modules(cache_dir):
            (ansible_dir / path.name).symlink_to(path)


def save_modules(ansible_dir: Path, cache_dir: Path) -> None:
    """Copy newly packed modules into our cache. Delete the caches of older source code."""
    new = [path for path in _modules(ansible_dir) if not path.is_symlink()]
    if not new:
        return
    cache_dir.parent.mkdir(mode=0o700, exist_ok=True)
    if not _is_private(cache_dir.parent):
        return
    cache_dir.mkdir(mode=0o700, exist_ok=True)
    for outdated in set(cache_dir.parent.iterdir()) - {cache_dir}:
        shutil.rmtree(outdated, ignore_errors=True)
    for path in new:
        # The file gets its name only when it is complete, also after a power cut.
        with tempfile.NamedTemporaryFile(dir=cache_dir) as copy, suppress(FileExistsError):
            copy.write(path.read_bytes())
            copy.flush()
            os.fsync(copy.fileno())
            os.link(copy.name, cache_dir / path.name)


def _modules(folder: Path) -> list[Path]:
    found = (path for path in folder.glob("*") if path.name.startswith(_OUR_MODULES))
    return [path for path in found if not path.name.endswith(_NO_MODULES)]


def _is_private(folder: Path) -> bool:
    state = folder.lstat()
    return state.st_uid == os.geteuid() and not state.st_mode & 0o077


def main() -> None:
    gc.set_threshold(ALLOCATIONS_BETWEEN_COLLECTIONS)
    cache, sources, *sys.argv = sys.argv[1:]
    # `cli` must be imported first: it prepares the locale and reports mistakes in ansible.cfg.
    from ansible import cli, constants  # noqa: PLC0415

    constants.DEFAULT_INTERNAL_POLL_INTERVAL = POLL_SECONDS  # it has no environment variable
    gc.freeze()  # so that the forked workers share these objects and do not copy them
    packed = Path(constants.DEFAULT_LOCAL_TMP) / "ansiballz_cache"
    saved = None
    with suppress(OSError):  # without the cache, the run is only slower
        saved = Path(cache) / fingerprint([Path(cli.__file__), *Path(sources).rglob("*.py")])
        restore_modules(saved, packed)
    try:
        runpy.run_path(sys.argv[0], run_name="__main__")
    finally:
        if saved:
            with suppress(OSError):
                save_modules(packed, saved)
        gc.freeze()  # Python would examine all objects once more before it exits


if __name__ == "__main__":
    main()
