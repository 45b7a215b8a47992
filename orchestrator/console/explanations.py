"""Reads the explanations of reason codes from the documentation.

The HTML report includes them, because it can't link to the documentation.
"""

import re
from functools import cache

from orchestrator.console import links

TITLE = re.compile(r"^#{1,3} +(\S.*)$", re.MULTILINE)
LINK = re.compile(r"\[([^\[\]]+)\]\([^()]*\)")


@cache
def explanations() -> dict[str, tuple[str, ...]]:
    """Return the explanation of each code, as paragraphs of plain text.

    The result is empty if the documentation isn't installed.
    """
    try:
        text = links.troubleshooting_file().read_text(encoding="utf-8")
    except OSError:
        return {}
    titles = TITLE.split(text)[1:]
    return {
        title: tuple(_strip_markdown(part) for part in body.strip().split("\n\n"))
        for title, body in zip(titles[::2], titles[1::2], strict=True)
    }


def _strip_markdown(markdown: str) -> str:
    words = " ".join(markdown.split())
    return LINK.sub(r"\1", words).replace("**", "").replace("`", "")
