"""Sends requests to the admin API of a realm's master zone, with the keys of the realm."""

from __future__ import annotations

from dataclasses import dataclass
from http import HTTPStatus
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from ..s3 import client

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..s3.signing import Keys

_PROBE_SECONDS = 5.0
_REMEDY = "Start its RGWs, or give it customEndpoints that this cluster can reach"


@dataclass(frozen=True)
class MasterZone:
    gateway: client.Client

    def request(self, method: str, resource: str, query: Mapping[str, str]) -> bytes:
        try:
            return self.gateway.bucket(method, f"admin/{resource}", query)
        except client.S3Error as error:
            if error.status != HTTPStatus.FORBIDDEN:
                raise
            text = (
                f"the master zone at {self.gateway.endpoint.url} refuses the keys of the realm. "
                "Copy them again from the cluster of the master zone, and compare the clocks"
            )
            raise client.S3Error(text, error.status) from None


def connect(urls: Sequence[str], keys: Keys, remedy: str = _REMEDY) -> MasterZone:
    """Return a client for the master zone, at the first URL that accepts a connection."""
    problems = []
    for url in dict.fromkeys(urls):
        endpoint = parse_url(url)
        if not (problem := _connection_problem(endpoint)):
            return MasterZone(client.Client(endpoint, keys))
        problems.append(f"{url}: {problem}")
    details = ", ".join(problems) or "it has no endpoint"
    raise client.S3Error(f"the master zone does not answer ({details}). {remedy}")


def parse_url(url: str) -> client.Endpoint:
    parts = urlsplit(url)
    tls = parts.scheme == "https"
    return client.Endpoint(parts.hostname or "", parts.port or (443 if tls else 80), tls=tls)


def _connection_problem(endpoint: client.Endpoint) -> str:
    connection = endpoint.connect(_PROBE_SECONDS)
    try:
        connection.connect()
    except OSError as error:
        return str(error) or type(error).__name__
    finally:
        connection.close()
    return ""
