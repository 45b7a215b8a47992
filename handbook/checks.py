"""Makes the page about the checks of `orchestrator audit` from their table."""

from orchestrator.audit.table import CHECKS

HEAD = """\
# The checks of the audit

[`orchestrator audit`](audit.md) makes these checks. `make reference` writes this page.
"""


def page() -> str:
    sections = (
        f"## {check.name}\n\n{check.looks_for} {check.danger}\n\n"
        f"**What to do:** {check.remedy}\n\n**In a manifest:** {check.field}.\n"
        for check in CHECKS
    )
    return "\n".join((HEAD, *sections))
