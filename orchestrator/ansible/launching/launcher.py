"""Starts an Ansible program, such as ansible-playbook, and reduces its CPU use.

Usage: `launcher.py CACHE SOURCES PROGRAM ...`

Before Ansible sends a module to a host, it packs the module with all its imports. This takes
up to a second for each module, in every run. The launcher therefore saves the packed modules
in the folder CACHE. The cache is valid until Ansible or a file in the folder SOURCES changes.
It contains only code, because Ansible adds the arguments of a task later.

The parent process, the orchestrator, may start this process early, so that Ansible is loaded by
the time it is needed. `holding.wait()` pauses until then. Later calls of it return at once.

This file runs as a script. Of the orchestrator package, it imports only modules in this folder.
"""

import gc
import hashlib
import json
import os
import runpy
import shutil
import sys
import tempfile
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

ALLOCATIONS_BETWEEN_COLLECTIONS = 100_000
"""The number of allocations after which Python's garbage collector runs.

With Python's default of 700, a short run spends much of its time on garbage collection.
"""

KEPT_VERSIONS = 4
"""How many caches to keep. A user may alternate between several installations."""

_CACHED_MODULE_PREFIXES = ("ansible_collections.ceph_orchestrator.", "ansible.modules.")
_NON_MODULE_SUFFIXES = (".lock", "-part")


def fingerprint(files: list[Path]) -> str:
    """Return a hash that changes when one of `files` is edited or replaced."""
    states = ((str(path), path.stat()) for path in sorted(files))
    sizes_and_times = [(name, state.st_size, state.st_ctime_ns) for name, state in states]
    return hashlib.sha256(repr(sizes_and_times).encode()).hexdigest()[:16]


def restore_modules(cache_dir: Path, ansible_dir: Path) -> None:
    """Link the packed modules from our cache into the directory where Ansible reads them."""
    if _is_private(cache_dir.parent):  # Ansible runs the content of these files
        ansible_dir.mkdir(exist_ok=True)
        for path in _modules(cache_dir):
            (ansible_dir / path.name).symlink_to(path)


def save_modules(ansible_dir: Path, cache_dir: Path) -> None:
    """Copy newly packed modules into our cache. Delete the oldest caches of other sources."""
    new_modules = [path for path in _modules(ansible_dir) if not path.is_symlink()]
    if not new_modules or not _create_cache(cache_dir):
        return
    others = set(cache_dir.parent.iterdir()) - {cache_dir}
    for outdated in sorted(others, key=os.path.getmtime, reverse=True)[KEPT_VERSIONS - 1 :]:
        shutil.rmtree(outdated, ignore_errors=True)
    for path in new_modules:
        _save(cache_dir / path.name, path.read_bytes())


def _create_cache(cache_dir: Path) -> bool:
    """Create the cache's folder. Return False if other users could write to it."""
    cache_dir.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    if not _is_private(cache_dir.parent):
        return False
    cache_dir.mkdir(mode=0o700, exist_ok=True)
    return True


def _save(path: Path, content: bytes) -> None:
    """Write a file atomically, so that even a power cut cannot leave it half written."""
    with tempfile.NamedTemporaryFile(dir=path.parent) as copy, suppress(FileExistsError):
        copy.write(content)
        copy.flush()
        os.fsync(copy.fileno())
        os.link(copy.name, path)


def with_json_cache(
    parse: Callable[[bytes, Any], Any], cache_dir: Path
) -> Callable[[bytes, Any], Any]:
    """Wrap Ansible's parser for `meta/runtime.yml`, so that its results are cached as JSON.

    This saves time, because every Ansible program parses such a file with 10,000 lines at startup.
    """

    def parse_with_cache(text: bytes, name: Any) -> Any:  # noqa: ANN401
        path = cache_dir / f"routing-{hashlib.sha256(repr(text).encode()).hexdigest()[:16]}.json"
        with suppress(OSError, ValueError):
            if _is_private(cache_dir.parent):
                return json.loads(path.read_bytes())
        routing = parse(text, name)
        with suppress(OSError, TypeError):
            if _create_cache(cache_dir):
                _save(path, json.dumps(routing).encode())
        return routing

    return parse_with_cache


