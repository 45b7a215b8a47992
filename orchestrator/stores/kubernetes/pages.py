"""Reads a long list from the API server with pagination."""

from collections.abc import Callable
from typing import Any

from kubernetes.client.exceptions import ApiException
from kubernetes.dynamic.exceptions import DynamicApiError

PIECE = 500
EXPIRED = 410

Answer = dict[str, Any]


def read_all(ask: Callable[..., Answer]) -> Answer:
    """Read all pages of a list from the API server, and return one list with all items.

    `ask` is a function that sends one list request. `ask(limit=..., _continue=...)` must return one
    page, and `ask()` must return the whole list.
    """
    found = ask(limit=PIECE)
    items = list(found.get("items") or ())
    while mark := (found.get("metadata") or {}).get("continue"):
        try:
            found = ask(limit=PIECE, _continue=mark)
        except (ApiException, DynamicApiError) as error:
            if error.status != EXPIRED:
                raise
            return ask()  # the continue token has expired: list again without pagination
        items += found.get("items") or ()
    return {**found, "items": items}
