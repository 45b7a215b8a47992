"""Mistakes in any text of an object, for example a variable that no tool has replaced.

These mistakes are searched first. Otherwise the rules for single fields would report the same value
with a misleading message.
"""

from collections.abc import Iterable, Iterator, Mapping

from orchestrator.model.manifest import traces, unfilled
from orchestrator.model.manifest.problems import Finding, Path

_FREE = (
    ("metadata", "annotations"),
    ("metadata", "managedFields"),
    ("spec", "annotations"),
    ("spec", "healthCheck", "livenessProbe"),
    ("spec", "healthCheck", "startupProbe"),
    ("spec", "metadataServer", "annotations"),
    ("spec", "metadataServer", "livenessProbe"),
    ("spec", "metadataServer", "startupProbe"),
    ("spec", "security", "kms"),
    ("status",),
)
"""These fields are not checked.

They have texts for other programs, shell commands, or values that no message may show.
"""
_OPTIONS = ("spec", "cephConfig")
"""Ceph's options may have variables, free text and passwords, so fewer checks apply."""


def findings(raw: Mapping[str, object]) -> tuple[Finding, ...]:
    """The mistakes in all texts of an object. There is at most one for each text."""
    return tuple(_in(raw, ()))


def besides(errors: Iterable[Finding], found: tuple[Finding, ...]) -> Iterator[Finding]:
    """All findings in `found`, and each of the `errors` that is about another field."""
    places = {one.path for one in found}
    yield from found
    yield from (error for error in errors if error.path not in places)


def _in(value: object, path: Path) -> Iterator[Finding]:
    if path in _FREE:
        return
    match value:
        case str():
            yield from _of(value, path)
        case Mapping():
            for key, inner in value.items():
                yield from _of(str(key), (*path, str(key)))
                yield from _in(inner, (*path, str(key)))
        case tuple():
            for index, inner in enumerate(value):
                yield from _in(inner, (*path, index))


def _of(text: str, path: Path) -> Iterator[Finding]:
    if path[: len(_OPTIONS)] == _OPTIONS:
        if wrong := unfilled.in_option(text):
            yield Finding(path, *wrong)
    elif wrong := unfilled.in_text(text) or traces.in_text(text):
        yield Finding(path, *wrong, text)
