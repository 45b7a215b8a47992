"""The requests around a run of Ansible, against a real API server."""

import pytest

from orchestrator.ansible.kubernetes.api import Api
from orchestrator.stores.kubernetes.connection import ConflictError
from tests.integration.apiserver.site import Site

METADATA = {"name": "scan", "labels": {"app": "scan"}}


def test_a_config_map_is_created_replaced_and_deleted(site: Site) -> None:
    api = Api(site.connection, site.namespace)
    for data in ({"first": "1"}, {"second": "2"}):
        api.put_config_map({"metadata": METADATA, "data": data})
        assert [listed["data"] for listed in api.config_maps("app=scan")] == [data]

    api.delete_config_map("scan")
    api.delete_config_map("scan")

    assert api.config_map("scan") is None


def test_a_deleted_job_frees_its_name_at_once(site: Site) -> None:
    api = Api(site.connection, site.namespace)
    pod = {"restartPolicy": "Never", "containers": [{"name": "scan", "image": "ceph"}]}
    job = {"metadata": METADATA, "spec": {"template": {"spec": pod}}}
    first = api.create_job(job, 0)
    with pytest.raises(ConflictError, match="already exists"):
        api.create_job(job, 0)

    api.delete_job("scan")
    api.delete_pod("scan")

    assert api.jobs("app=scan") == api.pods("app=scan") == []
    assert api.create_job(job, 0)["metadata"]["uid"] != first["metadata"]["uid"]
