"""Compares values of options by their meaning, so that equal values are not set again.

Ceph stores values in its own form. For example, the size `4G` becomes 4294967296, and the time
`10m` becomes 600. If only the texts were compared, such a value would be set again in every run.
"""

import hashlib
import re
from decimal import Decimal

TRUE, FALSE = frozenset({"true", "yes", "on", "1"}), frozenset({"false", "no", "off", "0"})
POWERS = " KMGTPE"
SECONDS = {"s": 1, "m": 60, "h": 3600, "d": 86400, "w": 604800}
DIGEST = "sha256:"
"""The prefix of the digests that replace secret values in the facts."""

SHOWN = len(DIGEST) + 12

_SECRET = re.compile(
    r"passw|secret|token|credential|api[ _-]?key|private|encryption[ _-]?key", re.IGNORECASE
)
"""Finds names of options whose values are secret. redact.py in plugins/module_utils has a copy."""
_NUMBER = re.compile(r"([+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?)\s*([KMGTPE]?)(i?)[bB]?")
_LEVELS = re.compile(r"(\d+)(?:/(\d+))?")
_DURATION = re.compile(r"(\d+)\s*(s|sec|m|min|h|hr|d|day|w|wk|week)s?")


def display_value(name: str, value: str) -> str:
    """Return the value as a plan may show it.

    For a secret, only the start of its digest is shown.
    """
    return short_digest(value) if is_secret(name) or value.startswith(DIGEST) else value


def is_secret(name: str) -> bool:
    """Return whether the name of an option says that its value is a secret."""
    return bool(_SECRET.search(name))


def short_digest(value: str) -> str:
    return _digest(value)[:SHOWN]


def are_equivalent(current: str, wanted: str) -> bool:
    """Return whether both values mean the same to Ceph.

    The current value is in Ceph's normalized form. The wanted value is as a person wrote it. Each
    of them may also be the digest of a secret.
    """
    if current.startswith(DIGEST) or wanted.startswith(DIGEST):
        return _digest(current) == _digest(wanted)
    return current == wanted or bool(_meanings(current) & _meanings(wanted))


def _digest(value: str) -> str:
    if value.startswith(DIGEST):
        return value
    return DIGEST + hashlib.sha256(value.encode()).hexdigest()


def _meanings(value: str) -> set[str | Decimal]:
    text = value.strip()
    return {
        *_parse_bool(text.lower()),
        *_numbers(text),
        *_duration(text.lower()),
        *_parse_log_level(text),
    }


def _parse_bool(text: str) -> list[str]:
    return [answer for answer, words in (("true", TRUE), ("false", FALSE)) if text in words]


def _numbers(text: str) -> list[Decimal]:
    found = _NUMBER.fullmatch(text)
    if not found:
        return []
    power = POWERS.index(found[2] or " ")
    bases = (1024,) if found[3] else (1024, 1000)
    return [Decimal(found[1]) * base**power for base in bases]


def _duration(text: str) -> list[Decimal]:
    found = _DURATION.fullmatch(text)
    return [Decimal(found[1]) * SECONDS[found[2][0]]] if found else []


def _parse_log_level(text: str) -> list[str]:
    """Return a log level as Ceph writes it, such as `1/5`.

    The result is empty if the text is not a log level. The first number is for the log
    file, and the second one for the log in memory. A single number means both.
    """
    found = _LEVELS.fullmatch(text)
    return [f"{int(found[1])}/{int(found[2] or found[1])}"] if found else []
