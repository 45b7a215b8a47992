"""Modules must send few extra requests to the API server. With a distant server, each is slow."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)

from lab.kubernetes.plane import ControlPlane
from tests.integration.apiserver.site import Site


@pytest.mark.parametrize(
    ("kind", "groups"),
    [
        ("Secret", {"/api/v1"}),
        ("Deployment", {"/apis/apps/v1"}),
        (kubernetes_cluster.BUDGET, {"/apis/policy/v1", "/apis/policy/v1beta1"}),
        (kubernetes_cluster.CRON_JOB, {"/apis/batch/v1", "/apis/batch/v1beta1"}),
        ("EndpointSlice", {"/apis/discovery.k8s.io/v1", "/apis/discovery.k8s.io/v1beta1"}),
    ],
)
def test_a_kind_is_looked_for_only_in_its_own_group(
    site: Site,
    control_plane: ControlPlane,
    monkeypatch: pytest.MonkeyPatch,
    kind: str,
    groups: set[str],
) -> None:
    """Before the list request, API discovery asks only for the groups of that kind."""
    monkeypatch.setenv(kubernetes_api.KUBECONFIG, str(control_plane.kubeconfig))
    api = kubernetes_api.Api(site.namespace)
    requested_paths: list[str] = []
    rest = api._client.client.rest_client
    request = rest.request

    def noted(method: str, url: str, **named: object) -> object:
        """Record the path of the request, and send it."""
        requested_paths.append("/api" + url.partition("/api")[2].partition("?")[0])
        return request(method, url, **named)

    monkeypatch.setattr(rest, "request", noted)
    api.list(kind)
    namespace_path = f"/namespaces/{site.namespace}/"
    *discovery_paths, last = requested_paths
    assert namespace_path in last
    assert discovery_paths
    assert set(discovery_paths) <= groups
