"""Lets the site's search work without a web server. docs/assets/from-disk.js does the rest.

A browser may not fetch JSON from disk, so the theme then asks for the index as a script. The
theme's own plugin `offline` is not used: it loads a script from another site, and changes the
addresses that messages link to. MkDocs calls `on_post_build`.
"""

from pathlib import Path
from typing import Any


def on_post_build(config: Any) -> None:  # noqa: ANN401 - MkDocs has no types
    """Write the search index once more, as a script."""
    index = Path(config["site_dir"]) / "search" / "search_index.json"
    script = f"var __index = {index.read_text(encoding='utf-8')}"
    index.with_suffix(".js").write_text(script, encoding="utf-8")
