"""Tests the validation rules and descriptions of the CRDs with a real API server and kubectl.

`site.apply(**spec)` creates or patches the CephCluster `c1` in the test's namespace. `MINOR` is the
minor version of Kubernetes.
"""

import json
import re
from contextlib import suppress
from typing import Any

import pytest
import yaml

from lab.kubernetes import binaries, kubectl
from lab.kubernetes.plane import ControlPlane
from lab.proc import LabError
from orchestrator.model.crd import crd, structural
from orchestrator.model.crd.cluster import CEPH_CLUSTER as CLUSTER_DEFINITION
from orchestrator.model.manifest.mistakes.problems import SpecError
from orchestrator.model.manifest.parsing import parse_object
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, Kind
from tests import rook_examples
from tests.contract.paths import ROOT
from tests.integration.apiserver.site import CLUSTER_SPEC, CRD, NAMESPACE, Site, create_or_get
from tests.waiting import eventually

pytestmark = pytest.mark.kubernetes

Spec = dict[str, Any]
MINOR = int(binaries.version().split(".")[1])
needs_cel = pytest.mark.skipif(MINOR < 25, reason="this server ignores CEL rules")
KEY_GROUPS = ("csi", "daemon", "rbdMirrorPeer")
MULTUS = {"provider": "multus", "selectors": {"public": "storage"}}


def mon_zones(count: int) -> Spec:
    """Return a list of `count` mon zones under its key. The first is the arbiter."""
    return {"zones": [{"name": f"z{number}", "arbiter": number == 0} for number in range(count)]}


def mute_spec(code: str) -> Spec:
    """Return a spec that mutes this health check."""
    return {"healthCheck": {"muteHealthWarning": {code: {"policy": "mute"}}}}


def key_generation_spec(keys: str, number: int | None) -> Spec:
    """Return a spec that sets the `keyGeneration` of one group of CephX keys."""
    return {"security": {"cephx": {keys: {"keyGeneration": number}}}}


def manifest(spec: Spec, kind: Kind = CEPH_CLUSTER, **metadata: Any) -> Spec:
    return {
        "apiVersion": kind.api_version,
        "kind": kind.name,
        "metadata": {"name": "c1", **metadata},
        "spec": {**CLUSTER_SPEC, **spec},
    }


@needs_cel
@pytest.mark.parametrize(
    ("spec", "message"),
    [
        (mute_spec("osd_down"), "must have health check codes"),
        ({"mon": {"count": 1, **mon_zones(2)}}, "must not have more zones"),
        ({"mon": mon_zones(4)}, "must not have more zones"),
        ({"mon": {"stretchCluster": mon_zones(2)}}, "must have exactly 3 zones"),
        ({"mon": {"stretchCluster": {}}}, "must have exactly 3 zones"),
        ({"network": {"provider": "multus"}}, "needs a selector"),
        ({"network": {**MULTUS, "selectors": {}}}, "needs a selector"),
        ({"network": {"provider": "host", "hostNetwork": True}}, "must not have both"),
    ],
)
def test_server_and_parser_refuse_the_same_mistakes(site: Site, spec: Spec, message: str):
    with pytest.raises(StoreError, match=message) as refusal:
        site.apply(**spec)
    assert "evaluating rule" not in str(refusal.value)
    with pytest.raises(SpecError):
        parse_object(manifest(spec), source="c1")


@pytest.mark.parametrize(
    "spec",
    [
        mute_spec("OSD_DOWN"),
        {"mon": mon_zones(3)},
        {"mon": {"count": 0, **mon_zones(3)}},
        {"mon": {"count": None, **mon_zones(3)}},
        {"mon": {"count": 5, **mon_zones(5)}},
        {"mon": {"stretchCluster": mon_zones(3)}},
        {"mon": {"zones": None, "stretchCluster": None}},
        {"network": {**MULTUS, "hostNetwork": False}},
        {"network": {"provider": "", "hostNetwork": True}},
        {"network": {"provider": "host", "hostNetwork": None, "selectors": None}},
        {"mon": None, "network": None, "healthCheck": {"muteHealthWarning": None}},
    ],
)
def test_server_and_parser_accept_the_same_specs(site: Site, spec: Spec):
    assert parse_object(site.apply(**spec), source="c1").cluster.generation == 1


@needs_cel
@pytest.mark.parametrize(
    ("before", "edit", "message"),
    [
        ({}, {"dataDirHostPath": "/srv/rook"}, "cannot be changed"),
        ({"network": {"provider": "host"}}, {"network": MULTUS}, "cannot switch"),
        *(
            (
                key_generation_spec(key_group, 3),
                key_generation_spec(key_group, 2),
                "cannot be lowered",
            )
            for key_group in KEY_GROUPS
        ),
        *(
            (
                key_generation_spec(key_group, 3),
                key_generation_spec(key_group, None),
                "must keep its",
            )
            for key_group in KEY_GROUPS
        ),
    ],
)
def test_an_edit_is_refused(site: Site, before: Spec, edit: Spec, message: str):
    site.apply(**before)
    with pytest.raises(StoreError, match=message):
        site.apply(**edit)


