"""Lists the Ceph versions available to a host, and installs one without daemon restarts.

`names` are Ceph's own packages. `others` are packages of other projects, such as NFS-Ganesha.

A `version` is one of Ceph, such as `18.2.7`. A `full_version` is that of a package, such as
`18.2.7-1`. `source` is the user's setting for an additional repository, and `release` replaces
`{release}` in its URL. The result `named_failed` means that this repository could not be read.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import re
import shutil
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import managed_file, records
from ..common.managed_file import HostError
from ..systemd import systemctl
from . import apt, dnf, repository

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

CACHE = Path("/var/cache/ceph-orchestrator")
RECORD = records.FOLDER / "packages.json"
"""The file that shows that we have installed packages on this host.

While an installation is unfinished, the file names the Ceph version being installed.
"""

_VERSION = re.compile(r"(?:\d+:)?(\d+\.\d+\.\d+)")
_QUERY_SECONDS = 600.0
_CRASH_UNIT = "ceph-crash.service"
_UNUSED_UNITS = ("nfs-ganesha.service", "rpcbind.socket", "rpcbind.service")
"""Systemd units that we do not use, but that Debian enables when it installs NFS-Ganesha.

They would occupy the port of our NFS servers, and they would open other ports.
"""


def facts() -> dict[str, Any]:
    """Return the facts about the installation of Ceph's packages on this host.

    - `manager`: the name of the package manager
    - `ours`: whether we have installed packages on this host
    - `unfinished`: set if an installation did not finish
    - `offers`: the available versions. Always None here, because reading the
      repositories is slow.
    """
    return {
        "manager": manager_name(),
        "ours": RECORD.exists(),
        "unfinished": _unfinished_version(),
        "offers": None,
    }


def manager_name() -> str:
    programs = {"apt": "apt-get", "dnf": "dnf"}
    return next((name for name, program in programs.items() if shutil.which(program)), "")


def available_versions(query: Mapping[str, Any], source: object) -> dict[str, Any]:
    """Return the available and installed versions of Ceph's packages, and any error text.

    This refreshes the repository metadata. If the query has `resolve`, also simulate installing
    each version with that prefix, such as `20`. The prefix "" selects all versions.
    """
    try:
        with locked_package_manager(source, query["release"], _QUERY_SECONDS) as manager:
            error = manager.refresh()
            installed = manager.installed()
            versions = _versions(manager, query["names"], installed) if query["names"] else {}
            other_names = query.get("others") or ()
            offered_others = _newest(manager, other_names)
            installed_others = manager.installed_of(other_names)
            versions_to_simulate = [
                version for version in versions if _needs_dry_run(version, query)
            ]
            lacking_others = {
                name: full_version
                for name, full_version in offered_others.items()
                if name not in installed_others
            }
            conflicts = {
                version: _conflict(
                    manager, query["names"], version, versions[version], lacking_others
                )
                for version in versions_to_simulate
            }
    except repository.RepositoryError as failure:
        return {"versions": {}, "installed": {}, "error": str(failure), "named_failed": True}
    except (HostError, OSError) as failure:
        return {"versions": {}, "installed": {}, "error": str(failure)}
    available_others = {**offered_others, **installed_others}
    other_facts: dict[str, Any] = {"others": available_others} if other_names else {}
    if missing := [name for name in other_names if name not in available_others]:
        other_facts["missing"] = missing
    return {
        "versions": versions,
        "installed": {**installed, **installed_others},
        "error": error,
        "conflicts": {version: why for version, why in conflicts.items() if why},
        **other_facts,
    }


def _needs_dry_run(version: str, query: Mapping[str, Any]) -> bool:
    # After an interrupted installation, every dry run fails until it is repaired.
    if "resolve" not in query or _unfinished_version():
        return False
    return not query["resolve"] or f"{version}.".startswith(f"{query['resolve']}.")


def _conflict(
    manager: apt.Apt | dnf.Dnf,
    names: Sequence[str],
    version: str,
    offered: Mapping[str, str],
    others: Mapping[str, str],
) -> str:
    """Return why the offered packages of this version cannot be installed, or ""."""
    installed = manager.installed()
    try:
        _refuse_older_release(installed, version)
        available_names = [name for name in names if name in offered]
        manager.resolve(
            {**_packages_to_install(manager, available_names, version, installed), **others}
        )
    except HostError as error:
        return " ".join(str(error).split())
    return ""


def _newest(manager: apt.Apt | dnf.Dnf, names: Sequence[str]) -> dict[str, str]:
    """Map each package to its newest full version, which the package manager lists first."""
    return dict(reversed(manager.offered(names))) if names else {}


@contextlib.contextmanager
def locked_package_manager(
    source: object, release: str, seconds: float
) -> Iterator[apt.Apt | dnf.Dnf]:
    """Take the installation lock, and yield the host's package manager.

    This waits for the lock, because an installation from a killed run may still be in
    progress.
    """
    name = manager_name()
    if not name:
        raise HostError("this host has neither apt nor dnf; install Ceph's packages yourself")
    extra_repository = repository.parse(source, name, release)
    managed_file.make_folder(str(CACHE), "root", 0o755)
    with os.fdopen(os.open(CACHE / "lock", os.O_CREAT | os.O_RDWR, 0o600)) as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield (
            apt.Apt(CACHE, extra_repository, seconds)
            if name == "apt"
            else dnf.Dnf(extra_repository, seconds)
        )


def _versions(
    manager: apt.Apt | dnf.Dnf, names: Sequence[str], installed: Mapping[str, str]
) -> dict[str, dict[str, str]]:
    """Map each version of Ceph, such as `18.2.7`, to its packages and their full versions.

    A version may have several builds, such as `18.2.7-1` and `18.2.7-2`. We prefer the build
    that is already installed. If we added a package from another build, the package manager
    could replace all the installed Ceph packages to match it.
    """
    offered = manager.offered(sorted({*names, *installed}))
    by_version: dict[str, dict[str, str]] = {}
    installed_builds_first = sorted(
        [*offered, *installed.items()], key=lambda row: row[1] not in installed.values()
    )
    for name, full_version in installed_builds_first:
        by_version.setdefault(_ceph_version(full_version), {}).setdefault(name, full_version)
    return {version: packages for version, packages in by_version.items() if version}


def _ceph_version(full_version: str) -> str:
    match = _VERSION.match(full_version)
    return match[1] if match else ""


def ensure(
    manager: apt.Apt | dnf.Dnf,
    names: Sequence[str],
    version: str,
    *,
    others: Sequence[str] = (),
    check: bool,
) -> dict[str, Any]:
    """Install the packages `names`, and change all installed Ceph packages to `version`.

    `others` lists packages that are not part of Ceph. They are installed if they are
    missing, but never upgraded. Return the result for the Ansible module.
    """
    before = manager.installed()
    interrupted = bool(_unfinished_version())
    lacking = sorted(set(others) - set(manager.installed_of(others)))
    has_wanted_version = all(_ceph_version(before.get(name, "")) == version for name in names)
    if has_wanted_version and not interrupted and not lacking:
        return {"changed": False, "packages": before}
    _refuse_older_release(before, version)
    refresh_error = manager.refresh()
    wanted = _packages_to_install(manager, names, version, before, refresh_error)
    # These must come last, because apt takes the version for Ceph's packages from the first entry.
    wanted |= _others_to_install(manager, lacking)
    if check and not interrupted:
        manager.resolve(wanted)
    if not check:
        # Find the `_UNUSED_UNITS` that this installation adds, or that an interrupted one has
        # added. They are disabled after the installation.
        new_units = set(_read_record().get("new_units", ()))
        if lacking:
            new_units.update(_units_not_yet_installed())
        unused = sorted(new_units)
        if interrupted:
            manager.repair(wanted)
        manager.download(wanted)
        _record_unfinished_version(version, unused)
        manager.install(wanted)
        _reload_units()
        _disable(unused)
        _record_unfinished_version(unfinished="")
    after = {**before, **wanted} if check else manager.installed()
    return {"changed": True, "packages": after, "diff": {"before": before, "after": after}}


def missing_packages(names: Sequence[str]) -> list[str]:
    with locked_package_manager(source=None, release="", seconds=_QUERY_SECONDS) as manager:
        return sorted(set(names) - set(manager.installed_of(names)))


def install_from_host_repositories(names: Sequence[str]) -> None:
    """Install packages from the host's own repositories."""
    with locked_package_manager(source=None, release="", seconds=_QUERY_SECONDS) as manager:
        manager.refresh()
        wanted = _others_to_install(manager, names)
        manager.download(wanted)
        manager.install(wanted)


