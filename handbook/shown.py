"""Finds the commands in the documentation, so that tests can run them.

Blocks of `console` have commands after `$` and their output. Blocks of `sh` have only commands. A
comment right before the block says where a test runs it:
- `<!-- run: here -->`: anywhere, without hosts
- `<!-- run: lab -->`: in the lab
- `<!-- run: nodes -->`: with a cluster in Kubernetes
- `<!-- run: no, REASON -->`: nowhere
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

MARK = re.compile(r"<!-- run: (here|lab|nodes|no, \S.*) -->")
FENCE = re.compile(r"```(\w*)")
ANYTHING = "…"


@dataclass(frozen=True, slots=True, kw_only=True)
class Command:
    """A command and its output in the documentation. `…` stands for any text or any lines."""

    text: str
    prints: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Block:
    """A block of commands in the documentation. `run` is the text of its `run:` comment, or ""."""

    page: str
    line: int
    run: str
    commands: tuple[Command, ...]


def blocks(path: Path) -> Iterator[Block]:
    """Yield all blocks of commands in a page."""
    kind, start, mark, inside = "", 0, "", [""]
    for number, raw in enumerate(path.read_text(encoding="utf-8").splitlines(), start=1):
        line = raw.strip()
        fence = FENCE.match(line)
        if not kind and fence:
            kind, start, inside = fence[1] or "text", number, []
        elif kind and fence:
            if kind in {"console", "sh"}:
                found = tuple(_commands(kind, inside))
                yield Block(page=path.name, line=start, run=mark, commands=found)
            kind, mark = "", ""
        elif kind:
            inside.append(line)
        elif line:
            match = MARK.fullmatch(line)
            mark = match[1] if match else ""


def _commands(kind: str, lines: list[str]) -> Iterator[Command]:
    text, prints = "", list[str]()
    for line in lines:
        if kind == "sh" or line.startswith("$ "):
            if text:
                yield Command(text=text, prints=tuple(prints))
            text, prints = re.sub(r"(^|\s+)#.*", "", line.removeprefix("$ ")), []
        else:
            prints.append(line)
    if text:
        yield Command(text=text, prints=tuple(prints))


def missing(command: Command, output: str) -> str:
    """Return the first documented line that the real output lacks, or "" if it lacks none."""
    lines = iter([" ".join(line.split()) for line in output.splitlines()])
    for wanted in (" ".join(line.split()) for line in command.prints):
        parts = [re.escape(part) for part in wanted.split(ANYTHING)]
        pattern = re.compile(".*".join(parts))
        if wanted not in {"", ANYTHING} and not any(pattern.fullmatch(line) for line in lines):
            return wanted
    return ""
