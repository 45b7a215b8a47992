"""The accounts of deploy/rbac may do what they need, and no more."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from kubernetes import client, config

from lab.kubernetes import kubectl
from lab.kubernetes.plane import ControlPlane
from lab.kubernetes.where import Where
from tests.contract.paths import ROOT

pytestmark = pytest.mark.kubernetes

RBAC = ROOT / "deploy" / "rbac"
HERE, ELSEWHERE = "rook-ceph", "default"
WORK = ("create", "delete", "get", "list", "update", "watch")
MANAGED = (
    "configmaps",
    "cronjobs.batch",
    "deployments.apps",
    "endpointslices.discovery.k8s.io",
    "poddisruptionbudgets.policy",
    "secrets",
    "services",
)


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """Yield the kubeconfig of an API server with the accounts and roles of deploy/rbac."""
    plane = ControlPlane(where=Where(folder=tmp_path_factory.mktemp("rights")), bound=True)
    try:
        plane.up()
        kubectl.run(plane.kubeconfig, "apply", "--filename", str(RBAC.parent / "namespace.yaml"))
        kubectl.run(plane.kubeconfig, "apply", "--filename", str(RBAC))
        yield plane.kubeconfig
    finally:
        plane.down()


def may(server: Path, account: str, verb: str, what: str, namespace: str = HERE) -> bool:
    """Ask the API server's own authorizer; `what` is like `pods/exec` or `jobs.batch`."""
    name, _, group = what.partition(".")
    resource, _, subresource = name.partition("/")
    attributes = {
        "verb": verb,
        "group": group,
        "resource": resource,
        "subresource": subresource,
        "namespace": namespace,
    }
    user = f"system:serviceaccount:{HERE}:{account}"
    review = {"spec": {"user": user, "resourceAttributes": attributes}}
    with config.new_client_from_config(str(server)) as connection:
        answer = client.AuthorizationV1Api(connection).create_subject_access_review(review)
    return bool(answer.status.allowed)


@pytest.mark.parametrize("what", MANAGED)
def test_the_operator_manages_only_objects_of_its_own_namespace(server: Path, what: str):
    assert {verb: may(server, "rook-ceph-system", verb, what) for verb in WORK} == dict.fromkeys(
        WORK, True
    )
    for_claims = what in {"secrets", "configmaps"}
    assert may(server, "rook-ceph-system", "get", what, ELSEWHERE) == for_claims
    assert not may(server, "rook-ceph-system", "delete", what, ELSEWHERE)


def test_the_operator_serves_claims_everywhere_but_makes_none(server: Path):
    claims, classes = "objectbucketclaims.objectbucket.io", "storageclasses.storage.k8s.io"
    for verb, what in (("update", claims), ("create", "secrets"), ("patch", "events")):
        assert may(server, "rook-ceph-system", verb, what, ELSEWHERE)
    for verb, what in (("create", claims), ("delete", claims), ("update", classes)):
        assert not may(server, "rook-ceph-system", verb, what, ELSEWHERE)


@pytest.mark.parametrize(
    ("verb", "what"),
    [
        ("watch", "cephclusters.ceph.rook.io"),
        ("update", "cephclusters.ceph.rook.io"),
        ("update", "cephclusters/status.ceph.rook.io"),
        ("create", "jobs.batch"),
        ("delete", "jobs.batch"),
        ("list", "jobs.batch"),
        *((verb, "persistentvolumeclaims") for verb in ("create", "update", "delete")),
        ("get", "pods"),
        *((verb, "pods") for verb in ("watch", "create", "patch", "delete")),
        ("list", "resourcequotas"),
        ("get", "pods/log"),
        ("watch", "cephblockpools.ceph.rook.io"),
        ("update", "cephblockpools.ceph.rook.io"),
        ("update", "cephblockpools/status.ceph.rook.io"),
        ("list", "cephobjectstores.ceph.rook.io"),
        ("create", "pods/exec"),
        ("create", "leases.coordination.k8s.io"),
        ("watch", "servicemonitors.monitoring.coreos.com"),
        ("patch", "servicemonitors.monitoring.coreos.com"),
        ("patch", "endpoints"),
        ("update", "cephconnections.csi.ceph.io"),
        ("create", "clientprofiles.csi.ceph.io"),
        ("delete", "clientprofiles.csi.ceph.io"),
        ("patch", "services"),
    ],
)
def test_the_operator_may(server: Path, verb: str, what: str):
    assert may(server, "rook-ceph-system", verb, what)
    assert not may(server, "rook-ceph-system", verb, what, ELSEWHERE)


