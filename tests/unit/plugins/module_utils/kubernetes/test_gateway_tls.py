"""What a TLS handshake tells of an RGW pod. Only one that turns it down has no HTTPS."""

import socket
import ssl
import threading
from contextlib import suppress

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import gateway_tls
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared.probes import Handshake

from tests import pem
from tests.unit.plugins.module_utils.kubernetes.test_served_gateways import make_pod


@pytest.mark.parametrize(
    ("server", "is_outage"),
    [("sound", False), ("old cipher", False), ("silent", False), ("no certificate", True)],
)
def test_which_servers_have_no_https(tmp_path, server, is_outage):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    secret = pem.make_tls_secret(9, bits=2048)
    if server != "no certificate":
        (tmp_path / "pem").write_text("".join(secret.values()))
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

        handshakes = gateway_tls.handshakes([pod])

    refusing = gateway_tls.refusing_pods([pod], handshakes)
    assert refusing == ["rgw-a"] * is_outage
    assert ("delete the pods rgw-a" in gateway_tls.outage(refusing)) == is_outage
    presented = list(gateway_tls.presented_certificates([pod], handshakes))
    assert presented == ([secret["tls.crt"]] if server in {"sound", "old cipher"} else [])


@pytest.mark.parametrize(
    ("second", "presented"),
    [
        (Handshake("new"), ["old", "new"]),
        (Handshake(is_refused=True), ["old"]),
        pytest.param(Handshake(), [], id="the silent pod may have the earliest date"),
    ],
)
def test_the_certificates_of_several_pods(second, presented):
    pods = [make_pod("beast ssl_port=443", name=name) for name in "ab"]
    handshakes = {"a": Handshake("old"), "b": second, "of another store": Handshake()}

    assert list(gateway_tls.presented_certificates(pods, handshakes)) == presented
