"""Plans the removal of a CephClient: its user in Ceph, and the keyrings that we wrote for it.

In Kubernetes (`deletes_like_rook`), a user that we neither created nor took over stays in Ceph. Our
takeover markers are in `cluster.creation_markers`, which is None if they could not be read from the
mons.
"""

from collections.abc import Iterator

from orchestrator.kinds import takeover
from orchestrator.kinds.clients import access, planning, rules
from orchestrator.kinds.clients.keyrings import left_file_notices
from orchestrator.kinds.clients.spec import ClientSpec
from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan
from orchestrator.model.subjects import Noun, Subject


def plan(child: Child[ClientSpec], facts: Facts) -> ObjectPlan:
    """Return the plan that removes a CephClient's Ceph user and keyring files.

    The plan is empty if the user's name is invalid or reserved, such as `client.admin`. We
    never create such a user, and Ceph itself may need it.
    """
    entity = access.ceph_user_name(child)
    if rules.name_error(entity.removeprefix("client.")):
        return ObjectPlan()
    if facts.cluster is None or not facts.cluster.auth:
        return ObjectPlan(blocked=(planning.UNKNOWN,))
    keyrings = dict(_keyrings(entity, facts))
    existing_user = next((user for user in facts.cluster.auth if user.entity == entity), None)
    if (
        facts.platform.deletes_like_rook
        and existing_user
        and not planning.is_managed(existing_user, facts.cluster)
    ):
        if facts.cluster.creation_markers is None:
            return ObjectPlan(blocked=(planning.UNKNOWN,))
        return takeover.leave_in_ceph(Subject(Noun.USER, entity), revoke=f"ceph auth rm {entity}")
    if not existing_user and not keyrings:
        return ObjectPlan()
    user_removals = [_user_removal(entity)] if existing_user else []
    return ObjectPlan(
        changes=(*user_removals, *_keyring_removals(keyrings)),
        roles={"clients": {"clients_removed": [entity]}},
        hosts={
            host: {"clients_keyrings_removed": [{"entity": entity, "path": path} for path in paths]}
            for host, paths in keyrings.items()
        },
        notices=left_file_notices(child, entity, facts),
    )


def created_clients(facts: Facts) -> Iterator[Child[ClientSpec]]:
    """Yield a CephClient for each Ceph user that we created.

    The user must still exist in Ceph, or still have a keyring file on a host.
    """
    if facts.cluster is None or not facts.cluster.auth:
        return
    remaining_users = {user.entity for user in facts.cluster.auth}
    for host in facts.hosts.values():
        for keyring in host.keyrings:
            remaining_users.update(keyring.keys)
    for entity in facts.cluster.owned.clients:
        name = entity.removeprefix("client.")
        if entity in remaining_users and not rules.name_error(name):
            key = ObjectKey(access.KIND, facts.namespace, name)
            yield Child(key=key, spec=ClientSpec(caps={}))


def _keyrings(entity: str, facts: Facts) -> Iterator[tuple[HostName, list[str]]]:
    """Yield (host name, paths) for the keyring files that we wrote for a Ceph user."""
    for host in facts.hosts.values():
        if paths := [keyring.path for keyring in host.keyrings if entity in keyring.keys]:
            yield host.name, paths


def _user_removal(entity: str) -> Change:
    reason = "applications with its key lose their access"
    return Change(action=Action.REMOVE, subject=Subject(Noun.USER, entity), reason=reason)


def _keyring_removals(keyrings: dict[HostName, list[str]]) -> Iterator[Change]:
    for host, paths in keyrings.items():
        for path in paths:
            reason = "its key is of no use any more"
            subject = Subject(Noun.FILE, path)
            yield Change(action=Action.REMOVE, subject=subject, host=host, reason=reason)