@pytest.mark.parametrize(
    ("verb", "what"),
    [
        ("update", "pods"),
        ("update", "jobs.batch"),
        ("patch", "secrets"),
        ("patch", "deployments.apps"),
        ("patch", "leases.coordination.k8s.io"),
        ("list", "leases.coordination.k8s.io"),
        ("delete", "cephnvmeofgateways.ceph.rook.io"),
        ("patch", "cephclusters.ceph.rook.io"),
        ("delete", "cephclusters.ceph.rook.io"),
        ("delete", "cephblockpools.ceph.rook.io"),
        ("create", "roles.rbac.authorization.k8s.io"),
        ("create", "serviceaccounts"),
        ("deletecollection", "persistentvolumeclaims"),
        ("list", "endpoints"),
        ("watch", "clientprofiles.csi.ceph.io"),
        ("list", "prometheusrules.monitoring.coreos.com"),
        ("create", "daemonsets.apps"),
    ],
)
def test_the_operator_may_not(server: Path, verb: str, what: str):
    assert not may(server, "rook-ceph-system", verb, what)


def test_objects_without_a_namespace_are_only_read(server: Path):
    assert may(server, "rook-ceph-system", "watch", "nodes", "")
    assert may(server, "rook-ceph-system", "list", "persistentvolumes", "")
    assert not may(server, "rook-ceph-system", "get", "nodes", "")
    assert not may(server, "rook-ceph-system", "patch", "nodes", "")
    assert not may(server, "rook-ceph-system", "delete", "persistentvolumes", "")


def test_a_mgr_labels_pods_and_reads_no_secret(server: Path):
    assert may(server, "rook-ceph-mgr", "patch", "pods")
    assert all(may(server, "rook-ceph-mgr", verb, "pods") for verb in ("list", "update"))
    assert not may(server, "rook-ceph-mgr", "get", "pods")
    assert not may(server, "rook-ceph-mgr", "get", "secrets")
    assert not may(server, "rook-ceph-mgr", "delete", "pods")


def test_the_discovery_may_do_nothing_until_the_operator_names_its_configmaps(server: Path):
    assert not any(may(server, "rook-discover", verb, "configmaps") for verb in (*WORK, "patch"))
    assert not any(may(server, "rook-discover", "get", what) for what in ("secrets", "pods"))


def test_an_osd_may_rotate_its_key_but_gets_no_token_by_default(server: Path):
    verbs = ("get", "list", "create", "update", "delete")
    assert [verb for verb in verbs if may(server, "rook-ceph-osd", verb, "secrets")] == [
        "get",
        "update",
    ]
    assert not may(server, "rook-ceph-osd", "get", "secrets", ELSEWHERE)
    assert not any(may(server, "rook-ceph-osd", "get", what) for what in ("configmaps", "pods"))
    assert not has_token(server, "rook-ceph-osd")


@pytest.mark.parametrize(
    "account",
    ["rook-ceph-default", "rook-ceph-rgw", "rook-ceph-cmd-reporter"],
)
def test_daemons_that_need_no_rights_have_none(server: Path, account: str):
    assert not any(may(server, account, "get", what) for what in (*MANAGED, "pods"))
    assert not has_token(server, account)


def has_token(server: Path, account: str) -> bool:
    """Return whether pods with this account get its token by default."""
    mounted = ("get", "serviceaccount", account, "--namespace", HERE)
    words = ("--output", "jsonpath={.automountServiceAccountToken}")
    return kubectl.run(server, *mounted, *words) != "false"
