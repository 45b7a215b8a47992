"""Tests the lab's Kubernetes control plane, which the tests of the operator depend on.

A control plane runs only etcd and the API server by default. WHOLE adds the controller manager and
the scheduler.
"""

import json
import signal
from collections.abc import Callable

import pytest

from lab import proc
from lab.kubernetes import binaries
from lab.kubernetes.plane import WHOLE, ControlPlane
from tests.waiting import eventually


def kubectl(plane: ControlPlane, *words: str) -> str:
    login = f"--kubeconfig={plane.kubeconfig}"
    return proc.run([str(binaries.path("kubectl")), login, *words])


def test_it_serves_the_version_that_is_asked_for(control_plane: ControlPlane):
    version = json.loads(kubectl(control_plane, "version", "--output", "json"))
    assert version["serverVersion"]["gitVersion"] == f"v{binaries.version()}"


@pytest.mark.long  # other tests rely on this
def test_two_run_side_by_side_and_know_nothing_of_each_other(
    control_plane: ControlPlane, new_control_plane: Callable[..., ControlPlane]
):
    other = new_control_plane()
    kubectl(other, "create", "namespace", "only-here")
    assert "only-here" in kubectl(other, "get", "namespaces")
    assert "only-here" not in kubectl(control_plane, "get", "namespaces")


@pytest.mark.long  # other tests rely on this
def test_an_api_server_that_was_killed_comes_back_with_its_objects(
    new_control_plane: Callable[..., ControlPlane],
):
    plane = new_control_plane(WHOLE)
    kubectl(plane, "create", "namespace", "kept")
    # The controllers exit if the API server is down while they start. So wait until they have
    # created the default ServiceAccount.
    accounts = ("get", "serviceaccounts", "--namespace", "kept", "--output", "name")
    eventually(lambda: "default" in kubectl(plane, *accounts), pause=1)
    plane.stop("kube-apiserver", signal.SIGKILL)
    plane.start("kube-apiserver")
    plane.wait()
    assert "kept" in kubectl(plane, "get", "namespaces")
    assert plane.daemon("kube-controller-manager").pid() is not None


def test_down_leaves_no_process(new_control_plane: Callable[..., ControlPlane]):
    plane = new_control_plane()
    running = [plane.daemon(name).pid() for name in plane.programs]
    plane.down()
    assert None not in running
    assert [plane.daemon(name).pid() for name in plane.programs] == [None, None]
    assert not plane.where.folder.exists()
