"""Plans the work for CephClients: new Ceph users, changed caps, keyring files and Secrets.

Caps are set as the manifest says, even if somebody else has changed them. Applications find the
key in files on hosts, or in a Secret in Kubernetes.

A Ceph user that somebody else created is taken over if it matches the manifest, or if the
CephClient allows the takeover. A marker in the mons' config-key store records that.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any

from orchestrator.kinds import known, takeover
from orchestrator.kinds.clients import access, keyrings, rotation, rules, secrets
from orchestrator.kinds.clients.keyrings import Files
from orchestrator.kinds.clients.spec import ClientSpec
from orchestrator.model.applications import losses
from orchestrator.model.derived import derived
from orchestrator.model.facts import AuthEntity, Cluster, Facts
from orchestrator.model.names import HostName
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason, assign_to
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared.stored import TAKEN_PREFIX

UNKNOWN = Reason(
    code="ClientsUnknown",
    message="Ceph did not tell which users there are, so none is made or changed",
    transient=True,
)


NO_FILES = Files()
NEW_KEY_WARNING = "its old key no longer works, and applications need the new one"
"""The warning for a re-created user.

It never gets its old key back, because admins revoke a key by removing the user.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class _UserPlan:
    """The planned changes to one Ceph user.

    - `entry`: the input for the module `ceph_auth`
    - `files`: the keyring files to write on hosts
    - `secrets`: the Secrets to write or remove in Kubernetes
    """

    entry: dict[str, Any]
    changes: tuple[Change, ...]
    files: Files = NO_FILES
    secrets: tuple[dict[str, Any], ...] = ()
    notices: tuple[Reason, ...] = ()
    blocked: tuple[Reason, ...] = ()


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """Return the plan for all CephClients. In a new cluster, the plan creates all Ceph users."""
    clients = [child for child in wanted.of(access.KIND) if not child.deleting]
    # `auth` lists Ceph's users. A cluster always has some, so an empty list means no answer.
    if facts.cluster is not None and not facts.cluster.auth:
        return ObjectPlan(blocked=(UNKNOWN,))
    name_counts = _name_counts(wanted)
    ciphers = wanted.cluster.spec.security.cephx.allowed_ciphers or ()
    errors = {
        client.key: _validation_error(client, name_counts, ciphers, facts.cluster)
        for client in clients
    }
    users = known.users_by_name(facts.cluster)
    valid_clients = (client for client in clients if not errors[client.key])
    user_plans = {client.key: _plan_client(client, users, facts) for client in valid_clients}
    changed = [user_plan for user_plan in user_plans.values() if user_plan.changes]
    keyrings_by_host = _keyrings_by_host(changed)
    roles = {}
    if changed:
        roles["clients"] = _variables(changed) | _cipher_variables(changed, ciphers, facts.cluster)
    blocked = [
        replace(_refused_reason(client, errors[client.key]), object=client.key)
        for client in clients
        if errors[client.key]
    ]
    changes: list[Change] = []
    notices: list[Reason] = []
    for key, user_plan in user_plans.items():
        changes += assign_to(key, user_plan.changes)
        blocked += assign_to(key, user_plan.blocked, user_plan.files.blocked)
        notices += assign_to(key, user_plan.notices)
    return ObjectPlan(
        changes=tuple(changes),
        roles=roles,
        hosts={host: {"clients_keyrings": entries} for host, entries in keyrings_by_host.items()},
        blocked=tuple(blocked),
        notices=tuple(notices),
    )


@derived  # caches the result
def _name_counts(wanted: Objects) -> Counter[str]:
    """Count the CephClients that use each Ceph user name."""
    return Counter(
        access.ceph_user_name(client) for client in wanted.of(access.KIND) if not client.deleting
    )


def is_managed(user: AuthEntity, cluster: Cluster) -> bool:
    """Return whether we created this Ceph user or took it over.

    When we take over a user, we store a hash of its key. The key must still match this hash.
    So the result is False if somebody has since re-created that user with a new key.
    """
    record = takeover.stored_record(f"{access.KIND}/{user.entity}", cluster)
    return user.entity in _created_users(cluster) or record == f"{TAKEN_PREFIX}{user.key_digest}"


def _was_managed_before(entity: str, cluster: Cluster | None) -> bool:
    created = cluster is not None and entity in _created_users(cluster)
    return created or takeover.was_taken_over(f"{access.KIND}/{entity}", cluster)


@derived
def _created_users(cluster: Cluster) -> frozenset[str]:
    return frozenset(cluster.owned.clients)


def _variables(changed_clients: list[_UserPlan]) -> dict[str, Any]:
    """Return the variables of the Ansible role `clients`."""
    secret_entries = [entry for client in changed_clients for entry in client.secrets]
    users = {"clients_wanted": [client.entry for client in changed_clients]}
    return {**users, "clients_secrets": secret_entries} if secret_entries else users


def _cipher_variables(
    changed_clients: list[_UserPlan], manifest_ciphers: Collection[str], cluster: Cluster | None
) -> dict[str, list[str]]:
    """Return the key types that the mons must accept, if a new key needs an additional type.

    A weaker type is allowed only once a client needs it, because Ceph raises a health warning.
    """
    accepted = cluster.ciphers if cluster else ()
    if cluster and not accepted:  # the mons do not say which types they accept
        return {}
    needed_types = {client.entry.get("key_type") for client in changed_clients}
    missing_types = needed_types.intersection(manifest_ciphers).difference(accepted)
    if not missing_types:
        return {}
    return {"clients_ciphers": sorted({*manifest_ciphers, *accepted})}


