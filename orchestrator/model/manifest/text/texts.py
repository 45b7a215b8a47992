"""Checks a resource's strings for control characters, unreplaced variables and pasting mistakes.

If a field has such a mistake, its other errors are hidden, because they would be misleading.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from functools import lru_cache

from orchestrator.model.manifest.mistakes.problems import ABSENT, Finding, Path
from orchestrator.model.manifest.text import traces, unfilled, unfit
from orchestrator.shared import ciphertext

_SKIPPED_PATHS = (("metadata", "managedFields"), ("status",))
_ANNOTATIONS = ("metadata", "annotations")
_OUR_PREFIX = "ceph-orchestrator/"
_UNRESTRICTED_FIELDS = (
    _ANNOTATIONS,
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
)
"""The fields whose strings may have variables and any printable character.

They contain text for other programs, shell commands, or values that must not appear in
messages.
"""
_CEPH_OPTION_FIELDS = (
    ("spec", "cephConfig"),
    ("spec", "gateway", "rgwConfig"),
    ("spec", "gateway", "rgwCommandFlags"),
)
"""The fields that contain Ceph options.

Fewer checks apply to them, because Ceph options may contain variables, free text and
passwords.
"""
_FREE_TEXT_FIELDS = (("spec", "displayName"), ("spec", "opaqueData"))
"""The fields with free text, where a typographic quote or a joined emoji is no mistake."""


def check_strings(
    raw: Mapping[str, object], unknown_fields: Iterable[Finding] = ()
) -> tuple[Finding, ...]:
    """Check all strings in a resource. Return at most one finding for each string.

    The values of `unknown_fields` are never used, so any character is allowed in them.
    """
    return tuple(_check_nested_strings(raw, (), {field.path for field in unknown_fields}))


def merge_findings(
    errors: Iterable[Finding], string_findings: tuple[Finding, ...]
) -> Iterator[Finding]:
    """Merge the findings of the string checks with the other validation errors.

    If a field has a finding from a string check, drop the other errors of that field.
    """
    reported_paths = {finding.path for finding in string_findings}
    yield from string_findings
    yield from (error for error in errors if error.path not in reported_paths)


def _check_nested_strings(
    value: object, path: Path, unknown_paths: Collection[Path]
) -> Iterator[Finding]:
    if path in _SKIPPED_PATHS or _is_foreign_annotation(path):
        return
    match value:
        case str():
            # `unfit` finds control characters and overlong names. It returns (message, remedy).
            character_problem = (
                None if _is_below(path, unknown_paths) else unfit.find_in_value(value, path)
            )
            yield from _check_string(value, path, character_problem)
        case Mapping():
            for key, inner in value.items():
                key_path = (*path, str(key))
                yield from _check_string(str(key), key_path, unfit.find_in_key(str(key)))
                yield from _check_nested_strings(inner, key_path, unknown_paths)
        case tuple():
            for index, inner in enumerate(value):
                yield from _check_nested_strings(inner, (*path, index), unknown_paths)


def _is_foreign_annotation(path: Path) -> bool:
    return path[:-1] == _ANNOTATIONS and not str(path[-1]).startswith(_OUR_PREFIX)


def _check_string(
    text: str, path: Path, character_problem: tuple[str, str] | None
) -> Iterator[Finding]:
    """Yield a string's first problem: it is still encrypted, `character_problem`, or any other."""
    if encryption_message := ciphertext.problem(text):
        yield Finding(path, encryption_message, ciphertext.REMEDY)
        return
    problem = character_problem or _find_mistake(text, path)
    if problem:
        message, remedy = problem
        may_be_password = _is_below(path, _CEPH_OPTION_FIELDS)
        shown_value = ABSENT if may_be_password else text
        yield Finding(path, message, remedy, shown_value)


def _find_mistake(text: str, path: Path) -> tuple[str, str] | None:
    """Return (message, remedy) for an unreplaced variable or a pasting mistake, or None."""
    if _is_below(path, _UNRESTRICTED_FIELDS):
        return None
    if _is_below(path, _CEPH_OPTION_FIELDS):
        return unfilled.find_option_placeholder(text)
    if path in _FREE_TEXT_FIELDS:
        return unfilled.find_placeholder(text)
    return _find_placeholder_or_pasted(text)


def _is_below(path: Path, sections: Collection[Path]) -> bool:
    return any(path[:depth] in sections for depth in range(1, len(path) + 1))


@lru_cache(maxsize=256)  # objects of one kind repeat most of their words
def _find_placeholder_or_pasted(text: str) -> tuple[str, str] | None:
    return unfilled.find_placeholder(text) or traces.find_pasted_character(text)
