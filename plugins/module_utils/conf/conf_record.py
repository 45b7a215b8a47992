"""Records our changes to a host's ceph.conf: each new line, and the line that it replaced.

When the cluster is removed or handed over, we use this record to restore the original lines.

Early versions of this code wrote no record. In that case we check whether ceph.conf begins
like a file that we generate. If it does, we assume that we wrote the options in `WRITTEN`.
"""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..shared import conf_syntax
from . import ceph_conf

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

PATH = "/var/lib/ceph-orchestrator/ceph.conf.json"

WRITTEN: Mapping[str, tuple[str, ...]] = {
    "global": ("fsid", "mon_host", "public_network", "cluster_network"),
    "osd": ("crush_location",),
    "mon.*": ("public_addr", "public_addrv"),
}
"""Options that roles write into ceph.conf, by section.

`mon.*` stands for the section of any mon.
"""

_GENERATED_FILE_START = re.compile(r"\[global\]\nfsid = \S+\n(mon_host = \[?v[12]:.*\n|\s*(\[|\Z))")

Entries = dict[str, dict[str, dict[str, Any]]]
"""The lines that we wrote in ceph.conf, by section and option name.

In each entry, `value` is the value that we wrote. `before` is the line that we replaced,
or None.
"""


def updated_record(old_conf: str, new_conf: str) -> str:
    """Return the updated JSON record of the lines that we wrote in ceph.conf.

    The arguments are the text of ceph.conf before and after our edit.
    """
    entries = _entries(old_conf)
    old_options = ceph_conf.parse(old_conf)
    lines = ceph_conf.option_lines(old_conf)
    for section, options in ceph_conf.parse(new_conf).items():
        for name, value in options.items():
            if old_options.get(section, {}).get(name) != value:
                section_entries = entries.setdefault(section, {})
                original_line = (
                    section_entries[name]["before"]
                    if name in section_entries
                    else lines.get((section, name))
                )
                section_entries[name] = {"value": value, "before": original_line}
    return json.dumps(entries, indent=1, sort_keys=True) + "\n"


def revert_our_lines(text: str) -> str:
    """Remove our lines from the text of ceph.conf, and restore the lines that they replaced.

    If somebody has changed one of our lines, the line is kept. Return "" if nothing is left.
    """
    current = ceph_conf.parse(text)
    original_lines: dict[str, dict[str, str | None]] = {}
    for section, options in _entries(text).items():
        original_lines[section] = {}
        for name, entry in options.items():
            # Our earlier releases did not escape values, and recorded them as written in the file.
            our_values = (entry["value"], conf_syntax.read_value(entry["value"]))
            if current.get(section, {}).get(name) in our_values:
                original_lines[section][name] = entry["before"]
    reverted = ceph_conf.replace_lines(text, original_lines)
    return reverted if ceph_conf.has_content(reverted) else ""


def remove_daemon_options(text: str, settings: Mapping[str, Sequence[str]]) -> str:
    """Return the text of ceph.conf without the options of removed daemons.

    `settings` lists these options by section. If the host has a record of our edits, only the
    options that we wrote are deleted. Otherwise all listed options are deleted, because no
    daemon reads them any more.
    """
    if not Path(PATH).exists():
        return ceph_conf.remove_options(text, settings)
    entries = _entries(text)
    written_by_us = {}
    for section, names in settings.items():
        written_by_us[section] = [name for name in names if name in entries.get(section, {})]
    return ceph_conf.remove_options(text, written_by_us)


def _entries(text: str) -> Entries:
    """Read the record of our lines. Without a record, guess them from the `text` of ceph.conf."""
    try:
        document = json.loads(Path(PATH).read_bytes())
    except FileNotFoundError:
        return _guess_entries(text)
    except (OSError, ValueError):
        return {}  # without a readable record no line counts as ours
    return _valid_entries(document) if isinstance(document, dict) else {}


def _valid_entries(document: Mapping[str, Any]) -> Entries:
    entries: Entries = {}
    for section, options in document.items():
        if isinstance(options, dict):
            entries[str(section)] = {
                str(name): {"value": str(entry["value"]), "before": entry.get("before")}
                for name, entry in options.items()
                if isinstance(entry, dict) and "value" in entry
            }
    return entries


def _guess_entries(text: str) -> Entries:
    if not _GENERATED_FILE_START.match(text):
        return {}
    entries: Entries = {}
    for section, options in ceph_conf.parse(text).items():
        for pattern, our_options in WRITTEN.items():
            if re.fullmatch(pattern.replace("*", ".+"), section):
                entries[section] = {
                    name: {"value": value, "before": None}
                    for name, value in options.items()
                    if name in our_options
                }
    return entries
