"""Plans the work for CephObjectStoreUsers. Each user waits for its object store.

An entry in the mons' config-key store (`cluster.creation_markers`) marks each user that we manage,
and has the hash of its settings (its `record`). A tenant is a Kubernetes namespace other than the
CephCluster's.

A user's `entry` is its input for the Ansible module. `contents.store_contents` returns the users
that an object store really has now. A `dangling` reason is about a reference to something that the
manifests do not define. A store that is `Usability.COMING` is expected to become usable.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from orchestrator.kinds import sites, takeover
from orchestrator.kinds.object_stores import contents, placements, planning
from orchestrator.kinds.object_stores.planning import Usability
from orchestrator.kinds.object_stores.reported import is_external
from orchestrator.kinds.object_stores.rgw import apis, foreign_gateways
from orchestrator.kinds.object_stores.s3_users import (
    accounts,
    secrets,
    user_context,
    user_keys,
    user_namespaces,
)
from orchestrator.kinds.object_stores.s3_users.account_spec import IAM_NAME
from orchestrator.kinds.object_stores.s3_users.user_spec import ObjectStoreUserSpec
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.user_secrets import SecretChanges
from orchestrator.model import deltas
from orchestrator.model.applications import losses
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason, assign_to
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.shared import quantities
from orchestrator.shared.stored import NEW_MARK

KIND = user_namespaces.KIND
DEFAULT_MAX_BUCKETS = 1000
"""How many buckets a user may have by default, in Ceph and in Rook."""
NO_LIMIT = -1
CAP_NAMES = {"bucket": "buckets", "userInfoWithoutKeys": "user-info-without-keys"}
"""Maps a field of `capabilities` to its name in Ceph, such as `bucket` to `buckets`.

