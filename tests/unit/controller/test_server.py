"""Test the HTTP endpoints /metrics, /healthz and /readyz."""

import urllib.error
import urllib.request

import pytest

from orchestrator.controller.process.metrics import Metrics
from orchestrator.controller.process.server import Pages, serve_in_background
from orchestrator.model.names import ClusterKey

KEY = ClusterKey("ns", "c")


def make_endpoints(**more):
    """Return the endpoints. `alive` and `ready` return what is wrong, or "" if nothing is."""
    values = {"metrics": lambda: b"x 1\n", "alive": lambda: "", "ready": lambda: ""}
    return Pages(**{**values, **more})


def http_get(port, path, host="127.0.0.1"):
    try:
        with urllib.request.urlopen(f"http://{host}:{port}{path}", timeout=10) as response:
            return response.status, response.read().decode()
    except urllib.error.HTTPError as error:
        with error:
            return error.code, error.read().decode()


def test_a_healthy_probe_answers_ok():
    with serve_in_background(("127.0.0.1", 0), make_endpoints()) as port:
        assert http_get(port, "/healthz") == (200, "ok\n")
        assert http_get(port, "/readyz?verbose=1") == (200, "ok\n")
        assert http_get(port, "/metrics") == (200, "x 1\n")
        assert http_get(port, "/")[0] == 404


def test_a_failed_probe_says_what_is_wrong():
    trouble = make_endpoints(
        alive=lambda: "the dispatcher has ended", ready=lambda: "not listed: Node"
    )
    with serve_in_background(("127.0.0.1", 0), trouble) as port:
        assert http_get(port, "/healthz") == (503, "the dispatcher has ended\n")
        assert http_get(port, "/readyz") == (503, "not listed: Node\n")


@pytest.mark.parametrize("host", ["127.0.0.1", "[::1]"])
def test_without_an_address_it_listens_on_all(host):
    with serve_in_background(("", 0), make_endpoints()) as port:
        assert http_get(port, "/healthz", host) == (200, "ok\n")


def test_metrics_are_those_of_ceph_where_ceph_has_them():
    """As in the metric of Ceph, 1 means HEALTH_WARN. An unknown health changes nothing."""
    metrics = Metrics()
    metrics.set_health(KEY, "HEALTH_WARN")
    metrics.set_health(KEY, "of no known kind")
    line = b'ceph_orchestrator_cluster_health_status{name="c",namespace="ns"} 1.0'
    assert line in metrics.text().splitlines()

    metrics.forget(KEY)
    metrics.forget(KEY)
    assert b"health_status{" not in metrics.text()
