"""Redacts secret keys in the HTML report, and escapes invisible characters.

The Ansible modules must hide secret keys too, so we share their function `redact`. HTML is escaped
by the report's template, not here.
"""

import unicodedata

from markupsafe import Markup

from orchestrator.shared.redact import redact

INVISIBLE_CATEGORIES = frozenset({"Cc", "Cf", "Cs", "Co", "Zl", "Zp"})
"""Unicode categories of invisible characters, such as those that change the text's direction."""

ALLOWED_WHITESPACE = frozenset("\n\t")


def clean(value: object) -> object:
    """Redact secret keys in a string, and replace invisible characters with escape sequences.

    Values that aren't text are returned unchanged.
    """
    if not isinstance(value, str) or isinstance(value, Markup):
        return value
    text = redact(value)
    return text if text.isprintable() else "".join(map(_escape_if_invisible, text))


def _escape_if_invisible(character: str) -> str:
    is_invisible = (
        character not in ALLOWED_WHITESPACE
        and unicodedata.category(character) in INVISIBLE_CATEGORIES
    )
    return f"\\u{ord(character):04x}" if is_invisible else character
