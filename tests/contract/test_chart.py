"""The Helm chart gives the same objects as `kubectl apply --kustomize deploy`."""

import copy
from collections.abc import Iterable, Mapping
from typing import Any

import helm_python as helm
import pytest
import yaml

from handbook.objects import DEFINED
from orchestrator import __version__
from tests.contract.paths import ROOT

CHART = ROOT / "deploy" / "helm" / "ceph-orchestrator"
CRD = "CustomResourceDefinition"
OPERATOR = ("Deployment", "rook-ceph-operator")
Objects = dict[tuple[str, str], dict[str, Any]]


def parse_objects(texts: Iterable[str]) -> Objects:
    """Parse YAML texts, and return their objects by kind and name."""
    objects: Objects = {}
    for text in texts:
        for body in yaml.load_all(text, Loader=yaml.CSafeLoader):
            if body:
                objects[body["kind"], body["metadata"]["name"]] = body
    return objects


def plain_deploy_objects() -> Objects:
    """Return the objects of deploy/ except the Namespace, which Helm creates with an option."""
    listed = yaml.safe_load((ROOT / "deploy" / "kustomization.yaml").read_text())["resources"]
    by_key = parse_objects((ROOT / "deploy" / name).read_text() for name in listed)
    del by_key["Namespace", "rook-ceph"]
    return by_key


def render_chart(values: Mapping[str, Any] | None = None, namespace: str = "rook-ceph") -> Objects:
    """Return the objects that the chart renders with these values."""
    chart = helm.Chart.load(str(CHART))
    return parse_objects(chart.render(dict(values or {}), name="any", namespace=namespace).values())


