"""Adds the pages of all kinds to the site's navigation.

So a new kind needs no line in mkdocs.yml. MkDocs calls `on_config` before it builds the
site.
"""

from pathlib import Path
from typing import Any

KINDS = "kinds/"
"""This entry in the navigation means all pages of the folder."""


def on_config(config: Any) -> Any:  # noqa: ANN401 - MkDocs has no types
    config["nav"] = _filled(config["nav"], Path(config["docs_dir"]))
    return config


def _filled(entry: Any, docs: Path) -> Any:  # noqa: ANN401 - any part of the navigation
    if entry == KINDS:
        return [{one.stem: f"{KINDS}{one.name}"} for one in sorted((docs / KINDS).glob("*.md"))]
    if isinstance(entry, list):
        return [_filled(one, docs) for one in entry]
    if isinstance(entry, dict):
        return {title: _filled(one, docs) for title, one in entry.items()}
    return entry
