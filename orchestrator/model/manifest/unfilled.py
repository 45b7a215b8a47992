"""Placeholders that a tool should have replaced, such as `${NAME}` (Flux) or `{{ name }}` (Helm).

If such a text were used, no device would match it, and the cluster would get no OSDs; or it would
be refused with a misleading message.
"""

import re

_VARIABLE = re.compile(r"\$\{[^{}]*\}|\$\([A-Z_][A-Z0-9_]*\)|\$[A-Z_][A-Z0-9_]+")
_NOT_CEPHS = re.compile(r"\$\{[^{}]*[A-Z][^{}]*\}")
"""Finds variables that another tool should have replaced, such as `${NAME}`.

Ceph replaces `$host` and similar variables itself. Their names are in lower case.
"""
_TEMPLATE = re.compile(r"\{\{.*?\}\}", re.DOTALL)
_UNQUOTED_TEMPLATE = re.compile(r"^[^#\"'\n]*?(\{\{[^\n]*)", re.MULTILINE)

IS_TEMPLATE = ("is a template", "render it first, as `helm template` does")

Words = tuple[str, str]
"""A message and its remedy."""


def in_text(text: str) -> Words | None:
    """Message and remedy if a value has a placeholder."""
    return _told(text, _VARIABLE)


def in_option(text: str) -> Words | None:
    """Message and remedy if the value of a Ceph option has a placeholder."""
    return _told(text, _NOT_CEPHS)


def _told(text: str, variable: re.Pattern[str]) -> Words | None:
    if _TEMPLATE.search(text):
        return IS_TEMPLATE
    names = ", ".join(dict.fromkeys(variable.findall(text)))
    if not names:
        return None
    return f"contains {names}, which no tool has replaced", "run it through `flux envsubst` first"


def template(text: str) -> tuple[int, int] | None:
    """Line and column where a template begins, in a text that is not valid YAML."""
    found = _UNQUOTED_TEMPLATE.search(text)
    if not found:
        return None
    start = found.start(1)
    return text.count("\n", 0, start) + 1, start - text.rfind("\n", 0, start)
