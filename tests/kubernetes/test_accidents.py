"""Deletions that nobody aimed at the data. Clients read all of it afterwards, with their old keys.

The tests follow each other on one cluster.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py). The fixture
`read_all` writes data through several clients, and yields a function that checks this data. The
"policies" are the admission policies that refuse dangerous deletions. `lose_namespace` forces the
deletion of the namespace, and installs the operator again.
"""

from collections.abc import Iterator
from typing import Any

import pytest
import yaml

from lab.kubernetes import demo, kubectl
from lab.kubernetes.cluster import Cluster
from lab.proc import LabError
from orchestrator.kinds.table import KINDS
from orchestrator.status.condition_times import DELETION_IS_BLOCKED, find_condition
from tests.applications import use
from tests.applications.buckets import claim
from tests.kubernetes import served, test_buckets
from tests.kubernetes.deletion import CONFIRMED, pods
from tests.kubernetes.site import MANIFESTS, OPERATORS, Site, until
from tests.kubernetes.test_recovery import Check, lose_namespace, read_all
from tests.kubernetes.workstation import orchestrator

__all__ = ["read_all"]

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

MORE = MANIFESTS / "accidents.yaml"
PHOTOS = claim("photos", "accidents", generateBucketName="photos")
CRDS = ("--filename", str(demo.DEPLOY / "crds"))
DAEMONS = "ceph_daemon_id"


def apply_all(site: Site) -> None:
    """Apply the cluster, all its resources and the bucket claim."""
    for path in (demo.EXAMPLE, use.RESOURCES, MORE):
        site.kubectl("apply", "--filename", str(path))
    test_buckets.apply(site, PHOTOS)


def until_all_ready(site: Site) -> None:
    names = site.kubectl("get", "--filename", str(MORE), "--output=name").split()
    served.until_ready(site, *(name for name in names if name.startswith("ceph")))
    test_buckets.wait_bound(site, "photos")


def belongings(site: Site) -> dict[str, Any]:
    """Return the ids, keys and contents that would differ if the cluster were created again."""
    secrets = ("rook-ceph-object-user-objects-alice", "far-keys", "rook-ceph-client-app")
    return {
        "fsid": site.ceph("fsid"),
        "pools": site.ceph("osd", "lspools"),
        "keys": [site.get("secret", name)["data"] for name in secrets],
        "bucket": test_buckets.variables(site, "photos")["BUCKET_NAME"],
        "bucket's key": test_buckets.variables(site, "photos")["AWS_SECRET_ACCESS_KEY"],
        "zone": site.toolbox("radosgw-admin", "zone", "get", "--rgw-realm=far", "--rgw-zone=far"),
        "accounts": site.toolbox("radosgw-admin", "account", "list", "--rgw-realm=objects"),
        "exports": site.toolbox("rados", "--pool=.nfs", "--namespace=shares", "get", "note", "-"),
    }


@pytest.fixture(scope="module")
def find_all(built: Site, lab: Cluster, read_all: Check) -> Iterator[Check]:
    """Add the other kinds that hold data. Yield a function that compares everything."""
    apply_all(built)
    until_all_ready(built)
    test_buckets.client(built, lab, "photos", "cat.jpg", "a cat")
    built.toolbox("sh", "-c", "echo kept | rados --pool=.nfs --namespace=shares put note -")
    before = belongings(built)

    def find() -> None:
        read_all()
        until_all_ready(built)
        assert test_buckets.client(built, lab, "photos", "cat.jpg") == "a cat"
        assert belongings(built) == before

    yield find
    built.kubectl("delete", "obc/photos", *test_buckets.TENANT, timeout=600)
    built.kubectl("delete", "--filename", str(MORE), timeout=900)


def refusal(site: Site, *words: str) -> str:
    """Try `kubectl delete WORDS`. Return the error, or "" if the deletion was accepted."""
    try:
        site.kubectl("delete", "--wait=false", *words)
    except LabError as error:
        return str(error)
    return ""


def install(site: Site) -> None:
    """Install the operator and wait until it runs."""
    site.kubectl("apply", "--kustomize", str(demo.ON_NODES))
    site.kubectl("rollout", "status", demo.OPERATOR, "--timeout=360s", timeout=400)


def test_the_demo_refuses_them_and_outlives_its_operator(built: Site, find_all: Check) -> None:
    """The policies refuse dangerous deletions, and the daemons keep running without an operator."""
    before = pods(built, DAEMONS)
    assert "rook-ceph-deletions" in refusal(built, demo.NAME, "--cascade=foreground")
    assert "rook-ceph-namespaces" in refusal(built, "namespace", built.namespace)
    assert "rook-ceph-installation" in refusal(built, *CRDS)

    assert "denied request" in refusal(built, "--kustomize", str(demo.ON_NODES))

    until(lambda: not built.names("pods", OPERATORS), 90, "the operator has ended")
    assert pods(built, DAEMONS) == before
    built.kubectl("delete", "pods", "--selector=ceph-osd-id=0")
    built.kubectl("rollout", "status", "deployment/rook-ceph-osd-0", "--timeout=360s", timeout=400)
    install(built)
    find_all()


def test_without_the_policies_all_crds_go_and_no_daemon_stops(built: Site, find_all: Check) -> None:
    before = pods(built, DAEMONS)
    demo.remove_policies(built.kubeconfig)
    built.patch(
        {"cleanupPolicy": {**CONFIRMED["cleanupPolicy"], "allowUninstallWithVolumes": True}}
    )
    kinds = {
        raw["kind"]
        for path in (use.RESOURCES, MORE)
        for raw in yaml.safe_load_all(path.read_text())
    }
    crds_in_use = [kind.crd for kind in KINDS if kind.has_finalizer and kind.name in kinds]
    crds_in_use += ["cephclusters.ceph.rook.io", "objectbucketclaims.objectbucket.io"]

    built.kubectl("delete", *CRDS, "--wait=false")

    def all_wait() -> bool:
        objects = built.get(",".join(crds_in_use), "--all-namespaces")["items"]
        conditions = [find_condition(raw["status"], DELETION_IS_BLOCKED) for raw in objects]
        return [entry.get("reason") for entry in conditions] == ["IndirectDeletion"] * len(
            crds_in_use
        )

    until(all_wait, 120, "each object says why it waits")
    built.kubectl("delete", "pods", "--selector", OPERATORS)
    keep = ("--all", "--all-namespaces", "ceph-orchestrator/deletion=keep-data")
    kubectl.run(built.kubeconfig, "annotate", ",".join(crds_in_use), *keep)
    until(lambda: not built.kubectl("get", *CRDS, "--ignore-not-found"), 180, "the CRDs are gone")
    install(built)
    apply_all(built)

    find_all()
    assert pods(built, DAEMONS) == before
    assert built.names("deployments,secrets,services", "ceph-orchestrator/former-owner") == []


def test_without_the_policies_the_namespace_goes_and_the_data_stays(
    built: Site, find_all: Check
) -> None:
    demo.remove_policies(built.kubeconfig)
    built.patch(
        {"cleanupPolicy": {**CONFIRMED["cleanupPolicy"], "allowUninstallWithVolumes": True}}
    )

    built.kubectl("delete", "namespace", built.namespace, "--wait=false")

    until(lambda: not built.names("pods,deployments"), 180, "Kubernetes has stopped everything")
    assert "docs/recovery-kubernetes.md" in built.status()["message"]
    lose_namespace(built)
    orchestrator(built, f"recover --yes -f {demo.EXAMPLE}")
    apply_all(built)
    find_all()
