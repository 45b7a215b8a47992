"""Plans the work for ObjectBucketClaims. A problem with one claim does not block the others.

A claim's `Binding` names its store, bucket and S3 user. `granted` in it means that the claim only
got access to an existing bucket. The binding is saved in the mons' config-key store;
`cluster.creation_markers` has our entries there, or is None if they could not be read. A `Delivery`
is the plan for giving applications the bucket's address and keys. A `dangling` reason is about a
reference to something that does not exist.

`platform.has_api_server` is true in Kubernetes, whose API server stores the claims. It has nothing
to do with S3 objects.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from orchestrator.kinds.buckets import (
    additional_config,
    bindings,
    delivery,
    drift,
    endpoints,
    lasting,
    names,
)
from orchestrator.kinds.buckets.bindings import Binding, Claim, context_of
from orchestrator.kinds.buckets.delivery import Delivery
from orchestrator.kinds.object_stores import contents, placements
from orchestrator.kinds.object_stores import planning as stores
from orchestrator.kinds.object_stores.planning import Usability
from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.applications import losses
from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason, assign_to
from orchestrator.model.view import View

ROLE = "buckets"
UNKNOWN = Reason(
    code="BucketClaimsUnknown",
    message="Ceph did not tell which OBCs have buckets, so none is made, changed or deleted",
    transient=True,
)

Store = Child[ObjectStoreSpec]


@dataclass(frozen=True, slots=True, kw_only=True)
class _ClaimPlan:
    """The plan for one claim. `entry` is the input for the module `ceph_bucket_claim`."""

    claim: Claim
    binding: Binding | None = None
    blocked: tuple[Reason, ...] = ()
    changes: tuple[Change, ...] = ()
    entry: Mapping[str, Any] | None = None
    delivery: Delivery = field(default_factory=Delivery)


def plan(wanted: Objects, view: View) -> ObjectPlan:
    claims = [claim for claim in wanted.of(names.KIND) if not claim.deleting]
    are_bindings_unknown = view.cluster is not None and view.cluster.creation_markers is None
    if claims and are_bindings_unknown:
        return ObjectPlan(blocked=(UNKNOWN,))
    claim_plans = _plan_claims(wanted, view)
    changes = tuple(
        change
        for claim_plan in claim_plans
        for change in assign_to(
            claim_plan.claim.key, claim_plan.changes, claim_plan.delivery.changes
        )
    )
    return ObjectPlan(
        changes=changes,
        roles={ROLE: _role_variables(claim_plans, view)} if changes else {},
        hosts=file_variables(
            [(claim_plan.claim, claim_plan.delivery) for claim_plan in claim_plans]
        ),
        blocked=tuple(
            reason
            for claim_plan in claim_plans
            for reason in assign_to(
                claim_plan.claim.key, claim_plan.blocked, claim_plan.delivery.blocked
            )
        ),
        notices=tuple(
            notice for claim in claims for notice in assign_to(claim.key, _notices(claim, view))
        ),
    )


def _plan_claims(wanted: Objects, view: View) -> list[_ClaimPlan]:
    usability = stores.usability_by_store(wanted, view)
    stores_by_name = {
        store.key.name: store for store in wanted.of(stores.KIND) if store.key.name in usability
    }
    claims = (claim for claim in wanted.of(names.KIND) if not claim.deleting)
    claim_plans = (_plan_claim(claim, stores_by_name, usability, view) for claim in claims)
    locations = {name: foreign_gateways.realm_input(name, view, wanted) for name in stores_by_name}
    return [_with_location(claim_plan, locations) for claim_plan in claim_plans]


def _with_location(
    claim_plan: _ClaimPlan, locations: Mapping[str, Mapping[str, str]]
) -> _ClaimPlan:
    """Add the realm, zone group and zone of the claim's store to the module's input."""
    if claim_plan.entry is None or claim_plan.binding is None:
        return claim_plan
    return replace(
        claim_plan, entry={**claim_plan.entry, "location": locations[claim_plan.binding.store]}
    )


def _role_variables(claim_plans: Sequence[_ClaimPlan], facts: Facts) -> dict[str, Any]:
    return {
        "buckets_namespace": facts.namespace if facts.platform.has_api_server else "",
        "buckets_wanted": [claim_plan.entry for claim_plan in claim_plans if claim_plan.entry],
        "buckets_objects": [
            claim_plan.delivery.objects for claim_plan in claim_plans if claim_plan.delivery.objects
        ],
    }


def file_variables(
    deliveries: Sequence[tuple[Claim, Delivery]],
) -> dict[HostName, dict[str, list[str]]]:
    """Return for each host the claims whose credentials file is written or removed there."""
    variables: dict[HostName, dict[str, list[str]]] = {}
    for claim, delivery_plan in deliveries:
        for host, present in delivery_plan.files.items():
            variable = "buckets_files" if present else "buckets_files_removed"
            variables.setdefault(host, {}).setdefault(variable, []).append(names.qualified(claim))
    return variables


def _plan_claim(
    claim: Claim,
    stores_by_name: Mapping[str, Store],
    usability: Mapping[str, Usability],
    facts: Facts,
) -> _ClaimPlan:
    old_binding = bindings.existing_binding(claim, facts)
    storage_class = claim.context.storage_class
    if old_binding is None and storage_class is None:
        text = f"there is no StorageClass {claim.spec.storage_class_name}"
        return _ClaimPlan(
            claim=claim, blocked=(replace(_impossible_reason(claim, text), dangling=True),)
        )
    binding = old_binding or bindings.new_binding(claim, storage_class, facts)
    errors = (
        *_validation_errors(claim, binding, old_binding),
        *_bucket_errors(claim, binding, facts),
    )
    if errors:
        return _ClaimPlan(
            claim=claim, blocked=tuple(_impossible_reason(claim, text) for text in errors)
        )
    store = stores_by_name.get(binding.store)
    claim_plan = _compare(
        claim, _with_current_settings(claim, binding, store, facts), old_binding, facts
    )
    if not claim_plan.entry:  # nothing is to be done in the store, so its state does not matter
        return claim_plan
    blockers = tuple(_store_blockers(claim, binding.store, store, usability, facts))
    return _ClaimPlan(claim=claim, blocked=blockers) if blockers else claim_plan


def _with_current_settings(
    claim: Claim, binding: Binding, store: Store | None, facts: Facts
) -> Binding:
    """Return a copy of `binding` with the current endpoint and reclaim policy.

    In Kubernetes, the policy comes from the claim's ObjectBucket. Outside Kubernetes there is
    no ObjectBucket, so the policy comes from the StorageClass.
    """
    current_endpoint = (binding.host, binding.port)
    storage_class = claim.context.storage_class
    host, port = endpoints.choose(store, current_endpoint, facts) if store else current_endpoint
    retain = (
        binding.retain
        if facts.platform.has_api_server
        else storage_class.reclaim_policy != "Delete"
    )
    return replace(binding, host=host, port=port, retain=retain)


def _compare(
    claim: Claim, binding: Binding, old_binding: Binding | None, facts: Facts
) -> _ClaimPlan:
    """Plan the changes from the stored binding `old_binding` to the wanted `binding`.

    `old_binding` is None for a new claim. Manual changes in Ceph (drift) are reverted, but a bucket
    that was given to another user blocks the claim.
    """
    digests = additional_config.digests(claim.spec.additional_config)
    keys = sorted({*digests, *binding.config})
    changed_keys = [key for key in keys if digests.get(key) != binding.config.get(key)]
    drifted = drift.find(claim, binding, facts)
    if drifted.foreign_owner:
        text = (
            f"bucket {binding.bucket} now belongs to the user {drifted.foreign_owner}, and stays "
            "there. Delete the OBC, or give the bucket back: `radosgw-admin bucket link "
            f"--bucket {binding.bucket} --uid {binding.user}`"
        )
        return _ClaimPlan(claim=claim, blocked=(_impossible_reason(claim, text),))
    changes = tuple(_changes(claim, binding, old_binding, changed_keys, drifted))
    if not changes:
        changes = tuple(_save_binding_changes(claim, binding, facts))
    # The module applies a setting again if its stored digest is cleared.
    binding = replace(binding, config={**binding.config, **dict.fromkeys(drifted.config, "")})
    delivery_plan = delivery.plan(
        claim, binding, facts, is_changing=bool(changes), new_keys=drifted.lost_keys
    )
    if not (changes or delivery_plan.objects or any(delivery_plan.files.values())):
        return _ClaimPlan(claim=claim, delivery=delivery_plan)
    # The binding of a deleted claim whose bucket of this name was kept, or None.
    retained = bindings.find_retained_binding(claim, binding.store, binding.bucket, facts)
    entry = {
        **module_input(claim, binding),
        "known": bool(old_binding or retained),
        "config": additional_config.converted(claim.spec.additional_config),
        "digests": digests,
        **({"grant_again": True} if drifted.lost_grant else {}),
    }
    return _ClaimPlan(
        claim=claim, binding=binding, changes=changes, entry=entry, delivery=delivery_plan
    )


def module_input(claim: Claim, binding: Binding) -> dict[str, Any]:
    return {
        "claim": names.qualified(claim),
        "binding": asdict(replace(binding, uid=claim.uid)),
    }


def _changes(
    claim: Claim,
    binding: Binding,
    old_binding: Binding | None,
    changed_keys: list[str],
    drifted: drift.Drift,
) -> Iterator[Change]:
    """Yield the change that creates or updates the claim's bucket and user, if one is needed.

    `changed_keys` are keys of `additionalConfig`. `lasting.permanent_effects` describes their
    permanent effects, such as "object lock can never be turned off".
    """
    subject = names.subject(claim)
    bucket = f"bucket {binding.bucket} in {binding.store}"
    if old_binding is None or not old_binding.ready:
        reason = (
            f"it gets access to the existing {bucket}" if binding.granted else f"it gets {bucket}"
        )
        effects = lasting.permanent_effects(claim, changed_keys)
        yield Change(action=Action.CREATE, subject=subject, reason="; ".join((reason, *effects)))
        return
    if drifted.lost_bucket:
        recreation = Change(
            action=Action.CREATE, subject=subject, reason=f"{bucket} is gone from Ceph"
        )
        loss_text = f"the objects of bucket {binding.bucket} are lost"
        yield losses.mark(recreation, loss_text)
        return
    edited = list(changed_keys)
    if (old_binding.host, old_binding.port) != (binding.host, binding.port):
        edited.append("the endpoint")
    if old_binding.retain != binding.retain:
        edited.append("reclaimPolicy")
    reasons = [f"{', '.join(edited)} changed"] if edited else []
    if changed_by_hand := [name for name in drifted.fields if name not in edited]:
        reasons.append(contents.drift_reason(changed_by_hand))
    reasons += lasting.permanent_effects(claim, changed_keys)
    if reasons:
        yield Change(action=Action.UPDATE, subject=subject, reason="; ".join(reasons))


def _save_binding_changes(claim: Claim, binding: Binding, facts: Facts) -> Iterator[Change]:
    """Yield a change that saves the binding in the mons, if its ObjectBucket is being deleted.

    The ObjectBucket may be the only place that names a bucket created by Rook, or that has a
    reclaim policy `Retain` set by an admin.
    """
    stored = bindings.stored_binding(claim, facts)
    if _is_object_bucket_deleted(claim) and (stored is None or stored.retain != binding.retain):
        reason = "its ObjectBucket is being deleted, so the mons keep what that says"
        yield Change(action=Action.UPDATE, subject=names.subject(claim), reason=reason)


def _is_object_bucket_deleted(claim: Claim) -> bool:
    object_bucket = context_of(claim).object_bucket
    return object_bucket is not None and object_bucket.deleting


def _validation_errors(
    claim: Claim, binding: Binding, old_binding: Binding | None
) -> Iterator[str]:
    """Yield errors for name conflicts, for edits of immutable fields, and for others' buckets.

    `context.conflicting_kinds` lists the kinds, such as Secret, for which the name that the claim
    needs is used by an object that does not belong to the claim.
    """
    context = context_of(claim)
    yield from (_name_conflict_message(claim, kind) for kind in context.conflicting_kinds)
    if old_binding:
        for name, value in _edited_fields(claim, old_binding):
            undo = f"set it back to {value}" if value else "remove it"
            yield f"{name} cannot change after the bucket is chosen: {undo}, or make another OBC"
    digests = additional_config.digests(claim.spec.additional_config)
    if not binding.granted:
        return
    for key in additional_config.OF_BUCKET:
        if key in digests and digests[key] != binding.config.get(key):
            yield f"{key} would change bucket {binding.bucket}, which others own: remove it"


def _bucket_errors(claim: Claim, binding: Binding, facts: Facts) -> Iterator[str]:
    """Yield an error for each setting that cannot be applied to the existing bucket.

    Yield nothing for a bucket that the claim has no right to, so as not to reveal its settings.
    """
    bucket = contents.store_contents(binding.store, facts).buckets.get(binding.bucket)
    if not bucket:
        return
    owns_bucket = bucket.owner == binding.user and binding.ready
    if binding.granted or owns_bucket:
        yield from lasting.validation_errors(claim, binding.bucket, bucket)


def _name_conflict_message(claim: Claim, kind: str) -> str:
    if kind == "ObjectBucket":
        name = names.object_bucket_name(claim.key.namespace, claim.key.name)
        return f"ObjectBucket {name} belongs to another OBC: give this OBC another name"
    return (
        f"{kind} {claim.key.name} does not belong to this OBC, so it stays as it is: "
        "delete it, or give the OBC another name"
    )


def _edited_fields(claim: Claim, old_binding: Binding) -> Iterator[tuple[str, str]]:
    """Yield (field, original value) for each field that was edited after the claim was bound."""
    spec, storage_class = claim.spec, claim.context.storage_class
    if spec.storage_class_name != old_binding.storage_class:
        yield "storageClassName", old_binding.storage_class
    elif storage_class and not claim.uid:  # a StorageClass is editable only in a manifest file
        original_class_bucket = old_binding.bucket if old_binding.granted else ""
        if storage_class.store != old_binding.store:
            yield f"objectStoreName of StorageClass {storage_class.name}", old_binding.store
        if storage_class.bucket != original_class_bucket:
            yield f"bucketName of StorageClass {storage_class.name}", original_class_bucket
    if not old_binding.granted and spec.bucket_name not in {"", old_binding.bucket}:
        yield "bucketName", old_binding.bucket
    owner = "" if old_binding.own_user else old_binding.user
    if spec.additional_config.get(additional_config.OWNER, "") != owner:
        yield additional_config.OWNER, owner


def _store_blockers(
    claim: Claim,
    store_name: str,
    store: Store | None,
    usability: Mapping[str, Usability],
    facts: Facts,
) -> Iterator[Reason]:
    """Yield why the claim's store cannot be used now. `Usability.COMING` means that it will be."""
    if store is None:
        text = f"no valid CephObjectStore describes its object store {store_name}"
        missing = ((stores.KIND, store_name),)
        yield replace(_impossible_reason(claim, text), dangling=True, missing=missing)
    elif foreign_gateways.is_realm_unknown(store, facts):
        text = f"no adopted RGW of the zone {store_name} is found: bring the RGW's host back"
        yield _impossible_reason(claim, text)
    elif usability[store_name] is not Usability.USABLE:
        text = stores.waiting_text(names.subject(claim), store, facts)
        yield Reason(
            code="BucketClaimWaits",
            message=text,
            transient=usability[store_name] is Usability.COMING,
        )
    else:
        placement = claim.spec.additional_config.get("bucketPlacement", "")
        storage_class = claim.spec.additional_config.get("bucketStorageClass", "")
        for text, is_coming in placements.blockers(placement, storage_class, store, facts):
            code = "BucketClaimWaits" if is_coming else "BucketClaimImpossible"
            yield Reason(
                code=code,
                message=f"{names.subject(claim)}: {text}",
                transient=is_coming,
                dangling=True,
            )


