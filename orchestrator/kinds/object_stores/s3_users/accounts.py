"""Plans the work for CephObjectStoreAccounts, and their removal.

We track each account in the mons' config-key store. `cluster.creation_markers` has those entries,
or is None if they could not be read.

In the code, `record` is what the mons store, and `entry` is an account's input for the Ansible
module (`_module_input`).
"""

import hashlib
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from orchestrator.kinds import immutable, sites, takeover, user_secrets
from orchestrator.kinds.object_stores import contents, planning
from orchestrator.kinds.object_stores.planning import Usability
from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.kinds.object_stores.s3_users import secrets
from orchestrator.kinds.object_stores.s3_users.account_spec import AccountSpec
from orchestrator.kinds.sites import MultisiteEntry
from orchestrator.kinds.user_secrets import SecretChanges, WantedSecret
from orchestrator.model import deltas
from orchestrator.model.applications import losses
from orchestrator.model.deltas import Delta
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason, assign_to
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.shared import kube_names

KIND = "CephObjectStoreAccount"
ROLE = "object_users"
UNKNOWN = Reason(
    code="ObjectUsersUnknown",
    message="Ceph did not tell which accounts there are, so none is made or changed",
    transient=True,
)
_LONGEST_DISPLAY_NAME = 64

Account = Child[AccountSpec]


def qualified_name(account: Account) -> str:
    return f"{account.spec.store}/{account.key.name}"


@derived
def records(cluster: Cluster | None) -> Mapping[str, MultisiteEntry]:
    """Return what we have saved in the mons about each RGW account, by `<store>/<name>`.

    A record reads `<config hash>/<account id>/<root user id>`, and `parts` has these three parts.
    `was_taken_over` means that somebody else created the account, and we took it over.
    """
    return {
        name: MultisiteEntry(tuple(text.split("/")), was_taken_over=was_taken_over)
        for name, text, was_taken_over in sites.records_in_stores(KIND, cluster)
    }


def ids(account: Account, facts: Facts) -> tuple[str, str]:
    """Return the id of an account and the id of its root user.

    In Kubernetes, we choose the ids in the same way as Rook.
    """
    if record := records(facts.cluster).get(qualified_name(account)):
        return record.parts[1], record.parts[2]
    # In Kubernetes, the resource has a uid.
    if facts.platform.has_api_server and account.uid:
        digits = account.uid[-12:] + account.uid[:2]
        root = account.uid
    else:
        digits = hashlib.sha256(qualified_name(account).encode()).hexdigest()[:14]
        root = f"root-{account.key.name}"
    return account.spec.account_id or f"RGW{int(digits, 16):017d}", root


def plan(wanted: Objects, view: View) -> ObjectPlan:
    """Return the plan for all CephObjectStoreAccounts."""
    usable = planning.usability_by_store(wanted, view)
    children = [account for account in wanted.of(KIND) if not account.deleting]
    blocked = {
        account.key: assign_to(account.key, blocking_reasons(account, usable, view))
        for account in children
    }
    changes: list[Change] = []
    variables: dict[str, list[Any]] = {}
    for account in children:
        if blocked[account.key]:
            continue
        account_changes, account_variables, waits = _plan_account(account, wanted, view)
        blocked[account.key] = waits
        changes += assign_to(account.key, account_changes)
        for name, entries in account_variables.items():
            if entries:
                variables.setdefault(name, []).extend(entries)
    return ObjectPlan(
        changes=tuple(changes),
        roles={ROLE: variables} if variables else {},
        blocked=tuple(reason for reasons in blocked.values() for reason in reasons),
        notices=tuple(
            replace(notice, object=account.key)
            for account in children
            for notice in contents.suspension_notices(
                ids(account, view)[1], account.spec.store, view
            )
        ),
    )


