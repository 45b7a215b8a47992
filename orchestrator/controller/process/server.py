"""The HTTP server of /metrics, /healthz and /readyz."""

import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from prometheus_client import CONTENT_TYPE_LATEST

PLAIN_TEXT = "text/plain; charset=utf-8"
READ_TIMEOUT_SECONDS = 10.0

HealthProbe = Callable[[], str]
"""A health probe function. It returns an error message, or "" if all is well."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Pages:
    """The pages that the operator's HTTP server serves.

    /healthz and /readyz return status 200 with "ok", or status 503 with an error message.
    """

    metrics: Callable[[], bytes]
    alive: HealthProbe
    ready: HealthProbe

    def page(self, path: str) -> tuple[HTTPStatus, str, bytes]:
        """Return the status, content type and body for a path. A query in the path is ignored."""
        match path.partition("?")[0]:
            case "/metrics":
                return HTTPStatus.OK, CONTENT_TYPE_LATEST, self.metrics()
            case "/healthz":
                return _probe_response(self.alive())
            case "/readyz":
                return _probe_response(self.ready())
            case _:
                return HTTPStatus.NOT_FOUND, PLAIN_TEXT, b"not found\n"


def _probe_response(error: str) -> tuple[HTTPStatus, str, bytes]:
    if error:
        return HTTPStatus.SERVICE_UNAVAILABLE, PLAIN_TEXT, f"{error}\n".encode()
    return HTTPStatus.OK, PLAIN_TEXT, b"ok\n"


@contextmanager
def serve_in_background(address: tuple[str, int], pages: Pages) -> Iterator[int]:
    """Run the HTTP server until the `with` statement ends. Yields the server's port.

    If the port in `address` is 0, the system chooses a free port.
    """
    server_class = _server_class(host=address[0])
    server = server_class(address, _handler_class(pages))
    thread = threading.Thread(target=server.serve_forever, name="http", daemon=True)
    thread.start()
    try:
        yield server.server_port
    finally:
        server.shutdown()
        server.server_close()


def _server_class(host: str) -> type[ThreadingHTTPServer]:
    """Return the HTTP server class for the given listen address.

    If `host` is empty, the server listens on all IPv4 and IPv6 addresses.
    """
    is_dual_stack = not host and socket.has_dualstack_ipv6()

    class Server(ThreadingHTTPServer):
        daemon_threads = True
        address_family = socket.AF_INET6 if is_dual_stack or ":" in host else socket.AF_INET

        def server_bind(self) -> None:
            if is_dual_stack:
                self.socket.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
            super().server_bind()

    return Server


def _handler_class(pages: Pages) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        timeout = READ_TIMEOUT_SECONDS
        server_version = "ceph-orchestrator"
        sys_version = ""

        def do_GET(self) -> None:
            status, content_type, body = pages.page(self.path)
            self.send_response(status)
            self.send_header("Content-Type", content_type)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, format: str, *args: object) -> None:  # noqa: A002
            """Do not log requests, because Kubernetes sends probes every few seconds."""

    return Handler
