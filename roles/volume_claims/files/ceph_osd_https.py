"""Connections to key stores, with Python's standard library only.

Redirects are not followed and proxies are not used, so a token goes only to the given address.
"""

from __future__ import annotations

import http.client
import json
import socket
import ssl
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any
from urllib.parse import quote, urlencode, urlsplit

from ceph_osd_luks import in_memory

if TYPE_CHECKING:
    from collections.abc import Mapping

SECONDS = 20
JSON = "application/json"
FORM = "application/x-www-form-urlencoded"


class StoreError(Exception):
    """Raised if a key store is unreachable or refuses a request. The message has no secrets."""


def tls(authority: str = "", certificate: str = "", private_key: str = "") -> ssl.SSLContext:
    """Build a TLS context from certificates and a key in PEM format.

    If no CA certificate is given, trust the CA certificates of the container image.
    """
    try:
        context = ssl.create_default_context(cadata=authority or None)
        if certificate:
            with in_memory(f"{certificate}\n{private_key}") as file:
                context.load_cert_chain(file)
    except (ssl.SSLError, TypeError) as error:
        raise StoreError(f"a certificate or its key cannot be read as PEM: {error}") from None
    # Python 3.13 would reject the CA certificates of many clusters, because they lack a key
    # identifier.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


def connect(url: str, context: ssl.SSLContext, server_name: str = "") -> socket.socket:
    address = urlsplit(url)
    plain = address.scheme == "http"
    port = address.port or (http.client.HTTP_PORT if plain else http.client.HTTPS_PORT)
    made = socket.create_connection((address.hostname, port), SECONDS)
    name = server_name or address.hostname
    return made if plain else context.wrap_socket(made, server_hostname=name)


@dataclass(frozen=True)
class Server:
    """A client for an HTTP server with a JSON API."""

    url: str
    context: ssl.SSLContext
    server_name: str = ""
    headers: Mapping[str, str] = field(default_factory=dict, repr=False)
    query: Mapping[str, str] = field(default_factory=dict)

    def ask(self, method: str, path: str, body: Mapping[str, Any] | None = None) -> dict[str, Any]:
        """Send a request and return the JSON response. Return {} if a GET gets status 404."""
        try:
            status, text = self._exchange(method, path, body)
            if status == http.client.NOT_FOUND and method == "GET":
                return {}
            if status >= http.client.MULTIPLE_CHOICES:
                # Leave out the response body, because it may quote the request.
                reason = f"{status} {http.client.responses.get(status, '')}"
                raise StoreError(f"{self.url} answers {method} {path} with {reason}")
            return dict(json.loads(text or "{}"))
        except (OSError, http.client.HTTPException, json.JSONDecodeError) as error:
            raise StoreError(f"{self.url} gives no answer: {error}") from None
        except ValueError:  # its text would quote the header with the token
            raise StoreError(
                f"the token for {self.url} has a character that is not allowed"
            ) from None

    def _exchange(
        self, method: str, path: str, body: Mapping[str, Any] | None
    ) -> tuple[int, bytes]:
        address = urlsplit(self.url)
        target = address.path.rstrip("/") + quote(path)
        target += f"?{urlencode(self.query)}" if self.query else ""
        headers = {"Accept": JSON, "Content-Type": JSON, **self.headers}
        encode = urlencode if headers["Content-Type"] == FORM else json.dumps
        connection = http.client.HTTPConnection(address.netloc)
        with connect(self.url, self.context, self.server_name) as connection.sock:
            connection.request(method, target, None if body is None else encode(body), headers)
            with connection.getresponse() as answer:
                return answer.status, answer.read()


def bearer(url: str, form: Mapping[str, str]) -> dict[str, str]:
    """Log in at the token URL of an OAuth 2 server. Return the header with the token."""
    server, __, path = url.rpartition("/")
    answer = Server(server, tls(), headers={"Content-Type": FORM}).ask("POST", f"/{path}", form)
    if not answer.get("access_token"):
        raise StoreError(f"{url} gives no token")
    return {"Authorization": f"Bearer {answer['access_token']}"}
