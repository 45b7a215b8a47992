"""Builds links to the documentation.

By default a link points to the file that is installed with the program. If you host the
site that `make docs` builds, set ORCHESTRATOR_DOCS to its URL.
"""

import os
from collections.abc import Iterable
from pathlib import Path

from orchestrator.ansible import content
from orchestrator.model.plan import Reason

PAGE = "troubleshooting"
SITE = "ORCHESTRATOR_DOCS"


def troubleshooting_file() -> Path:
    """Return the path of the file that explains all reason codes."""
    return content.root() / "docs" / f"{PAGE}.md"


def help_link(code: str) -> str:
    """Return the link to the documentation section that explains a reason code."""
    return f"{_troubleshooting_url()}#{code.lower()}"


def help_lines(reasons: Iterable[Reason]) -> list[str]:
    """Return one line with a documentation link for each distinct reason code."""
    return [f"help: {help_link(code)}" for code in dict.fromkeys(reason.code for reason in reasons)]


def _troubleshooting_url() -> str:
    """Return the URL or path of the troubleshooting page.

    If ORCHESTRATOR_DOCS is set, this is a URL on that site. Otherwise it is the local file. The
    path is relative only inside a checkout: a service runs in `/`, and its log is read elsewhere.
    """
    site = os.environ.get(SITE)
    if site:
        return f"{site.rstrip('/')}/{PAGE}/"
    file = troubleshooting_file()
    is_in_checkout = Path.cwd() == content.root()
    return str(file.relative_to(content.root())) if is_in_checkout else file.as_uri()
