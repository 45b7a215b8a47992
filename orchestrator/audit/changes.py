"""Compares the findings of two audits of one cluster: which are new, and which are gone."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from orchestrator.audit.findings import Finding, Severity
from orchestrator.model.derived import grouped

_QUANTITY = re.compile(r"(?<![\w./-])\d[\d.,]{0,24}(?![\w/-])(?: \w{1,20})?")
"""A number with its unit or noun, such as `1.5 TiB`. The number in `osd.3` is a part of a name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """A finding that only one of the audits has, or has in this form.

    - `evidence`: the lines that the other audit lacks
    - `affected`: if the other audit has this code too, the names that it lacks
    - `earlier_severity`: the severity in the earlier audit, if that differs
    """

    code: str
    severity: Severity
    evidence: tuple[str, ...]
    affected: tuple[str, ...] = ()
    earlier_severity: Severity | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Changes:
    """`regraded` has the findings that both audits have, with different severities."""

    new: tuple[Change, ...]
    gone: tuple[Change, ...]
    regraded: tuple[Change, ...]


def compare(earlier: Sequence[Finding], today: Sequence[Finding]) -> Changes:
    """Compare two lists of findings, each with the worst first."""
    return Changes(
        new=tuple(_only_in(today, earlier)),
        gone=tuple(_only_in(earlier, today)),
        regraded=tuple(_regraded(earlier, today)),
    )


def _only_in(findings: Sequence[Finding], others: Sequence[Finding]) -> Iterator[Change]:
    """Yield the findings that concern something which `others` does not name under their code.

    A finding stays the same if only its figures change, such as how full an OSD would get.
    """
    others_by_code = grouped(others, lambda finding: finding.check.name)
    for finding in findings:
        code = finding.check.name
        same_code = others_by_code.get(code, ())
        known_lines = {_without_figures(line) for other in same_code for line in other.evidence}
        known_names = {name for other in same_code for name in other.affected}
        new_lines = [line for line in finding.evidence if _without_figures(line) not in known_lines]
        new_names = [name for name in finding.affected if name not in known_names]
        has_more_lines = len(finding.evidence) > sum(len(other.evidence) for other in same_code)
        # A line can be reworded although it concerns the same things. So new lines alone count
        # only if there are more lines than before, or the finding has no names to compare.
        do_lines_count = has_more_lines or not finding.affected
        if new_names or (new_lines and do_lines_count):
            yield Change(
                code=code,
                severity=finding.severity,
                evidence=tuple(new_lines or finding.evidence),
                affected=tuple(new_names if same_code else ()),
            )


def _without_figures(evidence: str) -> str:
    return _QUANTITY.sub("#", evidence)


def _regraded(earlier: Sequence[Finding], today: Sequence[Finding]) -> Iterator[Change]:
    # The findings are reversed, so that the worst one of a check overwrites the others.
    earlier_severities = {finding.check.name: finding.severity for finding in reversed(earlier)}
    for code, (worst, *_) in grouped(today, lambda finding: finding.check.name).items():
        before = earlier_severities.get(code, worst.severity)
        if before != worst.severity:
            yield Change(
                code=code, severity=worst.severity, evidence=worst.evidence, earlier_severity=before
            )
