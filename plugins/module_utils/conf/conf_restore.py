"""Computes the ceph.conf that `orchestrator release` leaves on a host.

No file is read or written here.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from . import ceph_conf

if TYPE_CHECKING:
    from collections.abc import Mapping

    Sections = Mapping[str, Mapping[str, str]]


def restore_original_layout(original: str, current: str, *added: Sections) -> str:
    """Return the text of a ceph.conf with the current options in the original layout.

    - `original`: the original text, saved when the host was adopted
    - `current`: the current text, without the lines that we wrote
    - `added`: more options to set, by section

    If `current` has new comments, its layout is used instead, so that the comments are kept.
    If all comments and options are unchanged, the result is exactly `original`.
    """
    wanted = ceph_conf.parse(current)
    for sections in added:
        for section, options in sections.items():
            wanted.setdefault(section, {}).update(options)
    base = original if _comments(current) <= _comments(original) else current
    base_options = ceph_conf.parse(base)
    current_lines = ceph_conf.option_lines(current)
    removed = {}
    for section, options in base_options.items():
        if unwanted_names := options.keys() - wanted.get(section, {}).keys():
            removed[section] = unwanted_names
    text = ceph_conf.remove_options(base, removed)
    if _options(ceph_conf.parse(text)) == _options(wanted):
        return text
    # If somebody has edited a line, copy the line unchanged, including its quotes.
    edited_lines: dict[str, dict[str, str]] = {}
    edited_options = _options(ceph_conf.parse(current)) - _options(base_options)
    for section, name, __ in edited_options & _options(wanted):
        edited_lines.setdefault(section, {})[name] = (
            current_lines[section, name].rstrip("\n") + "\n"
        )
    return ceph_conf.replace_lines(ceph_conf.edit(text, wanted), edited_lines)


def _options(sections: Sections) -> set[tuple[str, str, str]]:
    return {(section, *pair) for section, options in sections.items() for pair in options.items()}


def _comments(text: str) -> set[str]:
    return {line for line in text.splitlines() if "#" in line or ";" in line}
