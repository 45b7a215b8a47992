"""Makes the page about all commands and options from click's definitions."""

from collections import Counter
from collections.abc import Iterator
from typing import Any, NamedTuple

import click

HEAD = """\
# Commands

`make reference` makes this page from the texts that `orchestrator COMMAND --help` prints.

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
SHARED = """
## Shared options

Most commands take these options. Those for passwords work [as in Ansible](inventory.md#passwords).

"""
TABLE = "| option | meaning |\n|---|---|\n"
SHARED_BY = 20
"""An option that this many commands have, with the same text, is described only once."""
EXIT_CODES = """
## Exit codes

| code | meaning |
|---|---|
| 0 | `run`, `delete`: done. `plan`: nothing to do |
| 1 | a run failed; or the answer is not known, as when there was no run yet |
| 1 | `delete`, `host`, `osd`: you did not confirm |
| 2 | a mistake in the options, the manifest or the inventory; no host was changed |
| 3 | blocked: this cannot be done now, or Kubernetes refused it; the message has the reason |
| 3, 4 | `audit`: [a warning, or a critical finding](audit.md#for-cron-and-ci) |
| 10 | `plan`, `--check`: changes are pending |
| 128 + signal | interrupted |

If no host is reachable, `plan` ends with 3, while `status` and `daemons` say so and end with 0.

If another run holds the lock, `plan` still shows the pending changes. `run` waits for the lock up
to `--timeout`, and then ends with 3. It does not wait for the same user on the same workstation.

With code 2, a mistake in a field is named with file, line, value and remedy. Once it is corrected,
later checks may find more.
With `--allow-partial`, work that is [done except on dead hosts](large-clusters.md) exits with 0.
"""


class Option(NamedTuple):
    """An option's first name, and its row in a table."""

    flag: str
    row: str


def page(group: click.Group) -> str:
    """Return the page that describes all commands of a click group, sorted by name."""
    # Pass the group's own settings. Otherwise click would create and cache a wrong help option.
    context = click.Context(group, info_name="orchestrator", **group.context_settings)
    commands = dict(_leaves(group))
    rows = [
        f"| [`{name}`](#orchestrator-{name.replace(' ', '-')}) | {_line(command.help)} |\n"
        for name, command in commands.items()
    ]
    options = {name: _options(command, context) for name, command in commands.items()}
    counts = Counter(option for own in options.values() for option in own)
    shared = [option for option, count in counts.items() if count >= SHARED_BY]
    sections = [
        _description(command, name, context) + _own_options(options[name], shared)
        for name, command in commands.items()
    ]
    return "".join([HEAD, *rows, SHARED, _table(shared), *sections, EXIT_CODES])


def _own_options(options: list[Option], shared: list[Option]) -> str:
    """Return the table of a command's own options, and a sentence on the shared ones."""
    own = [option for option in options if option not in shared]
    taken = [option.flag for option in shared if option in options]
    others = [option.flag for option in shared if option not in options]
    link = "[shared options](#shared-options)"
    if 2 * len(taken) < len(others):
        sentence = f"Of the {link}, it takes {', '.join(taken)}."
    else:
        sentence = f"It takes all {link}{' but ' if others else ''}{', '.join(others)}."
    return (f"\n{_table(own)}" if own else "") + (f"\n{sentence}\n" if taken else "")


def _table(options: list[Option]) -> str:
    return TABLE + "".join(f"{option.row}\n" for option in options)


def _leaves(group: click.Group, prefix: str = "") -> Iterator[tuple[str, click.Command]]:
    """Yield each command with its full name, such as `osd remove`."""
    for name, command in sorted(group.commands.items()):
        if not isinstance(command, click.Group) or command.invoke_without_command:
            yield f"{prefix}{name}", command
        if isinstance(command, click.Group):
            yield from _leaves(command, f"{prefix}{name} ")


def _description(command: click.Command, name: str, parent: click.Context) -> str:
    context = click.Context(command, info_name=name, parent=parent)
    usage = " ".join([context.command_path, *command.collect_usage_pieces(context)])
    lines = ["", f"## orchestrator {name}", "", *_paragraphs(command.help), "```text", usage, "```"]
    return "\n".join(lines) + "\n"


def _options(command: click.Command, parent: click.Context) -> list[Option]:
    context = click.Context(command, parent=parent)
    return [
        Option(
            flag=f"`{option.opts[0]}`",
            row=_row(option.to_info_dict() | {"hint": _hint(option, context)}),
        )
        for option in command.get_params(context)
        if isinstance(option, click.Option) and not option.hidden and "--help" not in option.opts
    ]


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


def _row(option: dict[str, Any]) -> str:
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
