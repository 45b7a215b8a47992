"""Sends signed S3 and SNS requests to a gateway.

The client uses no proxy and follows no redirect, so requests reach only the given gateway. Its
errors contain neither keys nor the body of the request.
"""

from __future__ import annotations

import base64
import hashlib
import http.client
import ssl
from dataclasses import dataclass, field
from datetime import datetime, timezone
from http import HTTPStatus
from typing import TYPE_CHECKING
from xml.etree import ElementTree as ET

from ..common.managed_file import HostError
from ..shared import redact
from ..shared.ips import bracket_ipv6
from . import signing

if TYPE_CHECKING:
    from collections.abc import Mapping

_SECONDS = 60.0
_PARTIAL_CHAIN = 0x80000
"""OpenSSL's flag to trust a certificate without its issuer. Python 3.9 has no name for it."""


class S3Error(HostError):
    """A request to a gateway failed.

    `status` is the HTTP status, or 0 if no answer came. `code` is the S3 error code, such
    as `NoSuchBucket`.
    """

    def __init__(self, message: str, status: int = 0, code: str = "") -> None:
        super().__init__(message)
        self.status, self.code = status, code


@dataclass(frozen=True)
class Endpoint:
    """The address of a gateway, and how to verify its TLS certificate.

    - If `trusted` contains PEM certificates, the gateway must present one of them. The host name
      is not checked.
    - If `trusted` is empty, the usual checks apply: the system must trust the issuer, and the
      certificate must match `host`.
    """

    host: str
    port: int
    tls: bool = False
    trusted: str = field(default="", repr=False)

    @property
    def authority(self) -> str:
        return f"{bracket_ipv6(self.host)}:{self.port}"

    @property
    def url(self) -> str:
        return f"{'https' if self.tls else 'http'}://{self.authority}"

    def connect(self, seconds: float) -> http.client.HTTPConnection:
        if not self.tls:
            return http.client.HTTPConnection(self.host, self.port, timeout=seconds)
        context = ssl.create_default_context(cadata=self.trusted or None)
        if self.trusted:
            context.check_hostname = False
            context.verify_flags = ssl.VerifyFlags(_PARTIAL_CHAIN)
        return http.client.HTTPSConnection(self.host, self.port, timeout=seconds, context=context)


@dataclass(frozen=True)
class Client:
    """Sends requests to one gateway with the keys of one user."""

    endpoint: Endpoint
    keys: signing.Keys
    seconds: float = _SECONDS

    def bucket(
        self,
        method: str,
        bucket: str,
        query: Mapping[str, str] | None = None,
        body: bytes = b"",
        headers: Mapping[str, str] | None = None,
    ) -> bytes:
        """Send an S3 request about a bucket, and return the body of the answer."""
        all_headers = {"host": self.endpoint.authority, **_checksum(body), **(headers or {})}
        request = signing.Request(method, f"/{bucket}", query or {}, all_headers, body)
        return self._send(request, f"{method} {request.target}")

    def sns(self, action: str, parameters: Mapping[str, str]) -> ET.Element:
        """Send an SNS request, such as `CreateTopic`, and return the parsed answer."""
        form = "application/x-www-form-urlencoded; charset=utf-8"
        headers = {"host": self.endpoint.authority, "content-type": form}
        body = signing.encode({"Action": action, "Version": "2010-03-31", **parameters}).encode()
        return parse_xml(self._send(signing.Request("POST", "/", {}, headers, body, "sns"), action))

    def _send(self, request: signing.Request, subject: str) -> bytes:
        headers = signing.signed_headers(request, self.keys, datetime.now(timezone.utc))
        where = f"{subject} at {self.endpoint.url}"
        try:
            status, body = _exchange(self.endpoint, request, headers, self.seconds)
        except (OSError, http.client.HTTPException) as error:
            raise S3Error(f"{where}: {str(error) or type(error).__name__}") from None
        if status < HTTPStatus.MULTIPLE_CHOICES:
            return body
        code, message = _parse_error(body)
        detail = f"{code}: {message}" if message else code
        text = f"{where}: {status} {detail}".rstrip()
        for key in filter(None, (self.keys.secret, self.keys.access)):
            text = text.replace(key, redact.HIDDEN)
        raise S3Error(text, status, code)


def parse_xml(body: bytes) -> ET.Element:
    """Parse a gateway's XML answer, and remove the namespaces from the tags.

    Return an empty element if the body is empty.
    """
    try:
        root = ET.fromstring(body.strip() or b"<Empty/>")  # noqa: S314 - from the cluster's gateway
    except ET.ParseError as error:
        raise S3Error(f"the RGW's answer is not XML: {error}") from None
    for element in root.iter():
        element.tag = element.tag.rpartition("}")[2]
    return root


def _exchange(
    endpoint: Endpoint, request: signing.Request, headers: Mapping[str, str], seconds: float
) -> tuple[int, bytes]:
    connection = endpoint.connect(seconds)
    try:
        connection.request(request.method, request.target, request.body, headers)
        answer = connection.getresponse()
        return answer.status, answer.read()
    finally:
        connection.close()


def _checksum(body: bytes) -> dict[str, str]:
    """Return the `content-md5` header for a request body.

    Gateways refuse some requests without this header, such as requests with lifecycle
    rules.
    """
    digest = hashlib.md5(body, usedforsecurity=False).digest()
    return {"content-md5": base64.b64encode(digest).decode()} if body else {}


def _parse_error(body: bytes) -> tuple[str, str]:
    try:
        root = parse_xml(body)
    except S3Error:
        return "", ""
    return root.findtext(".//Code") or "", root.findtext(".//Message") or ""