def _impossible_reason(claim: Claim, text: str) -> Reason:
    return Reason(code="BucketClaimImpossible", message=f"{names.subject(claim)}: {text}")


def _notices(claim: Claim, facts: Facts) -> Iterator[Reason]:
    if binding := bindings.ready_binding(claim, facts):
        yield from contents.suspension_notices(binding.user, binding.store, facts)
    if _is_object_bucket_deleted(claim):
        name = names.object_bucket_name(claim.key.namespace, claim.key.name)
        text = f"{names.subject(claim)}: its ObjectBucket is being deleted, and the bucket stays. "
        text += f"Let it go with `kubectl patch objectbucket {name} --type=merge --patch "
        text += '\'{"metadata":{"finalizers":null}}\'`; it is written again while its CRD exists'
        yield Reason(code="ObjectBucketDeleted", message=text)
    config, storage_class = claim.spec.additional_config, claim.context.storage_class
    unused = [key for key in additional_config.OF_USER if key in config]
    if unused and additional_config.OWNER in config:
        yield _unused_field_notice(
            claim, " and ".join(unused), "the user of bucketOwner keeps its own quotas"
        )
    if (
        storage_class
        and storage_class.bucket
        and claim.spec.bucket_name not in {"", storage_class.bucket}
    ):
        yield _unused_field_notice(
            claim, "bucketName", f"its StorageClass gives the bucket {storage_class.bucket}"
        )


def _unused_field_notice(claim: Claim, fields: str, why: str) -> Reason:
    text = f"{names.subject(claim)}: the orchestrator ignores {fields}, because {why}"
    return Reason(code="BucketClaimFieldUnused", message=text)
