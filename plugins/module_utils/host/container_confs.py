"""Merges the `config` files of cephadm's containers into the host's ceph.conf, and undoes that.

cephadm gives each daemon its own copy of ceph.conf, named `config`. We replace each copy with a
symlink to the host's ceph.conf, so that containers and packaged daemons read the same file.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..common import layout, managed_file
from ..conf import ceph_conf
from ..shared import daemon_types, redact

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path

_CLUSTER_WIDE_OPTIONS = ("fsid", "mon_host")


def paths() -> list[Path]:
    cephadm_shell_conf = layout.DATA / layout.container_cluster_fsid() / "config/ceph.conf"
    return [*(daemon.folder / "config" for daemon in layout.containers()), cephadm_shell_conf]


def is_copy(path: Path) -> bool:
    return path.is_file() and not path.is_symlink()


def _copies() -> Iterator[tuple[Path, str]]:
    """Yield each `config` that is still a copy, with its daemon's section name in ceph.conf."""
    for daemon in layout.containers():
        if is_copy(path := daemon.folder / "config"):
            entity = daemon_types.by_name(daemon.type).entity(daemon.id)
            if not layout.is_managed(daemon):  # cephadm may name its user differently
                keyring_users = ceph_conf.parse(
                    layout.read_text_or_empty(daemon.folder / "keyring")
                )
                entity = next(iter(keyring_users), entity)
            yield path, entity


def effective_options(entity: str, text: str) -> dict[str, str]:
    """Return the options that a daemon gets from a ceph.conf, except `fsid` and `mon_host`."""
    sections = ceph_conf.parse(text)
    options: dict[str, str] = {}
    for section in ("global", entity.partition(".")[0], entity):
        options.update(sections.get(section, {}))
    return {name: value for name, value in options.items() if name not in _CLUSTER_WIDE_OPTIONS}


def merged_conf(text: str) -> str:
    """Return the host's ceph.conf, extended by the options in the containers' copies."""
    for path, entity in _copies():
        copy = layout.read_text_or_empty(path)
        copy_global = ceph_conf.parse(copy).get("global", {})
        host_global = ceph_conf.parse(text).get("global", {})
        missing_globals = {
            name: copy_global[name]
            for name in _CLUSTER_WIDE_OPTIONS
            if name in copy_global and name not in host_global
        }
        differing_options = (
            effective_options(entity, copy).items() - effective_options(entity, text).items()
        )
        additions = {"global": missing_globals, entity: dict(sorted(differing_options))}
        text = ceph_conf.edit(
            text, {section: options for section, options in additions.items() if options}
        )
    return text


def conflicts() -> Iterator[str]:
    """Yield the reasons against merging: it would change a daemon's options or expose a secret."""
    host_conf = layout.read_text_or_empty(layout.CONF)
    for path, entity in _copies():
        daemon_options = effective_options(entity, layout.read_text_or_empty(path))
        if names := ", ".join(sorted(effective_options(entity, host_conf).keys() - daemon_options)):
            yield (
                f"{entity} would get {names} from {layout.CONF}; move that to a section such "
                f"as [client.admin], or add it to {path}"
            )
        if names := ", ".join(name for name in daemon_options if redact.is_secret(name)):
            yield f"all users could read {names} of {path}; move that to `ceph config`"


def merge_and_link() -> list[str]:
    """Merge the copies into ceph.conf, and replace them with symlinks. Return the actions."""
    copies = list(filter(is_copy, paths())) if layout.container_cluster_fsid() else []
    if copies:
        text = merged_conf(managed_file.read(str(layout.CONF)))
        managed_file.write(managed_file.ManagedFile(str(layout.CONF), text, keep_attributes=True))
    for path in copies:
        link_to_host_conf(path)
    return [f"link {path}" for path in copies]


def link_to_host_conf(path: Path) -> None:
    new = path.with_name(f"{path.name}-link")
    new.unlink(missing_ok=True)
    new.symlink_to(layout.CONF)
    new.replace(path)


def split_into_copies() -> list[str]:
    """Replace the symlinks with copies again, because cephadm overwrites the host's ceph.conf."""
    links = [path for path in paths() if path.is_symlink()]
    text = layout.read_text_or_empty(layout.CONF)
    for path in links:
        managed_file.write(managed_file.ManagedFile(str(path), text, 0o600, "ceph"))
    return [f"write {path}" for path in links]
