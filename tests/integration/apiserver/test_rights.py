"""The permissions in deploy/rbac are enough for everything that the controller does.

A `Site` is a namespace, accessed with the rights of one connection. Within
`site.running_operator()` the operator runs, and `site.runner().machines` are its simulated hosts.
`apply()` creates a CephCluster. An event is a tuple of type, reason and message.
"""

import json
from functools import partial
from pathlib import Path

import pytest

from lab.kubernetes import kubectl
from lab.kubernetes.plane import ControlPlane
from lab.proc import LabError
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import CONFIG_MAP, SECRET, Connection, Kind, connect
from tests.contract.paths import ROOT
from tests.integration.apiserver.site import Site
from tests.waiting import eventually

ACCOUNT = "system:serviceaccount:rook-ceph:rook-ceph-system"


def test_the_operators_account_makes_tells_and_deletes_a_cluster(
    connection: Connection, control_plane: ControlPlane, tmp_path: Path
) -> None:
    """The operator's account can create a cluster, report its status, and delete it."""
    admin = Site(connection, "rook-ceph", tmp_path).create_namespace()
    kubectl.run(control_plane.kubeconfig, "apply", "--filename", str(ROOT / "deploy" / "rbac"))
    groups = ("system:serviceaccounts", "system:authenticated")
    as_account = connect(control_plane.user(ACCOUNT, groups))
    site = Site(
        as_account, "rook-ceph", tmp_path, environment={"ROOK_MON_HEALTHCHECK_INTERVAL": "1s"}
    )
    with site.running_operator():
        admin.apply()
        eventually(admin.is_ready)
        eventually(lambda: site.count_passes("converged"))
        eventually(lambda: (admin.status().get("ceph") or {}).get("health"))
        _host, mon = next(site.runner().machines.units("mon"))
        mon.active = "failed"
        eventually(lambda: len(site.runner().machines.quorum()) == 3)
        assert {event[1] for event in admin.events()} == {
            "ReconcileSucceeded",
            "MonFailoverPending",
        }
        admin.delete()
        eventually(lambda: not admin.get())

        assert site.count_passes("error") == 0


def test_the_admission_policy_keeps_daemons_to_their_own_objects(
    connection, control_plane, tmp_path
):
    policy = Kind("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy")
    if policy not in connection.served(policy.api_version):
        pytest.skip("admission policies need Kubernetes 1.30")
    Site(connection, "rook-ceph", tmp_path).create_namespace()
    for name in ("rbac", "admission.yaml"):
        kubectl.run(control_plane.kubeconfig, "apply", "--filename", str(ROOT / "deploy" / name))
    pod = {"serviceAccountName": "rook-ceph-default", "containers": [{"name": "a", "image": "a"}]}

    def may_change(account, kind, name, image="a"):
        """Create an object, and return whether the policy lets the account update it."""
        as_account = connect(control_plane.user(f"system:serviceaccount:rook-ceph:{account}", ()))
        spec = {"spec": pod} if kind.name == "Pod" else {}
        body = connection.create(
            kind, {"metadata": {"name": name, "namespace": "rook-ceph"}} | spec
        )
        body["metadata"]["labels"] = {"changed": "yes"}
        if spec:
            body["spec"]["containers"][0]["image"] = image
        try:
            return bool(as_account.replace(kind, body))
        except StoreError as error:
            if policy.name not in str(error):
                raise
            return False
        finally:
            connection.delete(kind, "rook-ceph", name)

    binding = ("rolebinding", "too-wide", "--namespace=rook-ceph")
    role_and_account = ("--role=rook-ceph-system", "--serviceaccount=rook-ceph:rook-discover")
    kubectl.run(control_plane.kubeconfig, "create", *binding, *role_and_account)
    eventually(lambda: not may_change("rook-discover", CONFIG_MAP, "rook-ceph-osd-env-override"))
    assert may_change("rook-discover", CONFIG_MAP, "local-device-node-1")
    kubectl.run(control_plane.kubeconfig, "delete", *binding)
    assert may_change("rook-ceph-osd", SECRET, "rook-ceph-osd-encryption-key-set-0")
    assert not may_change("rook-ceph-osd", SECRET, "rook-ceph-admin-keyring")
    assert may_change("rook-ceph-mgr", Kind("v1", "Pod"), "rook-ceph-mgr-a-1")
    assert not may_change("rook-ceph-mgr", Kind("v1", "Pod"), "rook-ceph-mgr-b-1", image="b")
    assert not may_change("rook-ceph-mgr", Kind("v1", "Pod"), "rook-ceph-osd-0-1")


def test_the_admission_policy_refuses_only_a_foreground_deletion(
    connection, control_plane, tmp_path
):
    policy = Kind("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy")
    if policy not in connection.served(policy.api_version):
        pytest.skip("admission policies need Kubernetes 1.30")
    site = Site(connection, "pruned", tmp_path).create_namespace()
    run_kubectl = partial(kubectl.run, control_plane.kubeconfig, "--namespace=pruned")
    run_kubectl("apply", "--filename", str(ROOT / "deploy" / "admission.yaml"))
    site.apply()
    cluster = f"cephcluster/{site.get()['metadata']['name']}"

    def refusal(*finalizers, cascade):
        """Set these finalizers, and return the error of a deletion in a dry run, or ""."""
        run_kubectl(
            "patch",
            cluster,
            "--type=merge",
            "-p",
            json.dumps({"metadata": {"finalizers": finalizers}}),
        )
        try:
            run_kubectl("delete", cluster, f"--cascade={cascade}", "--dry-run=server")
        except LabError as error:
            return str(error)
        return ""

    finalizer = "cephcluster.ceph.rook.io"
    assert "--cascade=background" in eventually(lambda: refusal(finalizer, cascade="foreground"))
    assert (refusal(finalizer, cascade="background"), refusal(finalizer, cascade="orphan")) == (
        "",
        "",
    )
    assert refusal(cascade="foreground") == ""
    site.delete()
    assert not site.get()
