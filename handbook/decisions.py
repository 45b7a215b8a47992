"""Makes the list of decisions from their titles."""

import re
from pathlib import Path

HEAD = """\
# Decisions

Each page says what was decided, why, and what it costs.

| | |
|---|---|
"""
TITLE = re.compile(r"# (\d+)\. (.+)")


def page(folder: Path) -> str:
    """Return the page that lists the decisions in a folder.

    Raise ValueError if a decision has no valid title.
    """
    return HEAD + "".join(_row(path) for path in sorted(folder.glob("[0-9]*.md")))


def _row(path: Path) -> str:
    title = path.read_text(encoding="utf-8").partition("\n")[0]
    match = TITLE.fullmatch(title)
    if not match or int(match[1]) != int(path.name.partition("-")[0]):
        raise ValueError(f"{path}: the first line is `# NUMBER. Title` with the file's number")
    return f"| {match[1]} | [{match[2]}]({path.name}) |\n"
