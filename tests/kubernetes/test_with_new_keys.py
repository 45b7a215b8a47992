"""The keys of all daemons, the admin and the CSI drivers are rotated while a client writes.

The names of the CSI users change permanently. So this file runs after the tests that
use the original names.

`ceph_site` is the example's running cluster.
"""

import hashlib
from base64 import b64decode
from functools import partial

import pytest

from tests.applications import witness
from tests.kubernetes.deletion import pod_uids
from tests.kubernetes.site import Site, wait_until
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

SECOND = {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}
KINDS = ("admin", "mon", "mgr", "osd", "crashCollector", "csi")
ROTATED = ("client.admin", "client.crash", "client.rgw.", "mds.", "mgr.", "osd.")


def digest(key: bytes) -> str:
    """Return the SHA-256 of a key. Tests compare digests, so that a failure prints no key."""
    return hashlib.sha256(key).hexdigest()


def digests_by_user(site: Site) -> dict[str, str]:
    """Return the digest of each Ceph user's key."""
    users = site.ceph("auth", "ls")["auth_dump"]
    return {user["entity"]: digest(user["key"].encode()) for user in users}


def secret_value(site: Site, name: str, field: str) -> bytes:
    """Return one decoded value of a Secret."""
    return b64decode(site.get(f"secret/{name}")["data"][field])


def is_rotated(status: dict) -> bool:
    """Return whether the CephCluster is ready, with key generation 2 for all `KINDS`."""
    generations = {status.get("cephx", {}).get(kind, {}).get("keyGeneration") for kind in KINDS}
    return generations == {2} and status["phase"] == "Ready"


def test_all_keys_change_and_no_write_is_lost(ceph_site: Site, record_property) -> None:
    shell = partial(ceph_site.toolbox, "bash", "-c")
    before, old_pods = digests_by_user(ceph_site), pod_uids(ceph_site)
    mon_key = digest(secret_value(ceph_site, "rook-ceph-mon", "mon-secret"))
    witness.create_pool(shell)
    with witness.verified_writes(shell) as client:
        daemon = {**SECOND, "keyType": "aes256k"}
        ceph_site.patch({"security": {"cephx": {"daemon": daemon, "csi": SECOND}}})
        eventually(ceph_site.status, 1800, until=is_rotated, pause=5)
    record_property("longest_pause", client.longest_pause)
    ceph_site.restart_toolbox()  # it reads the admin's new key from the Secret
    witness.remove_pool_and_user(shell)

    after = digests_by_user(ceph_site)
    assert [
        name for name in before if name.startswith(ROTATED) and after[name] == before[name]
    ] == []
    assert digest(secret_value(ceph_site, "rook-ceph-mon", "mon-secret")) != mon_key
    assert "AUTH_INSECURE_SERVICE_KEY_TYPE" not in ceph_site.ceph("health")["checks"]
    assert not old_pods.keys() & pod_uids(ceph_site).keys()
    osds = {osd["osd"]: osd for osd in ceph_site.ceph("osd", "dump")["osds"]}
    assert all(osd["up"] for osd in osds.values())
    for node in ceph_site.ceph("osd", "tree")["nodes"]:
        if node["type"] == "host":  # its OSDs were down at the same time
            batch = [osds[osd] for osd in node["children"]]
            assert max(osd["down_at"] for osd in batch) < min(osd["up_from"] for osd in batch)


def test_the_old_csi_users_stay_until_the_manifest_gives_them_up(ceph_site: Site) -> None:
    key_digests = digests_by_user(ceph_site)
    assert secret_value(ceph_site, "rook-csi-rbd-node", "userID") == b"csi-rbd-node.2"
    assert (
        digest(secret_value(ceph_site, "rook-csi-rbd-node", "userKey"))
        == key_digests["client.csi-rbd-node.2"]
    )
    assert "client.csi-rbd-node" in key_digests
    ceph_site.patch({"security": {"cephx": {"csi": {"keepPriorKeyCountMax": 0}}}})
    wait_until(
        lambda: "client.csi-rbd-node" not in digests_by_user(ceph_site),
        120,
        "the old user is gone",
        pause=5,
    )
