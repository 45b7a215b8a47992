"""Finds and reads the ansible.cfg that Ansible itself would use.

A mistake in this file is reported here, with its line. Otherwise Ansible would report the mistake
later, as if the inventory were wrong.
"""

import configparser
import os
import stat
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from orchestrator.ansible.inventories import InventoryError

NAME = "ansible.cfg"
TRUE_VALUES = frozenset({"1", "on", "t", "true", "y", "yes"})

Key = tuple[str, str]
"""Identifies one option in ansible.cfg, as the pair (section, option name)."""


class ConfigError(InventoryError):
    """The ansible.cfg cannot be read. The message names the file, the line and the fix."""


@dataclass(frozen=True, slots=True)
class Config:
    """The settings of the ansible.cfg, if there is one. Environment variables override them."""

    path: Path | None = None
    environment: Mapping[str, str] = field(default_factory=dict)
    values: Mapping[Key, str] = field(default_factory=dict)

    def get(self, variable: str, *keys: Key) -> str:
        """Return a setting from its environment variable, or from ansible.cfg, or else "".

        If ansible.cfg has several of the `keys`, the last one wins.
        """
        if variable in self.environment:
            return self.environment[variable]
        return next((self.values[key] for key in reversed(keys) if key in self.values), "")

    def boolean(self, variable: str, *keys: Key) -> bool:
        """Return a setting as a boolean."""
        return self.get(variable, *keys).strip().strip("'\"").lower() in TRUE_VALUES

    def number(self, variable: str, *keys: Key) -> int:
        """Return a setting as an integer, or 0 if it is missing or no number."""
        text = self.get(variable, *keys).strip()
        return int(text) if text.isdecimal() else 0

    def base_directory(self, variable: str, working_dir: Path) -> Path:
        """Return the base directory for relative paths in an Ansible setting.

        This is the directory of ansible.cfg. If the setting comes from an environment variable, it
        is the working directory.
        """
        return self.path.parent if self.path and variable not in self.environment else working_dir


def find(environment: Mapping[str, str], working_dir: Path) -> Config:
    """Read the ansible.cfg that Ansible itself would choose. Raises ConfigError if it is broken."""
    path = next(
        (path for path in _candidate_paths(environment, working_dir) if os.access(path, os.R_OK)),
        None,
    )
    return Config(path, environment, _read_options(path, working_dir) if path else {})


def expand_path(text: str) -> Path:
    """Return the path with environment variables and `~` replaced.

    In a pod the user may have no home directory. Then `~` stays in the path.
    """
    return Path(os.path.expanduser(os.path.expandvars(text)))  # noqa: PTH111 - Path's own raises


def _candidate_paths(environment: Mapping[str, str], working_dir: Path) -> tuple[Path, ...]:
    configured = environment.get("ANSIBLE_CONFIG")
    # Like Ansible, ignore a world-writable folder: anybody could plant a config file there.
    is_world_writable = bool(working_dir.stat().st_mode & stat.S_IWOTH)
    in_working_dir = () if is_world_writable else (working_dir / NAME,)
    default_paths = (*in_working_dir, expand_path(f"~/.{NAME}"), Path("/etc/ansible") / NAME)
    if not configured:
        return default_paths
    path = working_dir / expand_path(configured)
    return (path / NAME if path.is_dir() else path, *default_paths)


def _read_options(path: Path, working_dir: Path) -> dict[Key, str]:
    display_path = path.relative_to(working_dir) if path.is_relative_to(working_dir) else path
    parser = configparser.RawConfigParser(inline_comment_prefixes=(";",))
    try:
        parser.read_string(path.read_text(encoding="utf-8"))
    except UnicodeDecodeError as error:
        raise ConfigError(
            f"{display_path}: is no text in UTF-8; remedy: save it in UTF-8"
        ) from error
    except configparser.Error as error:
        raise ConfigError(f"{display_path}:{_describe_parse_error(error)}") from error
    return {(name, key): value for name in parser.sections() for key, value in parser.items(name)}


def _describe_parse_error(error: configparser.Error) -> str:
    match error:
        case configparser.DuplicateOptionError():
            text = f"the option {error.option} is there a second time"
            return f"{error.lineno}: {text}; remedy: remove one of them"
        case configparser.DuplicateSectionError():
            text = f"the section [{error.section}] is there a second time"
            return f"{error.lineno}: {text}; remedy: put its options together"
        case configparser.MissingSectionHeaderError():
            text = "this line stands in no section"
            return f"{error.lineno}: {text}; remedy: write [defaults] above it"
        case configparser.ParsingError():
            number, line = error.errors[0]
            return f"{number}: {line} is no option; remedy: write name = value, or a # before it"
    return f" {error.message}; remedy: correct it"
