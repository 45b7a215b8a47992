"""Shared pools, own keys, Vault, Keystone and TLS options under the operator.

Most tests are inherited from `StoreCases`, whose object store is called `laws`. `ceph_site` is the
example's running cluster, and `lab` its nodes. `platform` applies manifests and runs clients.
"""

import json
from dataclasses import replace

import pytest

from lab.kubernetes import demo
from tests.kubernetes.deletion import cluster_manifest, kubectl_apply
from tests.kubernetes.test_other_namespace import RIGHTS, watch_only_own_namespace
from tests.kubernetes.test_sites import CLEANUP
from tests.laws.kubernetes import KubernetesPlatform
from tests.laws.stores import StoreCases, store_manifests, user_manifest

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
    def platform(cls, ceph_site, lab):
        yield KubernetesPlatform(ceph_site, lab)
        ceph_site.toolbox("sh", "-c", CLEANUP)  # .rgw.root has one copy here, which Ceph warns of

    @pytest.fixture(scope="class")
    @classmethod
    def own_address(cls, lab):
        """Return the address of this machine in the lab's network, for Vault and Keystone."""
        return str(lab.subnet()[1])

    @pytest.fixture
    def consumer(self, ceph_site, platform):
        """Yield the namespace of an external CephCluster, whose key may only read."""
        other = replace(ceph_site, namespace="consumer")
        ceph_site.kubectl("create", "namespace", other.namespace)
        ceph_site.kubectl("apply", "--filename", RIGHTS)
        role = (
            "--clusterrole=rook-ceph-cluster-mgmt",
            "--serviceaccount=rook-ceph:rook-ceph-system",
        )
        other.kubectl("create", "rolebinding", "operator", *role)
        watch_only_own_namespace(ceph_site, "false")
        user, caps = "client.healthchecker", ("mon", "allow r", "mgr", "allow command config")
        key = ceph_site.ceph("auth", "get-or-create", user, *caps)[0]["key"]
        login = {"ceph-username": user, "ceph-secret": key, **ceph_site.ceph("fsid")}
        platform.secret("rook-ceph-mon", login, other.namespace)
        mons = ceph_site.get("configmap/rook-ceph-mon-endpoints")["data"]["data"]
        other.kubectl(
            "create", "configmap", "rook-ceph-mon-endpoints", f"--from-literal=data={mons}"
        )
        kubectl_apply(
            other, cluster_manifest({"external": {"enable": True}}) | {"metadata": {"name": "far"}}
        )
        yield other.namespace
        other.kubectl("delete", "cephcluster/far")
        ceph_site.kubectl("delete", "namespace", other.namespace, "--wait=false")
        watch_only_own_namespace(ceph_site, "true")
        ceph_site.kubectl("delete", "--filename", RIGHTS)

    def test_the_bad_key_of_one_user_does_not_fail_another(self, ceph_site, platform):
        # The two pools and the store, without the user.
        store = store_manifests()[:-1]
        platform.apply(store)
        platform.secret("own-keys", {"access": "bad", "secret": "line\n"}, "default")
        tenant, good = replace(ceph_site, namespace="default"), user_manifest("good")
        del good["spec"]["keys"]
        for body, phase in ((user_manifest("bad"), "ReconcileFailed"), (good, "Ready")):
            kubectl_apply(tenant, body)
            name = f"cephobjectstoreuser/{body['metadata']['name']}"
            tenant.kubectl(
                "wait", name, f"--for=jsonpath={{.status.phase}}={phase}", "--timeout=100s"
            )
        events = tenant.kubectl("get", "events", "--field-selector=involvedObject.name=good")
        assert "line break" not in events
        assert "AccessKey" in tenant.get("secret/rook-ceph-object-user-laws-good")["data"]
        platform.delete([user_manifest("bad"), good, store[-1]])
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
