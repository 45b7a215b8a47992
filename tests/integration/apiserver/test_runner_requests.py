"""The requests around a run of Ansible, against a real API server.

`Api` makes them for the operator. `VisitorApi` makes them for a visitor: a command that runs
without the Lease. A visitor gives its Jobs names of its own, passes each name to `on_job_start`,
and keeps its ConfigMaps (its notes) in memory. `site` is the test's namespace.
"""

import pytest

from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.visits import Visit, VisitorApi
from orchestrator.stores.kubernetes.connection import ConflictError
from tests.integration.apiserver.site import Site

METADATA = {"name": "scan", "labels": {"app": "scan"}}


def test_a_config_map_is_created_and_replaced(site: Site) -> None:
    api = Api(site.connection, site.namespace)
    for data in ({"first": "1"}, {"second": "2"}):
        api.put_config_map({"metadata": METADATA, "data": data})
        assert [listed["data"] for listed in api.config_maps("app=scan")] == [data]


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


def test_a_visitor_and_an_operator_do_not_see_or_delete_each_others_jobs(site: Site) -> None:
    announced: list[str] = []
    visit = Visit(is_active=lambda: True, on_job_start=announced.append)
    operator = Api(site.connection, site.namespace)
    visitor = VisitorApi(site.connection, site.namespace, visit)
    pod = {"restartPolicy": "Never", "containers": [{"name": "scan", "image": "ceph"}]}
    template = {"metadata": {"labels": METADATA["labels"]}, "spec": pod}
    job = {"metadata": METADATA, "spec": {"template": template}}
    operator.create_job(job, 0)

    def names(api: Api, selector: str = "app in (scan,other)") -> list[str]:
        return [listed["metadata"]["name"] for listed in api.jobs(selector)]

    visitor.delete_job("scan")
    visitor.create_job(job, 0)
    assert len(announced) == 1
    assert (names(operator), names(visitor)) == (["scan"], announced)

    visitor.delete_job("scan")
    assert names(operator, "") == ["scan"]


def test_the_notes_of_a_visitor_stay_in_its_memory(site: Site) -> None:
    operator = Api(site.connection, site.namespace)
    visitor = VisitorApi(
        site.connection, site.namespace, Visit(is_active=lambda: True, on_job_start=print)
    )
    operator.put_config_map({"metadata": METADATA, "data": {"by": "operator"}})
    stored = operator.config_map("scan")

    visitor.put_config_map({"metadata": METADATA, "data": {"by": "visitor"}})
    assert [listed["data"] for listed in visitor.config_maps("app=scan")] == [{"by": "visitor"}]
    assert visitor.config_maps("app=other") == []

    assert operator.config_map("scan") == stored
