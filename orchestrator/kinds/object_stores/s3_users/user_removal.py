"""Plans the removal of the RGW user of a deleted CephObjectStoreUser."""

import shlex
from collections.abc import Iterator

from orchestrator.kinds import takeover
from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.kinds.object_stores.s3_users import user_context, user_namespaces, users
from orchestrator.kinds.object_stores.s3_users.user_spec import ObjectStoreUserSpec
from orchestrator.model.facts import Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan
from orchestrator.model.subjects import Noun, Subject


def plan(child: Child[ObjectStoreUserSpec], facts: Facts) -> ObjectPlan:
    """Return the plan that removes the user from the object store.

    The Ansible role refuses to remove a user who has buckets. Nothing changes if the store no
    longer exists.
    """
    cluster = facts.cluster
    # `creation_markers` has our records, in the mons, of what we created. None means that Ceph did
    # not answer.
    if cluster is None or cluster.creation_markers is None or cluster.pools is None:
        return ObjectPlan(blocked=(users.UNKNOWN,))
    name = child.key.name
    store = child.spec.store
    subject = Subject(Noun.USER, name, Subject(Noun.OBJECT_STORE, store))
    if not user_namespaces.is_owner(child, cluster):
        # The RGW user is not managed for this resource. Leave it, and say how to revoke its keys.
        # `realm_input` has the store's realm, zone group and zone, unless all have its name.
        zone = foreign_gateways.realm_input(store, facts).get("zone", store)
        revoke = f"radosgw-admin user suspend --uid {name} --rgw-zone {shlex.quote(zone)}"
        return takeover.leave_in_ceph(subject, revoke=revoke)
    change = Change(
        action=Action.REMOVE,
        subject=subject,
        reason="applications with its keys lose their access",
    )
    entry = {"name": name, "store": store, **foreign_gateways.realm_input(store, facts)}
    return ObjectPlan(changes=(change,), roles={"object_users": {"object_users_removed": [entry]}})


def qualified_name(child: Child[ObjectStoreUserSpec]) -> str:
    """Return `<store>/<user>`, with `<tenant>:` in front for a user of another namespace.

    A tenant is a Kubernetes namespace other than the cluster's. Without the prefix, a tenant's
    resource with the same name could block the deletion of another namespace's user.
    """
    name = f"{child.spec.store}/{child.key.name}"
    tenant = user_context.context_of(child).tenant_namespace
    return f"{tenant}:{name}" if tenant else name


def created_users(facts: Facts) -> Iterator[Child[ObjectStoreUserSpec]]:
    """Yield a CephObjectStoreUser for each RGW user that we created."""
    # A record's name is `CephObjectStoreUser/<store>/<user>`.
    for name in users.stored_records(facts.cluster) if facts.cluster else ():
        store, _, user = name.removeprefix(f"{users.KIND}/").partition("/")
        key = ObjectKey(users.KIND, facts.namespace, user)
        if not takeover.was_taken_over(name, facts.cluster):
            yield Child(key=key, spec=ObjectStoreUserSpec(store=store))
