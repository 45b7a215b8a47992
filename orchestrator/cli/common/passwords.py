"""Defines the password options and prompts. The options have the same names as in Ansible.

We ask for the passwords when a command starts. Ansible can't ask for them later, because
it has no terminal.
"""

from __future__ import annotations

import os
from collections.abc import Callable
from dataclasses import dataclass
from functools import wraps
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

import click

from orchestrator.ansible.passwords import Passwords
from orchestrator.console import escaping
from orchestrator.shared import ciphertext

if TYPE_CHECKING:
    from orchestrator.ansible.config_file import Config

R = TypeVar("R")

Setting = tuple[str, tuple[str, str]]
"""Identifies an Ansible setting: (environment variable, (section, option) in ansible.cfg)."""

PASSWORD_FILE = click.Path(exists=True, dir_okay=False, resolve_path=True, path_type=Path)


@dataclass(frozen=True, slots=True, kw_only=True)
class PasswordOptions:
    """The values of the password options."""

    ask_pass: bool = False
    ask_become_pass: bool = False
    ask_vault_pass: bool = False
    connection_password_file: Path | None = None
    become_password_file: Path | None = None
    vault_password_files: tuple[Path, ...] = ()

    def __bool__(self) -> bool:
        return self != PasswordOptions()


NOTHING = PasswordOptions()

OPTIONS = (
    click.option("-k", "--ask-pass", is_flag=True, help="Ask for the password of SSH."),
    click.option(
        "-K",
        "--ask-become-pass",
        is_flag=True,
        help="Ask for the password of sudo.",
    ),
    click.option(
        "-J",
        "--ask-vault-pass",
        "--ask-vault-password",
        is_flag=True,
        help="Ask for the password of encrypted variables.",
    ),
    click.option(
        "--connection-password-file",
        "--conn-pass-file",
        type=PASSWORD_FILE,
        help="A file with the password of SSH, or a program that prints it.",
    ),
    click.option(
        "--become-password-file",
        "--become-pass-file",
        type=PASSWORD_FILE,
        help="The same for sudo.",
    ),
    click.option(
        "--vault-password-file",
        "--vault-pass-file",
        "vault_password_files",
        multiple=True,
        type=PASSWORD_FILE,
        help="The same for encrypted variables; may be given more than once.",
    ),
)


