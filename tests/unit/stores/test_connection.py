"""Test the connection to an API server.

Only one thread at a time may look up resource kinds. Error messages must be clear.

`KUBECONFIG_TEXT` is a kubeconfig for 127.0.0.1:1, where nothing listens.
"""

import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as modules_api,
)
from kubernetes import client
from kubernetes.client.exceptions import ApiException
from urllib3.exceptions import MaxRetryError, ReadTimeoutError

from orchestrator.stores import AccessError, StoreError, StoreUnavailableError
from orchestrator.stores.kubernetes import connection as connection_module
from orchestrator.stores.kubernetes.connection import (
    NODE,
    SECRET,
    ConflictError,
    Connection,
    ForbiddenError,
    connect,
    translate_errors,
)
from tests.fakes.kubeconfigs import KUBECONFIG_TEXT


class Discoverer:
    """A fake API discovery that fails if two threads use it at the same time.

    The real client's discovery loses its data in that case.
    """

    def __init__(self):
        self._asked = threading.Lock()

    def get(self, api_version, kind):
        assert self._asked.acquire(blocking=False), "two ask at once"
        time.sleep(0.005)
        self._asked.release()
        return f"{kind} {api_version}"


def test_threads_that_need_a_kind_wait_for_each_other():
    connection = Connection(None)
    connection._dynamic = SimpleNamespace(resources=Discoverer())
    with ThreadPoolExecutor(4) as pool:
        resources = list(pool.map(connection.resource, [NODE, SECRET] * 4))
    assert resources == ["Node v1", "Secret v1"] * 4


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("root:x:0:0:root:/root:/bin/bash\n", "it is no kubeconfig"),
        ("a: [", "it is no kubeconfig"),
        ("- a", "it is no kubeconfig"),
        ("", "Invalid kube-config"),
        ("spec: {}", "Expected key current-context"),
    ],
)
def test_an_invalid_kubeconfig_is_named_with_a_remedy(tmp_path, text, reason):
    path = tmp_path / "config"
    path.write_text(text)

    with pytest.raises(AccessError) as caught:
        connect(path)

    message = str(caught.value)
    assert message.startswith(f"cannot use {path}: ")
    assert reason in message
    assert message.endswith("; remedy: name one that `kubectl --kubeconfig` takes")


def test_a_server_that_does_not_answer_is_named_in_one_short_sentence(tmp_path):
    path = tmp_path / "config"
    path.write_text(KUBECONFIG_TEXT)

    with pytest.raises(StoreUnavailableError) as caught:
        connect(path).list(SECRET, "rook-ceph")

    assert str(caught.value) == (
        "cannot list Secret rook-ceph: no answer from 127.0.0.1:1: [Errno 111] Connection refused"
    )


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        (ApiException(status=503, reason="Service Unavailable"), StoreUnavailableError),
        (ApiException(status=500, reason="etcd has no leader"), StoreUnavailableError),
        (
            ApiException(status=0, reason="SSLError: certificate verify failed"),
            StoreUnavailableError,
        ),
        (TimeoutError("timed out"), StoreUnavailableError),
        (ReadTimeoutError(None, "/", "timed out"), StoreUnavailableError),
        (ApiException(status=403, reason="Forbidden"), ForbiddenError),
        (ApiException(status=422, reason="Invalid"), StoreError),
        (ApiException(status=409, reason="Conflict"), ConflictError),
        (ValueError("no JSON"), StoreError),
    ],
)
def test_a_silent_server_gives_another_error_than_one_that_refuses(error, expected):
    with pytest.raises(StoreError) as caught, translate_errors("cannot look"):
        raise error

    assert type(caught.value) is expected
    assert str(caught.value).startswith("cannot look: ")


@pytest.fixture
def silent_kubeconfig(tmp_path):
    """Yield a kubeconfig for a server that accepts connections but never answers."""
    with socket.create_server(("127.0.0.1", 0), backlog=64) as server:
        port = server.getsockname()[1]
        path = tmp_path / "kubeconfig"
        path.write_text(KUBECONFIG_TEXT.replace("https://127.0.0.1:1", f"http://127.0.0.1:{port}"))
        yield path


def test_an_answer_that_never_comes_is_not_waited_for(silent_kubeconfig, monkeypatch):
    monkeypatch.setattr(connection_module, "ANSWER_SECONDS", 0.1)
    connection = connect(silent_kubeconfig)
    began = time.monotonic()
    with pytest.raises(StoreUnavailableError, match="no answer from"):
        connection.list(NODE)
    with pytest.raises(MaxRetryError):
        client.CoordinationV1Api(connection.api).read_namespaced_lease("x", "ns")

    assert time.monotonic() - began < 20


def test_a_limit_that_was_given_counts(silent_kubeconfig):
    """A request's own timeout is used instead of the connection's default."""
    leases = client.CoordinationV1Api(connect(silent_kubeconfig).api)
    began = time.monotonic()
    with pytest.raises(MaxRetryError):
        leases.read_namespaced_lease("x", "ns", _request_timeout=0.1)

    assert time.monotonic() - began < 20


@pytest.mark.parametrize("caller", ["operator", "module"])
def test_the_kernel_probes_an_idle_connection(silent_kubeconfig, monkeypatch, caller):
    monkeypatch.setenv(modules_api.KUBECONFIG, str(silent_kubeconfig))
    api = connect(silent_kubeconfig).api if caller == "operator" else modules_api.plain_client()
    pool = api.rest_client.pool_manager.connection_from_url(api.configuration.host)
    with closing(pool._get_conn()) as link:
        link.connect()
        assert link.sock.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE) == 1
        assert link.sock.getsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE) == 30


def test_the_client_knows_each_setting_that_it_is_given(silent_kubeconfig):
    """It accepts any attribute, so a misspelt one would have no effect."""
    assert (
        vars(connect(silent_kubeconfig).api.configuration).keys()
        == vars(client.Configuration()).keys()
    )
