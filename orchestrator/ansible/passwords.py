"""Passes the SSH, become and vault passwords to Ansible's programs.

The passwords are written to files in the private directory of a run, and are removed
with that directory. They are never put in an environment variable or on a command line,
where other users could read them.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path


@dataclass(frozen=True, slots=True, kw_only=True)
class Passwords:
    """Passwords that the user typed, and paths of password files that the user gave.

    An empty value means that this password isn't needed.
    """

    connection: str = field(default="", repr=False)
    become: str = field(default="", repr=False)
    vault: str = field(default="", repr=False)
    connection_file: Path | None = None
    become_file: Path | None = None
    vault_files: tuple[Path, ...] = ()

    def for_playbook(self, folder: Path) -> list[str]:
        """Return the password options for ansible-playbook.

        Passwords that the user typed are written to files in the private `folder`.
        """
        return [
            *_option("--connection-password-file", self.connection, self.connection_file, folder),
            *_option("--become-password-file", self.become, self.become_file, folder),
            *self.for_inventory(folder),
        ]

    def for_inventory(self, folder: Path) -> list[str]:
        """Return the password options for a program that only reads the inventory."""
        name = "--vault-password-file"
        options: list[str] = []
        for path in self.vault_files:
            options += [name, str(path)]
        return [*options, *_option(name, self.vault, password_file=None, folder=folder)]


NONE = Passwords()


def _option(
    name: str, typed_password: str, password_file: Path | None, folder: Path
) -> Iterator[str]:
    """Yield the option `name` and its file, if there is a password. A typed password wins."""
    path = password_file
    if typed_password:
        path = folder / name.removeprefix("--")
        path.touch(mode=0o600)
        path.write_text(f"{typed_password}\n", encoding="utf-8")
    if path is not None:
        yield from (name, str(path))