def pop_password_options(arguments: dict[str, Any]) -> PasswordOptions:
    """Remove the password options from a command's arguments, and return their values."""
    return PasswordOptions(
        **{name: arguments.pop(name) for name in PasswordOptions.__dataclass_fields__}
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class _Kind:
    """A kind of password, such as the password of SSH.

    `asks` is the Ansible setting that turns on the password prompt. `file` is the Ansible setting
    that names a password file.
    """

    prompt: str
    option: str
    asks: Setting
    file: Setting
    remedy: str


SSH = _Kind(
    prompt="SSH password",
    option="ask_pass",
    asks=("ANSIBLE_ASK_PASS", ("defaults", "ask_pass")),
    file=("ANSIBLE_CONNECTION_PASSWORD_FILE", ("defaults", "connection_password_file")),
    remedy="use an SSH key, or name a file with the password: --connection-password-file",
)
BECOME = _Kind(
    prompt="BECOME password",
    option="ask_become_pass",
    asks=("ANSIBLE_BECOME_ASK_PASS", ("privilege_escalation", "become_ask_pass")),
    file=("ANSIBLE_BECOME_PASSWORD_FILE", ("defaults", "become_password_file")),
    remedy="name a file with the password (--become-password-file, or become_password_file in "
    "ansible.cfg), or ask for none and put ansible_become_password into an encrypted inventory",
)
VAULT = _Kind(
    prompt="Vault password",
    option="ask_vault_pass",
    asks=("ANSIBLE_ASK_VAULT_PASS", ("defaults", "ask_vault_pass")),
    file=("ANSIBLE_VAULT_PASSWORD_FILE", ("defaults", "vault_password_file")),
    remedy="name a file with the password: --vault-password-file",
)


def prompt_for_passwords(options: PasswordOptions) -> Passwords:
    """Prompt for passwords, if an option such as `--ask-pass` or an Ansible setting says so.

    Raises click.UsageError if there is no terminal where the user can type.
    """
    from orchestrator.ansible import ansible_environment

    config = ansible_environment.load_environment(os.environ).config
    password_files = {
        SSH: options.connection_password_file,
        BECOME: options.become_password_file,
        VAULT: options.vault_password_files,
    }
    files = (options.connection_password_file, options.become_password_file)
    for path in (*files, *options.vault_password_files):
        if path:
            _refuse_ciphertext(path)
    reasons = {
        kind: _prompting_setting(kind, options, config)
        for kind, file in password_files.items()
        if not file
    }
    to_prompt = {kind: reason for kind, reason in reasons.items() if reason}
    if to_prompt and not _is_interactive():
        kind, reason = next(iter(to_prompt.items()))
        text = f"{reason} asks for a password, and there is no terminal to type it at"
        raise click.UsageError(f"{text}; remedy: {kind.remedy}")
    connection = _prompt_password(SSH.prompt) if SSH in to_prompt else ""
    become = ""
    if BECOME in to_prompt:
        hint = "[defaults to SSH password]" if connection else ""
        become = _prompt_password(f"{BECOME.prompt}{hint}") or connection
    return Passwords(
        connection=connection,
        become=become,
        vault=_prompt_password(VAULT.prompt) if VAULT in to_prompt else "",
        connection_file=options.connection_password_file,
        become_file=options.become_password_file,
        vault_files=options.vault_password_files,
    )


def _refuse_ciphertext(path: Path) -> None:
    """Raise a usage error if a password file is encrypted.

    A program or a pipe is not checked, because only Ansible may run or read it.
    """
    is_plain_file = path.is_file() and not os.access(path, os.X_OK)
    text = path.read_text("utf-8", "replace") if is_plain_file else ""
    if encrypted := ciphertext.problem(text):
        raise click.UsageError(f"{path}: {encrypted}; remedy: name a program that decrypts it")


def _prompt_password(prompt: str) -> str:
    return str(
        click.prompt(
            escaping.line(prompt), default="", show_default=False, hide_input=True, err=True
        )
    )


def _prompting_setting(kind: _Kind, options: PasswordOptions, config: Config) -> str:
    """Return the name of the option or Ansible setting that turns on a password prompt.

    An example is `--ask-pass`. Returns "" if no prompt is needed, for example because the password
    comes from a file.
    """
    if getattr(options, kind.option):
        return f"--{kind.option.replace('_', '-')}"
    variable, section_and_option = kind.asks
    if not config.boolean(variable, section_and_option) or config.get(*kind.file):
        return ""
    if variable in config.environment:
        return variable
    _, option = section_and_option
    return f"{option} = True in {config.path}"


def _is_interactive() -> bool:
    """Return whether the user can answer a prompt.

    This is true if the command runs in the foreground of a terminal.
    """
    try:
        terminal = os.open("/dev/tty", os.O_RDWR | os.O_NOCTTY)
    except OSError:
        return False
    try:
        return os.tcgetpgrp(terminal) == os.getpgrp()
    except OSError:
        return False
    finally:
        os.close(terminal)


def password_options(command: Callable[..., R]) -> Callable[..., R]:
    """Add the password options. The command gets them as the argument `asked`."""

    @wraps(command)
    def wrapper(**arguments: Any) -> R:  # noqa: ANN401 - whatever the other options are
        return command(asked=pop_password_options(arguments), **arguments)

    with_options: Callable[..., R] = wrapper
    for option in reversed(OPTIONS):
        with_options = option(with_options)
    return with_options
