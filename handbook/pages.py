"""All pages that are made from the sources, by their name in docs/."""

from pathlib import Path

from handbook import (
    checks,
    commands,
    decisions,
    diagram,
    kinds,
    manifest,
    moved,
    reason_codes,
    roles,
)
from orchestrator.cli import cli

DOCS = Path(__file__).resolve().parents[1] / "docs"


def made() -> dict[str, str]:
    return {
        "audit-checks.md": checks.page(),
        "commands.md": commands.page(cli),
        "decisions/index.md": decisions.page(DOCS / "decisions"),
        "images/pass.svg": diagram.drawn(DOCS / "images" / "pass.yaml"),
        "manifest.md": manifest.page(),
        "troubleshooting.md": reason_codes.page(),
        **kinds.pages(),
        **moved.pages(),
        **{f"../roles/{name}": text for name, text in roles.made().items()},
    }
