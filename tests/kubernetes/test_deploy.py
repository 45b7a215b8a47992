"""Tests deploy/ and existing manifests of users against a real API server."""

import json
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import helm_python as helm
import pytest
import yaml

from lab.kubernetes import kubectl
from lab.kubernetes.plane import ControlPlane
from lab.kubernetes.where import Where
from lab.proc import LabError
from tests import rook_examples
from tests.contract.paths import ROOT
from tests.contract.test_chart import CHART
from tests.waiting import eventually

pytestmark = pytest.mark.kubernetes

DEPLOY = ROOT / "deploy"
OUR_CRD_FILE = DEPLOY / "crds" / "cephclusters.ceph.rook.io.yaml"
EXAMPLES = sorted((ROOT / "examples").glob("*.yaml"))
COLUMNS = "NAME DATADIRHOSTPATH MONCOUNT AGE PHASE MESSAGE HEALTH EXTERNAL FSID"


def read_cephclusters(path: Path) -> list[dict[str, Any]]:
    """Return the CephClusters in a YAML file."""
    documents = yaml.load_all(path.read_text(), Loader=yaml.CSafeLoader)
    return [document for document in documents if document and document["kind"] == "CephCluster"]


MANIFESTS = [
    pytest.param(cluster, id=f"{path.parent.name}-{path.stem}")
    for path in EXAMPLES
    for cluster in read_cephclusters(path)
] + [
    pytest.param(cluster, id=shape) for shape, cluster in rook_examples.clusters_by_shape().items()
]


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """Yield the kubeconfig of an API server with the CephCluster CRD."""
    where = Where(folder=tmp_path_factory.mktemp("deploy"))
    plane = ControlPlane(where=where, bound=True)
    try:
        plane.up()
        kubectl.run(plane.kubeconfig, "apply", "--filename", str(DEPLOY / "namespace.yaml"))
        # The CRD has CEL rules, which kubectl 1.20 rejects as errors.
        create = ("create", "--validate=false", "--filename", str(OUR_CRD_FILE))
        kubectl.run(plane.kubeconfig, *create)
        kubectl.wait_for(plane.kubeconfig, "cephclusters", seconds=30)
        yield plane.kubeconfig
    finally:
        plane.down()


def dropped_fields(given: Any, kept: Any, path: str = "") -> Iterator[str]:
    """Yield the path of each field that was sent to the API server but not stored."""
    if isinstance(given, dict) and isinstance(kept, dict):
        for name, value in given.items():
            if name not in kept:
                yield f"{path}.{name}"
            else:
                yield from dropped_fields(value, kept[name], f"{path}.{name}")
    elif isinstance(given, list) and isinstance(kept, list):
        for index, value in enumerate(given):
            yield from dropped_fields(value, kept[index], f"{path}[{index}]")


def without_empty(value: Any) -> Any:
    """Return the value without the keys whose value is None or an empty string."""
    if isinstance(value, dict):
        return {
            k: without_empty(inner)
            for k, inner in value.items()
            if inner is not None and inner != ""
        }
    return [without_empty(inner) for inner in value] if isinstance(value, list) else value


def dry_run_apply(server: Path, manifest: dict[str, Any]) -> dict[str, Any]:
    """Return the manifest as the API server would store it, using a dry run."""
    words = ("apply", "--dry-run=server", "--output", "json", "--filename", "-")
    stored: dict[str, Any] = json.loads(kubectl.run(server, *words, stdin=json.dumps(manifest)))
    return stored


@pytest.mark.parametrize("manifest", MANIFESTS)
def test_nothing_of_a_manifest_is_refused_or_dropped(server: Path, manifest: dict[str, Any]):
    sent = without_empty(manifest)
    stored = dry_run_apply(server, manifest)
    assert list(dropped_fields(sent["spec"], stored["spec"])) == []


def test_deploy_is_accepted_whole(server: Path):
    listed = yaml.safe_load((DEPLOY / "kustomization.yaml").read_text())["resources"]
    output = kubectl.run(server, "apply", "--dry-run=server", "--kustomize", str(DEPLOY))
    expected = sum(
        1
        for name in listed
        for document in yaml.safe_load_all((DEPLOY / name).read_text())
        if document
    )
    assert output.count("(server dry run)") == expected == len(output.splitlines())


def test_the_short_name_and_the_columns_are_rooks(server: Path):
    manifest = {**read_cephclusters(ROOT / "examples" / "cluster-kubernetes.yaml")[0]}
    manifest["metadata"] = {"name": "columns", "namespace": "default"}
    kubectl.run(server, "apply", "--filename", "-", stdin=json.dumps(manifest))
    head, row = kubectl.run(server, "get", "ceph").splitlines()
    assert head.split() == COLUMNS.split()
    assert row.split()[:3] == ["columns", "/var/lib/rook", "3"]