def cache_routing(cache_dir: Path) -> None:
    """Make Ansible cache its parsed `meta/runtime.yml` files, which route names to plugins."""
    from ansible.utils.collection_loader import _collection_finder as finder  # noqa: PLC0415

    if parse := getattr(finder, "_meta_yml_to_dict", None):  # Ansible lets tools replace it
        finder._meta_yml_to_dict = with_json_cache(parse, cache_dir)  # noqa: SLF001


def _modules(folder: Path) -> list[Path]:
    """Return the packed modules in a folder that belong to our collection or to Ansible itself."""
    modules = (path for path in folder.glob("*") if path.name.startswith(_CACHED_MODULE_PREFIXES))
    return [path for path in modules if not path.name.endswith(_NON_MODULE_SUFFIXES)]


def _is_private(folder: Path) -> bool:
    """Return whether this user owns the folder and nobody else has access."""
    state = folder.lstat()
    return state.st_uid == os.geteuid() and not state.st_mode & 0o077


def patch_ansible(program: str) -> bool:
    """Apply the patches that were tested with this Ansible. Return whether there are any."""
    from ansible import release  # noqa: PLC0415

    from orchestrator.ansible.launching import patches  # noqa: PLC0415

    tested_patches = patches.for_release(release.__version__, os.environ)
    if tested_patches and program.endswith("ansible-playbook"):
        from orchestrator.ansible.launching import task_queue  # noqa: PLC0415

        task_queue.install(tested_patches)
    return bool(tested_patches)


def main() -> None:
    gc.set_threshold(ALLOCATIONS_BETWEEN_COLLECTIONS)
    cache_root, sources, *ansible_argv = sys.argv[1:]
    sys.argv = ansible_argv
    # In a git clone the package `orchestrator` may not be installed, so the clone's root is on the
    # path for this first import. Later imports find the loaded package, and Ansible sees the
    # original path.
    sys.path.append(str(Path(__file__).parents[3]))
    from orchestrator.ansible.launching import holding  # noqa: PLC0415

    sys.path.pop()
    try:
        run_program(cache_root, sources)
    finally:
        # Ansible may have failed before its first task, and so before it has waited.
        # One possible cause is that the parent process has died.
        holding.wait()


def run_program(cache_root: str, sources: str) -> None:
    """Run the Ansible program in `sys.argv`. If this Ansible release is tested, use the cache.

    Meanwhile a child process lists the inventory, if the orchestrator asked for that.
    """
    # `cli` must be imported first: it prepares the locale and reports mistakes in ansible.cfg.
    from ansible import cli, constants  # noqa: PLC0415

    from orchestrator.ansible.launching import holding, listing  # noqa: PLC0415

    if not patch_ansible(sys.argv[0]):
        holding.wait()
        with listing.list_in_background():
            runpy.run_path(sys.argv[0], run_name="__main__")
        return
    # A patched ansible-playbook waits later: `task_queue` calls `holding.wait()` at the first task.
    gc.freeze()  # so that the forked workers share these objects and do not copy them
    ansible_cache = Path(constants.DEFAULT_LOCAL_TMP) / "ansiballz_cache"
    our_cache = None
    with suppress(OSError, RuntimeError):  # without the cache, the run is only slower
        version = fingerprint([Path(cli.__file__), *Path(sources).rglob("*.py")])
        our_cache = Path(cache_root).expanduser() / version
        cache_routing(our_cache)
        restore_modules(our_cache, ansible_cache)
    try:
        with listing.list_in_background():
            runpy.run_path(sys.argv[0], run_name="__main__")
    finally:
        if our_cache:
            with suppress(OSError):
                save_modules(ansible_cache, our_cache)
        gc.freeze()  # Python would examine all objects once more before it exits


if __name__ == "__main__":
    main()
