"""Turns the `diff` of an Ansible task into a "before" text and an "after" text.

A `diff` holds two versions of a file or of a mapping. Ansible hides the `diff` of a task
that handles secrets, such as Ceph keys. For these tasks, only the number of changes is known.

This module does no I/O.
"""

import json
from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.model.names import HostName
from orchestrator.model.outcome import Difference
from orchestrator.shared.redact import without_digests
from orchestrator.shared.wording import pluralize


def secret_changes_summary(host: HostName, count: int) -> Difference:
    """Return a Difference that counts a host's changes to keys and other secrets.

    The content of these changes is not shown.
    """
    text = f"{pluralize(count, 'more change')}, whose content is secret\n"
    return Difference(host=host, task="", subject="keys and secrets", before="", after=text)


def task_differences(event_data: Mapping[str, Any]) -> Iterator[Difference]:
    """Return the changes that a task would make on one host.

    `event_data` is the data of the task's ansible-runner event.
    """
    result = event_data.get("res") or {}
    task = str(event_data.get("task", ""))
    diff = result.get("diff") or []
    entries = diff if isinstance(diff, list) else [diff]
    host = HostName(str(event_data.get("host", "")))
    for subject, before, after in _changed_entries(entries):
        yield Difference(host=host, task=task, subject=subject or task, before=before, after=after)


def _changed_entries(entries: list[Any]) -> Iterator[tuple[str, str, str]]:
    for entry in entries:
        if not isinstance(entry, Mapping):
            continue
        before = _comparable_text(entry.get("before"))
        after = _comparable_text(entry.get("after"))
        if before != after:
            subject = str(entry.get("after_header") or entry.get("before_header") or "")
            yield subject, without_digests(before), without_digests(after)


def _comparable_text(value: object) -> str:
    """Turn a value into lines that are easy to compare. A mapping gives one line for each value."""
    if value is None:
        return ""
    if isinstance(value, str):
        return value if not value or value.endswith("\n") else f"{value}\n"
    return "".join(f"{line}\n" for line in _flatten_to_lines("", value))


def _flatten_to_lines(name: str, value: object) -> Iterator[str]:
    if isinstance(value, Mapping):
        for key, inner in value.items():
            yield from _flatten_to_lines(f"{name} {key}".strip(), inner)
    else:
        text = value if isinstance(value, str) else json.dumps(value)
        yield f"{name} = {text}" if name else text
