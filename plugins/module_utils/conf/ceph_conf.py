"""Reads and edits ceph.conf. Lines that need no change stay exactly as they are."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from ..shared import conf_syntax

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

_SECTION = re.compile(r"^\s*\[((?:\\.|[^]\\])*)\]")
_OPTION = re.compile(r"^\s*([^=#;\[\s][^=]*)=(.*)$")
_LINE = re.compile(r"[^\r\n]*(?:\r\n?|\n)|[^\r\n]+")


class Entry(NamedTuple):
    """One option, heading or other line of ceph.conf.

    If a line ends with a backslash, the next line belongs to the same entry.
    """

    text: str
    section: str
    name: str
    value: str


def option_name(name: str) -> str:
    """Normalize an option name: `mon host` and `mon-host` both become `mon_host`."""
    return re.sub(r"\s+|-", "_", name.strip()).lower()


def parse(text: str) -> dict[str, dict[str, str]]:
    """Map each section to its options and their values.

    If an option is set several times, the last value counts.
    """
    sections: dict[str, dict[str, str]] = {}
    for entry in _entries(text):
        if entry.section:
            section = sections.setdefault(entry.section, {})
            if entry.name:
                section[entry.name] = entry.value
    return sections


def edit(text: str, settings: Mapping[str, Mapping[str, str | None]]) -> str:
    """Set options in the text of ceph.conf. The value None removes an option.

    All other text stays exactly as it is. Raise ConfSyntaxError for a section, name or value that
    cannot be written in the file's syntax.
    """
    wanted = {}
    for section, options in settings.items():
        wanted[section] = {option_name(name): value for name, value in options.items()}
    lines: list[str] = []
    section_ends: dict[str, int] = {}
    present: set[tuple[str, str]] = set()
    for entry in _entries(text):
        line = _edit_entry(entry, wanted.get(entry.section, {}))
        present.add((entry.section, entry.name))
        if line:
            lines.append(line)
        if entry.section and entry.text.strip():
            section_ends[entry.section] = len(lines)
    return _add_missing_lines(lines, section_ends, _missing_lines(wanted, present))


def remove_options(text: str, settings: Mapping[str, Iterable[str]]) -> str:
    """Remove the given options from the text of ceph.conf, and drop sections that become empty."""
    return replace_lines(text, {name: dict.fromkeys(options) for name, options in settings.items()})


def option_lines(text: str) -> dict[tuple[str, str], str]:
    """Map each section and option to the line that sets the option."""
    return {(entry.section, entry.name): entry.text for entry in _entries(text) if entry.name}


def replace_lines(text: str, new_lines: Mapping[str, Mapping[str, str | None]]) -> str:
    """Replace whole option lines in the text of ceph.conf.

    The new lines are given by section and option name. None removes the line. Sections that become
    empty are removed too.
    """
    wanted = {
        (section, option_name(name)): line or ""
        for section, options in new_lines.items()
        for name, line in options.items()
    }
    edited = "".join(
        wanted.get((entry.section, entry.name), entry.text) for entry in _entries(text)
    )
    if edited == text:
        return text
    non_empty = {entry.section for entry in _entries(edited) if _has_content(entry)}
    remaining = [
        entry.text
        for entry in _entries(edited)
        if entry.section not in new_lines or entry.section in non_empty
    ]
    if remaining and not remaining[-1].strip() and text.splitlines()[-1].strip():
        remaining.pop()  # the blank line before a removed section
    return "".join(remaining)


def has_content(text: str) -> bool:
    """Return whether `text` contains anything besides section headers and blank lines."""
    return any(_has_content(entry) for entry in _entries(text))


def _has_content(entry: Entry) -> bool:
    return bool(entry.text.strip()) and not _SECTION.match(entry.text)


def _edit_entry(entry: Entry, options: Mapping[str, str | None]) -> str:
    if not entry.name or entry.name not in options:
        return entry.text
    value = options[entry.name]
    if value is None:
        return ""
    return entry.text if value == entry.value else conf_syntax.option(entry.name, value) + "\n"


def _missing_lines(
    wanted: Mapping[str, Mapping[str, str | None]], present: set[tuple[str, str]]
) -> dict[str, list[str]]:
    missing = {}
    for section, options in wanted.items():
        missing[section] = [
            conf_syntax.option(name, value) + "\n"
            for name, value in options.items()
            if value is not None and (section, name) not in present
        ]
    return missing


def _add_missing_lines(
    lines: list[str], section_ends: Mapping[str, int], missing: Mapping[str, list[str]]
) -> str:
    """Insert the new lines at the end of their sections, and append the new sections."""
    if lines and not lines[-1].endswith("\n"):
        lines[-1] += "\n"
    existing = [section for section in missing if section in section_ends]
    for section in sorted(existing, key=lambda name: section_ends[name], reverse=True):
        end = section_ends[section]
        lines[end:end] = missing[section]
    for section, added in missing.items():
        if added and section not in section_ends:
            if lines:
                lines.append("\n")
            lines += [conf_syntax.heading(section) + "\n", *added]
    return "".join(lines)


def _entries(text: str) -> Iterator[Entry]:
    """Split the text into entries. Lines that end with a backslash are joined with the next."""
    section = ""
    original_text = joined = ""
    for line in _LINE.findall(text):
        original_text += line
        line_text = line.rstrip("\r\n")
        # Ceph preserves the indentation of a continuation line. After a comma or a space it has no
        # effect, so drop it there.
        if joined.endswith((",", " ", "\t")):
            line_text = line_text.lstrip(" \t")
        is_continued = line_text == conf_syntax.before_comment(line_text) + "\\"
        joined += line_text[:-1] if is_continued else line_text
        if not is_continued:
            entry = _entry(original_text, joined, section)
            section = entry.section
            original_text = joined = ""
            yield entry
    if original_text:
        yield _entry(original_text, joined, section)


def _entry(text: str, joined: str, section: str) -> Entry:
    if header := _SECTION.match(joined):
        return Entry(text, section=conf_syntax.unescape(header[1]), name="", value="")
    if option := _OPTION.match(joined):
        return Entry(text, section, option_name(option[1]), conf_syntax.read_value(option[2]))
    return Entry(text, section, name="", value="")
