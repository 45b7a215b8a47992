"""Without any admission policy, the discovery's account writes only the lists of disks.

The discovery publishes each node's disks in the ConfigMap `local-device-NODE`. The running operator
allows it those names, with the RBAC rules from `rules_for(nodes)`. `STEERING` names ConfigMaps with
settings, which it must not write. `plugged` is the name of the new node.
"""

import io
import json
from functools import partial

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api,
    discovery,
)

from lab.kubernetes import kubectl
from orchestrator.controller.background.discovery_role import rules_for
from orchestrator.stores.kubernetes.connection import CONFIG_MAP, NODE, ForbiddenError, connect
from tests.contract.paths import ROOT
from tests.integration.apiserver.site import Site
from tests.waiting import eventually

GROUPS = ("system:serviceaccounts", "system:authenticated")
RBAC = ROOT / "deploy" / "rbac"
STEERING = ("rook-ceph-operator-config", "rook-config-override", "rook-ceph-osd-env-override")


def test_without_nodes_no_name_is_allowed():
    assert rules_for(()) == []


def test_the_discovery_writes_the_disks_of_a_new_node_and_no_setting(
    connection, control_plane, monkeypatch, tmp_path, request
):
    site = Site(connection, "rook-ceph", tmp_path).create_namespace()
    install = partial(kubectl.run, control_plane.kubeconfig, "apply", "--filename", str(RBAC))
    install()
    account = f"system:serviceaccount:{site.namespace}"
    of_operator = connect(control_plane.user(f"{account}:rook-ceph-system", GROUPS))
    of_discovery = control_plane.user(f"{account}:rook-discover", ())
    monkeypatch.setattr(api, "_client", lambda: connect(of_discovery).dynamic)

    def refusal(disks=(), name="local-device-plugged"):
        """Publish the disks as the discovery does. Return the error, or "" if it worked."""
        body = discovery.config_map("plugged", site.namespace, disks)
        body["metadata"]["name"] = name
        monkeypatch.setattr("sys.stdin", io.StringIO(json.dumps(body)))
        try:
            discovery.publish()
        except SystemExit as error:
            return str(error)
        return ""

    connection.create(CONFIG_MAP, {"metadata": {"name": STEERING[0], "namespace": site.namespace}})
    request.addfinalizer(lambda: connection.delete(CONFIG_MAP, site.namespace, STEERING[0]))
    with Site(of_operator, site.namespace, tmp_path).running_operator():
        assert "is forbidden" in refusal()
        site.connection.create(NODE, {"metadata": {"name": "plugged"}})
        request.addfinalizer(lambda: site.connection.delete(NODE, "", "plugged"))
        eventually(refusal, until=lambda text: not text)
    install()  # an update keeps the names

    assert refusal([{"name": "sdb"}]) == ""
    written = site.connection.get(CONFIG_MAP, site.namespace, "local-device-plugged")
    assert written["data"] == {"devices": '[{"name": "sdb"}]'}
    for name in STEERING:
        assert "is forbidden" in refusal(name=name)
        body = {"metadata": {"name": name, "namespace": site.namespace}}
        for write in (connect(of_discovery).create, connect(of_discovery).replace):
            with pytest.raises(ForbiddenError):
                write(CONFIG_MAP, body)
