"""Defines `Rule`, a check that compares several fields of a spec.

Rules are needed because a schema checks each field alone. Every kind of manifest has its own
rules.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from typing import Generic, TypeVar

from orchestrator.model.manifest.mistakes.problems import Finding, Path

Spec = TypeVar("Spec")


@dataclass(frozen=True, slots=True)
class Rule(Generic[Spec]):
    """A validation function (`check`), and the spec fields that the function reads (`reads`).

    The function is skipped if one of these fields is invalid. In `reads`, `*` stands for any key
    or index. `**` at the end of a path stands for all nested fields.
    """

    check: Callable[[Spec], Iterator[Finding]]
    reads: tuple[str, ...] = ()

    def readable(self, invalid_paths: tuple[Path, ...]) -> bool:
        return not any(
            _affects_field(pattern, path) for pattern in self.reads for path in invalid_paths
        )


def apply(rules: Iterable[Rule[Spec]], spec: Spec, refused: Iterable[Finding]) -> list[Finding]:
    """Return the findings of the rules. A rule is skipped if it reads a field that was refused."""
    invalid_paths = tuple(finding.path[1:] for finding in refused)
    readable = (rule for rule in rules if rule.readable(invalid_paths))
    return in_spec(finding for rule in readable for finding in rule.check(spec))


def in_spec(findings: Iterable[Finding]) -> list[Finding]:
    """Return the findings with `spec` in front of their paths."""
    return [replace(finding, path=("spec", *finding.path)) for finding in findings]


def _affects_field(pattern: str, path: Path) -> bool:
    """Return whether an invalid value at `path` makes the field `pattern` unusable.

    For example, the pattern `mon.count` is affected by the paths `mon.count` and `mon`. The
    pattern `mon.**` is affected by `mon` and by every path inside `mon`.
    """
    parts = pattern.split(".")
    includes_nested = parts[-1] == "**"
    parts = parts[:-1] if includes_nested else parts
    has_common_start = all(
        part in {"*", str(path_part)} for part, path_part in zip(parts, path, strict=False)
    )
    return has_common_start and (includes_nested or len(path) <= len(parts))
