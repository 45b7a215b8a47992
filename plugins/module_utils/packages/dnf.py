"""Finds and installs Ceph's packages with dnf, without changing the host's dnf configuration."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from ..common import program
from ..common.managed_file import HostError
from . import repository

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

_REPOSITORY_ID = "ceph-orchestrator"
_NO_RESTARTS = {"SYSTEMD_OFFLINE": "1"}
"""Environment variables that keep systemctl from starting or stopping units.

systemctl can still enable units.
"""


class Dnf:
    """The package manager of Red Hat and its relatives."""

    def __init__(self, source: repository.Repository | None, seconds: float) -> None:
        self._repository, self._seconds = source, seconds

    def installed(self) -> dict[str, str]:
        """Return the version of each installed package that is built from Ceph's source."""
        command = ["rpm", "--query", "--all", "--queryformat", "%{SOURCERPM} %{NAME} %{EVR}\n"]
        listed = program.run(command, self._seconds)
        return dict(re.findall(r"^ceph-\d\S* (\S+) (\S+)$", listed, re.MULTILINE))

    def installed_of(self, names: Sequence[str]) -> dict[str, str]:
        command = ["rpm", "--query", "--all", "--queryformat", "%{NAME} %{EVR}\n"]
        listed = program.run(command, self._seconds) if names else ""
        rows = re.findall(r"^(\S+) (\S+)$", listed, re.MULTILINE)
        return {name: version for name, version in rows if name in names}

    def refresh(self) -> str:
        """Refresh the repository metadata and return "".

        Raise HostError if a repository fails, because dnf then cannot use the other repositories
        either. If the inventory's Ceph repository fails, the error is a RepositoryError.
        """
        if self._repository:
            try:
                self._dnf("makecache", "--refresh", f"--repo={_REPOSITORY_ID}-*")
            except HostError as error:
                raise repository.RepositoryError(str(error)) from error
        self._dnf("makecache", "--refresh")
        return ""

    def offered(self, names: Sequence[str]) -> list[tuple[str, str]]:
        """List (name, version) for each available version of the packages, newest first."""
        listed = self._dnf("repoquery", "--queryformat", "%{name} %{evr}\n", *names)
        rows = re.findall(r"^(\S+) (\d\S*)$", listed, re.MULTILINE)
        return sorted(rows, key=lambda row: _version_numbers(row[1]), reverse=True)

    def resolve(self, wanted: Mapping[str, str]) -> None:
        """Raise HostError if the dependencies cannot be resolved. Nothing is downloaded."""
        try:
            self._dnf("install", "--assumeno", *_package_specs(wanted))
        except HostError as error:
            # dnf has no dry run, so we answer "no" to its prompt. It then exits with the same code
            # as for an impossible installation, and only the message differs.
            if "Operation aborted" not in str(error):
                raise

    def download(self, wanted: Mapping[str, str]) -> None:
        self._dnf("install", "--downloadonly", *_package_specs(wanted))

    def install(self, wanted: Mapping[str, str]) -> None:
        self._dnf("install", *_package_specs(wanted))

    def repair(self, wanted: Mapping[str, str]) -> None:
        """Raise HostError if an interrupted transaction left two versions of a Ceph package.

        Nothing is repaired here. The message says which command to run.
        """
        listed = self._dnf("repoquery", "--duplicates", "--queryformat", "%{name}\n")
        doubled = sorted(set(listed.split()) & {*wanted, *self.installed()})
        if doubled:
            raise HostError(
                f"two versions of {', '.join(doubled)} are installed; run "
                "`SYSTEMD_OFFLINE=1 dnf remove --duplicates`"
            )

    def _dnf(self, verb: str, *arguments: str) -> str:
        answer = () if "--assumeno" in arguments else ("--assumeyes",)
        command = ["dnf", *answer, "--quiet", "--setopt=install_weak_deps=False"]
        try:
            return program.run(
                [*command, *self._repository_options(), verb, *arguments],
                self._seconds,
                _NO_RESTARTS,
            )
        except program.ProgramError as error:
            raise HostError(f"dnf {verb}: {program.last_output_lines(error.output)}") from error

    def _repository_options(self) -> Iterator[str]:
        """Yield the options that add the inventory's Ceph repository for one dnf command."""
        source = self._repository
        if source is None:
            return
        urls = {source.url.replace("{arch}", arch) for arch in ("$basearch", "noarch")}
        for number, url in enumerate(sorted(urls)):
            name = f"{_REPOSITORY_ID}-{number}"
            yield f"--repofrompath={name},{url}"
            yield f"--setopt={name}.skip_if_unavailable=False"
            yield f"--setopt={name}.gpgcheck={bool(source.key) or not source.trusted}"
            if source.key:
                yield f"--setopt={name}.gpgkey={source.key}"


def _version_numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)]


def _package_specs(wanted: Mapping[str, str]) -> list[str]:
    return [f"{name}-{version}" for name, version in wanted.items()]
