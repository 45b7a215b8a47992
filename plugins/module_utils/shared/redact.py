"""Removes Ceph keys from every text that leaves a module: messages, diffs, errors."""

from __future__ import annotations

import re

# A key is base64 of (u16 type, utime, u16 length, secret): type 1 starts with AQ, type 2 with Ag.
_KEY = re.compile(r"A[Qg][A-Za-z0-9+/]{36,}={0,2}")
_KEY_ASSIGNMENT = re.compile(
    r"(\bkey\b[\"']?\s*[:=]\s*[\"']?)[A-Za-z0-9+/]{16,}={0,2}", re.IGNORECASE
)
_SUSPICIOUS = r"(?:passw|secret|token|credential|api[ _-]?key|private|encryption[ _-]?key)"
_SECRET_NAME = re.compile(_SUSPICIOUS, re.IGNORECASE)
_SECRET_LINE = re.compile(
    rf"^(?P<name>(?=[^=#;\n]*{_SUSPICIOUS})[^=\n]*=[^\S\n]*)\S.*$", re.IGNORECASE | re.MULTILINE
)
# An RGW's state file has all its options on one line, as a Python literal inside a JSON string.
_SECRET_PAIR = re.compile(rf"""({_SUSPICIOUS}[\w.-]{{0,100}}['"]: )['"\\].*""", re.IGNORECASE)
HIDDEN = "********"
UNSHOWN = "(secret)"
"""What plans and diffs show for a secret value."""

# Do not match image digests (after `@sha256:`) or disk serial numbers (after `-` or `eui.`).
_DIGEST = re.compile(r"(?:(?<!@)sha256:|(?<![\w:-])(?<!eui\.))[0-9a-f]{16,64}(?![\w-])")
_SHORT_HASH = re.compile(
    rf'({_SUSPICIOUS}[\w.-]{{0,40}}"?(?:=|: | = )"?)[0-9a-f]{{6}}\b', re.IGNORECASE
)


def redact(text: str) -> str:
    """Replace everything that looks like a Ceph key."""
    return _KEY_ASSIGNMENT.sub(rf"\g<1>{HIDDEN}", _KEY.sub(HIDDEN, text))


def without_digests(text: str) -> str:
    """Hide digests and hashes of settings, because they could be used to guess a secret."""
    return _SHORT_HASH.sub(rf"\g<1>{UNSHOWN}", _DIGEST.sub(UNSHOWN, text))


def is_secret(name: str) -> bool:
    """Return whether an option's name suggests that its value is a secret."""
    return bool(_SECRET_NAME.search(name))


def redact_file(text: str) -> str:
    """Hide the Ceph keys in a file's text. Also hide option values that may be secret.

    The option's name decides whether its value counts as secret.
    """
    text = without_digests(redact(_SECRET_LINE.sub(rf"\g<name>{HIDDEN}", text)))
    return _SECRET_PAIR.sub(rf"\g<1>{HIDDEN}", text)
