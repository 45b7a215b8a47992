"""Plans the removal of a deleted ObjectBucketClaim.

The plan either deletes the bucket, or only removes the claim's access to the bucket. The claim's
binding (its store, bucket and user) is saved in the mons' config-key store, which the facts have in
`cluster.creation_markers`.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.kinds.buckets import bindings, delivery, names, planning
from orchestrator.kinds.buckets.bindings import Binding, Claim
from orchestrator.kinds.buckets.context import BucketClass, Context
from orchestrator.kinds.buckets.spec import ClaimSpec
from orchestrator.kinds.object_stores import contents
from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.model.applications.store_contents import Bucket
from orchestrator.model.facts import Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan


def plan(claim: Claim, facts: Facts) -> ObjectPlan:
    """Return the plan that cleans up after a deleted ObjectBucketClaim.

    The plan is empty if the cleanup is already done. The cleanup is done when:

    - the claim's binding is gone from the mons' config-key store, and
    - the claim's ObjectBucket is gone or has the phase `Released`.
    """
    if facts.cluster is None or facts.cluster.creation_markers is None:
        return ObjectPlan(blocked=(planning.UNKNOWN,))
    object_bucket = claim.context.object_bucket
    released = object_bucket is None or object_bucket.phase == "Released"
    # `existing_binding` takes the binding from the mons or else from the ObjectBucket.
    # `stored_binding` looks only in the mons.
    binding = bindings.existing_binding(claim, facts)
    if binding is None or (released and bindings.stored_binding(claim, facts) is None):
        return ObjectPlan()
    binding = replace(binding, retain=binding.retain or _file_says_retain(claim, facts))
    # The files on hosts through which applications got the claim's settings and keys.
    file_removals = delivery.plan_removal(claim, facts)
    location = foreign_gateways.realm_input(binding.store, facts)  # realm, zone group and zone
    bucket = contents.store_contents(binding.store, facts).buckets.get(binding.bucket)
    # `unlocked` saves the module from asking again whether the bucket has object lock.
    unlocked = {"unlocked": True} if bucket and not bucket.object_lock else {}
    variables = {
        # `has_api_server` is true in Kubernetes, where claims are objects in the API server.
        "buckets_namespace": facts.namespace if facts.platform.has_api_server else "",
        "buckets_removed": [
            {**planning.module_input(claim, binding), "location": location, **unlocked}
        ],
        "buckets_released": [] if released else [names.qualified(claim)],
    }
    return ObjectPlan(
        changes=(_change(claim, binding, bucket), *file_removals.changes),
        roles={planning.ROLE: variables},
        hosts=planning.file_variables([(claim, file_removals)]),
        notices=delivery.left_file_notices(claim, facts),
    )


def _file_says_retain(claim: Claim, facts: Facts) -> bool:
    """Return whether the StorageClass in the manifest file has the reclaim policy Retain.

    The user may have changed the policy after the last run. Always False in Kubernetes.
    """
    storage_class = claim.context.storage_class
    return (
        not facts.platform.has_api_server
        and bool(storage_class)
        and storage_class.reclaim_policy != "Delete"
    )


def _change(claim: Claim, binding: Binding, bucket: Bucket | None) -> Change:
    only_had_access = binding.granted  # the bucket existed before the claim
    fate = "stays" if binding.retain or only_had_access else _deletion_text(bucket)
    reason = f"bucket {binding.bucket} {fate}"
    return Change(action=Action.REMOVE, subject=names.subject(claim), reason=reason)


def _deletion_text(bucket: Bucket | None) -> str:
    if bucket is None:  # the bucket's facts were not gathered
        return "is deleted with all its objects and versions, unless it has object lock"
    if bucket.object_lock:
        return "has object lock, so it stays unless it is empty"
    return f"is deleted with all its objects{' and their versions' if bucket.versioning else ''}"


def created_claims(facts: Facts) -> Iterator[Claim]:
    """Yield an ObjectBucketClaim, rebuilt from its binding, for each binding in the mons."""
    for namespace, name, binding in bindings.all_stored_bindings(facts):
        storage_class = BucketClass(
            name=binding.storage_class,
            provisioner=names.PROVISIONER,
            reclaim_policy="Retain" if binding.retain else "Delete",
            store=binding.store,
            namespace=facts.namespace,
            bucket=binding.bucket if binding.granted else "",
            region=binding.region,
        )
        yield Child(
            key=ObjectKey(names.KIND, namespace, name),
            spec=ClaimSpec(storage_class_name=storage_class.name, bucket_name=binding.bucket),
            context=Context(storage_class=storage_class),
        )


def store_of(claim: Claim, _field: str) -> str:
    """Return the name of the claim's object store.

    That store cannot be deleted while the claim exists.
    """
    context: Context = claim.context
    bound_store = (
        context.object_bucket.state.get("objectStoreName") if context.object_bucket else ""
    )
    return bound_store or (context.storage_class.store if context.storage_class else "")
