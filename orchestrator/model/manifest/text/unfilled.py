"""Finds unreplaced placeholders, such as `${NAME}` (Flux) or `{{ name }}` (Helm).

Without this check, a placeholder would cause a misleading error. In a device filter, it would match
no device, and the cluster would get no OSDs.
"""

import re

_VARIABLE = re.compile(r"\$\{[^{}]*\}|\$\([A-Z_][A-Z0-9_]*\)|\$[A-Z_][A-Z0-9_]+")
_NON_CEPH_VARIABLE = re.compile(r"\$\{[^{}A-Z]*[A-Z][^{}]*\}")
"""Finds variables that another tool should have replaced, such as `${NAME}`.

Variables in lower case, such as `$host`, do not match, because Ceph replaces them itself.
"""
_UNQUOTED_TEMPLATE = re.compile(r"^[^#\"'\n]*?(\{\{[^\n]*)", re.MULTILINE)

IS_TEMPLATE = ("is a template", "render it first, as `helm template` does")


def find_placeholder(text: str) -> tuple[str, str] | None:
    """Return (message, remedy) if the string has an unreplaced placeholder, or None."""
    return _placeholder_message(text, _VARIABLE)


def find_option_placeholder(text: str) -> tuple[str, str] | None:
    """Look for a placeholder such as `${NAME}` in the value of a Ceph option.

    Return an error message and its remedy. Return None if there is no placeholder.
    """
    return _placeholder_message(text, _NON_CEPH_VARIABLE)


def _placeholder_message(text: str, variable: re.Pattern[str]) -> tuple[str, str] | None:
    _, _, after_opening_braces = text.partition("{{")
    if "}}" in after_opening_braces:
        return IS_TEMPLATE
    names = ", ".join(dict.fromkeys(variable.findall(text)))
    if not names:
        return None
    return f"contains {names}, which no tool has replaced", "run it through `flux envsubst` first"


def find_template_position(text: str) -> tuple[int, int] | None:
    """Return the line and column of the first unquoted `{{` in `text`, or None."""
    match = _UNQUOTED_TEMPLATE.search(text)
    if not match:
        return None
    start = match.start(1)
    return text.count("\n", 0, start) + 1, start - text.rfind("\n", 0, start)