def test_status_is_a_subresource(server: Path):
    manifest = {**read_cephclusters(ROOT / "examples" / "cluster-kubernetes.yaml")[0]}
    manifest["metadata"] = {"name": "status", "namespace": "default"}
    manifest["status"] = {"phase": "Ready"}
    kubectl.run(server, "create", "--filename", "-", stdin=json.dumps(manifest))
    assert "phase" not in kubectl.get(server, "ceph/status").get("status", {})
    put = ("replace", "--raw", PATH_OF_STATUS, "--filename", "-")
    live = kubectl.get(server, "ceph/status")
    written = {**live, "spec": {}, "status": {"phase": "Ready"}}
    kubectl.run(server, *put, stdin=json.dumps(written))
    updated = kubectl.get(server, "ceph/status")
    assert updated["status"]["phase"] == "Ready"
    assert updated["spec"] == live["spec"]
    assert updated["metadata"]["generation"] == live["metadata"]["generation"]


PATH_OF_STATUS = "/apis/ceph.rook.io/v1/namespaces/default/cephclusters/status/status"


def test_a_wrong_type_is_refused_by_the_server(server: Path):
    manifest = {**read_cephclusters(ROOT / "examples" / "cluster-kubernetes.yaml")[0]}
    manifest["spec"] = {**manifest["spec"], "mon": {"count": "three"}}
    with pytest.raises(LabError, match=r"spec\.mon\.count"):
        dry_run_apply(server, manifest)


@pytest.mark.long
def test_after_helm_uninstall_a_cluster_keeps_its_accounts_and_its_guards(new_control_plane):
    config = new_control_plane().kubeconfig
    call = partial(kubectl.run, config, "--namespace=storage")
    releases = helm.Config(kubeconfig_path=config, namespace="storage")
    call("create", "namespace", "storage")
    releases.install(CHART, "ceph", namespace="storage")
    cluster = read_cephclusters(ROOT / "examples" / "cluster-kubernetes.yaml")[0]
    call("create", "--filename=-", stdin=json.dumps(cluster | {"metadata": {"name": "ceph"}}))

    releases.uninstall("ceph")

    def refusal(*words: str) -> str:
        """Try a deletion as a dry run. Return the error, or "" if it would be accepted."""
        try:
            call("delete", "--dry-run=server", *words)
        except LabError as error:
            return str(error)
        return ""

    assert call("get", "deployments", "--output=name") == ""
    for name in ("namespace/storage", "crd/cephfilesystems.ceph.rook.io", "sa/rook-ceph-osd"):
        assert "ValidatingAdmissionPolicy" in eventually(partial(refusal, name), pause=1)
    releases.install(CHART, "ceph", namespace="storage")


@pytest.mark.long
@pytest.mark.parametrize("first_with", ["helm", "kubectl"])
def test_a_second_namespace_gets_its_own_operator(new_control_plane, first_with):
    config = new_control_plane().kubeconfig
    call = partial(kubectl.run, config)

    def releases(namespace: str) -> helm.Config:
        return helm.Config(kubeconfig_path=config, namespace=namespace)

    def may_list_nodes(namespace: str) -> bool:
        account = f"--as=system:serviceaccount:{namespace}:rook-ceph-system"
        return " nodes " in " ".join(call("auth", "can-i", "--list", account).split())

    for namespace in ("rook-ceph", "second"):
        call("create", "namespace", namespace)
    if first_with == "helm":
        releases("rook-ceph").install(CHART, "ceph", namespace="rook-ceph")
    else:
        call("apply", "--server-side", "--kustomize", str(DEPLOY))
    releases("second").install(CHART, "ceph", namespace="second")
    releases("second").upgrade(CHART, "ceph", namespace="second")
    if first_with == "helm":
        releases("rook-ceph").upgrade(CHART, "ceph", namespace="rook-ceph")
    assert (may_list_nodes("rook-ceph"), may_list_nodes("second")) == (True, True)
    policies = call("get", "validatingadmissionpolicies", "--output=name").split()
    assert [name.partition("/")[2] for name in policies if "daemons" in name] == [
        "rook-ceph-daemons",
        "rook-ceph-daemons-second",
    ]

    releases("second").uninstall("ceph")

    assert (may_list_nodes("rook-ceph"), may_list_nodes("second")) == (True, False)
