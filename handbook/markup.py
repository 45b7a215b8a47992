"""Turns Markdown that also reads well on a git host into the boxes and tabs of the site.

- A quote that begins with `> [!WARNING]` becomes a warning box.
- Between `<!-- tabs -->` and `<!-- end of tabs -->`, each heading begins a tab.
- A link to a decision becomes its path, because decisions are not on the site.

MkDocs calls the functions whose names begin with `on_`.
"""

import re
from typing import Any

WARNING = re.compile(r"^( *)> \[!WARNING\]\n((?: *>.*\n)+)", re.MULTILINE)
TABS = re.compile(r"^<!-- tabs -->\n(.*?)^<!-- end of tabs -->$", re.MULTILINE | re.DOTALL)
TAB_TITLE = re.compile(r"^#{2,4} (.+)\n", re.MULTILINE)
TAB_ANCHOR = re.compile(r'<label for="([^"]+)"')
DECISION = re.compile(r"\[([^\[\]]+)\]\((?:\.\./)?(decisions/[\w-]+\.md)\)")
NAME = re.compile(r"<code>(?=[^ <]+</code>)")


def on_config(config: Any) -> None:  # noqa: ANN401 - MkDocs has no types
    """Give each tab the anchor that its heading has on a git host."""
    config["mdx_configs"]["pymdownx.blocks.tab"]["slugify"] = _anchor


def on_page_markdown(markdown: str, **_: object) -> str:
    """Return the page in the syntax of the site's Markdown extensions."""
    markdown = DECISION.sub(r"\1 (see `docs/\2` in the repository)", markdown)
    return TABS.sub(_tabs, WARNING.sub(_box, markdown))


def on_page_content(html: str, page: Any, **_: object) -> str:  # noqa: ANN401 - as above
    """Mark code that is one word, so that the style sheet can keep tables from breaking it."""
    # Tabs get their anchors after MkDocs has collected those that links may name.
    page.present_anchor_ids |= set(TAB_ANCHOR.findall(html))
    return NAME.sub('<code class="name">', html)


def _anchor(title: str, separator: str) -> str:
    return separator.join(title.lower().split())


def _box(quote: re.Match[str]) -> str:
    indent = quote[1]
    lines = (f"{indent}    {line.lstrip(' ')[2:]}\n" for line in quote[2].splitlines())
    return f"{indent}!!! warning\n{''.join(lines)}"


def _tabs(group: re.Match[str]) -> str:
    _, *parts = TAB_TITLE.split(group[1])
    tabs = zip(parts[::2], parts[1::2], strict=True)
    return "".join(f"/// tab | {title}\n{body}///\n\n" for title, body in tabs)
