"""Stores JSON documents that grow with the cluster in the mons' config-key store.

The mons refuse a value of more than 64 KiB (`mon_config_key_max_entry_size`). A document that fits
is stored as it is. A larger one is cut into parts with the keys `KEY#DIGEST.0`, `KEY#DIGEST.1` and
so on, and `KEY` gets an index that names them. The index is written after the parts, so a reader
finds either the old document or the new one, even if the writer was killed.
"""

from __future__ import annotations

import hashlib
import json
import re
from typing import TYPE_CHECKING, Any

from . import config_keys

if TYPE_CHECKING:
    from collections.abc import Mapping

    from .ceph_client import CephClient

_PART_BYTES = 60_000
_MAX_ENTRY_BYTES = 64 * 1024
_INDEX_FIELD = "stored_in_parts"
_DAMAGED_TEXT = "a part of this entry is missing"
_PART_KEY = re.compile(r"#[0-9a-f]{12}\.\d+$")


def put(client: CephClient, key: str, document: Mapping[str, Any]) -> None:
    """Store the document under `key`, and remove the parts of the one that it replaces."""
    text = json.dumps(document, sort_keys=True)  # ASCII, so a character is a byte
    if len(text) <= _MAX_ENTRY_BYTES:
        had_parts = _is_index(config_keys.get(client, key))
        config_keys.put(client, key, document)
        if had_parts:
            _remove_parts(client, key)
        return
    digest = hashlib.sha256(text.encode()).hexdigest()[:12]
    names = []
    for number, start in enumerate(range(0, len(text), _PART_BYTES)):
        names.append(f"{digest}.{number}")
        part = text[start : start + _PART_BYTES]
        client.command("config-key set", inbuf=part.encode(), key=f"{key}#{names[-1]}")
    config_keys.put(client, key, {_INDEX_FIELD: names})
    _remove_parts(client, key, keep_digest=digest)


def get(client: CephClient, key: str) -> Any:  # noqa: ANN401 - JSON
    """Return the document under `key`, or None if there is none."""
    document = config_keys.get(client, key)
    if not _is_index(document):
        return document
    # One dump has the index and its parts from the same moment.
    text = join_parts(client.command("config-key dump", key=key)).get(key)
    return text if text in (None, _DAMAGED_TEXT) else json.loads(str(text))


def remove(client: CephClient, key: str) -> None:
    had_parts = _is_index(config_keys.get(client, key))
    client.command("config-key rm", key=key)
    if had_parts:
        _remove_parts(client, key)


def join_parts(dump: Mapping[str, str]) -> dict[str, str]:
    """Return the answer of `config-key dump` with each large document whole, and without parts.

    If somebody has removed a part, the document is returned as a text that is no JSON.
    """
    whole = {}
    for key, text in dump.items():
        if _PART_KEY.search(key):
            continue
        whole[key] = text
        if str(text).startswith(f'{{"{_INDEX_FIELD}"'):
            part_keys = [f"{key}#{name}" for name in json.loads(text)[_INDEX_FIELD]]
            is_complete = all(part_key in dump for part_key in part_keys)
            whole[key] = "".join(dump[part] for part in part_keys) if is_complete else _DAMAGED_TEXT
    return whole


def _is_index(document: object) -> bool:
    return isinstance(document, dict) and _INDEX_FIELD in document


def _remove_parts(client: CephClient, key: str, keep_digest: str = "") -> None:
    """Remove the parts under `key`, except those of the document with the digest `keep_digest`."""
    for part_key in client.command("config-key dump", key=f"{key}#"):
        if not part_key.startswith(f"{key}#{keep_digest}."):
            client.command("config-key rm", key=part_key)
