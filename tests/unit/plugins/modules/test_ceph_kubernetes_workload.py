"""Test which objects the module writes, and which it leaves alone.

`GATEWAYS` is a manifest of NVMe-oF gateways, and `A` is the name of the first gateway's objects.
`DRIVER` is a manifest of the COSI driver. `planned` is the planner's test module.
"""

import base64
import copy
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api,
    workloads,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import drift
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import (
    ceph_kubernetes_workload as module,
)

from tests.unit.kinds import test_workloads as planned
from tests.unit.kinds.test_workloads import DRIVER, GATEWAYS, A

CLUSTER = {"metadata": {"name": "c", "namespace": "rook-ceph"}, "spec": {}}


class Objects(dict):
    """A fake Kubernetes API that stores objects by (kind, name)."""

    def get(self, kind, name):
        return super().get((kind, name))

    def ensure(self, wanted, **_options):
        stored = copy.deepcopy(drift.with_last_applied(wanted))
        stored["metadata"]["uid"] = "uid"
        self[wanted["kind"], wanted["metadata"]["name"]] = stored
        return "created"

    def delete(self, kind, name, uid=""):
        del self[kind, name]


@pytest.fixture
def fake_api(monkeypatch):
    """Make the module use an empty fake API, and return it."""
    fake_api = Objects()
    identity = SimpleNamespace(fsid="fsid", user="client.admin")
    monkeypatch.delenv("POD_NAMESPACE", raising=False)
    monkeypatch.setattr(api, "Api", lambda _namespace: fake_api)
    monkeypatch.setattr(
        module.kubernetes_client_conf, "load_and_write_conf", lambda _: (identity, 0)
    )
    return fake_api


def apply_workload(document, state="present", **spec):
    """Plan the manifest with these spec fields, and run the module for the first workload."""
    plan = planned.plan_workloads(
        planned.with_spec_fields(document, image="image", **spec), on=planned.facts_with_workloads()
    )
    entry = planned.desired_deployments(plan)[0] | {"state": state}
    return module._reconcile({"cluster": CLUSTER, "workloads": [entry]}, check=False)


def test_an_object_of_somebody_else_is_neither_changed_nor_removed(fake_api):
    theirs = fake_api["Service", A] = {"metadata": {"name": A}}
    with pytest.raises(api.KubernetesError, match=f"Service {A} was made for something else"):
        apply_workload(GATEWAYS)
    assert not apply_workload(GATEWAYS, "absent")["changed"]
    assert list(fake_api.values()) == [theirs]


def test_a_driver_outside_the_namespace_of_the_operator_is_refused(fake_api, monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", "operators")
    with pytest.raises(api.KubernetesError, match="Create it in operators"):
        apply_workload(DRIVER)


def test_no_gateway_is_replaced_for_a_configmap_that_is_missing(fake_api):
    apply_workload(GATEWAYS)
    before = copy.deepcopy(fake_api)
    with pytest.raises(api.KubernetesError, match="without ConfigMap own"):
        apply_workload(GATEWAYS, configMapRef="own")
    assert fake_api == before


def test_the_settings_of_the_pod_reach_the_deployment(fake_api):
    fake_api["ConfigMap", "own"] = {"metadata": {"name": "own"}}
    probe = {"probe": {"periodSeconds": 7}}
    marks = {"labels": {"team": "a", "app": "other"}, "annotations": {"note": "b"}}
    apply_workload(
        GATEWAYS, configMapRef="own", livenessProbe=probe, priorityClassName="high", **marks
    )
    template = fake_api["Deployment", A]["spec"]["template"]
    metadata, pod = template["metadata"], template["spec"]
    assert sorted(fake_api) == [("ConfigMap", "own"), ("Deployment", A), ("Service", A)]
    assert (metadata["labels"]["team"], metadata["labels"]["app"]) == ("a", "rook-ceph-nvmeof")
    assert (metadata["annotations"]["note"], pod["priorityClassName"]) == ("b", "high")
    assert pod["volumes"][-1]["configMap"]["name"] == "own"
    liveness_probe = pod["containers"][0]["livenessProbe"]
    assert (liveness_probe["tcpSocket"], liveness_probe["periodSeconds"]) == ({"port": 4420}, 7)


def test_a_lost_object_and_a_new_key_of_the_admin_are_reported(fake_api):
    def drifted():
        return workloads.report(fake_api, [fake_api["Deployment", A]], [])[0]["drifted"]

    apply_workload(GATEWAYS)
    assert drifted() == []
    del fake_api["ConfigMap", f"{A}-config"]
    fake_api["Secret", "rook-ceph-admin-keyring"] = {"data": {"keyring": base64.b64encode(b"new")}}
    assert drifted() == [f"ConfigMap {A}-config: missing", "the admin's key has changed"]


@pytest.mark.parametrize("document", [DRIVER, GATEWAYS], ids=["COSI", "NVMe-oF"])
@pytest.mark.parametrize(("own_seconds", "seconds"), [(None, 5), (60, 60)])
def test_the_pod_leaves_a_lost_node_soon(fake_api, document, own_seconds, seconds):
    key = "node.kubernetes.io/unreachable"
    own = {"key": key, "operator": "Exists", "tolerationSeconds": own_seconds}
    apply_workload(document, placement={"tolerations": [own] if own_seconds else []})

    (deployment,) = (body for (kind, _), body in fake_api.items() if kind == "Deployment")
    (toleration,) = deployment["spec"]["template"]["spec"]["tolerations"]
    assert (toleration["key"], toleration["tolerationSeconds"]) == (key, seconds)
