"""All pages that are made from the sources, by their name in docs/."""

from pathlib import Path

from handbook import commands, decisions, diagram, kinds, manifest
from orchestrator.cli import cli

DOCS = Path(__file__).resolve().parents[1] / "docs"


def made() -> dict[str, str]:
    return {
        "commands.md": commands.page(cli),
        "decisions/index.md": decisions.page(DOCS / "decisions"),
        "images/pass.svg": diagram.drawn(DOCS / "images" / "pass.yaml"),
        "manifest.md": manifest.page(),
        **kinds.pages(),
    }
