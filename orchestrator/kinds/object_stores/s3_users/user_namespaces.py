"""Isolates the CephObjectStoreUsers of different Kubernetes namespaces from each other.

S3 user names are unique within a store, so two namespaces can compete for a name. A "tenant" is a
namespace other than the CephCluster's. Tenants' users get no admin rights.
"""

from collections.abc import Iterator, Mapping

from orchestrator.kinds import known, sites
from orchestrator.kinds.object_stores.s3_users import user_context
from orchestrator.kinds.object_stores.s3_users.user_keys import User
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.shared.stored import NEW_MARK, OBC_USER_PREFIXES

KIND = "CephObjectStoreUser"
TRUSTED = "ceph-orchestrator/trusted-namespaces"
"""A store's annotation that lists the namespaces whose users have no tenant restrictions."""
RESERVED = frozenset({"rgw-admin-ops-user", "anonymous", "dashboard", "dashboard-admin", "cosi"})


def _qualified_name(user: User) -> str:
    return f"{user.spec.store}/{user.key.name}"


@derived
def _owners(cluster: Cluster | None) -> Mapping[str, str]:
    """Return the tenant of each user that we manage; "" stands for the cluster's namespace.

    The keys are `<store>/<user>`. The mons' config-key store has one entry for each such user, and
    a second one, of the kind `UserNamespace`, if the user belongs to a tenant.
    """
    tenants = known.records("UserNamespace", cluster)
    return {
        name: tenants.get(name, "")
        for name, text, _ in sites.records_in_stores(KIND, cluster)
        # `NEW_MARK` means that the creation is unfinished. That reserves no name for a tenant.
        if text != NEW_MARK or name not in tenants
    }


def is_owner(user: User, cluster: Cluster | None) -> bool:
    return (
        _owners(cluster).get(_qualified_name(user))
        == user_context.context_of(user).tenant_namespace
    )


def is_restricted(user: User, store: Child[ObjectStoreSpec]) -> bool:
    """Return whether the user belongs to a tenant that the store does not list as trusted."""
    trusted = store.annotations.get(TRUSTED, "").replace(",", " ").split()
    tenant = user_context.context_of(user).tenant_namespace
    return bool(tenant) and tenant not in trusted


def _is_allowed(user: User, store: Child[ObjectStoreSpec]) -> bool:
    allowed = {store.key.namespace, *store.spec.allow_users_in_namespaces}
    return user.key.namespace in allowed or "*" in allowed


def _wins_name(user: User, store: Child[ObjectStoreSpec], wanted: Objects, facts: Facts) -> bool:
    """Return whether this user gets its S3 name, which other namespaces may ask for too.

    The namespace that already owns the name keeps it. Otherwise the store's own namespace wins,
    then a user that already has its Secret, and then the first namespace by name.
    """
    # Only Kubernetes has tenants.
    if facts.platform.has_tenants and _qualified_name(user) in _owners(facts.cluster):
        return is_owner(user, facts.cluster)
    users_of_this_name = wanted.named(KIND, user.key.name)
    competitors = [
        rival
        for rival in users_of_this_name
        if _qualified_name(rival) == _qualified_name(user) and _is_allowed(rival, store)
    ]

    def rank(rival: User) -> tuple[bool, bool, str]:
        namespace = rival.key.namespace
        # The lowest rank wins. `delivered_secret` has the Secret that we wrote for the user.
        return (
            namespace != store.key.namespace,
            not user_context.context_of(rival).delivered_secret,
            namespace,
        )

    return min(competitors, key=rank, default=user).key == user.key


def blockers(
    user: User, store: Child[ObjectStoreSpec], wanted: Objects, facts: Facts
) -> Iterator[str]:
    if not _is_allowed(user, store):
        yield (
            f"object store {store.key.name} takes no users from the namespace "
            f"{user.key.namespace}; add it to allowUsersInNamespaces of the store"
        )
    elif not _wins_name(user, store, wanted, facts):
        yield "another namespace has a user of this name in the store; choose another name"
    elif is_restricted(user, store) and (rights := ", ".join(_extra_rights(user))):
        yield (
            f"with {rights} it could reach the data of others. Change that, or let an admin add "
            f"{user.key.namespace} to the annotation {TRUSTED} of the store"
        )


def _extra_rights(user: User) -> Iterator[str]:
    """Yield the parts of the user's manifest that a restricted tenant may not have."""
    name = user.key.name
    if name in RESERVED or name.startswith(OBC_USER_PREFIXES) or name.endswith("-system-user"):
        yield "this name"
    if user.spec.capabilities.model_dump(exclude_none=True):
        yield "spec.capabilities"
    if user.spec.account_ref:
        yield "spec.accountRef"
