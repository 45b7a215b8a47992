"""A rule that compares several fields of a spec, which a schema cannot do.

Every kind of manifest has its own rules.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Generic, TypeVar

from orchestrator.model.manifest.problems import Finding, Path

Spec = TypeVar("Spec")


@dataclass(frozen=True, slots=True)
class Rule(Generic[Spec]):
    """A check, and the fields that it reads.

    The check is skipped if one of these fields is invalid. In a field's path, `*` means any key or
    index, and `**` at the end means everything below.
    """

    check: Callable[[Spec], Iterator[Finding]]
    reads: tuple[str, ...] = ()

    def readable(self, refused: tuple[Path, ...]) -> bool:
        return not any(_read(pattern, path) for pattern in self.reads for path in refused)


def apply(
    rules: tuple[Rule[Spec], ...], spec: Spec, refused: tuple[Path, ...]
) -> tuple[Finding, ...]:
    """The findings of all rules whose fields are valid.

    `refused` has the paths of invalid fields.
    """
    return tuple(found for rule in rules if rule.readable(refused) for found in rule.check(spec))


def _read(pattern: str, path: Path) -> bool:
    """Whether `path` is the field `pattern` or a parent of it. With `**`, children match too."""
    parts = pattern.split(".")
    below = parts[-1] == "**"
    parts = parts[:-1] if below else parts
    met = all(part in {"*", str(at)} for part, at in zip(parts, path, strict=False))
    return met and (below or len(path) <= len(parts))
