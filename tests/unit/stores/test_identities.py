"""The identity of a cluster is in its Secret, or in its status if the Secret is lost.

The identity is the fsid; it is `established` once the mons had a quorum. `remembered` reads it, and
`begin(key, fsid)` chooses the fsid of a new cluster, preferring the given one.
"""

import base64

import pytest

from orchestrator.model.facts import StoredIdentity
from orchestrator.model.names import ClusterKey, Fsid
from orchestrator.stores.kubernetes.identities import IdentityObjects, is_surplus

KEY = ClusterKey("rook-ceph", "store")
OUR_FSID = Fsid("0a1b2c3d-1111-4222-8333-444455556666")
FOREIGN_FSID = Fsid("9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff")
SECRET = {"data": {"fsid": base64.b64encode(OUR_FSID.encode()).decode()}}
# A CephCluster whose status has an fsid.
REPORTED = {"metadata": {}, "status": {"ceph": {"fsid": FOREIGN_FSID}}}


class Objects:
    """A fake API server that returns the given objects by their kind."""

    def __init__(self, **found):
        self.found = found

    def get(self, kind, _namespace, _name):
        return self.found.get(kind.name)

    def list(self, kind, _namespace):
        return self.found.get(f"{kind.name}s", [])


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        ({}, None),
        ({"CephCluster": {"metadata": {}}}, None),
        ({"Secret": SECRET}, StoredIdentity(fsid=OUR_FSID, established=False)),
        (
            {"Secret": SECRET, "CephCluster": REPORTED},
            StoredIdentity(fsid=OUR_FSID, established=False),
        ),
        ({"CephCluster": REPORTED}, StoredIdentity(fsid=FOREIGN_FSID, established=True)),
        ({"CephCluster": {**REPORTED, "metadata": {"deletionTimestamp": "now"}}}, None),
    ],
    ids=["nothing", "new", "begun", "begun anew", "secret lost", "deleted"],
)
def test_a_lost_secret_leaves_the_cluster_of_the_status(found, expected):
    assert IdentityObjects(Objects(**found)).remembered(KEY) == expected


def test_a_new_cluster_never_gets_the_fsid_of_a_lost_one():
    identities = IdentityObjects(Objects(CephCluster=REPORTED))

    assert identities.begin(KEY, None) != FOREIGN_FSID
    assert identities.begin(KEY, OUR_FSID) == OUR_FSID
    assert IdentityObjects(Objects(Secret=SECRET)).begin(KEY, None) == OUR_FSID


@pytest.mark.parametrize(
    ("uids", "owner", "surplus"),
    [("a", "", ""), ("a", "b", ""), ("ab", "a", "b"), ("abc", "b", "ac"), ("ab", "", "ab")],
)
def test_of_several_clusters_only_the_owner_of_the_mons_is_not_surplus(uids, owner, surplus):
    secret = {"metadata": {"ownerReferences": [{"uid": owner}]}} if owner else None
    api = Objects(CephClusters=[{"metadata": {"uid": uid}} for uid in uids], Secret=secret)
    assert "".join(uid for uid in uids if is_surplus(api, "rook-ceph", uid)) == surplus