def operator_pod_spec(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the spec of the operator's pod, as rendered with these values."""
    return render_chart(values)[OPERATOR]["spec"]["template"]["spec"]


def is_kept(body: Mapping[str, Any]) -> bool:
    """Return whether `helm uninstall` leaves the object in place."""
    return body["metadata"].get("annotations") == {"helm.sh/resource-policy": "keep"}


def test_an_uninstall_leaves_the_accounts_of_the_daemons_and_the_policies():
    texts = (
        (ROOT / "deploy" / name).read_text() for name in ("rbac/daemons.yaml", "admission.yaml")
    )
    kept = {key for key, body in render_chart({"admissionPolicy": True}).items() if is_kept(body)}
    assert kept == {key for key in parse_objects(texts) if key[1] != "rook-discover"}


def test_it_renders_the_same_objects():
    expected = plain_deploy_objects()
    crds = {
        (kind, name): expected.pop((kind, name)) for kind, name in list(expected) if kind == CRD
    }
    from_chart = render_chart({"serveCOSI": True, "admissionPolicy": True})
    for body in filter(is_kept, from_chart.values()):
        del body["metadata"]["annotations"]
    assert from_chart == expected
    assert parse_objects(crd_file["data"] for crd_file in helm.Chart.load(str(CHART)).crds) == crds
    assert {name for _, name in crds} == {kind.crd for kind in DEFINED}


def test_another_operator_has_ended_before_this_one_begins():
    assert plain_deploy_objects()[OPERATOR]["spec"]["strategy"] == {"type": "Recreate"}


def test_helm_finds_nothing_wrong_with_it():
    report = helm.lint(str(CHART), strict=True)
    assert report["errors"] == []
    assert [message["error"] for message in report["messages"]] == ["icon is recommended"]


def test_its_version_is_the_packages():
    chart = yaml.safe_load((CHART / "Chart.yaml").read_text())
    assert (chart["version"], chart["appVersion"]) == (__version__, __version__)
    image = plain_deploy_objects()[OPERATOR]["spec"]["template"]["spec"]["containers"][0]["image"]
    assert image == f"localhost/ceph-orchestrator:{__version__}"


def test_everything_goes_into_the_release_s_namespace():
    assert "rook-ceph" not in {
        body["metadata"].get("namespace") for body in render_chart(namespace="storage").values()
    }
    bindings = [body for body in render_chart(namespace="storage").values() if "subjects" in body]
    namespaces = {subject["namespace"] for binding in bindings for subject in binding["subjects"]}
    assert namespaces == {"storage"}


def test_values_reach_the_operator_s_pod():
    tolerations = [{"key": "storage", "operator": "Exists"}]
    values = {
        "image": {"repository": "registry.example/operator", "tag": "1.2"},
        "imagePullSecrets": [{"name": "pull"}],
        "nodeSelector": {"role": "storage"},
        "priorityClassName": "system-cluster-critical",
        "tolerations": tolerations,
        "affinity": {"nodeAffinity": {}},
        "podAnnotations": {"note": "mine"},
    }
    spec = operator_pod_spec(values)
    assert spec["containers"][0]["image"] == "registry.example/operator:1.2"
    assert spec["imagePullSecrets"] == [{"name": "pull"}]
    assert spec["nodeSelector"] == {"role": "storage"}
    assert spec["priorityClassName"] == "system-cluster-critical"
    assert spec["tolerations"] == tolerations
    assert spec["affinity"] == {"nodeAffinity": {}}
    template = render_chart(values)[OPERATOR]["spec"]["template"]
    assert template["metadata"]["annotations"]["note"] == "mine"


@pytest.mark.parametrize("values", [{"replica": 2}, {"replicas": "2"}, {"config": {"A": True}}])
def test_a_value_that_is_misspelt_or_of_the_wrong_kind_is_refused(values):
    chart = helm.Chart.load(str(CHART))
    with pytest.raises(helm.HelmError):
        chart.validate_schema(chart.merge_values(copy.deepcopy(values)))


def test_the_rights_in_the_namespaces_of_tenants_can_be_left_out():
    left_out = set(render_chart()) - set(render_chart({"serveTenants": False}))
    assert left_out == {
        (kind, "rook-ceph-tenants") for kind in ("ClusterRole", "ClusterRoleBinding")
    }


def test_the_discovery_of_disks_can_be_left_out():
    assert ("DaemonSet", "rook-discover") in render_chart()
    assert ("DaemonSet", "rook-discover") not in render_chart({"enableDiscoveryDaemon": False})


def test_the_discovery_of_disks_is_not_privileged():
    pod = render_chart()["DaemonSet", "rook-discover"]["spec"]["template"]["spec"]
    (container,) = pod["containers"]
    assert pod["securityContext"]["runAsNonRoot"] is True
    assert container["securityContext"]["allowPrivilegeEscalation"] is False
    host_volumes = [volume for volume in pod["volumes"] if "hostPath" in volume]
    (host_volume,) = host_volumes
    mounts = [mount for mount in container["volumeMounts"] if mount["name"] == host_volume["name"]]
    (mount,) = mounts
    assert mount["readOnly"] is True


def test_without_tenants_and_cosi_no_account_has_the_secrets_of_other_namespaces():
    from_chart = render_chart({"serveTenants": False})
    cluster_roles = [body for body in from_chart.values() if body["kind"] == "ClusterRole"]
    rules = [rule for role in cluster_roles for rule in role["rules"]]
    assert rules
    assert not any("secrets" in rule["resources"] for rule in rules)


def test_the_admission_policy_is_for_the_release_s_namespace():
    from_chart = render_chart({"admissionPolicy": True}, namespace="storage")
    policy = from_chart["ValidatingAdmissionPolicy", "rook-ceph-daemons"]
    matched = policy["spec"]["matchConstraints"]
    assert list(matched["namespaceSelector"]["matchLabels"].values()) == ["storage"]
    binding = from_chart["ValidatingAdmissionPolicyBinding", "rook-ceph-installation"]
    assert binding["spec"]["paramRef"]["namespace"] == "storage"


def test_with_all_namespaces_the_crds_are_guarded_wherever_the_clusters_are():
    from_chart = render_chart({"admissionPolicy": True, "allNamespaces": True})
    specs = [body["spec"] for key, body in from_chart.items() if key[1] == "rook-ceph-installation"]
    assert [{"paramKind", "paramRef"} & set(spec) for spec in specs] == [set(), set()]


def test_one_value_gives_the_setting_and_the_rights_for_all_namespaces():
    settings = ("ConfigMap", "rook-ceph-operator-config")
    expected = render_chart() | parse_objects(
        [(ROOT / "deploy" / "all-namespaces" / "rbac.yaml").read_text()]
    )
    expected[settings]["data"]["ROOK_CURRENT_NAMESPACE_ONLY"] = "false"

    assert render_chart({"allNamespaces": True}) == expected


def test_a_volume_for_backups_is_mounted():
    source = {"nfs": {"server": "nas.example.com", "path": "/ceph"}}
    pod = operator_pod_spec({"backupVolume": source})
    assert {"name": "backups", **source} in pod["volumes"]
    assert {"name": "backups", "mountPath": "/backups"} in pod["containers"][0]["volumeMounts"]


def test_a_second_release_shares_no_cluster_wide_name_with_the_first():
    values = {"serveCOSI": True, "admissionPolicy": True}
    first = render_chart(values)
    second = render_chart(values | {"besideAnotherOperator": True}, namespace="second")
    cluster_wide = {
        key: body for key, body in second.items() if "namespace" not in body["metadata"]
    }
    assert not cluster_wide.keys() & first.keys()
    for (kind, _), body in cluster_wide.items():
        if kind == "ClusterRoleBinding":
            assert ("ClusterRole", body["roleRef"]["name"]) in second
        if kind == "ValidatingAdmissionPolicyBinding":
            assert ("ValidatingAdmissionPolicy", body["spec"]["policyName"]) in second