@pytest.mark.parametrize(
    "edits",
    [
        [{"dataDirHostPath": path} for path in ("", "/srv/wrong", None, "/var/lib/rook")],
        [{"dataDirHostPath": path} for path in (None, "/var/lib/rook")],
        [{"network": network} for network in (MULTUS, {"provider": ""}, {"provider": "host"})],
        [{"network": {"provider": "host"}}, {"network": {"dualStack": True}}],
        [*(key_generation_spec("csi", number) for number in (None, 2, 3)), {"mgr": {"count": 1}}],
    ],
)
def test_edits_are_accepted(site: Site, edits: list[Spec]):
    for edit in edits:
        site.apply(**edit)
    assert site.get()["metadata"]["generation"] == len(edits)


@pytest.mark.skipif(
    MINOR < 33, reason="this server ignores the rules, or applies them to any write"
)
def test_a_stored_cluster_that_breaks_the_rules_can_be_edited_and_deleted(site: Site):
    """A stored CephCluster that breaks the CRD's rules can still be edited and deleted.

    This test uses a CRD in another API group, so that the CRD of the other tests stays
    unchanged.
    """
    api = site.connection
    kind = Kind("stored.example.com/v1", "CephCluster")
    crd_with_rules = json.dumps(crd(CLUSTER_DEFINITION)).replace(
        "ceph.rook.io", "stored.example.com"
    )
    crd_without_rules = json.loads(crd_with_rules)
    for _, schema in structural.walk(
        crd_without_rules["spec"]["versions"][0]["schema"]["openAPIV3Schema"]
    ):
        schema.pop("x-kubernetes-validations", None)
    broken = {
        **mute_spec("osd_down"),
        "mon": {**mon_zones(4), "stretchCluster": mon_zones(2)},
        "network": {"provider": "multus", "hostNetwork": True},
    }

    def rules_apply() -> bool:
        """Return whether the server has begun to refuse a new cluster with the broken spec."""
        try:
            api.create(kind, manifest(broken, kind, name="probe", namespace=site.namespace))
        except StoreError as error:
            return "Invalid value" in str(error)
        api.delete(kind, site.namespace, "probe")
        return False

    name = api.create(CRD, crd_without_rules)["metadata"]["name"]
    eventually(lambda: kind in api.served(kind.api_version))
    api.create(
        kind,
        manifest(broken, kind, namespace=site.namespace, finalizers=[CLUSTER_DEFINITION.finalizer]),
    )
    api.patch(CRD, "", name, json.loads(crd_with_rules))
    eventually(rules_apply)

    edited = api.patch(kind, site.namespace, "c1", {"spec": {"mgr": {"count": 1}}})
    api.replace(kind, {**edited, "status": {"phase": "Deleting"}}, subresource="status")
    api.delete(kind, site.namespace, "c1")
    api.patch(kind, site.namespace, "c1", {"metadata": {"finalizers": None}})

    assert api.get(kind, site.namespace, "c1") is None
    api.delete(CRD, "", name)


@pytest.mark.empty_strings
def test_rooks_examples_are_accepted(site: Site, control_plane: ControlPlane):
    examples = [
        {
            "apiVersion": example["apiVersion"],
            "kind": example["kind"],
            "metadata": {"name": example["metadata"]["name"], "namespace": site.namespace},
            "spec": example["spec"],
        }
        for example in (*rook_examples.clusters_by_shape().values(), *rook_examples.STORED_CHILDREN)
        if example["apiVersion"] == CEPH_CLUSTER.api_version
    ]
    create = ("create", "--dry-run=server", "--filename", "-")

    output = kubectl.run(control_plane.kubeconfig, *create, stdin=yaml.safe_dump_all(examples))

    assert output.count("created (server dry run)") == len(examples) > 10


def test_kubectl_validates_and_applies_the_definitions(site: Site, control_plane: ControlPlane):
    folder = ROOT / ("deploy" if MINOR >= 30 else "examples/kubernetes-1.20")
    create_or_get(
        site.connection, NAMESPACE, yaml.safe_load((ROOT / "deploy/namespace.yaml").read_text())
    )

    output = kubectl.run(
        control_plane.kubeconfig, "apply", "--dry-run=server", "--kustomize", str(folder)
    )

    assert "cephclusters.ceph.rook.io configured" in output


def test_kubectl_explains_a_section_and_its_fields(control_plane: ControlPlane):
    def explain() -> str:
        arguments = ("explain", "cephcluster.spec.mon", "--api-version", CEPH_CLUSTER.api_version)
        with suppress(LabError):  # the server publishes a new schema with a delay
            return re.sub(r"\s+", " ", kubectl.run(control_plane.kubeconfig, *arguments))
        return ""

    explanation = eventually(explain)

    assert "The monitors (mons), which keep" in explanation
    assert ("count <integer> The number of mons." in explanation) is (MINOR >= 27)
