"""Test that a deletion names the unreachable host on which a file with keys stays."""

from dataclasses import replace

import pytest

from orchestrator.kinds.buckets import removal as claim_removal
from orchestrator.kinds.clients import keyrings
from orchestrator.model.facts import AuthEntity
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from tests.fakes import facts
from tests.unit.kinds.filesystems.test_filesystem_planning import facts_with_filesystem
from tests.unit.kinds.test_deletion_with_absent_hosts import HOST, KINDS, delete, off, with_ceph


def with_claim():
    binding = '{"store": "objects", "bucket": "photos", "user": "obc"}'
    cluster_facts = facts_with_filesystem(made={"ObjectBucketClaim/default/photos": binding})
    (claim,) = claim_removal.created_claims(cluster_facts)
    return claim, cluster_facts


def with_client():
    cluster_facts = facts_with_filesystem(auth=(AuthEntity(entity="client.app", caps={}),))
    client = Child(
        key=ObjectKey("CephClient", "rook-ceph", "app"),
        spec=KINDS["CephClient"].spec(caps={}),
        annotations={keyrings.HOSTS: "store-a, store-c"},
    )
    return client, with_ceph(
        cluster_facts, owned=replace(cluster_facts.cluster.owned, clients=("client.app",))
    )


@pytest.mark.parametrize(
    ("setup", "path"),
    [
        (with_claim, "/etc/ceph/buckets/default/photos.env"),
        (with_client, "/etc/ceph/ceph.client.app.keyring"),
    ],
)
def test_a_note_names_the_host_that_keeps_a_file(setup, path):
    child, cluster_facts = setup()
    assert delete((child,), cluster_facts).notices == ()

    plan = delete((child,), off(cluster_facts))
    assert (plan.blocked, len(plan.steps)) == ((), 1)
    (note,) = plan.notices
    assert path in note.message
    assert note.host == HOST

    hosts = (replace(host, pods=True) for host in off(cluster_facts).hosts.values())
    removal = KINDS[child.key.kind].remove(child, facts.with_changes(cluster_facts, *hosts))
    assert not any(notice.host == HOST for notice in removal.notices)
