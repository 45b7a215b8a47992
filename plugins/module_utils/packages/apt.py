"""Finds and installs Ceph's packages with apt.

We run apt with separate package lists, sources and pins in a cache folder. So the host's
apt configuration does not change, and somebody else's `apt upgrade` does not see the
repository of the next Ceph release.

"The Ceph repository" is the one that the inventory specifies. The file `named.list` in the cache
folder lists only this repository. `wanted` maps the name of each package to its version.
"""

from __future__ import annotations

import contextlib
import os
import re
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import managed_file, program, records
from ..common.managed_file import HostError
from . import repository

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

ETC = Path("/etc/apt")
_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
_ENVIRONMENT = {
    "DEBIAN_FRONTEND": "noninteractive",
    "APT_LISTCHANGES_FRONTEND": "none",
    "NEEDRESTART_SUSPEND": "1",
}
_KEEP_CONFIGURATION = ("--force-confdef", "--force-confold")
_LIBRARY_SECTION = re.compile(r"(.*/)?(libs|oldlibs)")
# A wrapper for systemctl. We do not use policy-rc.d, because it does not affect scripts that call
# systemctl directly. It would also stay on the host after a power cut.
_SYSTEMCTL_WRAPPER = """\
#!/bin/sh
case " $* " in
  *" start "* | *" stop "* | *"restart "*)
    case " $* " in *" ceph"* | *" radosgw"* | *" rbd"* | *" nfs-ganesha"*) exit 0 ;; esac ;;
esac
PATH=${PATH#*:} exec systemctl "$@"
"""


