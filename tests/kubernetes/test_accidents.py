"""Deletions that nobody aimed at the data. Clients read all of it afterwards, with their old keys.

The tests follow each other on one cluster.

`ceph_site` is the example's healthy cluster. The fixture `verify_stored_data` writes data through
several clients, and yields a function that checks this data. The "policies" are the admission
policies that refuse dangerous deletions. `lose_namespace` forces the deletion of the namespace, and
installs the operator again.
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
from tests.applications.buckets import claim_manifest
from tests.kubernetes import served, test_buckets
from tests.kubernetes.deletion import CLEANUP_CONFIRMED, pod_uids
from tests.kubernetes.site import MANIFESTS_DIR, OPERATOR_SELECTOR, Site, wait_until
from tests.kubernetes.test_recovery import Check, lose_namespace, verify_stored_data
from tests.kubernetes.workstation import run_on_workstation

__all__ = ["verify_stored_data"]

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

EXTRA_MANIFESTS = MANIFESTS_DIR / "accidents.yaml"
PHOTOS = claim_manifest("photos", "accidents", generateBucketName="photos")
CRDS = ("--filename", str(demo.DEPLOY / "crds"))
DAEMONS = "ceph_daemon_id"


def apply_all(site: Site) -> None:
    """Apply the cluster, all its resources and the bucket claim."""
    for path in (demo.EXAMPLE, use.RESOURCES_FILE, EXTRA_MANIFESTS):
        site.kubectl("apply", "--filename", str(path))
    test_buckets.apply_in_namespace(site, PHOTOS)


def until_all_ready(site: Site) -> None:
    names = site.kubectl("get", "--filename", str(EXTRA_MANIFESTS), "--output=name").split()
    served.wait_until_ready(site, *(name for name in names if name.startswith("ceph")))
    test_buckets.wait_bound(site, "photos")


def identity_and_contents(site: Site) -> dict[str, Any]:
    """Return the ids, keys and contents that would differ if the cluster were created again."""
    secrets = ("rook-ceph-object-user-objects-alice", "far-keys", "rook-ceph-client-app")
    return {
        "fsid": site.ceph("fsid"),
        "pools": site.ceph("osd", "lspools"),
        "keys": [site.get("secret", name)["data"] for name in secrets],
        "bucket": test_buckets.claim_variables(site, "photos")["BUCKET_NAME"],
        "bucket's key": test_buckets.claim_variables(site, "photos")["AWS_SECRET_ACCESS_KEY"],
        "zone": site.toolbox("radosgw-admin", "zone", "get", "--rgw-realm=far", "--rgw-zone=far"),
        "accounts": site.toolbox("radosgw-admin", "account", "list", "--rgw-realm=objects"),
        "exports": site.toolbox("rados", "--pool=.nfs", "--namespace=shares", "get", "note", "-"),
    }


@pytest.fixture(scope="module")
def find_all(ceph_site: Site, lab: Cluster, verify_stored_data: Check) -> Iterator[Check]:
    """Add the other kinds that hold data. Yield a function that compares everything."""
    apply_all(ceph_site)
    until_all_ready(ceph_site)
    test_buckets.run_s3_client(ceph_site, lab, "photos", "cat.jpg", "a cat")
    ceph_site.toolbox("sh", "-c", "echo kept | rados --pool=.nfs --namespace=shares put note -")
    before = identity_and_contents(ceph_site)

    def find() -> None:
        verify_stored_data()
        until_all_ready(ceph_site)
        assert test_buckets.run_s3_client(ceph_site, lab, "photos", "cat.jpg") == "a cat"
        assert identity_and_contents(ceph_site) == before

    yield find
    ceph_site.kubectl("delete", "obc/photos", *test_buckets.IN_TENANT_NAMESPACE, timeout=600)
    ceph_site.kubectl("delete", "--filename", str(EXTRA_MANIFESTS), timeout=900)


def try_delete(site: Site, *words: str) -> str:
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


def test_the_demo_refuses_them_and_outlives_its_operator(ceph_site: Site, find_all: Check) -> None:
    """The policies refuse dangerous deletions, and the daemons keep running without an operator."""
    before = pod_uids(ceph_site, DAEMONS)
    assert "rook-ceph-deletions" in try_delete(ceph_site, demo.NAME, "--cascade=foreground")
    assert "rook-ceph-namespaces" in try_delete(ceph_site, "namespace", ceph_site.namespace)
    assert "rook-ceph-installation" in try_delete(ceph_site, *CRDS)

    assert "denied request" in try_delete(ceph_site, "--kustomize", str(demo.ON_NODES))

    wait_until(lambda: not ceph_site.names("pods", OPERATOR_SELECTOR), 90, "the operator has ended")
    assert pod_uids(ceph_site, DAEMONS) == before
    ceph_site.kubectl("delete", "pods", "--selector=ceph-osd-id=0")
    ceph_site.kubectl(
        "rollout", "status", "deployment/rook-ceph-osd-0", "--timeout=360s", timeout=400
    )
    install(ceph_site)
    find_all()


def test_without_the_policies_all_crds_go_and_no_daemon_stops(
    ceph_site: Site, find_all: Check
) -> None:
    before = pod_uids(ceph_site, DAEMONS)
    demo.remove_policies(ceph_site.kubeconfig)
    ceph_site.patch(
        {"cleanupPolicy": {**CLEANUP_CONFIRMED["cleanupPolicy"], "allowUninstallWithVolumes": True}}
    )
    kinds = {
        raw["kind"]
        for path in (use.RESOURCES_FILE, EXTRA_MANIFESTS)
        for raw in yaml.safe_load_all(path.read_text())
    }
    crds_in_use = [kind.crd for kind in KINDS if kind.has_finalizer and kind.name in kinds]
    crds_in_use += ["cephclusters.ceph.rook.io", "objectbucketclaims.objectbucket.io"]

    ceph_site.kubectl("delete", *CRDS, "--wait=false")

    def all_wait() -> bool:
        objects = ceph_site.get(",".join(crds_in_use), "--all-namespaces")["items"]
        conditions = [find_condition(raw["status"], DELETION_IS_BLOCKED) for raw in objects]
        return [entry.get("reason") for entry in conditions] == ["IndirectDeletion"] * len(
            crds_in_use
        )

    wait_until(all_wait, 120, "each object says why it waits")
    ceph_site.kubectl("delete", "pods", "--selector", OPERATOR_SELECTOR)
    keep = ("--all", "--all-namespaces", "ceph-orchestrator/deletion=keep-data")
    kubectl.run(ceph_site.kubeconfig, "annotate", ",".join(crds_in_use), *keep)
    wait_until(
        lambda: not ceph_site.kubectl("get", *CRDS, "--ignore-not-found"), 180, "the CRDs are gone"
    )
    install(ceph_site)
    apply_all(ceph_site)

    find_all()
    assert pod_uids(ceph_site, DAEMONS) == before
    assert ceph_site.names("deployments,secrets,services", "ceph-orchestrator/former-owner") == []


def test_without_the_policies_the_namespace_goes_and_the_data_stays(
    ceph_site: Site, find_all: Check
) -> None:
    demo.remove_policies(ceph_site.kubeconfig)
    ceph_site.patch(
        {"cleanupPolicy": {**CLEANUP_CONFIRMED["cleanupPolicy"], "allowUninstallWithVolumes": True}}
    )

    ceph_site.kubectl("delete", "namespace", ceph_site.namespace, "--wait=false")

    wait_until(
        lambda: not ceph_site.names("pods,deployments"), 180, "Kubernetes has stopped everything"
    )
    assert "docs/recovery-kubernetes.md" in ceph_site.status()["message"]
    lose_namespace(ceph_site)
    run_on_workstation(ceph_site, f"recover --yes -f {demo.EXAMPLE}")
    apply_all(ceph_site)
    find_all()
