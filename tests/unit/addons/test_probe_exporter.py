"""The probe exporter runs as it is installed, and probes servers that this test starts."""

import socket
import socketserver
import struct
import subprocess
import sys
import threading
import time
import urllib.request
from contextlib import ExitStack, suppress

import pytest

from orchestrator.addons import probe
from orchestrator.addons.probe import Mon, Target
from tests.waiting import eventually

# What each kind of server answers. `NFS` is a successful RPC reply.
RGW = b"HTTP/1.1 200 OK\r\nx-amz-request-id: 1\r\n\r\n"
HAPROXY_WITHOUT_RGWS = b"HTTP/1.1 503 Service Unavailable\r\n\r\n"
NFS = struct.pack(">7I", 1 << 31 | 24, 1, 1, 0, 0, 0, 0)
STANDBY_MGR = b"HTTP/1.1 200 OK\r\n\r\n"


def unused_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


@pytest.fixture
def start_server():
    """Yield a function that starts a server with one fixed answer, and returns its address."""

    def start(answer):
        class Handler(socketserver.BaseRequestHandler):
            def handle(self):
                with suppress(OSError):
                    self.request.sendall(answer)
                    self.request.shutdown(socket.SHUT_WR)
                    self.request.recv(4096)

        server = servers.enter_context(socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        servers.callback(server.shutdown)
        return f"127.0.0.1:{server.server_address[1]}"

    with ExitStack() as servers:
        yield start


@pytest.fixture
def scrape(tmp_path):
    """Start the exporter, and yield a function that gives it targets and returns its page."""
    for name, text in probe.program_files().items():
        (tmp_path / name).write_text(text)
    port, opener = unused_port(), urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def read_page():
        with suppress(OSError), opener.open(f"http://127.0.0.1:{port}/metrics") as answer:
            return answer.read().decode()
        return None

    def scrape_targets(targets, mgrs, mons=()):
        (tmp_path / probe.TARGETS).write_text(probe.targets_file(targets, mgrs, mons))
        return eventually(read_page, until=lambda page: page is not None)

    command = [sys.executable, probe.PROGRAM, str(port), probe.TARGETS, "."]
    with subprocess.Popen(command, cwd=tmp_path) as exporter:
        yield scrape_targets
        exporter.terminate()


def test_only_the_answer_of_the_right_server_counts(start_server, scrape):
    """A target's metric is 1 only if the expected kind of server answers, and otherwise 0."""
    mdss = {
        "a": start_server(b"ceph v2\n"),
        "b": f"127.0.0.1:{unused_port()}",
        "c": start_server(RGW),
    }
    metadata = "".join(
        f'ceph_mds_metadata{{ceph_daemon="mds.{name}",public_addr="{address}/7"}} 1.0\n'
        for name, address in mdss.items()
    )
    active_mgr = STANDBY_MGR + f"ceph_health_status 0.0\n{metadata}".encode()
    expected = {
        Target(service="rgw.x", daemon="rgw.a", url=f"http://{start_server(RGW)}"): 1,
        Target(service="rgw.x", daemon="rgw.b", url=f"https://{start_server(RGW)}"): 1,
        Target(service="rgw.x", daemon="rgw.c", url=f"http://127.0.0.1:{unused_port()}"): 0,
        Target(service="rgw.x", daemon="rgw.d"): 0,
        Target(service="rgw.x", url=f"http://{start_server(HAPROXY_WITHOUT_RGWS)}"): 0,
        Target(service="nfs.x", daemon="nfs.a", url=f"nfs://{start_server(NFS)}"): 1,
        Target(service="nfs.x", daemon="nfs.b", url=f"nfs://{start_server(RGW)}"): 0,
        **{Target(service="mds.x", daemon=f"mds.{name}"): int(name == "a") for name in "abcd"},
    }

    page = scrape(
        expected, [f"http://{start_server(answer)}" for answer in (STANDBY_MGR, active_mgr)]
    )

    assert set(page.splitlines()) == {f"{each.series} {value}" for each, value in expected.items()}


def test_without_an_active_mgr_mdss_are_unknown_and_reports_are_served(
    start_server, scrape, tmp_path
):
    (tmp_path / "service.prom").write_text("last_pass 7\n")
    mds = Target(service="mds.x", daemon="mds.a")
    assert scrape([mds], [f"http://{start_server(STANDBY_MGR)}"]) == "last_pass 7\n"


def test_a_short_gap_of_the_mgrs_metrics_resolves_no_alert_of_an_mds(start_server, scrape):
    address = start_server(b"ceph v2\n")
    metadata = f'ceph_mds_metadata{{ceph_daemon="mds.a",public_addr="{address}/7"}} 1.0\n'
    active_mgr = start_server(STANDBY_MGR + f"ceph_health_status 0.0\n{metadata}".encode())
    alive, dead = (Target(service="mds.x", daemon=f"mds.{name}") for name in "ab")
    no_mgr = [f"http://127.0.0.1:{unused_port()}"]

    page = scrape([alive, dead], [f"http://{active_mgr}"])

    assert page == f"{alive.series} 1\n{dead.series} 0\n"
    assert scrape([alive, dead], no_mgr) == page
    assert scrape([alive], no_mgr) == f"{alive.series} 1\n"  # the other one has been removed


def mon_at(name, address):
    host, _, port = address.partition(":")
    return Mon(name=name, address=host, port=int(port))


def test_a_mon_answers_with_the_banner_of_either_protocol(start_server, scrape):
    expected = {
        mon_at("a", start_server(b"ceph v2\n")): 1,
        mon_at("b", start_server(b"ceph v027")): 1,
        mon_at("c", start_server(RGW)): 0,
        mon_at("d", f"127.0.0.1:{unused_port()}"): 0,
    }

    page = scrape([], [], expected)

    assert page.splitlines() == [f"{mon.series} {value}" for mon, value in expected.items()]


def test_silent_mons_share_one_timeout_and_are_sent_nothing(scrape):
    """Ceph logs some wrong banners as errors, but a peer that only closes at debug level 1."""
    scrape([], [])  # the exporter's start is not timed
    with socket.create_server(("127.0.0.1", 0)) as frozen:
        mons = [mon_at(name, f"127.0.0.1:{frozen.getsockname()[1]}") for name in "abcde"]
        began = time.monotonic()

        page = scrape([], [], mons)

        assert time.monotonic() - began < 10  # Prometheus gives up then
        assert page.splitlines() == [f"{mon.series} 0" for mon in mons]
        with frozen.accept()[0] as connection:
            assert connection.recv(1) == b""