def _validation_error(
    client: Child[ClientSpec],
    name_counts: Counter[str],
    listed_ciphers: Collection[str],
    cluster: Cluster | None,
) -> str:
    """Return the reason to refuse and skip the CephClient, or "" if the CephClient is valid."""
    entity = access.ceph_user_name(client)
    cipher = client.spec.security.cephx.key_type
    if message := rules.name_error(entity.removeprefix("client.")):
        return f"its name {message}"
    if name_counts[entity] > 1:
        return f"another CephClient has the same user {entity}; give them different names"
    accepted_ciphers = cluster.ciphers if cluster else ()
    if cipher and accepted_ciphers and cipher not in {*accepted_ciphers, *listed_ciphers}:
        return (
            f"the mons accept no keys of the type {cipher}; remove spec.security.cephx.keyType, or "
            "give the CephCluster spec.security.cephx.allowedCiphers: "
            f"[{', '.join(sorted((*accepted_ciphers, cipher)))}]"
        )
    return ""


def _refused_reason(client: Child[ClientSpec], why: str) -> Reason:
    return Reason(code="ClientRefused", message=f"CephClient {client.key.name}: {why}")


def _plan_client(
    client: Child[ClientSpec], users: Mapping[str, AuthEntity], facts: Facts
) -> _UserPlan:
    entity = access.ceph_user_name(client)
    spec = client.spec
    existing_user = users.get(entity)
    is_ours = bool(existing_user and facts.cluster and is_managed(existing_user, facts.cluster))
    key_rotation = rotation.plan(client, facts, managed=is_ours)
    user_changes = tuple(
        _changes(spec, entity, existing_user, gets_new_key=bool(key_rotation.changes))
    )
    # A user that we managed has vanished from Ceph. Warn that it comes back with a new key.
    if existing_user is None and _was_managed_before(entity, facts.cluster):
        user_changes = tuple(losses.mark(change, NEW_KEY_WARNING) for change in user_changes)
    entry: dict[str, Any] = {"entity": entity, "caps": dict(spec.caps)}
    if existing_user and not is_ours:
        if user_changes and not takeover.is_allowed(client):
            subject = Subject(Noun.USER, entity)
            return _UserPlan(
                entry=entry, changes=(), blocked=takeover.refuse_if_different(subject, user_changes)
            )
        user_changes = (takeover.announcement(Subject(Noun.USER, entity)), *user_changes)
        entry["taken_over"] = True
    if key_type := spec.security.cephx.key_type:
        entry["key_type"] = key_type
    if key_rotation.changes and takeover.was_taken_over(f"{access.KIND}/{entity}", facts.cluster):
        entry["taken_over"] = True  # store the new key's digest in the takeover marker
    user_plan = _UserPlan(
        entry={**entry, **key_rotation.options},
        changes=(*user_changes, *key_rotation.changes),
        blocked=key_rotation.blocked,
    )
    return _with_key_copies(
        user_plan, client, None if key_rotation.changes else existing_user, facts
    )


def _with_key_copies(
    user_plan: _UserPlan, client: Child[ClientSpec], existing_user: AuthEntity | None, facts: Facts
) -> _UserPlan:
    """Add the changes that deliver a Ceph user's key to applications, and return the new plan.

    Applications read the key from a Secret in Kubernetes, or from keyring files on hosts.

    - `user_plan`: the plan so far for this Ceph user
    - `existing_user`: the user in Ceph, or None if this run creates or rotates the key
    """
    if facts.platform.has_secrets:
        # A Secret is not removed while the user has changes that Ceph may refuse.
        secret_plan = secrets.plan_secret(client, existing_user, facts).postpone_removals_during(
            user_plan.changes
        )
        notices = tuple(secrets.ignored_annotation_notices(client))
        changes = (*user_plan.changes, *secret_plan.changes)
        return replace(user_plan, changes=changes, secrets=secret_plan.entries, notices=notices)
    files = keyrings.plan_files(client, access.ceph_user_name(client), existing_user, facts)
    return replace(user_plan, changes=(*user_plan.changes, *files.changes), files=files)


def _changes(
    spec: ClientSpec, entity: str, existing_user: AuthEntity | None, *, gets_new_key: bool
) -> Iterator[Change]:
    if existing_user is None:
        caps = ", ".join(f"{service} {cap}" for service, cap in sorted(spec.caps.items()))
        subject = Subject(Noun.USER, entity)
        yield Change(action=Action.CREATE, subject=subject, reason=f"caps: {caps}")
        return
    differing = [
        f"{service} {spec.caps.get(service) or 'nothing'} instead of "
        f"{existing_user.caps.get(service) or 'nothing'}"
        for service in sorted({*spec.caps, *existing_user.caps})
        if spec.caps.get(service, "") != existing_user.caps.get(service, "")
    ]
    if differing:
        reason = ", ".join(differing) + ("" if gets_new_key else "; its key stays")
        subject = Subject(Noun.USER, entity).part("caps")
        yield Change(action=Action.SET, subject=subject, reason=reason)


def _keyrings_by_host(clients: list[_UserPlan]) -> dict[HostName, list[dict[str, str]]]:
    keyrings_by_host: dict[HostName, list[dict[str, str]]] = {}
    for client in clients:
        for host in client.files.hosts:
            entry = {"entity": client.entry["entity"], "path": client.files.path}
            keyrings_by_host.setdefault(host, []).append(entry)
    return keyrings_by_host
