"""The certificate of a gateway is the one that its process presents, whatever its file holds.

LOADED is the one that the process presents, and IN_FILE the one on the disk.
"""

import socket
import ssl
import threading
from contextlib import suppress
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    secret_files,
    served_certificates,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host.listeners import HeldPort

from tests import pem

LOADED, IN_FILE = pem.make_tls_secret(9), pem.make_tls_secret(89)


@pytest.fixture
def tls_port(tmp_path):
    """The port of a server on the loopback address that makes one handshake."""
    (tmp_path / "loaded.pem").write_text("".join(LOADED.values()))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "loaded.pem")

    def shake_hands():
        with suppress(OSError), context.wrap_socket(server.accept()[0], server_side=True):
            pass

    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=shake_hands, daemon=True).start()
        yield server.getsockname()[1]


@pytest.mark.parametrize(
    ("listens", "served"), [(True, LOADED), (False, IN_FILE)], ids=["up", "down"]
)
def test_the_file_counts_only_while_the_gateway_is_down(
    listens, served, tls_port, tmp_path, monkeypatch
):
    secret_files.certificate_path(tmp_path).write_text(IN_FILE["tls.crt"])
    monkeypatch.setattr(served_certificates.found_daemons, "data_dir", lambda *_: tmp_path)
    monkeypatch.setattr(served_certificates.found_addons, "names", list)
    monkeypatch.setattr(
        served_certificates.endpoints, "configured_endpoints", lambda *_: [(tls_port, "", True)]
    )
    ports = [HeldPort(tls_port, "", daemon="rgw.s3.a")] if listens else []

    certificates = served_certificates.collect([SimpleNamespace(type="rgw", id="s3.a")], ports)

    assert certificates == {"rgw.s3.a": served["tls.crt"]}


def test_a_weak_key_is_named_as_the_cause():
    assert "too weak" in secret_files._tls_problem(*pem.make_tls_secret(89, bits=1024).values())
