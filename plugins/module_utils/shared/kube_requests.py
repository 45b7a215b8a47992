"""Adds timeouts and pagination to Python's Kubernetes client, for the operator and the modules."""

from __future__ import annotations

import json
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Callable

PAGE_SIZE = 500  # the same as kubectl's
NO_CACHE = "/dev/null/none"
"""An unusable path, which disables the discovery cache file of the dynamic client.

The default path is easy to guess, so another user could put a forged file there.
"""


def api_client(library: Any, settings: Any, seconds: tuple[float, float]) -> Any:  # noqa: ANN401
    """Return an ApiClient that notices a lost connection, by timeouts and by TCP keepalive.

    `library` is the module `kubernetes.client`, and `settings` is its Configuration.
    """
    settings.keep_alive = True
    client = library.ApiClient(settings)
    client.rest_client.request = with_default_timeout(client.rest_client.request, seconds)
    return client


def with_default_timeout(
    request: Callable[..., Any], seconds: tuple[float, float]
) -> Callable[..., Any]:
    """Wrap the client's request function, so that every request has a timeout.

    The kubernetes client sends its discovery requests without a timeout. If such a request got
    lost, the client would wait for 15 minutes. `seconds` are for connecting and for the answer.
    """

    def request_with_timeout(*arguments: Any, **keywords: Any) -> Any:  # noqa: ANN401 - the client's own
        timeout = keywords.pop("_request_timeout", None) or seconds
        return request(*arguments, _request_timeout=timeout, **keywords)

    return request_with_timeout


def read_all(list_page: Callable[..., dict[str, Any]]) -> dict[str, Any]:
    """Read all pages of a list from the API server, and return one list with all items.

    `list_page(limit=..., _continue=...)` must return one page, and `list_page()` the whole list.
    """
    page = list_page(limit=PAGE_SIZE)
    items = list(page.get("items") or ())
    while token := (page.get("metadata") or {}).get("continue"):
        try:
            page = list_page(limit=PAGE_SIZE, _continue=token)
        except Exception as error:
            if http_status(error) != HTTPStatus.GONE:
                raise
            return list_page()  # the continue token has expired: list again without pagination
        items += page.get("items") or ()
    return {**page, "items": items}


def http_status(error: object) -> int:
    return int(getattr(error, "status", 0) or 0)


def server_message(error: Exception) -> str:
    """Return the API server's own words in an error of the client, or else the whole error."""
    try:
        return str(json.loads(getattr(error, "body", None) or "")["message"])
    except (KeyError, TypeError, ValueError):
        return str(error)


def is_dry_run_impossible(refusal: str) -> bool:
    """Return whether a refusal concerns the dry run itself, and so says nothing about the object.

    The account may lack the right to create it, or a webhook may have side effects.
    """
    return "cannot create resource" in refusal or "does not support dry run" in refusal
