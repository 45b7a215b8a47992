"""Test how the modules use the API server.

`api_server.connect` installs a fake API server with the given objects. Its `questions` are the
requests that it got, and `request.given` has the parameters. With `expired`, it refuses to continue
a paged list. `Api.ensure` creates or updates an object, and returns "" if nothing changed.
"""

import socket
import time
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift as kubernetes_drift,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared import kube_requests

from tests.fakes import api_server

CONFIG = """\
apiVersion: v1
kind: Config
clusters: [{{name: a, cluster: {{server: "http://127.0.0.1:{port}"}}}}]
users: [{{name: a, user: {{token: x}}}}]
contexts: [{{name: a, context: {{cluster: a, user: a}}}}]
current-context: a
"""


@pytest.mark.parametrize(("timeout", "limit"), [(None, (5.0, 20.0)), (3, 3)])
def test_every_request_has_a_time_limit(timeout, limit):
    """The default is 5 seconds to connect and 20 to read. The fake returns its arguments."""
    request = kube_requests.with_default_timeout(
        lambda *args, **kwargs: (args, kwargs), kubernetes_api._LIMITS
    )

    assert request("GET", "/x", body=1, _request_timeout=timeout) == (
        ("GET", "/x"),
        {"body": 1, "_request_timeout": limit},
    )
    assert request("GET", "/x") == (("GET", "/x"), {"_request_timeout": (5.0, 20.0)})


def test_the_wait_for_a_lost_answer_is_limited(monkeypatch, tmp_path):
    monkeypatch.setattr(kubernetes_api, "_LIMITS", (1.0, 0.1))
    with socket.create_server(("127.0.0.1", 0), backlog=64) as server:
        path = tmp_path / "kubeconfig"
        path.write_text(CONFIG.format(port=server.getsockname()[1]))
        monkeypatch.setenv(kubernetes_api.KUBECONFIG, str(path))
        began = time.monotonic()
        with pytest.raises(kubernetes_api.KubernetesError, match="cannot be reached"):
            kubernetes_api.Api("ns")

    assert time.monotonic() - began < 20


def config_map(name="a", data=None, **metadata):
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": name, **metadata},
        "data": {"ours": "1"} if data is None else data,
    }


def test_additions_of_others_stay_and_our_old_fields_are_removed(monkeypatch):
    before = config_map(data={"ours": "1", "once": "1"}, labels={"ours": "1", "once": "1"})
    live = kubernetes_drift.with_last_applied(before)
    live["data"] = {**live["data"], "theirs": "x"}
    live["metadata"]["labels"] = {**live["metadata"]["labels"], "theirs": "x"}
    server = api_server.connect(monkeypatch, live)

    outcome = kubernetes_api.Api("ns").ensure(config_map(data={"ours": "2"}, labels={"ours": "2"}))

    stored = server.find("ConfigMap", "a")
    assert outcome == "changed"
    assert stored["data"] == {"ours": "2", "theirs": "x"}
    assert stored["metadata"]["labels"] == {"ours": "2", "theirs": "x"}
    assert (
        kubernetes_api.Api("ns").ensure(config_map(data={"ours": "2"}, labels={"ours": "2"})) == ""
    )


def test_keys_of_others_in_a_secret_stay(monkeypatch):
    secret = {**config_map(data={"keyring": "b2xk"}), "kind": "Secret"}
    server = api_server.connect(monkeypatch, {**secret, "data": {**secret["data"], "x": "eA=="}})
    kubernetes_api.Api("ns").ensure({**secret, "data": {"keyring": "bmV3"}})
    assert server.find("Secret", "a")["data"] == {"keyring": "bmV3", "x": "eA=="}


@pytest.mark.parametrize("expired", [False, True])
def test_long_lists_are_read_in_pages(monkeypatch, expired):
    monkeypatch.setattr(kube_requests, "PAGE_SIZE", 2)
    server = api_server.connect(monkeypatch, *(config_map(name) for name in "abcde"))
    server.expired = expired

    config_maps = kubernetes_api.Api("ns").list("ConfigMap")

    assert [item["metadata"]["name"] for item in config_maps] == list("abcde")
    page_limits = [request.given.get("limit") for request in server.questions]
    assert page_limits == ([2, 2, None] if expired else [2, 2, 2])


def test_managed_fields_name_the_writer(monkeypatch):
    server = api_server.connect(monkeypatch)
    api = kubernetes_api.Api("ns")
    api.ensure(config_map())
    api.ensure(config_map(data={"ours": "2"}))
    writes = [request for request in server.questions if request.verb in ("create", "replace")]
    assert [request.given["field_manager"] for request in writes] == ["ceph-orchestrator"] * 2


def test_a_log_is_text_even_if_it_is_cut_inside_a_character(monkeypatch):
    answer = SimpleNamespace(data=b"one\ntwo \xc3")
    client = SimpleNamespace(request=lambda *_args, **_kwargs: answer)
    monkeypatch.setattr(kubernetes_api, "_client", lambda: client)

    assert kubernetes_api.Api("ns").log("pod", "mon", 2) == "one\ntwo \ufffd"