def install_without_starting(names: Sequence[str], source: object, release: str) -> None:
    """Install additional packages without changing the installed Ceph version.

    The packages' own systemd units are not started, because they would occupy our ports.
    """
    units = [f"{name}.service" for name in names if not name.startswith("ceph-")]
    with locked_package_manager(source, release, _QUERY_SECONDS) as manager:
        manager.refresh()
        ceph = manager.installed_of(["ceph-common"])
        matching_ceph_version = {
            name: full_version
            for name, full_version in manager.offered(names)
            if full_version in ceph.values()
        }
        wanted = {**ceph, **_others_to_install(manager, names), **matching_ceph_version}
        manager.download(wanted)
        systemctl.run("mask", units)
        try:
            manager.install(wanted)
        finally:
            systemctl.run("unmask", units)
            _disable(units)


def _refuse_older_release(installed: Mapping[str, str], version: str) -> None:
    present = _ceph_version(installed.get("ceph-common", ""))
    if present and int(present.partition(".")[0]) > int(version.partition(".")[0]):
        raise HostError(
            f"Ceph {present} is installed, and cannot go back to {version}; if no daemon has run "
            "with it, remove its packages yourself"
        )


def _packages_to_install(
    manager: apt.Apt | dnf.Dnf,
    names: Sequence[str],
    version: str,
    installed: Mapping[str, str],
    refresh_error: str = "",
) -> dict[str, str]:
    """Return the full version to install for `names` and for the installed Ceph packages."""
    versions = _versions(manager, names, installed)
    offered = versions.get(version, {})
    lacking = [name for name in names if name not in offered]
    if lacking:
        raise HostError(
            f"no repository has {', '.join(lacking)} of Ceph {version} (versions found: "
            f"{', '.join(versions) or 'none'}). {refresh_error}".strip()
        )
    builds = {offered[name] for name in names}
    if len(builds) > 1:  # the repositories no longer have the installed build
        offered = _versions(manager, [*names, *installed], installed={})[version]
    return {name: offered[name] for name in (*names, *installed) if name in offered}


