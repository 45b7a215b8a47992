"""Signs requests to a gateway with AWS Signature Version 4.

We do this ourselves, because the hosts have no library for it. This module sends no
requests.
"""

from __future__ import annotations

import hashlib
import hmac
from dataclasses import dataclass, field
from typing import TYPE_CHECKING
from urllib.parse import quote

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

_ALGORITHM = "AWS4-HMAC-SHA256"
_REGION = "us-east-1"
"""The region that we put into signatures. Gateways accept any region."""


@dataclass(frozen=True)
class Keys:
    access: str = field(repr=False)
    secret: str = field(repr=False)


@dataclass(frozen=True)
class Request:
    """A request. `path` and `query` are not encoded yet, and `headers` must have `host`."""

    method: str
    path: str
    query: Mapping[str, str]
    headers: Mapping[str, str]
    body: bytes = field(default=b"", repr=False)
    service: str = "s3"

    @property
    def target(self) -> str:
        """The encoded path and query, for the first line of the request."""
        return f"{quote(self.path)}?{encode(self.query)}" if self.query else quote(self.path)


def encode(values: Mapping[str, str]) -> str:
    """Encode a query or a form. A space becomes `%20`, because a signature does not allow `+`."""
    pairs = sorted((quote(name, safe=""), quote(value, safe="")) for name, value in values.items())
    return "&".join(f"{name}={value}" for name, value in pairs)


def signed_headers(request: Request, keys: Keys, now: datetime) -> dict[str, str]:
    """Return the request's headers with date and signature. `now` is in UTC."""
    timestamp = now.strftime("%Y%m%dT%H%M%SZ")
    body_hash = hashlib.sha256(request.body).hexdigest()
    headers = {name.lower(): " ".join(value.split()) for name, value in request.headers.items()}
    headers.update({"x-amz-date": timestamp, "x-amz-content-sha256": body_hash})
    names = ";".join(sorted(headers))
    lines = "".join(f"{name}:{headers[name]}\n" for name in sorted(headers))
    canonical_request = (
        request.method,
        quote(request.path),
        encode(request.query),
        lines,
        names,
        body_hash,
    )
    scope = f"{timestamp[:8]}/{_REGION}/{request.service}/aws4_request"
    request_hash = hashlib.sha256("\n".join(canonical_request).encode()).hexdigest()
    signature = _sign(keys.secret, scope, f"{_ALGORITHM}\n{timestamp}\n{scope}\n{request_hash}")
    auth_fields = f"Credential={keys.access}/{scope}, SignedHeaders={names}, Signature={signature}"
    return {**headers, "authorization": f"{_ALGORITHM} {auth_fields}"}


def _sign(secret: str, scope: str, text: str) -> str:
    key = f"AWS4{secret}".encode()
    for part in (*scope.split("/"), text):
        key = hmac.digest(key, part.encode(), "sha256")
    return key.hex()
