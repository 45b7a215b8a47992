"""A namespace for each test, on one API server."""

import json
import logging
from collections.abc import Iterator
from itertools import count
from pathlib import Path

import pytest
import structlog

from lab.kubernetes import kubectl
from lab.kubernetes.plane import ControlPlane
from orchestrator.controller.process import logs
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, Connection, connect
from tests.integration.apiserver.site import Site, install_crds

NUMBERS = count(1)


@pytest.fixture(scope="session")
def connection(control_plane: ControlPlane) -> Connection:
    """Return an admin's connection to the API server, with our CRDs installed."""
    admin_connection = connect(control_plane.kubeconfig)
    install_crds(admin_connection)
    return admin_connection


@pytest.fixture
def site(connection: Connection, tmp_path: Path) -> Iterator[Site]:
    """Create a new namespace for the test, and yield its `Site`.

    The test's clusters are deleted, because a later operator for all namespaces would work on each.
    """
    yield Site(connection, f"rook-ceph-{next(NUMBERS)}", tmp_path).create_namespace()
    for cluster in connection.list(CEPH_CLUSTER, ""):
        key = (cluster["metadata"]["namespace"], cluster["metadata"]["name"])
        connection.patch(CEPH_CLUSTER, *key, {"metadata": {"finalizers": None}})
        connection.delete(CEPH_CLUSTER, *key)


@pytest.fixture(autouse=True)
def _empty_strings(request: pytest.FixtureRequest) -> None:
    """Skip a test with the mark `empty_strings` if the server refuses them.

    Kubernetes 1.20 takes "" in a custom resource for null if it was compiled with Go 1.16 or newer
    (kubernetes/kubernetes#99804). Its official releases have Go 1.15, but conda-forge's do not.
    """
    if not request.node.get_closest_marker("empty_strings"):
        return
    kubeconfig = request.getfixturevalue("control_plane").kubeconfig
    server = json.loads(kubectl.run(kubeconfig, "get", "--raw", "/version"))
    if server["gitVersion"].startswith("v1.20.") and not server["goVersion"].startswith("go1.15"):
        pytest.skip("this build of Kubernetes 1.20 refuses empty strings; 1.21 runs this test")


@pytest.fixture(scope="session", autouse=True)
def _logs() -> Iterator[None]:
    """Set up logging as the operator does. Restore pytest's own handlers at the end."""
    root = logging.getLogger()
    before, level = list(root.handlers), root.level
    logs.set_up("INFO")
    yield
    root.handlers[:] = before
    root.setLevel(level)
    structlog.reset_defaults()