def _others_to_install(manager: apt.Apt | dnf.Dnf, names: Sequence[str]) -> dict[str, str]:
    offered = _newest(manager, names)
    if lacking := [name for name in names if name not in offered]:
        raise HostError(f"no repository has {', '.join(lacking)}")
    return offered


def _units_not_yet_installed() -> list[str]:
    """List the systemd units in `_UNUSED_UNITS` that are not installed on this host yet.

    Our package installation may add these units. We can then safely disable them, because nobody
    used them before.
    """
    units = systemctl.show(_UNUSED_UNITS) if systemctl.is_systemd_running() else {}
    return [name for name, unit in units.items() if not unit.loaded]


def _disable(units: Sequence[str]) -> None:
    states = systemctl.show(units)
    systemctl.run("disable", [name for name, unit in states.items() if unit.loaded], "--now")


def _reload_units() -> None:
    """Run `systemctl daemon-reload`, and restart the crash collector if it is running.

    This restart is safe, because no client depends on the crash collector.
    """
    if systemctl.is_systemd_running():
        systemctl.run("daemon-reload")
        units = systemctl.show([_CRASH_UNIT])
        systemctl.restart([name for name, unit in units.items() if unit.running])


def _record_unfinished_version(unfinished: str, new_units: Sequence[str] = ()) -> None:
    record: dict[str, object] = {"unfinished": unfinished}
    if new_units:
        record["new_units"] = new_units
    text = json.dumps(record)
    managed_file.write(managed_file.ManagedFile(str(RECORD), f"{text}\n"))


def _unfinished_version() -> str:
    return str(_read_record().get("unfinished", ""))


def _read_record() -> dict[str, Any]:
    try:
        return dict(json.loads(RECORD.read_text()))
    except (OSError, ValueError, TypeError):
        return {}
