"""Escapes values so that each reaches a program as one unchanged argument.

There are functions for systemd units and for pods. For a shell, use `shlex.quote`. Values are
escaped only where needed, because any change of a unit or pod restarts its daemon.
"""

from __future__ import annotations

import re

_CONTROL = re.compile(r"[\x00-\x1f\x7f]")
_PLAIN_IN_UNIT = re.compile(r"[\w@+=:,./\[\]-]+", re.ASCII)
_EXPANDED_IN_POD = re.compile(r"\$(?=[$(])")


def option(name: str, value: str) -> tuple[str, ...]:
    """Return the arguments for an option and its value.

    A value such as `-v` is attached with `=`, because Ceph's tools would parse it as an option.
    """
    return (f"{name}={value}",) if value.startswith("-") else (name, value)


def in_pod(value: str) -> str:
    """Escape a pod's argument or variable, so that the kubelet does not expand `$(NAME)`."""
    return _EXPANDED_IN_POD.sub("$$", value)


def in_unit(value: str) -> str:
    """Return a quoted word for a setting of a systemd unit, such as `Environment=`."""
    for special, escaped in (("\\", "\\\\"), ('"', '\\"'), ("%", "%%")):
        value = value.replace(special, escaped)
    return f'"{on_one_line(value)}"'


def in_unit_command(value: str, *, always_quoted: bool = True) -> str:
    """Quote an argument for `ExecStart=` and similar settings, where systemd also expands `$`."""
    is_bare = not always_quoted and _PLAIN_IN_UNIT.fullmatch(value)
    return value if is_bare else in_unit(value).replace("$", "$$")


def on_one_line(value: str) -> str:
    """Replace control characters by the hexadecimal escapes that systemd and haproxy read."""
    return _CONTROL.sub(lambda control: f"\\x{ord(control[0]):02x}", value)
