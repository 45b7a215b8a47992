"""Stores our config-key entries in a Secret, because we must not write to an external cluster."""

from __future__ import annotations

import base64
import errno
import json
from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError
from .. import identity as kubernetes_identity

if TYPE_CHECKING:
    from ..api import Api

NAME = "ceph-orchestrator-records"


class RecordSecret:
    """A substitute for the Ceph client that runs `config-key` commands against the Secret.

    It also answers `osd dump`, with an empty list of pools.
    """

    def __init__(self, api: Api) -> None:
        self._api = api
        self._secret = api.get("Secret", NAME)
        text = kubernetes_identity.secret_values(self._secret).get("records")
        self.records: dict[str, str] = json.loads(text or "{}")

    def command(self, prefix: str, key: str = "", inbuf: bytes = b"") -> Any:  # noqa: ANN401 - JSON
        if prefix == "osd dump":
            return {"pools": []}
        if prefix == "config-key dump":
            return {name: text for name, text in self.records.items() if name.startswith(key)}
        if prefix == "config-key get" and key in self.records:
            return json.loads(self.records[key])
        if prefix not in ("config-key set", "config-key rm"):
            raise CephError(errno.ENOENT, f"{prefix} {key}: not in the Secret {NAME}")
        others = {name: text for name, text in self.records.items() if name != key}
        return self._write({**others, key: inbuf.decode()} if inbuf else others)

    def _write(self, records: dict[str, str]) -> None:
        if records != self.records:
            base = self._secret or {
                "apiVersion": "v1",
                "kind": "Secret",
                "metadata": {"name": NAME},
            }
            data = {"records": base64.b64encode(json.dumps(records).encode()).decode()}
            write = self._api.replace if self._secret else self._api.create
            self._secret = write({**base, "data": data})
            self.records = records
