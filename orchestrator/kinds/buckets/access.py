"""Tells `orchestrator credentials` how applications reach the bucket of a claim."""

from dataclasses import replace

from orchestrator.kinds.buckets import bindings, delivery, endpoints
from orchestrator.kinds.buckets.bindings import Claim
from orchestrator.kinds.object_stores import contents
from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.kinds.object_stores.s3_users import access as user_access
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
    for store in wanted.named("CephObjectStore", binding.store):
        if not user_access.store_endpoint(store, facts):
            return user_access.not_served(binding.store)
        host, port = endpoints.answering(store, (binding.host, binding.port), facts)
        binding = replace(binding, host=host, port=port)
    warnings = user_access.user_warnings(binding.user, binding.store, wanted, facts)
    if contents.is_gone(binding.bucket, contents.store_contents(binding.store, facts).buckets):
        warnings += (f"the bucket {binding.bucket} no longer exists; see `orchestrator plan`",)
    return Access(
        user=binding.user,
        store=binding.store,
        # The store's realm, zone group and zone; empty if all three have the store's name.
        realm=foreign_gateways.realm_input(binding.store, facts, wanted),
        variables=delivery.variables(binding),
        warnings=warnings,
    )