def blocking_reasons(
    account: Account, usable: Mapping[str, Usability], facts: Facts
) -> Iterator[Reason]:
    """Yield why the account cannot be created or changed now.

    `usable` says for each object store whether it is usable now, soon (`COMING`), or not at all.
    """
    spec = account.spec
    subject = f"account {account.key.name}"
    if facts.cluster and (facts.cluster.creation_markers is None or facts.cluster.pools is None):
        yield UNKNOWN
    elif spec.store not in usable:
        remedy = immutable.remedy_for_typo("store", facts.platform)
        text = f"{subject}: no manifest describes its object store {spec.store}; {remedy}"
        missing = (("CephObjectStore", spec.store),)
        yield Reason(code="ObjectUserImpossible", message=text, dangling=True, missing=missing)
    elif usable[spec.store] is not Usability.USABLE:
        text = f"{subject} waits for its object store {spec.store}"
        yield Reason(
            code="ObjectUserWaits", message=text, transient=usable[spec.store] is Usability.COMING
        )
    else:
        current_id, _ = ids(account, facts)
        if spec.account_id not in {None, current_id}:
            text = (
                f"{subject} has the id {current_id}, which cannot change; "
                "write it in spec.accountID"
            )
            yield Reason(code="ObjectUserImpossible", message=text)


def _plan_account(
    account: Account, wanted: Objects, facts: Facts
) -> tuple[list[Change], dict[str, list[Any]], tuple[Reason, ...]]:
    """Return the changes, the role's variables, and why the Secret is not written now."""
    location = {"store": account.spec.store}
    location |= foreign_gateways.realm_input(account.spec.store, facts, wanted)
    entry = {**_module_input(account, facts), **location, **takeover.module_option(account)}
    changes = list(_changes(account, entry, facts))
    # `postpone_removals_during` postpones a removal of the Secret while the account has changes,
    # which may fail.
    secret = _plan_secret(account, wanted, facts, renewed=bool(changes)).postpone_removals_during(
        changes
    )
    has_root_user = bool(entry["root_display_name"])
    needs_root_keys = bool(secret.entries) and has_root_user
    variables: dict[str, list[Any]] = {
        "object_users_accounts": [entry] if changes else [],
        "object_users_secrets": list(secret.entries),
        # The users whose keys the role reads, to write them into the Secret.
        "object_users_shown": [{"name": entry["root_user"], **location}] if needs_root_keys else [],
    }
    return [*changes, *secret.changes], variables, secret.blocked


def _module_input(account: Account, facts: Facts) -> dict[str, Any]:
    name = account.key.name
    root = account.spec.root_user
    account_id, user = ids(account, facts)
    display_name = root.display_name or f"root-{name}"[:_LONGEST_DISPLAY_NAME]
    values = {
        "display_name": account.spec.name or name,
        "root_display_name": "" if root.skip_create else display_name,
    }
    record = f"{config_hash(**values)}/{account_id}/{user}"
    return {"name": name, "id": account_id, "root_user": user, **values, "record": record}


def _subject(account: Account) -> Subject:
    return Subject(Noun.ACCOUNT, account.key.name, Subject(Noun.OBJECT_STORE, account.spec.store))


def _changes(account: Account, entry: Mapping[str, Any], facts: Facts) -> Iterator[Change]:
    stored = records(facts.cluster).get(qualified_name(account))
    # A record is not `is_complete` if the creation was interrupted.
    if not (stored and stored.is_complete):
        reason = f"it was not made by this manifest yet; {takeover.if_exists_message(account)}"
        yield Change(action=Action.CREATE, subject=_subject(account), reason=reason)
    elif contents.is_gone(entry["id"], contents.store_contents(account.spec.store, facts).accounts):
        recreation = Change(action=Action.CREATE, subject=_subject(account), reason=contents.GONE)
        # `mark` adds the warning that something is lost: here the old keys and buckets.
        yield losses.mark(recreation, contents.NEW_KEYS)
    elif stored.text != entry["record"]:
        differs = _edits(entry, facts)
        reason = deltas.text(differs) or contents.NOT_APPLIED
        yield Change(
            action=Action.UPDATE, subject=_subject(account), reason=reason, differs=differs
        )
    elif reason := "; ".join(_drift(entry, facts, was_taken_over=stored.was_taken_over)):
        yield Change(action=Action.UPDATE, subject=_subject(account), reason=reason)


