"""Makes the page about all commands and options from click's definitions."""

import re
from collections.abc import Iterator
from typing import Any

import click

HEAD = """\
# Every command

`orchestrator COMMAND --help` says the same. `make reference` makes this page from the program.

<!-- run: here -->
```console
$ orchestrator --version
orchestrator, version …
$ orchestrator plan --help
Usage: orchestrator plan [OPTIONS]
…
```

| command | what it does |
|---|---|
"""
PASSWORDS = """
## Options for passwords

They work [as in Ansible](inventory.md#passwords).

| option | meaning |
|---|---|
"""
PASSWORD_ROW = re.compile(r"^\| [^|]*`--[a-z-]+-pass(?:word-file)?`.*\n", re.MULTILINE)
LINK_ROW = "| `--ask-pass` and others | See [passwords](#options-for-passwords). |\n"
EXIT_CODES = """
## Exit codes

| code | meaning |
|---|---|
| 0 | `run`, `delete`: done. `plan`: nothing to do |
| 1 | a run failed; or nothing is known, as no host was reachable or there was no run yet |
| 2 | a mistake in the options, the manifest or the inventory; no host was touched |
| 3 | blocked: this cannot be done now, or Kubernetes refused it; the message has the reason |
| 10 | `plan`, `run --check`: changes are pending |
| 128 + signal | interrupted |

With code 2 the message names every mistake at once, with file, line, field, value and remedy.
"""


def page(group: click.Group) -> str:
    """Return the page that describes all commands of a click group, sorted by name."""
    # Pass the group's own settings. Otherwise click would create and cache a wrong help option.
    context = click.Context(group, info_name="orchestrator", **group.context_settings)
    found = dict(_leaves(group))
    rows = [
        f"| [`{name}`](#orchestrator-{name.replace(' ', '-')}) | {_line(command.help)} |\n"
        for name, command in found.items()
    ]
    parts = [_command(command, name, context) for name, command in found.items()]
    passwords = dict.fromkeys(PASSWORD_ROW.findall("".join(parts)))
    return "".join([HEAD, *rows, *map(_link_passwords, parts), PASSWORDS, *passwords, EXIT_CODES])


def _link_passwords(section: str) -> str:
    """Replace the options for passwords, which most commands share, with one link."""
    rest, removed = PASSWORD_ROW.subn("", section)
    return rest + LINK_ROW if removed else rest


def _leaves(group: click.Group, prefix: str = "") -> Iterator[tuple[str, click.Command]]:
    """Yield each command with its full name, such as `osd remove`."""
    for name, command in sorted(group.commands.items()):
        if not isinstance(command, click.Group) or command.invoke_without_command:
            yield f"{prefix}{name}", command
        if isinstance(command, click.Group):
            yield from _leaves(command, f"{prefix}{name} ")


def _command(command: click.Command, name: str, parent: click.Context) -> str:
    context = click.Context(command, info_name=name, parent=parent)
    words = " ".join([context.command_path, *command.collect_usage_pieces(context)])
    options = [
        one.to_info_dict() | {"hint": _hint(one, context)}
        for one in command.get_params(context)
        if isinstance(one, click.Option) and not one.hidden and "--help" not in one.opts
    ]
    return "\n".join(
        [
            "",
            f"## orchestrator {name}",
            "",
            *_paragraphs(command.help),
            "```text",
            words,
            "```",
            "",
            "| option | meaning |",
            "|---|---|",
            *(_option(one) for one in options),
            "",
        ]
    )


def _paragraphs(text: str | None) -> Iterator[str]:
    for paragraph in (text or "").split("\n\n"):
        yield " ".join(paragraph.split())
        yield ""


def _line(text: str | None) -> str:
    return " ".join((text or "").partition("\n\n")[0].split())


def _hint(option: click.Option, context: click.Context) -> str:
    """Return the text in square brackets that `--help` adds to an option, such as its default."""
    record = option.get_help_record(context)
    text = record[1] if record else ""
    written = " ".join((option.help or "").split())
    return text.removeprefix(written).strip()


def _option(option: dict[str, Any]) -> str:
    names = ", ".join(f"`{name}`" for name in [*option["opts"], *option["secondary_opts"]])
    value = "" if option["is_flag"] else f" {_value(option['type'])}"
    meaning = " ".join(part for part in (option["help"], option["hint"]) if part)
    return f"| {names}{value} | {_escaped(meaning)} |"


def _value(kind: dict[str, Any]) -> str:
    if kind["param_type"] == "Choice":
        return ", ".join(f"`{choice}`" for choice in kind["choices"]).replace(", ", " or ")
    return f"*{kind['name'].removesuffix(' range')}*"


def _escaped(text: str) -> str:
    return text.replace("|", "\\|").replace("\n", " ")
