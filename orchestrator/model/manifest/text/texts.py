"""Checks all strings in a resource for unreplaced variables and for stray Unicode characters.

If a field has such a mistake, its other errors are hidden, because they would be misleading.
"""

from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache

from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.manifest.text import traces, unfilled

_FREE = (
    ("metadata", "annotations"),
    ("metadata", "managedFields"),
    ("spec", "additionalConfig", "bucketLifecycle"),
    ("spec", "additionalConfig", "bucketPolicy"),
    ("spec", "annotations"),
    ("spec", "gateway", "annotations"),
    ("spec", "gateway", "service", "annotations"),
    ("spec", "healthCheck", "livenessProbe"),
    ("spec", "healthCheck", "readinessProbe"),
    ("spec", "healthCheck", "startupProbe"),
    ("spec", "metadataServer", "annotations"),
    ("spec", "metadataServer", "livenessProbe"),
    ("spec", "metadataServer", "startupProbe"),
    ("spec", "security", "kms"),
    ("status",),
)
"""The fields whose strings are not checked.

They contain text for other programs, shell commands, or values that must not appear in
messages.
"""
_OPTIONS = (
    ("spec", "cephConfig"),
    ("spec", "gateway", "rgwConfig"),
    ("spec", "gateway", "rgwCommandFlags"),
)
"""The fields that contain Ceph options.

Fewer checks apply to them, because Ceph options may contain variables, free text and
passwords.
"""
_PROSE = (("spec", "displayName"), ("spec", "opaqueData"))
"""The fields with free text, where a typographic quote or a joined emoji is no mistake."""


def check_strings(raw: Mapping[str, object]) -> tuple[Finding, ...]:
    """Check all strings in a resource. Return at most one finding for each string."""
    return tuple(_check_nested_strings(raw, ()))


def merge_findings(
    errors: Iterable[Finding], string_findings: tuple[Finding, ...]
) -> Iterator[Finding]:
    """Merge the findings of the string checks with the other validation errors.

    If a field has a finding from a string check, drop the other errors of that field.
    """
    places = {one.path for one in string_findings}
    yield from string_findings
    yield from (error for error in errors if error.path not in places)


def _check_nested_strings(value: object, path: Path) -> Iterator[Finding]:
    if path in _FREE:
        return
    match value:
        case str():
            yield from _check_string(value, path)
        case Mapping():
            for key, inner in value.items():
                yield from _check_string(str(key), (*path, str(key)))
                yield from _check_nested_strings(inner, (*path, str(key)))
        case tuple():
            for index, inner in enumerate(value):
                yield from _check_nested_strings(inner, (*path, index))


def _check_string(text: str, path: Path) -> Iterator[Finding]:
    if any(path[: len(options)] == options for options in _OPTIONS):
        if wrong := unfilled.find_option_placeholder(text):
            yield Finding(path, *wrong)
    elif wrong := (unfilled.find_placeholder if path in _PROSE else _problem_and_remedy)(text):
        yield Finding(path, *wrong, text)


@lru_cache(maxsize=256)  # objects of one kind repeat most of their words
def _problem_and_remedy(text: str) -> tuple[str, str] | None:
    return unfilled.find_placeholder(text) or traces.find_pasted_character(text)
