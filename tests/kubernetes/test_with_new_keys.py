"""The keys of all daemons, the admin and the CSI drivers are rotated while a client writes.

The names of the CSI users change permanently. So this file runs after the tests that
use the original names.

`built` is the example's running cluster. `pods` returns the pods of the mons, mgrs and OSDs by
name. `witness.writing` runs a client, and fails if an acknowledged write is lost.
"""

import hashlib
from base64 import b64decode
from functools import partial

import pytest

from tests.applications import witness
from tests.kubernetes.deletion import pods
from tests.kubernetes.site import Site, until
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

SECOND = {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}
KINDS = ("admin", "mon", "mgr", "osd", "crashCollector", "csi")
ROTATED = ("client.admin", "client.crash", "client.rgw.", "mds.", "mgr.", "osd.")


def digest(key: bytes) -> str:
    """Return the SHA-256 of a key. Tests compare digests, so that a failure prints no key."""
    return hashlib.sha256(key).hexdigest()


def keys(site: Site) -> dict[str, str]:
    """Return the digest of each Ceph user's key."""
    users = site.ceph("auth", "ls")["auth_dump"]
    return {user["entity"]: digest(user["key"].encode()) for user in users}


def secret(site: Site, name: str, field: str) -> bytes:
    """Return one decoded value of a Secret."""
    return b64decode(site.get(f"secret/{name}")["data"][field])


def is_rotated(status: dict) -> bool:
    """Return whether the CephCluster is ready, with key generation 2 for all `KINDS`."""
    generations = {status.get("cephx", {}).get(kind, {}).get("keyGeneration") for kind in KINDS}
    return generations == {2} and status["phase"] == "Ready"


def test_all_keys_change_and_no_write_is_lost(built: Site, record_property) -> None:
    shell = partial(built.toolbox, "bash", "-c")
    before, old_pods = keys(built), pods(built)
    mon_key = digest(secret(built, "rook-ceph-mon", "mon-secret"))
    witness.create_pool(shell)
    with witness.writing(shell) as client:
        daemon = {**SECOND, "keyType": "aes256k"}
        built.patch({"security": {"cephx": {"daemon": daemon, "csi": SECOND}}})
        eventually(built.status, 1800, good=is_rotated, pause=5)
    record_property("longest_pause", client.longest_pause)
    built.renew_toolbox()  # it reads the admin's new key from the Secret
    witness.remove_pool_and_user(shell)

    after = keys(built)
    assert [
        name for name in before if name.startswith(ROTATED) and after[name] == before[name]
    ] == []
    assert digest(secret(built, "rook-ceph-mon", "mon-secret")) != mon_key
    assert "AUTH_INSECURE_SERVICE_KEY_TYPE" not in built.ceph("health")["checks"]
    assert not old_pods.keys() & pods(built).keys()
    assert all(osd["up"] for osd in built.ceph("osd", "dump")["osds"])


def test_the_old_csi_users_stay_until_the_manifest_gives_them_up(built: Site) -> None:
    key_digests = keys(built)
    assert secret(built, "rook-csi-rbd-node", "userID") == b"csi-rbd-node.2"
    assert (
        digest(secret(built, "rook-csi-rbd-node", "userKey"))
        == key_digests["client.csi-rbd-node.2"]
    )
    assert "client.csi-rbd-node" in key_digests
    built.patch({"security": {"cephx": {"csi": {"keepPriorKeyCountMax": 0}}}})
    until(lambda: "client.csi-rbd-node" not in keys(built), 120, "the old user is gone", pause=5)
