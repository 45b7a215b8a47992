"""Serves metrics that say whether mons, RGWs, NFS servers, MDSs and virtual IPs answer.

Usage: probe_exporter.py PORT TARGETS_FILE FOLDER

Each scrape probes all targets, so the metrics are live while no orchestrator runs. The page also
has the text of the files FOLDER/*.prom, in which the orchestrator reports on its own work.
"""

from __future__ import annotations

import http.client
import json
import re
import socket
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urlsplit

import probes  # type: ignore[import-not-found]  # installed beside this file

_SECONDS = 3.0
_MOST_THREADS = 128
_MDS_URL = "mds:"
"""The URL of an MDS. It has no address, because an MDS chooses another port at each start."""
_BANNER = b"ceph v"
"""Ceph's daemons begin each connection with these bytes, in both versions of the protocol."""
_SECONDS_WITHOUT_MGR = 60.0
_last_mds_answers: dict[str, tuple[float, bool]] = {}
"""For the series of each MDS, when it was last probed and whether it answered."""


def read_mds_addresses(mgr_url: str) -> dict[str, str] | None:
    """Return the address of each MDS in the FSMap, or None if this is not the active mgr."""
    addresses, is_active = {}, False
    connection = http.client.HTTPConnection(urlsplit(mgr_url).netloc, timeout=_SECONDS)
    try:
        with closing(connection):
            connection.request("GET", "/metrics")
            for line in connection.getresponse():
                is_active = is_active or line.startswith(b"ceph_health_status")
                if line.startswith(b"ceph_mds_metadata{"):
                    name, address = _label(line, "ceph_daemon"), _label(line, "public_addr")
                    addresses[name] = address.partition("/")[0]
    except (OSError, http.client.HTTPException):
        return None
    return addresses if is_active else None


def _label(line: bytes, name: str) -> str:
    return line.decode(errors="replace").partition(f'{name}="')[2].partition('"')[0]


def mds_answers(address: str) -> bool:
    """Return whether an MDS answers. If all MDSs die at once, the mons still list them as up."""
    parts = urlsplit(f"//{re.sub('^v[12]:', '', address)}")
    return sends_banner(parts.hostname, parts.port)


def sends_banner(host: str | None, port: int | None) -> bool:
    """Return whether a Ceph daemon greets at this address.

    Nothing is sent: a daemon logs some wrong banners as errors, but a peer that only closes the
    connection at `debug_ms` 1, which is off by default.
    """
    if not (host and port):
        return False
    with suppress(OSError):
        connection = socket.create_connection((host, port), _SECONDS)
        with connection, connection.makefile("rb") as stream:
            return stream.read(len(_BANNER)) == _BANNER
    return False


def server_answers(url: str) -> bool:
    """Return whether a mon, an NFS server or an RGW answers. One without a URL does not."""
    parts = urlsplit(url)
    if not parts.hostname:
        return False
    if parts.scheme == "mon":
        return sends_banner(parts.hostname, parts.port)
    if parts.scheme == "nfs":
        return not probes.nfs_problem(parts.hostname, parts.port)
    # Nobody has told us whether the port of an adopted RGW uses TLS, so try the other protocol too.
    expects_tls = parts.scheme == "https"
    return any(
        not probes.gateway_problem(parts.hostname, parts.port, tls=tls)
        for tls in (expects_tls, not expects_tls)
    )


def probe_targets(urls: dict[str, str], mgr_urls: list[str]) -> dict[str, bool]:
    """Probe the URL of each series. An MDS needs a mgr that says where it is."""
    mds_series = [series for series, url in urls.items() if url.startswith(_MDS_URL)]
    with ThreadPoolExecutor(_MOST_THREADS) as threads:
        mgr_answers = threads.map(read_mds_addresses, mgr_urls if mds_series else ())
        results = {
            series: threads.submit(server_answers, url)
            for series, url in urls.items()
            if series not in mds_series
        }
        addresses = next((answer for answer in mgr_answers if answer is not None), None)
        if addresses is not None:
            for series in mds_series:
                name = urls[series].removeprefix(_MDS_URL)
                results[series] = threads.submit(mds_answers, addresses.get(name, ""))
    answers = {series: result.result() for series, result in results.items()}
    return dict(sorted({**recent_mds_answers(mds_series, answers), **answers}.items()))


def recent_mds_answers(mds_series: list[str], answers: dict[str, bool]) -> dict[str, bool]:
    """Remember the new answers of these MDSs, and return the latest one of each, unless it is old.

    No mgr serves metrics during a failover, or just after a change of its options. Without its
    series, an alert would count as resolved.
    """
    now = time.monotonic()
    _last_mds_answers.update({each: (now, answers[each]) for each in mds_series if each in answers})
    return {
        series: answered
        for series, (when, answered) in _last_mds_answers.copy().items()
        if series in mds_series and now - when < _SECONDS_WITHOUT_MGR
    }


def metrics_page(targets_file: Path, folder: Path) -> str:
    targets = json.loads(targets_file.read_bytes())
    results = probe_targets({**targets["mons"], **targets["urls"]}, targets["mgrs"])
    samples = (f"{series} {int(answers)}\n" for series, answers in results.items())
    reports = (path.read_text("utf-8") for path in sorted(folder.glob("*.prom")))
    return "".join((*samples, *reports))


class Handler(BaseHTTPRequestHandler):
    timeout = 10

    def do_GET(self) -> None:
        is_scrape = self.path == "/metrics"
        page = metrics_page(Path(sys.argv[2]), Path(sys.argv[3])) if is_scrape else "see /metrics\n"
        self.send_response(HTTPStatus.OK)
        self.send_header("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
        self.end_headers()
        self.wfile.write(page.encode())

    def log_message(self, format: str, *args: object) -> None:  # noqa: A002
        """Do not log requests, because Prometheus sends one every few seconds."""


class Server(ThreadingHTTPServer):
    """Listens on all IPv4 and IPv6 addresses."""

    address_family = socket.AF_INET6 if socket.has_dualstack_ipv6() else socket.AF_INET

    def server_bind(self) -> None:
        if self.address_family == socket.AF_INET6:
            self.socket.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
        super().server_bind()


if __name__ == "__main__":
    Server(("", int(sys.argv[1])), Handler).serve_forever()
