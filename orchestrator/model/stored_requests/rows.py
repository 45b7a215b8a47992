"""Descriptors for the attributes ("rows") of `StoredRequests`: one key, or a key prefix.

Accessed on the class, a row returns itself, so that writers can get its key. Accessed on an
instance, it returns the parsed value, which is cached as with `functools.cached_property`.
"""

from collections.abc import Callable, Mapping
from typing import Generic, Protocol, Self, TypeVar, overload

from orchestrator.model.formats.raw import Raw

Value = TypeVar("Value")


class _Store(Protocol):
    _documents: Mapping[str, Raw]


class _Row:
    def __set_name__(self, owner: type, attribute: str) -> None:
        self._attribute = attribute


class Key(_Row, Generic[Value]):
    """A row for one document. Its value is None if the document is not stored."""

    def __init__(self, key: str, parse: Callable[[Raw], Value | None]) -> None:
        self.key = key
        self._parse = parse

    @overload
    def __get__(self, store: None, owner: type) -> Self: ...
    @overload
    def __get__(self, store: _Store, owner: type) -> Value | None: ...
    def __get__(self, store: _Store | None, owner: type) -> Self | Value | None:
        if store is None:
            return self
        document = store._documents.get(self.key)  # noqa: SLF001 - a row is part of its class
        value = None if document is None else self._parse(document)
        vars(store)[self._attribute] = value
        return value


class Prefix(_Row, Generic[Value]):
    """A row for all documents whose keys have a prefix. The rest of a key is the document's name.

    Its value maps names to parsed documents, without those for which `parse` returns None.
    """

    def __init__(self, prefix: str, parse: Callable[[Raw], Value | None]) -> None:
        self.prefix = prefix
        self._parse = parse

    def key(self, name: str) -> str:
        return f"{self.prefix}{name}"

    @overload
    def __get__(self, store: None, owner: type) -> Self: ...
    @overload
    def __get__(self, store: _Store, owner: type) -> Mapping[str, Value]: ...
    def __get__(self, store: _Store | None, owner: type) -> Self | Mapping[str, Value]:
        if store is None:
            return self
        values: dict[str, Value] = {}
        for key, document in store._documents.items():  # noqa: SLF001 - as above
            value = self.parse(key, document) if key.startswith(self.prefix) else None
            if value is not None:
                values[key.removeprefix(self.prefix)] = value
        vars(store)[self._attribute] = values
        return values

    def parse(self, key: str, document: Raw) -> Value | None:
        """Parse a document. Return None if its content belongs under a different key."""
        value = self._parse(document)
        return value if getattr(value, "key", key) == key else None
