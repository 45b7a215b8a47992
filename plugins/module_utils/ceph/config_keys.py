"""Reads and writes documents in the mons' key-value store, as `ceph config-key` does."""

from __future__ import annotations

import errno
import json
from typing import TYPE_CHECKING, Any

from .ceph_client import CephError

if TYPE_CHECKING:
    from .ceph_client import CephClient


def get(client: CephClient, key: str) -> Any:  # noqa: ANN401 - JSON
    """Return the document that is stored under `key`, or None if the key does not exist.

    A JSON document is parsed. Any other document stays text.
    """
    try:
        return client.command("config-key get", key=key)
    except CephError as error:
        if error.errno == errno.ENOENT:
            return None
        raise


def put(client: CephClient, key: str, document: Any) -> None:  # noqa: ANN401 - JSON
    """Store the document under `key`.

    The document is sent as the command's input and not as an argument, because Ceph's logs show
    arguments.
    """
    text = json.dumps(document, sort_keys=True)
    client.command("config-key set", inbuf=text.encode(), key=key)


def exists(client: CephClient, key: str) -> bool:
    try:
        client.command("config-key exists", key=key)
    except CephError as error:
        if error.errno == errno.ENOENT:
            return False
        raise
    return True
