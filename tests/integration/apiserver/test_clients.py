"""Tests CephClients with a real API server.

The operator creates the Ceph user. It removes the user when the last CephClient that
describes the user is deleted.

The fixture `ready_site` is a `Site` (the test's namespace) with a running operator and a ready
CephCluster on simulated hosts. `site.runner().machines.caps` has the caps of each user in the
simulated Ceph.
"""

from typing import Any

import pytest

from orchestrator.stores.kubernetes.connection import Kind
from tests.integration.apiserver.site import Site
from tests.integration.apiserver.test_pools import ready_site
from tests.waiting import eventually

__all__ = ["ready_site"]

CLIENT = Kind("ceph.rook.io/v1", "CephClient")
USER = "client.app"


def create_client(site: Site, called: str, **spec: Any) -> None:
    """Create the CephClient `called`. `name=` in the spec chooses another Ceph user."""
    meta = {"name": called, "namespace": site.namespace}
    body = {"apiVersion": CLIENT.api_version, "kind": CLIENT.name, "metadata": meta}
    site.connection.create(CLIENT, {**body, "spec": {"caps": {"mon": "allow r"}, **spec}})


def client_phase(site: Site, name: str) -> str:
    client = site.connection.get(CLIENT, site.namespace, name) or {}
    return str((client.get("status") or {}).get("phase") or "")


@pytest.mark.usefixtures("ready_site")
@pytest.mark.empty_strings
def test_a_user_goes_with_the_last_object_that_describes_it(site: Site) -> None:
    create_client(site, "app")
    eventually(lambda: client_phase(site, "app") == "Ready")
    users = site.runner().machines.caps
    assert users[USER] == {"mon": "allow r"}

    create_client(site, "twin", name="app")
    eventually(lambda: client_phase(site, "twin") == "Failure")
    site.connection.delete(CLIENT, site.namespace, "app")
    eventually(lambda: client_phase(site, "twin") == "Ready")
    assert site.connection.get(CLIENT, site.namespace, "app") is None
    assert USER in users

    site.connection.delete(CLIENT, site.namespace, "twin")
    eventually(lambda: site.connection.get(CLIENT, site.namespace, "twin") is None)
    assert USER not in users
