"""Converts a `Finding` to a `Problem` by adding the file name and line number."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from orchestrator.model.manifest.mistakes import problems
from orchestrator.model.manifest.mistakes.problems import Finding, Path, Problem
from orchestrator.model.manifest.text import nodes


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """Where a resource was read from. A resource from the Kubernetes API has no line numbers.

    `locate` returns the line and column of a field. `spell` returns a value as it is written in the
    file.
    """

    source: str
    locate: Callable[[Path], tuple[int, int]] = lambda _: (0, 0)
    spell: Callable[[Path], str] = lambda _: ""

    def problems(self, findings: Iterable[Finding]) -> tuple[Problem, ...]:
        return tuple(self._problem(finding) for finding in findings)

    def seen_from(self, source: str) -> str:
        """Return where the resource begins, for a message that is about the file `source`."""
        line, _ = self.locate(())
        if not line:
            return self.source
        return f"line {line}" if source == self.source else f"{self.source}:{line}"

    def _problem(self, finding: Finding) -> Problem:
        line, column = self.locate(finding.path)
        written = self.spell(finding.path)
        return problems.from_finding(
            finding, source=self.source, line=line, column=column, written=written
        )


def for_yaml_document(node: nodes.Node, source: str) -> Place:
    """Return a `Place` that looks up line numbers in one document of a YAML file."""
    return Place(
        source=source,
        locate=lambda path: nodes.line_and_column(node, path),
        spell=lambda path: nodes.source_text(node, path),
    )
