"""Reads a list from the API server in pages of a limited number of bytes.

Kubernetes limits a page only by the number of its objects, and each may have 1.5 MiB. Once decoded,
an object can take 40 times as much memory. So each object is trimmed at once, by a function that
the caller passes as `trim`.
"""

import threading
from collections.abc import Callable
from http import HTTPStatus
from typing import Any

from urllib3.exceptions import MaxRetryError, ReadTimeoutError

from orchestrator.shared import kube_requests
from orchestrator.stores.kubernetes import answers

Object = dict[str, Any]
RequestPage = Callable[..., Any]
"""Sends one list request with `limit` and `_continue`, and returns urllib3's unread response."""
Cut = Callable[[Object], Object]
"""Returns a trimmed copy of an object."""

FIRST_SIZE, GROWTH = 64, 8
"""The number of objects on the first page, and the factor by which it grows or shrinks."""
MOST_BYTES = 4 * 2**20
"""A page that exceeds this is dropped, and requested again with fewer objects."""
PLANNED_BYTES = 3 * 2**20
"""The page size to aim for, estimated from the size of the objects on the previous page."""
_CHUNK_BYTES = 2**16

_decoding_lock = threading.Lock()
"""Lets only one thread decode a page at a time, to limit memory. The GIL serializes them anyway."""


def read_list(request_page: RequestPage, trim: Cut) -> tuple[list[Object], str]:
    """Return the objects of a list, each trimmed by `trim`, and the list's resourceVersion."""
    try:
        return _read_pages(request_page, trim)
    except Exception as error:
        if kube_requests.http_status(error) != HTTPStatus.GONE:
            raise
    return _read_pages(request_page, trim)  # the continue token has expired


def decode(data: bytes, trim: Cut) -> Object:
    """Decode a response, and return it trimmed by `trim`."""
    with _decoding_lock:
        return trim(answers.decode(data))


def _read_pages(request_page: RequestPage, trim: Cut) -> tuple[list[Object], str]:
    def trim_page(page: Object) -> Object:
        listed = (item for item in page.get("items") or () if isinstance(item, dict))
        return {"metadata": page.get("metadata") or {}, "items": list(map(trim, listed))}

    items: list[Object] = []
    size = FIRST_SIZE
    token: str | None = None
    while True:
        data = _receive(request_page, size, token)
        if data is None:
            size = max(1, size // GROWTH)
            continue
        page = decode(data, trim_page)
        items += page["items"]
        token = page["metadata"].get("continue")
        if not token:
            return items, str(page["metadata"].get("resourceVersion") or "")
        size_within_limit = size * PLANNED_BYTES // len(data)
        size = max(1, min(size_within_limit, size * GROWTH, kube_requests.PAGE_SIZE))


def _receive(request_page: RequestPage, size: int, token: str | None) -> bytes | None:
    """Return one page, or None if a smaller one must be requested."""
    try:
        response = request_page(limit=size, _continue=token)
        data = bytearray()
        for chunk in response.stream(amt=_CHUNK_BYTES):
            data += chunk
            if len(data) > MOST_BYTES and size > 1:
                response.close()
                response.release_conn()
                return None
    except Exception as error:
        if size == 1 or not _took_too_long(error):
            raise
        return None
    return bytes(data)


def _took_too_long(error: Exception) -> bool:
    """Return whether the request timed out, so that a smaller page may succeed."""
    cause = error.reason if isinstance(error, MaxRetryError) else error
    is_late = kube_requests.http_status(error) == HTTPStatus.GATEWAY_TIMEOUT
    return is_late or isinstance(cause, ReadTimeoutError)
