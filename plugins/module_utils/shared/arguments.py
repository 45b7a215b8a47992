"""Makes a value arrive as one argument of a program, whoever starts the program.

A plain value stays as it is, because a changed unit or pod restarts its daemon. For a shell, use
`shlex.quote`.
"""

from __future__ import annotations

import re

_CONTROL = re.compile(r"[\x00-\x1f\x7f]")
_PLAIN_IN_UNIT = re.compile(r"[\w@+=:,./\[\]-]+", re.ASCII)
_EXPANDED_IN_POD = re.compile(r"\$(?=[$(])")


def option(name: str, value: str) -> tuple[str, ...]:
    """Return an option with its value. Ceph's tools take a separate `-v` for their own option."""
    return (f"{name}={value}",) if value.startswith("-") else (name, value)


def in_pod(value: str) -> str:
    """Return an argument or a variable's value in which the kubelet expands no `$(NAME)`."""
    return _EXPANDED_IN_POD.sub("$$", value)


def in_unit(value: str) -> str:
    """Return a quoted word for a setting of a systemd unit, such as `Environment=`."""
    for special, escaped in (("\\", "\\\\"), ('"', '\\"'), ("%", "%%")):
        value = value.replace(special, escaped)
    return f'"{on_one_line(value)}"'


def in_unit_command(value: str, *, always_quoted: bool = True) -> str:
    """Return a word for `ExecStart=` and its like. Only there does systemd expand `$`."""
    is_bare = not always_quoted and _PLAIN_IN_UNIT.fullmatch(value)
    return value if is_bare else in_unit(value).replace("$", "$$")


def on_one_line(value: str) -> str:
    """Replace control characters by the hexadecimal escapes that systemd and haproxy read."""
    return _CONTROL.sub(lambda control: f"\\x{ord(control[0]):02x}", value)
