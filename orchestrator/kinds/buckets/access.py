"""Tells `orchestrator credentials` how applications reach the bucket of a claim."""

from orchestrator.kinds.buckets import bindings, delivery
from orchestrator.kinds.buckets.bindings import Claim
from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.model.applications.access import Access
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Objects


def claim_access(claim: Claim, wanted: Objects, facts: Facts) -> Access:
    """Return the S3 user, the store and the variables, such as BUCKET_HOST, of a claim's bucket.

    `claim` is an ObjectBucketClaim, and `wanted` has all resources of the manifest.
    """
    # The binding is the stored record of the claim's object store, bucket and S3 user.
    binding = bindings.ready_binding(claim, facts)
    if binding is None:
        return Access(problem="it has no bucket yet; `orchestrator run` makes it")
    return Access(
        user=binding.user,
        store=binding.store,
        # The store's realm, zone group and zone; empty if all three have the store's name.
        realm=foreign_gateways.realm_input(binding.store, facts, wanted),
        variables=delivery.variables(binding),
    )