Fields that have the same name in Ceph are not listed.
"""
UNKNOWN = Reason(
    code="ObjectUsersUnknown",
    message="Ceph did not tell which users of object stores there are, so none is made or changed",
    transient=True,
)


def _check_storage_class(spec: ObjectStoreUserSpec) -> Iterator[Finding]:
    if spec.default_storage_class and not spec.default_placement:
        remedy = "add spec.defaultPlacement, such as default-placement"
        yield Finding(
            ("defaultStorageClass",), "needs a placement", remedy, spec.default_storage_class
        )


ERROR_RULES = (
    *user_keys.ERROR_RULES,
    Rule(_check_storage_class, ("defaultPlacement", "defaultStorageClass")),
)


def plan(wanted: Objects, view: View) -> ObjectPlan:
    """Return the plan for all CephObjectStoreUsers."""
    children = [user for user in wanted.of(KIND) if not user.deleting]
    if view.cluster is not None and view.cluster.creation_markers is None and children:
        return ObjectPlan(blocked=(UNKNOWN,))
    stored_hashes = stored_records(view.cluster) if view.cluster else {}
    usability_by_store = planning.usability_by_store(wanted, view)
    stores = {store.key.name: store for store in wanted.of(planning.KIND) if not store.deleting}
    blocked = {
        user.key: assign_to(
            user.key,
            _blocking_reasons(user, stores.get(user.spec.store), usability_by_store, wanted, view),
            _account_blockers(user, wanted, usability_by_store, view),
        )
        for user in children
    }
    unblocked = [user for user in children if not blocked[user.key]]
    changes = {
        user.key: _change(user, _entry(user, wanted, view), stored_hashes, view)
        for user in unblocked
    }
    changed = [user for user in unblocked if changes[user.key]]
    changed_keys = {user.key for user in changed}
    secret_plans = []
    for user in unblocked:
        is_changing = user.key in changed_keys
        # Write a tenant's Secret only in a later run, after the mons' config-key store says that
        # this tenant owns the user.
        if is_changing and user_context.context_of(user).tenant_namespace:
            continue
        secret_plan = secrets.plan_secret(user, stores[user.spec.store], view, renewed=is_changing)
        secret_plans.append((user, secret_plan))
    variables = _variables(changed, secret_plans, wanted, view)
    return ObjectPlan(
        changes=(
            *(replace(change, object=key) for key, change in changes.items() if change),
            *(
                change
                for user, secret in secret_plans
                for change in assign_to(user.key, secret.changes)
            ),
        ),
        roles={"object_users": variables} if variables else {},
        blocked=(
            *(reason for reasons in blocked.values() for reason in reasons),
            *(reason for _, secret in secret_plans for reason in secret.blocked),
        ),
        notices=tuple(
            notice
            for user in unblocked
            for notice in assign_to(user.key, _notices(user, stores[user.spec.store], view))
        ),
    )


def _variables(
    changed_users: list[Child[ObjectStoreUserSpec]],
    secret_changes: list[tuple[Child[ObjectStoreUserSpec], SecretChanges]],
    objects: Objects,
    facts: Facts,
) -> dict[str, Any]:
    """Return the variables for the Ansible role `object_users`.

    They list the users and the Secrets to create or update. `object_users_shown` has the users
    whose keys the role must read in order to write these Secrets.
    """
    secret_entries = [entry for _, secret in secret_changes for entry in secret.entries]
    users_needing_keys = [
        {"name": user.key.name, "store": user.spec.store}
        | foreign_gateways.realm_input(user.spec.store, facts, objects)
        for user, secret in secret_changes
        if secret.entries
    ]
    user_entries = [
        _entry(user, objects, facts)
        | _access_options(user, objects, facts)
        | foreign_gateways.realm_input(user.spec.store, facts, objects)
        for user in changed_users
    ]
    variables: dict[str, Any] = {}
    if user_entries:
        variables["object_users_wanted"] = user_entries
    if secret_entries:
        variables["object_users_secrets"] = secret_entries
        variables["object_users_shown"] = users_needing_keys
    return variables


def _access_options(
    user: Child[ObjectStoreUserSpec], objects: Objects, facts: Facts
) -> dict[str, Any]:
    """Return the module options that say which Secrets to read, and when a takeover is allowed."""
    store = objects.named(planning.KIND, user.spec.store)[0]
    tenant = user_context.context_of(user).tenant_namespace
    key_options = {
        "namespace": user.key.namespace if facts.platform.has_secrets and user.spec.keys else "",
        "keys_from": user_keys.as_input(user),
        "tenant": tenant,
    }
    # An untrusted tenant may take over an existing user only if its Secret proves that it owns it.
    restricted = user_namespaces.is_restricted(user, store)
    takeover_options = (
        {"proof": secrets.secret_name(user)} if restricted else takeover.module_option(user)
    )
    return {**{name: value for name, value in key_options.items() if value}, **takeover_options}


@derived
def stored_records(cluster: Cluster) -> Mapping[str, str]:
    """Return the config hashes of the RGW users that we created or took over.

    The result maps `<kind>/<store>/<user>` to a hash of the user's settings. While a user is
    still being created, the value is `new`.

    If the pool `<store>.rgw.meta` was deleted, the store's users are gone too, so they are left
    out.
    """
    return {f"{KIND}/{name}": text for name, text, _ in sites.records_in_stores(KIND, cluster)}


def record_key(child: Child[ObjectStoreUserSpec]) -> str:
    return f"{KIND}/{child.spec.store}/{child.key.name}"


def _change(
    child: Child[ObjectStoreUserSpec],
    entry: Mapping[str, Any],
    records: Mapping[str, str],
    facts: Facts,
) -> Change | None:
    """Return the change that the user needs, or None if it matches the manifest.

    `NEW_MARK` stands for a user that we have not finished creating. `losses.mark` labels a change
    as recreating something that Ceph has lost, here at the cost of new keys.
    """
    name = child.key.name
    store = child.spec.store
    change = partial(Change, subject=Subject(Noun.USER, name, Subject(Noun.OBJECT_STORE, store)))
    stored_hash = records.get(record_key(child), NEW_MARK)
    store_contents = contents.store_contents(store, facts)
    if stored_hash == NEW_MARK:
        reason = f"it was not made by this manifest yet; {takeover.if_exists_message(child)}"
        return change(action=Action.CREATE, reason=reason)
    if contents.is_gone(name, store_contents.users):
        recreation = change(action=Action.CREATE, reason=contents.GONE)
        return losses.mark(recreation, contents.NEW_KEYS)
    existing_user = store_contents.users.get(name)
    differs = contents.user_differences(entry, existing_user) if existing_user else ()
    wanted_key_digests = sorted(user_keys.digests(child, facts).values())
    if existing_user and wanted_key_digests and wanted_key_digests != sorted(existing_user.keys):
        differs += (deltas.Delta("keys", "those of spec.keys, and no others", None),)
    if stored_hash != entry["record"]:
        reason = deltas.text(differs) or contents.NOT_APPLIED
        return change(action=Action.UPDATE, reason=reason, differs=differs)
    if differs:
        reason = contents.drift_reason([delta.name for delta in differs])
        return change(action=Action.UPDATE, reason=reason, differs=differs)
    if (
        existing_user
        and not existing_user.keys
        and not takeover.was_taken_over(record_key(child), facts.cluster)
    ):
        return change(action=Action.UPDATE, reason="it has no key left, and gets a new one")
    return None


def _notices(
    child: Child[ObjectStoreUserSpec], resource: Child[ObjectStoreSpec], facts: Facts
) -> Iterator[Reason]:
    name = child.key.name
    store = child.spec.store
    yield from contents.suspension_notices(name, store, facts)
    yield from apis.client_notices(f"user {name}", resource, facts)
    user = contents.store_contents(store, facts).users.get(name)
    if user and user.account_id and not child.spec.account_ref:
        text = f"user {name} of object store {store} stays in the account {user.account_id}, "
        text += "because Ceph lets no user leave one; name the account in spec.accountRef"
        yield Reason(code="ObjectUserInAccount", message=text)


def _blocking_reasons(
    child: Child[ObjectStoreUserSpec],
    store: Child[ObjectStoreSpec] | None,
    usability_by_store: Mapping[str, Usability],
    wanted: Objects,
    facts: Facts,
) -> Iterator[Reason]:
    spec = child.spec
    label = f"user {child.key.name}"
    if store is None:
        text = f"{label}: no manifest describes its object store {spec.store or '(none is named)'}"
        yield Reason(
            code="ObjectUserImpossible",
            message=f"{text}; correct spec.store",
            dangling=bool(spec.store),
            missing=((planning.KIND, spec.store),),
        )
    elif is_external(store.spec) and spec.keys:
        text = f"{label}: external RGWs would log its spec.keys; set them in their own cluster"
        yield Reason(code="ObjectUserNotBuilt", message=text)
    elif foreign_gateways.is_realm_unknown(store, facts):
        text = f"{label}: no adopted RGW of the zone {spec.store} is found, so its realm is "
        text += "unknown; bring the RGW's host back, or set its rgw_zone"
        yield Reason(code="ObjectUserImpossible", message=text)
    elif usability_by_store[spec.store] is not Usability.USABLE:
        yield _waiting_reason(child, store, usability_by_store[spec.store], facts)
    else:
        for text in user_namespaces.blockers(child, store, wanted, facts):
            yield Reason(code="ObjectUserImpossible", message=f"{label}: {text}")
        placement = spec.default_placement or ""
        storage_class = spec.default_storage_class or ""
        for text, is_coming in placements.blockers(placement, storage_class, store, facts):
            code = "ObjectUserWaits" if is_coming else "ObjectUserImpossible"
            yield Reason(code=code, message=f"{label}: {text}", transient=is_coming, dangling=True)
    yield from user_keys.missing_secret_blockers(child, facts)
    if spec.op_mask == ():
        text = f"{label}: spec.opMask: [] is not built yet, so the user is not made. "
        text += "Without this field, a new user may read, write and delete"
        yield Reason(code="ObjectUserNotBuilt", message=text)


def _waiting_reason(
    child: Child[ObjectStoreUserSpec],
    store: Child[ObjectStoreSpec],
    usability: Usability,
    facts: Facts,
) -> Reason:
    """Say that the user waits for its store, and whether its clients are affected meanwhile."""
    name = child.key.name
    text = planning.waiting_text(f"user {name}", store, facts)
    if usability is Usability.REFUSED:
        text += "; the store is blocked, and its own message says why"
    is_ours = facts.cluster is not None and (
        stored_records(facts.cluster).get(record_key(child), NEW_MARK) != NEW_MARK
    )
    if is_ours and contents.is_gone(name, contents.store_contents(store.key.name, facts).users):
        text += "; the user is gone from Ceph, and its keys do not work until it is made again"
    return Reason(code="ObjectUserWaits", message=text, transient=usability is Usability.COMING)


def _account_of(child: Child[ObjectStoreUserSpec], wanted: Objects) -> accounts.Account | None:
    reference = child.spec.account_ref
    return sites.find(accounts.KIND, reference.name, wanted) if reference else None


def _account_blockers(
    child: Child[ObjectStoreUserSpec],
    wanted: Objects,
    usability_by_store: Mapping[str, Usability],
    facts: Facts,
) -> Iterator[Reason]:
    spec = child.spec
    label = f"user {child.key.name}"
    account = _account_of(child, wanted)
    if spec.account_ref is None:
        return
    if account is None or account.spec.store != spec.store:
        text = f"{label}: no manifest describes the account {spec.account_ref.name} of its store"
        text += "; correct spec.accountRef"
        missing = ((accounts.KIND, spec.account_ref.name),)
        yield Reason(
            code="ObjectUserImpossible", message=text, dangling=account is None, missing=missing
        )
    elif not re.fullmatch(IAM_NAME, spec.display_name or child.key.name, re.ASCII):
        text = (
            f"{label}: in an account, displayName may only have letters, digits and _ + = , . @ -"
        )
        yield Reason(code="ObjectUserImpossible", message=text)
    elif account_blockers := list(accounts.blocking_reasons(account, usability_by_store, facts)):
        text = f"{label} waits for its account {account.key.name}"
        yield Reason(code="ObjectUserWaits", message=text, transient=account_blockers[0].transient)


def _entry(child: Child[ObjectStoreUserSpec], wanted: Objects, facts: Facts) -> dict[str, Any]:
    """Return `module_input` with the account's id, and a hash that also covers `spec.keys`."""
    account = _account_of(child, wanted)
    entry = module_input(child, accounts.ids(account, facts)[0] if account else "")
    keys = user_keys.digests(child, facts)
    if not keys:
        return entry
    return entry | {"record": config_hash(**entry, keys=keys)}


def module_input(child: Child[ObjectStoreUserSpec], account_id: str = "") -> dict[str, Any]:
    """Return the user as input for the Ansible module `ceph_object_user`."""
    spec = child.spec
    quotas = child.spec.quotas
    caps = spec.capabilities.model_dump(by_alias=True, exclude_none=True)
    size = quotas.max_size
    objects = quotas.max_objects
    values: dict[str, Any] = {
        "name": child.key.name,
        "store": spec.store,
        "display_name": spec.display_name or child.key.name,
        "caps": {CAP_NAMES.get(name, name): right for name, right in caps.items()},
        "operations": ", ".join(
            operation
            for operation in ("read", "write", "delete")
            if spec.op_mask is None or operation in spec.op_mask
        ),
        "max_buckets": DEFAULT_MAX_BUCKETS if quotas.max_buckets is None else quotas.max_buckets,
        "max_size": NO_LIMIT if size is None else quantities.whole(size),
        "max_objects": NO_LIMIT if objects is None else objects,
        **({"account_id": account_id} if account_id else {}),
        **({"placement": spec.default_placement} if spec.default_placement else {}),
        **({"storage_class": spec.default_storage_class} if spec.default_storage_class else {}),
    }
    return {**values, "record": config_hash(**values)}
