"""Copies a realm and its current period from the master zone into this cluster.

`radosgw-admin realm pull` takes the realm's keys only on its command line. Every user of the host
could read them there. So we download the realm and the period ourselves, and serve both on a local
port. `radosgw-admin` then pulls from that port, with dummy keys.
"""

from __future__ import annotations

import json
import threading
from contextlib import contextmanager
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from ..s3.client import S3Error

if TYPE_CHECKING:
    from collections.abc import Iterator

    from .admin import Admin
    from .master_zone import MasterZone

_POLL_SECONDS = 0.05


def fetch_realm(master: MasterZone, name: str) -> dict[str, Any]:
    url = master.gateway.endpoint.url
    try:
        realm = json.loads(master.request("GET", "realm", {"name": name}))
        # This raises KeyError if the answer lacks one of the two fields.
        return {key: realm[key] for key in (*realm, "id", "current_period")}
    except S3Error as error:
        if error.status == HTTPStatus.NOT_FOUND:
            raise HostError(f"{url} has no realm {name}. Use the name that it has there") from None
        raise
    except (ValueError, KeyError, TypeError):
        raise HostError(f"{url} does not answer as an RGW does") from None


def pull(admin: Admin, master: MasterZone) -> None:
    """Pull the realm. The period of the master zone replaces the local zone groups."""
    realm = fetch_realm(master, admin.realm)
    query = {"realm_id": realm["id"], "period_id": realm["current_period"]}
    install(admin, realm, master.request("GET", "realm/period", query))
    admin.log_change("realm", "pull", f"--url={master.gateway.endpoint.url}")


def install(admin: Admin, realm: dict[str, Any], period: bytes) -> None:
    """Store a realm and its current period in this cluster, with their ids."""
    documents = {"/admin/realm": json.dumps(realm).encode(), "/admin/realm/period": period}
    if not admin.check:
        with _served_once(documents) as url:
            admin.run("realm", "pull", f"--url={url}", "--access-key=none", "--secret=none")


@contextmanager
def _served_once(documents: dict[str, bytes]) -> Iterator[str]:
    """Serve the documents over HTTP on localhost, and yield the server's URL.

    Each document is served only once. If another process fetches a document first, our pull
    fails.
    """

    class Handler(BaseHTTPRequestHandler):
        timeout = 5

        def do_GET(self) -> None:
            body = documents.pop(self.path.partition("?")[0], b"")
            self.send_response(HTTPStatus.OK if body else HTTPStatus.GONE)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_arguments: object) -> None:
            """Log nothing, because an Ansible module must print only its result."""

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(_POLL_SECONDS,), daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
