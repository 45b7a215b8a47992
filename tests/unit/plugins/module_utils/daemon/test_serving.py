"""A gateway or NFS server serves only if its own port answers in its own protocol.

A result's `why` says why the daemon does not serve, and `stuck` that it needs a restart. `Process`
takes the type, id, data folder and uptime in seconds. `HeldPort` takes the port, address, program
and daemon. A parsed endpoint is a port, an address and whether it uses TLS.
"""

import socket
import threading
from contextlib import contextmanager
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    layout,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    endpoints,
    serving,
    serving_setup,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host.listeners import HeldPort
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared import (
    probes,
    rgw_frontends,
)

from orchestrator.kinds.object_stores.rgw import frontends


@contextmanager
def one_shot_server(reply):
    """Yield the address of a local server that answers one request with `reply`."""

    def answer():
        with server.accept()[0] as connection:
            connection.recv(4096)
            connection.sendall(reply)

    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=answer, daemon=True).start()
        yield server.getsockname()


@pytest.mark.parametrize(
    ("reply", "serves"),
    [
        (b"HTTP/1.1 200 OK\r\nx-amz-request-id: tx1\r\n\r\n", True),
        (b"HTTP/1.1 503 Slow Down\r\nx-amz-request-id: tx1\r\n\r\n", True),
        (b"HTTP/1.1 500 Error\r\nx-amz-request-id: tx1\r\n\r\n", False),
        (b"HTTP/1.1 200 OK\r\nServer: Ceph-Prometheus\r\n\r\n", False),
        (b"SSH-2.0-OpenSSH\r\n", False),
        (b"", False),
    ],
)
def test_only_the_answer_of_a_gateway_counts(reply, serves):
    with one_shot_server(reply) as address:
        assert (probes.gateway_problem(*address, tls=False) == "") is serves


@pytest.mark.parametrize(("accept_state", "serves"), [("00000000", True), ("00000001", False)])
def test_only_the_answer_of_an_nfs_server_counts(accept_state, serves):
    reply = bytes.fromhex(f"80000018 00000001 00000001 00000000 00000000 00000000 {accept_state}")
    with one_shot_server(reply) as address:
        assert (probes.nfs_problem(*address) == "") is serves


@pytest.mark.parametrize(
    ("seconds", "journal", "stuck"),
    [(5, "", False), (5, "ERROR: failed initializing frontend", True), (301, "", True)],
)
def test_the_port_of_another_gateway_does_not_count(monkeypatch, seconds, journal, stuck):
    monkeypatch.setattr(
        serving.running_options, "ask_admin_socket", lambda *_: {"rgw_frontends": "beast port=80"}
    )
    monkeypatch.setattr(serving.systemctl, "journal_tail", lambda *_, **__: journal)
    other = HeldPort(80, "", "radosgw", "rgw.old.a")
    verdict = serving.probe_serving(serving.Process("rgw", "new.a", "", seconds), [other])
    assert verdict == serving.ServingResult(
        "it does not listen on port 80, which rgw.old.a uses", stuck
    )


EVICTED = (
    "ganesha.nfsd-7[svc_3] posix2fsal_error :FSAL :CRIT :Default case mapping "
    "Cannot send after transport endpoint shutdown (108) to ERR_FSAL_SERVERFAULT"
)


@pytest.mark.parametrize(
    ("seconds", "journal", "stuck"),
    [
        (60, EVICTED, True),
        (60, f"ganesha.nfsd-7[main] nfs_start :NFS STARTUP :EVENT :READY\n{EVICTED}", True),
        (60, EVICTED.replace("(108)", "(110)"), False),
        (60, f"ganesha.nfsd-7[svc_3] lookup :FSAL :INFO :no file named {EVICTED}", False),
        (2, EVICTED, False),
    ],
    ids=["evicted", "later line", "other error", "a client's text", "former process"],
)
def test_a_blocklisted_nfs_server_needs_a_restart(monkeypatch, seconds, journal, stuck):
    monkeypatch.setattr(serving, "_endpoints", lambda _: rgw_frontends.parse("beast port=2049"))
    monkeypatch.setattr(serving.probes, "nfs_problem", lambda *_: "")
    monkeypatch.setattr(serving.systemctl, "journal_tail", lambda *_, **__: journal)
    own = HeldPort(2049, "", "ganesha.nfsd", "nfs.a")
    verdict = serving.probe_serving(serving.Process("nfs", "a", "", seconds), [own])
    assert (bool(verdict.why), verdict.stuck) == (stuck, stuck)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("beast port=80 ssl_port=443 ssl_certificate=/a", [(80, "", False), (443, "", True)]),
        ("beast endpoint=0.0.0.0:81, beast endpoint=[::]:82", [(81, "", False), (82, "", False)]),
        ("beast endpoint=192.0.2.1", [(80, "192.0.2.1", False)]),
        ("beast ssl_endpoint=[2001:db8::1]", [(443, "2001:db8::1", True)]),
        ("beast endpoint=[2001:0DB8:0:0::01]:81", [(81, "2001:db8::1", False)]),
        ("civetweb port=192.0.2.1:80+443s", [(80, "192.0.2.1", False), (443, "", True)]),
        ("beast so_reuseport=1 port=http", []),
    ],
)
def test_host_and_planner_read_the_same_ports(text, expected):
    assert rgw_frontends.parse(text) == frontends.endpoints(text) == expected


