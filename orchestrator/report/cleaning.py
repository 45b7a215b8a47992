"""Redacts secret keys in the HTML report, and escapes invisible characters.

The Ansible modules must hide secret keys too, so we share their function `redact`. HTML is escaped
by the report's template, not here.
"""

import unicodedata

from markupsafe import Markup

from orchestrator.shared.redact import redact

HIDDEN_KINDS = frozenset({"Cc", "Cf", "Cs", "Co", "Zl", "Zp"})
"""Unicode categories of invisible characters, such as those that change the text's direction."""

KEPT = frozenset("\n\t")


def clean(value: object) -> object:
    """Redact secret keys in a string, and replace invisible characters with escape sequences.

    Values that aren't text are returned unchanged.
    """
    if not isinstance(value, str) or isinstance(value, Markup):
        return value
    text = redact(value)
    return text if text.isprintable() else "".join(map(_escape_if_invisible, text))


def _escape_if_invisible(character: str) -> str:
    hidden = character not in KEPT and unicodedata.category(character) in HIDDEN_KINDS
    return f"\\u{ord(character):04x}" if hidden else character
