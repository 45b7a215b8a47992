"""Shared pools, own keys, Vault, Keystone and TLS options under the operator.

Most tests are inherited from `StoreCases`, whose object store is called `laws`. `built` is the
example's running cluster, and `lab` its nodes. `platform` applies manifests and runs clients.
"""

import json
from dataclasses import replace

import pytest

from lab.kubernetes import demo
from tests.kubernetes.deletion import apply, manifest
from tests.kubernetes.test_other_namespace import RIGHTS, watch_only_own_namespace
from tests.kubernetes.test_sites import CLEANUP
from tests.laws.kubernetes import Kubernetes
from tests.laws.stores import StoreCases, manifests, user

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]


def gateway_pod(platform):
    """Return the name of the gateway's pod that is not being deleted.

    Given the Deployment, kubectl may choose the old pod, which takes a while to end.
    """
    listed = platform.kubectl("get", "pods", "--selector=rook_object_store=laws", "--output=json")
    pods = (pod["metadata"] for pod in json.loads(listed)["items"])
    (name,) = (pod["name"] for pod in pods if "deletionTimestamp" not in pod)
    return name


class TestStores(StoreCases):
    @pytest.fixture(scope="class")
    @classmethod
    def platform(cls, built, lab):
        yield Kubernetes(built, lab)
        built.toolbox("sh", "-c", CLEANUP)  # .rgw.root has one copy here, which Ceph warns of

    @pytest.fixture(scope="class")
    @classmethod
    def own_address(cls, lab):
        """Return the address of this machine in the lab's network, for Vault and Keystone."""
        return str(lab.subnet()[1])

    @pytest.fixture
    def consumer(self, built, platform):
        """Yield the namespace of an external CephCluster, whose key may only read."""
        other = replace(built, namespace="consumer")
        built.kubectl("create", "namespace", other.namespace)
        built.kubectl("apply", "--filename", RIGHTS)
        role = (
            "--clusterrole=rook-ceph-cluster-mgmt",
            "--serviceaccount=rook-ceph:rook-ceph-system",
        )
        other.kubectl("create", "rolebinding", "operator", *role)
        watch_only_own_namespace(built, "false")
        user, caps = "client.healthchecker", ("mon", "allow r", "mgr", "allow command config")
        key = built.ceph("auth", "get-or-create", user, *caps)[0]["key"]
        login = {"ceph-username": user, "ceph-secret": key, **built.ceph("fsid")}
        platform.secret("rook-ceph-mon", login, other.namespace)
        mons = built.get("configmap/rook-ceph-mon-endpoints")["data"]["data"]
        other.kubectl(
            "create", "configmap", "rook-ceph-mon-endpoints", f"--from-literal=data={mons}"
        )
        apply(other, manifest({"external": {"enable": True}}) | {"metadata": {"name": "far"}})
        yield other.namespace
        other.kubectl("delete", "cephcluster/far")
        built.kubectl("delete", "namespace", other.namespace, "--wait=false")
        watch_only_own_namespace(built, "true")
        built.kubectl("delete", "--filename", RIGHTS)

    def test_the_bad_key_of_one_user_does_not_fail_another(self, built, platform):
        # The two pools and the store, without the user.
        store = manifests()[:-1]
        platform.apply(store)
        platform.secret("own-keys", {"access": "bad", "secret": "line\n"}, "default")
        tenant, good = replace(built, namespace="default"), user("good")
        del good["spec"]["keys"]
        for body, phase in ((user("bad"), "ReconcileFailed"), (good, "Ready")):
            apply(tenant, body)
            name = f"cephobjectstoreuser/{body['metadata']['name']}"
            tenant.kubectl(
                "wait", name, f"--for=jsonpath={{.status.phase}}={phase}", "--timeout=100s"
            )
        events = tenant.kubectl("get", "events", "--field-selector=involvedObject.name=good")
        assert "line break" not in events
        assert "AccessKey" in tenant.get("secret/rook-ceph-object-user-laws-good")["data"]
        platform.delete([user("bad"), good, store[-1]])
        platform.sh("for p in hot cold; do rados purge $p --yes-i-really-really-mean-it; done")
        platform.delete(store[:-1])

    def file_of_gateway(self, platform, path):
        return platform.kubectl("exec", gateway_pod(platform), "--container=rgw", "--", "cat", path)

    def operations(self, platform):
        """Return the gateway's log of S3 operations."""
        return platform.kubectl("logs", gateway_pod(platform), "--container=ops-log")

    def traces(self, platform):
        """Return the objects and the operator's log, in which no secret may appear."""
        kinds = "deployments,events,configmaps,cephobjectstores,cephobjectstoreusers,cephclusters"
        objects = platform.kubectl("get", kinds, "--all-namespaces", "--output=json")
        return objects + platform.kubectl("logs", demo.OPERATOR)
