"""Reads a long list from the API server in pieces."""

from collections.abc import Callable
from typing import Any

from kubernetes.client.exceptions import ApiException
from kubernetes.dynamic.exceptions import DynamicApiError

PIECE = 500
EXPIRED = 410

Answer = dict[str, Any]


def whole(ask: Callable[..., Answer]) -> Answer:
    """Read a list in pieces, and return it with the items of all pieces.

    `ask` sends one request. `limit` is the size of a piece. `_continue` is the mark at the end of
    the piece before. Without these two arguments, `ask` must return the whole list.
    """
    found = ask(limit=PIECE)
    items = list(found.get("items") or ())
    while mark := (found.get("metadata") or {}).get("continue"):
        try:
            found = ask(limit=PIECE, _continue=mark)
        except (ApiException, DynamicApiError) as error:
            if error.status != EXPIRED:
                raise
            return ask()  # the server has forgotten the position in the list: read all at once
        items += found.get("items") or ()
    return {**found, "items": items}