def _edits(entry: Mapping[str, Any], facts: Facts) -> tuple[Delta, ...]:
    """Return the fields in which the edited manifest differs from the account in Ceph."""
    store = contents.store_contents(entry["store"], facts)
    account = store.accounts.get(entry["id"])
    root = store.users.get(entry["root_user"])
    name_deltas = (
        Delta("name", entry["display_name"], account.name if account else None),
        Delta(
            "rootUser.displayName", entry["root_display_name"], root.display_name if root else ""
        ),
    )
    return tuple(delta for delta in name_deltas if delta.wanted != delta.was)


def _drift(entry: Mapping[str, Any], facts: Facts, *, was_taken_over: bool) -> Iterator[str]:
    """Yield a text for each manual change in Ceph."""
    store = contents.store_contents(entry["store"], facts)
    account = store.accounts.get(entry["id"])
    root = store.users.get(entry["root_user"])
    if account and account.name != entry["display_name"]:
        yield contents.drift_reason(["name"])
    if not entry["root_display_name"]:
        return
    if contents.is_gone(entry["root_user"], store.users):
        yield "its root user is gone from Ceph, and comes back with new keys"
    if root and root.display_name != entry["root_display_name"]:
        yield contents.drift_reason(["rootUser.displayName"])
    if root and not root.keys and not was_taken_over:
        yield "its root user has no key left, and gets a new one"


def _secret_name(account: Account) -> str:
    return f"rook-ceph-object-root-user-{account.key.name}"


def _plan_secret(
    account: Account, wanted: Objects, facts: Facts, *, renewed: bool
) -> SecretChanges:
    """Plan the Secret with the root user's keys. `renewed` means that the account changes too."""
    store = sites.find(planning.KIND, account.spec.store, wanted)
    if not facts.platform.has_secrets or store is None or account.spec.root_user.skip_create:
        return user_secrets.plan_removal(account, facts)
    _, user = ids(account, facts)
    secret = WantedSecret(
        name=_secret_name(account),
        public_values=secrets.public_values(store, facts),
        key_names=secrets.key_names(store.key.name, user),
        digests=secrets.key_digests(account, user, facts),
        labels={
            "cephObjectStoreAccountName": kube_names.label_value(account.key.name),
            "cephObjectStoreName": kube_names.label_value(store.key.name),
            "cephObjectStoreNamespace": store.key.namespace,
        },
    )
    return secrets.plan_without_fallback(account, secret, store, facts, renewed=renewed)


def status_fields(account: Account, facts: Facts) -> Mapping[str, Any]:
    record = records(facts.cluster).get(qualified_name(account))
    owned = user_secrets.owned_secrets(account, facts)
    return {
        **({"accountID": record.parts[1]} if record else {}),
        "rootAccountSecretName": _secret_name(account) if owned else "",
    }


def plan_removal(account: Account, facts: Facts) -> ObjectPlan:
    """Return the plan that removes an RGW account.

    Later, the Ansible role refuses the removal if the account still has buckets or users.
    """
    cluster = facts.cluster
    store = account.spec.store
    if cluster is None or cluster.creation_markers is None or cluster.pools is None:
        return ObjectPlan(blocked=(UNKNOWN,))
    if qualified_name(account) not in records(cluster):
        revoke = "radosgw-admin user suspend --uid USER"
        return takeover.leave_in_ceph(_subject(account), revoke=revoke)
    account_id, user = ids(account, facts)
    entry = {"name": account.key.name, "store": store, "id": account_id, "root_user": user}
    entry |= foreign_gateways.realm_input(store, facts)
    reason = "applications with the keys of its root user lose their access"
    change = Change(action=Action.REMOVE, subject=_subject(account), reason=reason)
    return ObjectPlan(changes=(change,), roles={ROLE: {"object_users_removed_accounts": [entry]}})


def created_accounts(facts: Facts) -> Iterator[Account]:
    for qualified, record in records(facts.cluster).items():
        store, _, name = qualified.partition("/")
        if not record.was_taken_over:
            yield Child(key=ObjectKey(KIND, facts.namespace, name), spec=AccountSpec(store=store))
