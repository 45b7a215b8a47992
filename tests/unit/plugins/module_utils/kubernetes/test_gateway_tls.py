"""Only an RGW pod that turns down the handshake counts as one without HTTPS."""

import socket
import ssl
import threading
from contextlib import suppress

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import gateway_tls

from tests import pem
from tests.unit.plugins.module_utils.kubernetes.test_served_gateways import make_pod


@pytest.mark.parametrize(
    ("server", "is_outage"),
    [("sound", False), ("old cipher", False), ("silent", False), ("no certificate", True)],
)
def test_which_servers_have_no_https(tmp_path, server, is_outage):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    if server != "no certificate":
        (tmp_path / "pem").write_text("".join(pem.make_tls_secret(9, bits=2048).values()))
        context.load_cert_chain(tmp_path / "pem")
    if server == "old cipher":
        context.maximum_version = ssl.TLSVersion.TLSv1_2
        context.set_ciphers("AES128-SHA")

    def shake_hands():
        with suppress(OSError), context.wrap_socket(listener.accept()[0], server_side=True):
            pass

    with socket.create_server(("127.0.0.1", 0)) as listener:
        if server != "silent":
            threading.Thread(target=shake_hands, daemon=True).start()
        pod = make_pod(f"beast ssl_port={listener.getsockname()[1]}", name="rgw-a")
        pod["status"]["podIP"] = "127.0.0.1"

        assert gateway_tls.pods_without_https([pod]) == ({"rgw-a"} if is_outage else set())
