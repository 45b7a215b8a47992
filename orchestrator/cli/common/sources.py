"""Finds the files that the options `-f` and `-R` stand for, as `kubectl apply` does."""

import glob
import os
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

import click

from orchestrator.cli.common import texts
from orchestrator.shared import wording
from orchestrator.workstation.watching.fingerprints import VARIABLES

_MAX_FOLDERS_IN_WARNING = 3
_ENDINGS = (".yaml", ".yml", ".json")
_IGNORED_PREFIXES = (".#", "._")
"""Prefixes of Emacs lock files and macOS attribute files, which may also end in `.yaml`."""


@dataclass(frozen=True, slots=True)
class Sources:
    """The files, folders and patterns that together are the manifest.

    A folder may also hold Ansible's `inventories`, with `group_vars` and `host_vars` beside them.
    These are left out.
    """

    paths: tuple[Path, ...]
    recursive: bool = False
    inventories: tuple[Path, ...] = ()

    def __str__(self) -> str:
        return ", ".join(map(texts.source_name, self.paths))

    @property
    def named(self) -> frozenset[str]:
        """The files that the user named. Their order matters, unlike that of a folder's files."""
        return frozenset(map(texts.source_name, self.paths))

    def files(self) -> tuple[Path, ...]:
        """Return the files that currently match, without duplicates. Raises click.UsageError."""
        by_real_path: dict[str, Path] = {}
        try:
            for path in self.paths:
                for file in self._files_of(path):
                    real = os.path.realpath(file)
                    by_real_path.pop(real, None)  # a repeated file takes its last position
                    by_real_path[real] = file
        except OSError as error:
            raise click.UsageError(f"{error.filename}: cannot be read: {error.strerror}") from error
        return tuple(by_real_path.values())

    def _files_of(self, path: Path) -> Iterator[Path]:
        for match in _matches(path) or [path]:
            if match != texts.STANDARD_INPUT and match.is_dir():
                yield from self._files_in(match)
            else:
                yield match

    def _files_in(self, folder: Path) -> Iterator[Path]:
        variable_folders = (path.parent / name for path in self.inventories for name in VARIABLES)
        ansible_paths = {os.path.realpath(path) for path in (*self.inventories, *variable_folders)}
        for entry in sorted(folder.iterdir()):
            if os.path.realpath(entry) in ansible_paths:
                continue
            if not entry.is_dir():
                if _is_manifest(entry):
                    yield entry
            elif self.recursive and not entry.is_symlink():  # symlinks could form a loop
                yield from self._files_in(entry)

    def warnings(self) -> Iterator[str]:
        """Yield a warning if subfolders contain manifests that are skipped without `-R`."""
        with suppress(click.UsageError):  # a folder that we need not read may be unreadable
            skipped_files = set(replace(self, recursive=True).files()) - set(self.files())
            if folders := sorted({str(file.parent) for file in skipped_files}):
                names = wording.join_limited(folders, _MAX_FOLDERS_IN_WARNING)
                yield f"the files in {names} are not read; remedy: add -R if they belong here"

    def read(self) -> dict[str, str]:
        """Return the text of each file by its name. Raises click.UsageError."""
        files = self.files()
        if not files:
            recursion_advice = "" if self.recursive else ", or add -R to read the folders inside"
            raise click.UsageError(
                f"{self}: has no file that ends in {', '.join(_ENDINGS)}; "
                f"remedy: name the files with -f{recursion_advice}"
            )
        return {texts.source_name(file): texts.read_manifest_text(file) for file in files}


def parse_paths(values: Iterable[str]) -> Iterator[Path]:
    """Yield the paths in the values of `-f`. One value may list several, with commas."""
    for value in values:
        names = [value] if _exists(value) else value.split(",")
        for name in names:
            if name.startswith(("http://", "https://")):
                text = "a URL is not fetched; remedy: download the file, or pipe it into -f -"
                raise click.BadParameter(text)
            if not _exists(name):
                raise click.BadParameter(f"File {name!r} does not exist.")
            yield Path(name)


def _exists(name: str) -> bool:
    # Reject "", as from an unset shell variable. Path("") would be the current folder.
    return bool(name and _matches(Path(name)))


def _matches(path: Path) -> list[Path]:
    """Return the path itself if it exists, or else what it matches as a pattern of the shell."""
    if path == texts.STANDARD_INPUT or os.path.lexists(path):
        return [path]
    return sorted(map(Path, glob.glob(str(path))))  # noqa: PTH207 - the pattern may be absolute


def _is_manifest(file: Path) -> bool:
    is_ignored = file.name.startswith(_IGNORED_PREFIXES)
    has_manifest_name = file.suffix.lower() in _ENDINGS and not is_ignored
    return has_manifest_name and not texts.is_stream(file)
