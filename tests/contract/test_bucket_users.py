"""The workstation and the hosts use the same name prefixes for the users of bucket claims."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.buckets import policies

from orchestrator.kinds.buckets import bindings


def test_both_have_rooks_prefixes() -> None:
    assert policies._OF_CLAIMS == bindings.USERS_OF_CLAIMS == ("obc-", "ceph-user-")
