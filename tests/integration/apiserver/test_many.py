"""Tests the operator with many clusters, many unrelated objects, and an API server restart.

`site` is the test's namespace. Within `site.running_operator()` the operator runs, with simulated
hosts. `site.apply(**spec)` creates or edits the CephCluster `c1`. `running_operator(namespace="")`
watches all namespaces. `site.runner()` is the cluster's fake Ansible runner. `site.runners.prepare`
is called with each new cluster's runner. A playbook pauses while the runner's event `held` is set,
and the event `busy` is set during that pause. `canceled` counts the canceled runs.
`manager.liveness_error()` is empty while the operator is healthy.
"""

import gc
import signal
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from orchestrator.stores.kubernetes.connection import CONFIG_MAP, SECRET, connect
from tests.conftest import NewControlPlane
from tests.integration.apiserver.site import Site, install_crds
from tests.waiting import eventually

TEN = [f"c{number}" for number in range(10)]


@pytest.fixture
def ten_sites(site: Site) -> list[Site]:
    """Create ten namespaces that share the same metrics and runners."""
    return [
        Site(
            site.connection, f"{site.namespace}-{name}", site.home, site.runners, site.metrics
        ).create_namespace()
        for name in TEN
    ]


def test_ten_clusters_at_once_and_one_that_hangs_holds_up_none(
    site: Site, ten_sites: list[Site]
) -> None:
    site.runners.prepare = lambda runner: (
        runner.held.set() if runner.source.key.namespace == ten_sites[0].namespace else None
    )
    with site.running_operator(namespace=""):
        with ThreadPoolExecutor(10) as pool:
            list(pool.map(lambda cluster_site: cluster_site.apply(), ten_sites))
        hung = ten_sites[0].runner()
        for cluster_site in ten_sites[1:]:
            eventually(cluster_site.is_ready)

        assert not ten_sites[0].is_ready()
        hung.held.clear()
        eventually(ten_sites[0].is_ready)
        fsids = {cluster_site.status()["ceph"]["fsid"] for cluster_site in ten_sites}
        assert len(fsids) == 10
        for cluster_site in ten_sites:
            assert cluster_site.runner().canceled == 0


def test_a_thousand_objects_of_others_make_no_pass(site: Site) -> None:
    def noise(number: int) -> None:
        """Create an unrelated ConfigMap or Secret. Some are also edited or deleted."""
        kind = (CONFIG_MAP, SECRET)[number % 2]
        meta = {"name": f"noise-{number}", "namespace": site.namespace}
        labels = {"labels": {"rook_cluster": site.namespace}} if number % 4 == 0 else {}
        body = {"apiVersion": "v1", "kind": kind.name, "metadata": {**meta, **labels}}
        site.connection.create(kind, body)
        if number % 5 == 0:
            site.connection.patch(kind, site.namespace, meta["name"], {"data": {"x": "eA=="}})
        if number % 10 == 0:
            site.connection.delete(kind, site.namespace, meta["name"])

    with site.running_operator():
        site.apply()
        eventually(lambda: site.count_passes("converged"))
        before = site.count_passes()
        with ThreadPoolExecutor(16) as pool:
            list(pool.map(noise, range(1000)))
        site.apply(mgr={"count": 1})
        eventually(lambda: site.is_ready(generation=2))
        eventually(lambda: site.count_passes() > before)

        assert site.count_passes() == before + 1


# Python's ssl module does not close a socket if the server disappears during the handshake.
@pytest.mark.filterwarnings("ignore:unclosed <ssl.SSLSocket:ResourceWarning")
def test_an_api_server_that_was_killed_is_found_again(
    new_control_plane: NewControlPlane, tmp_path: Path
) -> None:
    plane = new_control_plane()
    connection = connect(plane.kubeconfig)
    install_crds(connection)
    site = Site(connection, "rook-ceph", tmp_path).create_namespace()
    other = Site(connection, "elsewhere", tmp_path, site.runners, site.metrics).create_namespace()
    with site.running_operator(namespace="") as manager:
        site.apply()
        other.apply()
        eventually(site.is_ready)
        eventually(other.is_ready)
        plane.stop("kube-apiserver", signal.SIGKILL)
        plane.start("kube-apiserver")
        plane.wait()
        other.apply(mgr={"count": 1})
        site.delete()
        eventually(lambda: not site.get())
        eventually(lambda: other.is_ready(generation=2))
        eventually(lambda: len(manager.managed_clusters) == 1)

        assert manager.liveness_error() == ""
        assert other.count_passes("failed") == 0
        assert other.runner().machines.fsids == {other.status()["ceph"]["fsid"]}
    gc.collect()  # so that such a socket is found in this test and in no other