@pytest.fixture
def conf(monkeypatch, tmp_path):
    """The ceph.conf of a host on which no admin socket is in the usual folder."""
    monkeypatch.setattr(layout, "RUN", tmp_path)
    monkeypatch.setattr(endpoints.cluster, "CONF", str(tmp_path / "ceph.conf"))
    return tmp_path / "ceph.conf"


def test_an_edit_for_the_next_start_does_not_make_a_gateway_stuck(monkeypatch, conf):
    monkeypatch.setattr(serving.systemctl, "journal_tail", lambda *_, **__: "")
    conf.write_text("[client.rgw.a]\nrgw frontends = beast port=81\n")
    own = HeldPort(80, "", "radosgw", "rgw.a")
    verdict = serving.probe_serving(serving.Process("rgw", "a", "", 9000), [own])
    assert verdict == serving.ServingResult("it does not listen on port 81", stuck=False)


def test_a_gateway_is_asked_at_the_address_that_it_has_bound(conf):
    with one_shot_server(b"HTTP/1.1 200 OK\r\nx-amz-request-id: tx1\r\n\r\n") as (address, port):
        conf.write_text(f"[client.rgw.a]\nrgw frontends = civetweb port=localhost:{port}\n")
        own = HeldPort(port, address, "radosgw", "rgw.a")
        assert (
            serving.probe_serving(serving.Process("rgw", "a", "", 9000), [own])
            == serving.ServingResult()
        )


@pytest.mark.parametrize(
    ("kind", "section", "awaited"),
    [
        ("mds", "global", False),
        ("mds", "mds.a", False),
        ("mds", "client", True),
        ("rbd-mirror", "client", False),
    ],
)
def test_an_admin_socket_that_was_moved_is_not_awaited(conf, kind, section, awaited):
    conf.write_text(f"[{section}]\nadmin socket = /run/ceph/guests/$name.asok\n")
    assert bool(serving.probe_serving(serving.Process(kind, "a", "", 5), []).why) is awaited


@pytest.mark.parametrize(("program", "commands"), [("", []), ("nginx", ["kill", "stop"])])
def test_a_gateway_that_may_own_its_port_is_not_killed(monkeypatch, conf, program, commands):
    conf.write_text("[client.rgw.a]\nrgw frontends = beast port=80\n")
    ran, listening = [], [HeldPort(80, "", program), HeldPort(2049)]
    monkeypatch.setattr(serving_setup.listeners, "held_ports", lambda: listening)
    monkeypatch.setattr(serving.systemctl, "run", lambda command, *_: ran.append(command))
    gateway = SimpleNamespace(type="rgw", id="a", name="rgw.a", unit="unit", data_dir="")
    serving_setup.kill_gateways_without_ports([gateway])
    assert ran == commands


def test_only_plain_paths_of_certificates_are_looked_for(tmp_path):
    text = f"beast ssl_certificate=config://rgw/cert ssl_private_key={tmp_path}/key"
    assert endpoints.missing_files(text) == [f"{tmp_path}/key"]


def test_the_end_of_the_former_process_is_no_failed_start():
    states = iter(["deactivating\nJob=7", "failed\nJob=7", "active\nSubState=running\nJob="])

    def read(_units):
        return {"unit": serving.systemctl.parse(f"ActiveState={next(states)}")}

    assert serving.systemctl.wait_running(["unit"], 60, read) == {}
