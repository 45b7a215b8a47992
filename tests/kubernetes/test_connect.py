"""`orchestrator connect` joins two labs: a Kubernetes without Ceph, and a cluster on one host."""

import base64
import json
import shlex
from dataclasses import replace

import pytest
import yaml

from tests import guides
from tests.applications.buckets import BucketClient, claim_manifest
from tests.e2e import volumes
from tests.e2e.production.admin import DEMO_MANIFESTS
from tests.e2e.retirement import LAB_DISK_PREFIX, run_orchestrator
from tests.e2e.site import EXIT_BLOCKED, assert_succeeded, temporary_lab
from tests.kubernetes.served import wait_until_ready
from tests.kubernetes.site import wait_until
from tests.kubernetes.test_buckets import apply_in_namespace, claim_variables, wait_bound

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

ZONE = " ".join(f"--rgw-{part}=objects" for part in ("realm", "zonegroup", "zone"))
CONNECT = "connect CephBlockPool/images CephFilesystem/files CephObjectStore/objects"


@pytest.fixture(scope="module")
def on_host():
    with temporary_lab("connect", "--hosts", "1", "--disks", "1") as lab:
        path = volumes.write_manifest(lab, {f"{LAB_DISK_PREFIX}a": {}})
        cluster = yaml.safe_load(path.read_text())
        few_pgs = {"osd_pool_default_pg_autoscale_mode": "off", "osd_pool_default_pg_num": "4"}
        cluster["spec"]["cephConfig"]["global"] |= few_pgs
        pool, files, store = guides.with_single_copies(
            [DEMO_MANIFESTS[f"Ceph{kind}"] for kind in ("BlockPool", "Filesystem", "ObjectStore")]
        )
        files["spec"]["metadataServer"]["activeStandby"] = False
        store["spec"]["gateway"]["instances"] = 1
        other = {**pool, "metadata": {**pool["metadata"], "name": "private"}}
        path.write_text(yaml.safe_dump_all([cluster, pool, other, files, store]))
        assert_succeeded(lab.orchestrator("run", manifest=path))
        yield replace(lab, manifest=path)


@pytest.fixture(scope="module")
def printed(on_host):
    return assert_succeeded(run_orchestrator(on_host, CONNECT))


def run_as(on_host, printed, secret, command):
    """Run one of Ceph's programs with the login in this Secret, and return whether it succeeds."""
    (data,) = (body["data"] for body in yaml.safe_load_all(printed) if is_named(body, secret))
    user, key = (base64.b64decode(data[name]).decode() for name in ("userID", "userKey"))
    keyring = shlex.quote(f"[client.{user}]\nkey = {key}\n")
    login = f"printf %s {keyring} >/tmp/login; CEPH_ARGS='--id {user} --keyring /tmp/login'"
    return on_host.ssh("ceph-1", f"{login} {command} >/dev/null && echo yes || true") == "yes\n"


def is_named(body, name):
    return body["metadata"]["name"] == name


def test_a_second_call_changes_no_key_and_takes_nothing_away(on_host, printed):
    assert assert_succeeded(run_orchestrator(on_host, CONNECT)) == printed
    fewer = run_orchestrator(on_host, "connect CephBlockPool/private")
    assert fewer.code == EXIT_BLOCKED
    assert "pool=images" in fewer.text
    assert_succeeded(on_host.orchestrator("plan"))


def test_the_users_of_csi_reach_only_what_was_named(on_host, printed):
    def may(role, command):
        return run_as(on_host, printed, f"rook-csi-{role}", command)

    assert may("rbd-provisioner", "rbd create images/disk --size 8M")
    assert may("rbd-node", "rbd bench images/disk --io-type write --io-total 1M")
    assert not may("rbd-provisioner", "rbd create private/disk --size 8M")
    assert may("cephfs-provisioner", "ceph fs subvolume create files home --group_name csi")
    assert not may("cephfs-provisioner", "ceph fs volume rm files --yes-i-really-mean-it")
    assert not may("cephfs-node", "rados --pool private ls")


def test_an_obc_gets_a_bucket_on_the_host(site, on_host, printed):
    site.kubectl("apply", "--filename=-", stdin=printed)
    wait_until(lambda: phase(site) == "Connected", 100, "the external cluster is connected")
    wait_until_ready(site, "cephobjectstore/objects")
    apply_in_namespace(site, claim_manifest("photos", "ceph-bucket-objects", bucketName="cats"))
    wait_bound(site, "photos")

    client = BucketClient(claim_variables(site, "photos"))
    client.put("cat.jpg", b"a cat")

    assert client.get("cat.jpg") == b"a cat"
    assert json.loads(on_host.ssh("ceph-1", f"radosgw-admin bucket list {ZONE}")) == ["cats"]


def phase(site):
    return site.get("cephcluster/external").get("status", {}).get("phase")


@pytest.mark.usefixtures("printed")
def test_revoking_a_store_removes_its_user(on_host):
    def users():
        return json.loads(on_host.ssh("ceph-1", f"radosgw-admin user list {ZONE}"))

    assert_succeeded(run_orchestrator(on_host, "connect CephObjectStore/objects --as other"))
    assert "other-admin-ops-user" in users()

    for _ in range(2):
        assert_succeeded(
            run_orchestrator(on_host, "connect CephBlockPool/images --as other --revoke")
        )

    assert {"other-admin-ops-user", "kubernetes-admin-ops-user"} & {*users()} == {
        "kubernetes-admin-ops-user"
    }
