"""Reads the Secrets in the variable `ceph_secrets`, and reports which of them are unusable."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Mapping
from typing import Any

from . import ciphertext
from .certificates import certificates

ALL = ""
"""The key in `unreadable` for a problem that affects all Secrets."""
_NON_TEXT_TYPES = (Mapping, list, tuple, set, bytes)


class UnreadableError(Exception):
    """A value cannot be used. The message never contains any part of the value."""

    def __init__(self, problem: str, *, encrypted: bool = False) -> None:
        super().__init__(problem)
        self.encrypted = encrypted


Evaluate = Callable[[Any], Any]


class Secrets:
    """Splits Secrets into usable ones (`values`) and unusable ones (`unreadable`, with reasons).

    `evaluate` resolves a template to its value, or raises UnreadableError. Secrets for which
    `is_wanted(name)` is false are skipped.
    """

    def __init__(
        self,
        raw: object,
        evaluate: Evaluate = lambda value: value,
        is_wanted: Callable[[str], bool] = lambda _name: True,
    ) -> None:
        self.values: dict[str, dict[str, str]] = {}
        self.unreadable: dict[str, dict[str, Any]] = {}
        self._evaluate = evaluate
        try:
            entries = self._mapping({} if raw is None else raw)
        except UnreadableError as error:
            self._add_unreadable(ALL, "ceph_secrets", error)
            return
        for name in entries:
            if is_wanted(str(name)):
                self._read(name, entries)

    def _read(self, name: object, entries: Mapping[Any, Any]) -> None:
        values: dict[str, str] = {}
        subject = "it"  # what an error message is about
        try:
            keys = self._mapping(entries[name])
            for key in keys:
                subject = f"its key {key}"
                values[str(key)] = self._text(keys[key])
        except UnreadableError as error:
            self._add_unreadable(str(name), subject, error)
        else:
            self.values[str(name)] = values

    def _mapping(self, raw: object) -> Mapping[Any, Any]:
        value = raw if isinstance(raw, Mapping) else self._evaluate(raw)
        if isinstance(value, Mapping):
            return value
        _refuse_ciphertext(value if isinstance(value, str) else "")
        raise UnreadableError("is no mapping of names to values")

    def _text(self, raw: object) -> str:
        """Evaluate one value, and return it as text. Raises UnreadableError.

        A template may give a list or a mapping: until 2.18, Ansible parses text that looks like
        JSON.
        """
        if isinstance(raw, _NON_TEXT_TYPES):
            raise UnreadableError("is no text")
        if (value := self._evaluate(raw)) is None:
            raise UnreadableError("has no value")
        text = as_text(value)
        _refuse_ciphertext(text)
        try:
            text.encode()
        except UnicodeError:
            raise UnreadableError("is no text in UTF-8") from None
        return text

    def _add_unreadable(self, name: str, subject: str, error: UnreadableError) -> None:
        self.unreadable[name] = {"problem": f"{subject} {error}", "encrypted": error.encrypted}

    def facts(self) -> dict[str, Any]:
        """Return the host facts about Secrets. They contain digests, but no secret values."""
        return {
            "secrets": digests(self.values),
            "certificates": certificates(self.values),
            "unreadable_secrets": self.unreadable,
        }


def _refuse_ciphertext(text: str) -> None:
    if problem := ciphertext.problem(text):
        raise UnreadableError(problem, encrypted=True)


def as_text(value: object) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def as_typed(text: str) -> str:
    """Return a name, password or key without the line break that `echo` or a YAML block adds."""
    return text.rstrip("\r\n")


def digests(secrets: Mapping[str, Mapping[str, Any]]) -> dict[str, dict[str, str]]:
    """Replace each secret by its digest, which can be compared but does not reveal the secret."""
    return {
        str(name): {str(key): _digest(value) for key, value in keys.items()}
        for name, keys in secrets.items()
    }


def _digest(value: object) -> str:
    return f"sha256:{hashlib.sha256(as_text(value).encode('utf-8', 'replace')).hexdigest()}"