class Apt:
    """The package manager of Debian and Ubuntu."""

    def __init__(self, cache: Path, source: repository.Repository | None, seconds: float) -> None:
        self._cache, self._repository, self._seconds = cache, source, seconds

    def installed(self) -> dict[str, str]:
        """Return the version of each installed package that is built from Ceph's source."""
        return {
            name: version
            for source, __, name, version in self._installed_rows()
            if source == "ceph"
        }

    def installed_of(self, names: Sequence[str]) -> dict[str, str]:
        if not names:
            return {}
        return {name: version for __, __, name, version in self._installed_rows() if name in names}

    def _installed_rows(self) -> list[list[str]]:
        """Return the source package, status, name and version of each installed package."""
        rows = self._query("source:Package", "db:Status-Status", "Package", "Version")
        return [row for row in rows if row[1] not in ("not-installed", "config-files")]

    def refresh(self) -> str:
        """Run `apt-get update`. Return the error text, or "" on success.

        If one of the host's repositories fails, the others can still be used. If the inventory's
        Ceph repository fails, raise RepositoryError, because the host would otherwise silently get
        its distribution's Ceph.
        """
        (self._cache / "lists" / "partial").mkdir(parents=True, exist_ok=True)
        self._write_config_copy("sources.list", our_text="")
        self._write_config_copy("preferences", our_text="")
        if self._repository:
            source = self._source_line(self._repository)
            self._update_ceph_repository(source)
            if not self._host_has_ceph_repository():  # apt refuses one repository with two keys
                self._write_config_copy("sources.list", source)
        return self._update()

    def _update(self, *options: str) -> str:
        try:
            self._apt("apt-get", "update", "--option=APT::Update::Error-Mode=any", *options)
        except program.ProgramError as error:
            return _errors(error)
        return ""

    def _update_ceph_repository(self, source: str) -> None:
        """Fetch only the Ceph repository's index, so that any error clearly comes from it."""
        (self._cache / "named.list").write_text(source)
        if error := self._update(*self._only_ceph_repository_options, "--no-list-cleanup"):
            raise repository.RepositoryError(error)

    def _host_has_ceph_repository(self) -> bool:
        """Return whether the host's own apt sources already list the Ceph repository."""
        format_option = "--format=$(REPO_URI) $(RELEASE) $(COMPONENT)"
        packages_only = "Created-By: Packages"
        listing = ("apt-get", "indextargets", "--no-release-info", format_option, packages_only)
        ceph_indexes = self._apt(*listing, *self._only_ceph_repository_options).splitlines()
        return set(ceph_indexes) <= set(self._apt(*listing).splitlines())

    @property
    def _only_ceph_repository_options(self) -> tuple[str, str]:
        path = self._cache / "named.list"
        return f"--option=Dir::Etc::SourceList={path}", "--option=Dir::Etc::SourceParts=/dev/null"

    def offered(self, names: Sequence[str]) -> list[tuple[str, str]]:
        """List (name, version) for each available version of the packages, newest first."""
        rows = (line.split("|") for line in self._apt("apt-cache", "madison", *names).splitlines())
        return [(row[0].strip(), row[1].strip()) for row in rows if row[-1].endswith("Packages")]

    def resolve(self, wanted: Mapping[str, str]) -> None:
        """Simulate the installation, and raise HostError if it is not possible.

        It must not remove a manually installed package. Removing a library is allowed.
        """
        self._pin(wanted)
        self._refuse_removals(self._install(wanted, "--simulate"))

    def download(self, wanted: Mapping[str, str]) -> None:
        """Download the given packages and their dependencies, without installing them."""
        self.resolve(wanted)
        self._install(wanted, "--download-only")

    def install(self, wanted: Mapping[str, str]) -> None:
        """Install the packages, without restarting Ceph's daemons."""
        records.FOLDER.mkdir(parents=True, exist_ok=True)  # our state folder on the host
        with tempfile.TemporaryDirectory(dir=records.FOLDER) as folder:
            self._install(wanted, f"--option=DPkg::Path={_path_without_restarts(folder)}")

    def repair(self, wanted: Mapping[str, str]) -> None:
        """Finish a package installation that was interrupted."""
        self._pin(wanted)
        with tempfile.TemporaryDirectory(dir=records.FOLDER) as folder:
            path = _path_without_restarts(folder)
            command = ["dpkg", "--configure", "--pending", *_KEEP_CONFIGURATION]
            # dpkg fails if dependencies are missing. `--fix-broken` below installs them.
            with contextlib.suppress(program.ProgramError):
                program.run(command, self._seconds, {**_ENVIRONMENT, "PATH": path})
            self._refuse_removals(self._install({}, "--fix-broken", "--simulate"))
            self._install({}, "--fix-broken", f"--option=DPkg::Path={path}")

    def _pin(self, wanted: Mapping[str, str]) -> None:
        """Pin all Ceph packages to the wanted version, so apt does not choose newer libraries."""
        ceph_version = next(iter(wanted.values()))  # Ceph's packages come first
        pin = f"Package: src:ceph\nPin: version {ceph_version}\nPin-Priority: 1001\n"
        self._write_config_copy("preferences", pin)

    def _refuse_removals(self, simulated: str) -> None:
        """Raise HostError if apt would remove a manually installed package that is no library."""
        removed = set(re.findall(r"^Remv ([^\s:]+)", simulated, re.MULTILINE))
        if not removed:
            return
        removed &= set(self._apt("apt-mark", "showmanual").split())
        sections = self._query("Package", "Section")
        libraries = {row[0] for row in sections if _LIBRARY_SECTION.fullmatch(row[1])}
        removed -= libraries
        if removed:
            raise HostError(
                f"apt would remove {', '.join(sorted(removed))} to install Ceph; upgrade or remove "
                "these packages yourself"
            )

    def _install(self, wanted: Mapping[str, str], *options: str) -> str:
        try:
            return self._apt(
                *("apt-get", "install", "--yes", "--no-install-recommends", "--allow-downgrades"),
                *(f"--option=DPkg::Options::={option}" for option in _KEEP_CONFIGURATION),
                *options,
                *(f"{name}={version}" for name, version in wanted.items()),
            )
        except program.ProgramError as error:
            raise HostError(
                f"apt-get install: {program.last_output_lines(error.output)}"
            ) from error

    def _source_line(self, ceph_repository: repository.Repository) -> str:
        trust = "[trusted=yes] " if ceph_repository.trusted else ""
        if ceph_repository.key:
            trust = f"[signed-by={self._fetch_key(ceph_repository.key)}] "
        suite = ceph_repository.suite
        if not suite:
            suite = "./" if ceph_repository.is_folder else _codename()
        # A suite that ends with a slash is a flat repository, which has no components.
        component = "" if suite.endswith("/") else ceph_repository.component
        return f"deb {trust}{ceph_repository.url} {suite} {component}\n"

    def _fetch_key(self, url: str) -> Path:
        path = self._cache / "key"
        path.unlink(missing_ok=True)
        source = re.sub("^file:", "copy:", url)
        try:
            program.run(
                ["/usr/lib/apt/apt-helper", "download-file", source, str(path)], self._seconds
            )
        except program.ProgramError as error:
            raise repository.RepositoryError(
                f"the key {url} cannot be read: {_errors(error)}"
            ) from error
        path.chmod(0o644)
        armored = b"-----BEGIN PGP" in path.read_bytes()
        return path.replace(path.with_suffix(".asc" if armored else ".gpg"))

    def _write_config_copy(self, name: str, our_text: str) -> None:
        """Write our own copy of the apt configuration file `name` to the cache folder.

        The copy has the text `our_text`, followed by the content of `/etc/apt/<name>`. apt still
        reads the host's folder `/etc/apt/<name>.d`.
        """
        text = f"{our_text}\n{managed_file.read(str(ETC / name))}"
        file = managed_file.ManagedFile(str(self._cache / name), text, mode=0o600)
        for changed in managed_file.outdated_files([file]):
            managed_file.write(changed)

    def _apt(self, command: str, *arguments: str) -> str:
        options = {
            "Dir::State::Lists": self._cache / "lists",
            "Dir::Etc::SourceList": self._cache / "sources.list",
            "Dir::Etc::Preferences": self._cache / "preferences",
            "Dir::Cache::pkgcache": self._cache / "pkgcache.bin",
            "Dir::Cache::srcpkgcache": self._cache / "srcpkgcache.bin",
            "Acquire::Languages": "none",
            "DPkg::Lock::Timeout": 300,
        }
        option_arguments = (f"--option={name}={value}" for name, value in options.items())
        return program.run([command, *option_arguments, *arguments], self._seconds, _ENVIRONMENT)

    def _query(self, *fields: str) -> list[list[str]]:
        output_format = "\t".join(f"${{{name}}}" for name in fields)
        listed = program.run(
            ["dpkg-query", "--show", f"--showformat={output_format}\n"], self._seconds
        )
        return [line.split("\t") for line in listed.splitlines()]


def _path_without_restarts(folder: str) -> str:
    """Write a `systemctl` wrapper into `folder`, and return a PATH that finds it first.

    The wrapper does not start, stop or restart the units of Ceph and NFS-Ganesha. Without it,
    the scripts of Ceph's packages would restart all daemons of the host at the same time. Other
    services, such as sshd, restart as usual.
    """
    wrapper = Path(folder) / "systemctl"
    wrapper.write_text(_SYSTEMCTL_WRAPPER)
    wrapper.chmod(0o700)
    if not os.access(wrapper, os.X_OK):
        raise HostError(f"{records.FOLDER} is mounted noexec, so restarts cannot be prevented")
    return f"{folder}:{_PATH}"


def _codename() -> str:
    return repository.os_release("VERSION_CODENAME", "give the repository a suite")


def _errors(error: program.ProgramError) -> str:
    """Return apt's first three errors or warnings, without two that do not explain a failure."""
    lines = re.findall(r"^[EW]: (?!Download is performed|Target )(.*)", error.output, re.MULTILINE)
    return " ".join(lines[:3]) or program.last_output_lines(error.output)
