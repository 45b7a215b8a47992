"""Manages the users of a Ceph cluster and their caps. A key is changed only on request.

The "ownership record" is an entry in the mons' config-key store. It lists the users that we
created (those with the option `noted`), and the original caps of users that we changed temporarily.
The former are in `record.clients`, and the latter in `record.users`.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_auth
short_description: Manage users and their caps in a Ceph cluster
version_added: 0.1.0
description:
  - Creates missing users, and removes users that must be absent.
  - An existing user gets exactly the wanted caps and keeps its key, unless it is rotated.
  - If the cluster refuses one user, the others are still processed. The module then fails, names
    each refused user, and still returns the keys.
  - The result contains keys. Use it with C(no_log).
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster]
options:
  users:
    description: The users.
    type: list
    elements: dict
    required: true
    suboptions:
      entity:
        description: The name with its type, such as C(mgr.a) or C(client.bootstrap-osd).
        type: str
        required: true
      caps:
        description: All caps that the user must have, by service.
        type: dict
        default: {}
      state:
        description:
          - Whether the user must exist.
          - With V(absent) a user whose caps were replaced by O(users[].temporary) is not removed.
            It gets its former caps back.
        type: str
        choices: [present, absent]
        default: present
      temporary:
        description:
          - Whether the caps are needed only for a while. The former caps of an existing user are
            stored in the cluster before they are replaced.
        type: bool
        default: false
      keep_caps:
        description: Whether an existing user keeps its present caps.
        type: bool
        default: false
      key_type:
        description:
          - The type of the key for a new user. By default Ceph chooses it.
          - Ceph before 19.2.6 and 20.2.4 makes only keys of the type C(aes).
        type: str
        choices: [aes, aes256k, ""]
        default: ""
      noted:
        description:
          - Whether to mark the user as created by us, if this module creates it. The mark is stored
            in the config-key store, and distinguishes our users from those that somebody else
            created.
        type: bool
        default: false
      taken_over:
        description: Whether to store in the cluster that this user existed before and was adopted.
        type: bool
        default: false
      generations:
        description:
          - Whether the user has generations, which are numbered users that replace it. Rook names
            them C(client.x.1), C(client.x.2) and so on. The other options then apply to the newest
            generation.
        type: bool
        default: false
      renewed:
        description:
          - Whether to create the next generation of the user if the current key is not of the type
            O(users[].key_type). The current user is not deleted, so that its connected clients keep
            working.
        type: bool
        default: false
      least_generation:
        description: The minimum generation, with O(users[].generations). The user with this suffix
          is created if all existing generations are lower.
        type: int
        default: 0
      key_generation:
        description: A counter of key rotations, which is stored in the cluster for this user. With
          0 none is stored.
        type: int
        default: 0
      rotated:
        description:
          - Whether to rotate the user's key if its stored counter is below
            O(users[].key_generation). The user keeps its name, and the old key becomes invalid at
            once.
        type: bool
        default: false
  ciphers:
    description:
      - Types of keys that the mons should accept. A type that is not listed is still accepted while
        a key uses it.
      - Nothing is changed if the list is empty, or if the release of Ceph has only one type.
    type: list
    elements: str
    choices: [aes, aes256k]
    default: []
attributes:
  check_mode:
    description: Shows what would change. A new user has no key yet.
    support: full
  diff_mode:
    description: Shows caps, never keys.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make the mgr's user
  ceph_orchestrator.ceph.ceph_auth:
    users:
      - entity: mgr.a
        caps: {mon: allow profile mgr, mds: allow *, osd: allow *}
  register: auth
  no_log: true

- name: Remove a user
  ceph_orchestrator.ceph.ceph_auth:
    users:
      - entity: client.bootstrap-osd
        state: absent
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: user client.app, code: Failed, message: bad capability}]
fsid:
  description: The cluster's fsid. It is empty in check mode if the cluster does not exist yet.
  returned: always
  type: str
  sample: 0a1b2c3d-1111-4222-8333-444455556666
keys:
  description: The keys of the users, by each user's current name, which includes its generation.
  returned: always
  type: dict
  sample: {mgr.a: "********"}
"""


import errno
from contextlib import contextmanager
from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import cephx_keys, owned
from ..module_utils.ceph.ceph_client import CephClient, CephError
from ..module_utils.cluster import cluster, key_rotation, managed_resources
from ..module_utils.common.failure import ANY_ERROR, Failure, describe
from ..module_utils.shared.stored import TAKEN_PREFIX

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

_DAEMON_PREFIXES = (
    *("mgr.", "mds.", "client.rgw."),
    *("client.rbd-mirror.", "client.fs-mirror", "client.nfs-ganesha."),
)


class User(NamedTuple):
    caps: dict[str, str]
    key: str


class Change(NamedTuple):
    """One change to a user. `verb` is `add`, `caps` or `remove`."""

    verb: str
    entity: str
    caps: dict[str, str]
    key_type: str = ""


class Errors(dict[str, Exception]):
    """The first error of each user that has failed. Later steps skip such a user."""

    @contextmanager
    def isolate(self, entity: str) -> Iterator[None]:
        """Catch an error in the `with` block, and save it as this user's error."""
        try:
            yield
        except ANY_ERROR as error:
            self.setdefault(entity, error)

    def without_failures(self, users: Sequence[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
        """Return the users that have not failed."""
        return [user for user in users if user["entity"] not in self]

    def report(self) -> dict[str, Any]:
        """Return the keys `msg`, `errno` and `failures` of the module's result."""
        return {
            "msg": "; ".join(f"{entity}: {describe(error)}" for entity, error in self.items()),
            "errno": getattr(next(iter(self.values())), "errno", errno.EIO),
            "failures": [vars(Failure(f"user {entity}", error)) for entity, error in self.items()],
        }


def observe(client: CephClient, entities: Sequence[str], errors: Errors) -> dict[str, User]:
    """Return the caps and keys of the Ceph users that exist. A failed read goes into `errors`."""
    answers = client.together([("auth get", {"entity": entity}) for entity in entities])
    users = {}
    for entity, answer in zip(entities, answers):
        with errors.isolate(entity):
            if not isinstance(answer, CephError):
                users[entity] = User(dict(answer[0]["caps"]), _newest_key(entity, answer[0]))
            elif answer.errno != errno.ENOENT:
                raise answer
    return users


def _newest_key(entity: str, entry: Mapping[str, Any]) -> str:
    """Return the key of a Ceph user.

    During a key rotation, a user has an old key and a pending key. If the user is a daemon with a
    keyring file, return the pending key. The result may be written to that file, and the old key
    would undo the rotation.
    """
    pending = entry.get("pending_key") if entity.startswith(_DAEMON_PREFIXES) else ""
    return str(pending or entry["key"])


def difference(
    current: Mapping[str, User],
    users: Sequence[Mapping[str, Any]],
    original_caps: Mapping[str, dict[str, str]] | None = None,
) -> list[Change]:
    """List the changes needed to create users, correct their caps or remove users.

    `original_caps` has the old caps of each user that we changed only temporarily. For such a
    user, `state: absent` restores the old caps instead of removing the user.

    The order of caps does not matter.
    """
    changes = []
    for user in users:
        entity = user["entity"]
        caps = _caps(user)
        present = user["state"] == "present"
        if not present and original_caps and entity in original_caps:
            caps = dict(original_caps[entity])
            present = entity in current
        if present and entity not in current:
            changes.append(Change("add", entity, caps, user.get("key_type", "")))
        elif present and current[entity].caps != caps and not user["keep_caps"]:
            changes.append(Change("caps", entity, caps))
        elif not present and entity in current:
            changes.append(Change("remove", entity, caps={}))
    return changes


def record_original_caps(
    record: owned.OwnedConfig, current: Mapping[str, User], users: Sequence[Mapping[str, Any]]
) -> owned.OwnedConfig:
    """Save the current caps of users who are about to get temporary caps.

    Return an updated copy of the ownership record, which lists the users that we created or
    changed.
    """
    updated = owned.OwnedConfig(record.document())
    for user in users:
        entity = user["entity"]
        is_temporary = user["temporary"] and user["state"] == "present"
        if is_temporary and entity in current and current[entity].caps != _caps(user):
            updated.users.setdefault(entity, dict(current[entity].caps))
    return updated


def without_released_users(
    record: owned.OwnedConfig, users: Sequence[Mapping[str, Any]], refused: Collection[str] = ()
) -> owned.OwnedConfig:
    """Return a copy of the ownership record without the users that we no longer manage.

    Drop the users with `state: absent`: they were removed or got their original caps back. Also
    drop the users that Ceph refused to create.
    """
    updated = owned.OwnedConfig(record.document())
    updated.clients.difference_update(refused)
    for user in users:
        if user["state"] == "absent":
            updated.users.pop(user["entity"], None)
            updated.clients.discard(user["entity"])
    return updated


def _caps(user: Mapping[str, Any]) -> dict[str, str]:
    return {str(service): str(cap) for service, cap in user["caps"].items() if cap}


def apply(client: CephClient, changes: Sequence[Change]) -> dict[str, CephError]:
    """Apply the changes. Return the error of each user whose change has failed."""
    answers = client.together([_command(change) for change in changes])
    errors = {}
    for change, answer in zip(changes, answers):
        if isinstance(answer, CephError):
            error = _retry_new_key_type(client, change, answer)
            if error:
                errors[change.entity] = error
    return errors


def _command(change: Change) -> tuple[str, dict[str, Any]]:
    if change.verb == "remove":
        return "auth del", {"entity": change.entity}
    caps = [word for pair in sorted(change.caps.items()) for word in pair]
    if change.verb == "caps":
        # `auth caps` replaces all caps, so send the complete list. The key does not change.
        return "auth caps", {"entity": change.entity, "caps": caps}
    key_type = {"key_type": change.key_type} if change.key_type else {}
    return "auth get-or-create", {"entity": change.entity, "caps": caps, **key_type}


def _retry_new_key_type(client: CephClient, change: Change, error: CephError) -> CephError | None:
    """Retry a command for a Ceph user if it failed because the mons refused the key type.

    The mons may need a moment before they accept a newly allowed type. Return None if a retry
    succeeds. Otherwise return the last error.
    """
    if not cephx_keys.is_key_type_refused(error):
        return error
    prefix, arguments = _command(change)
    try:
        cephx_keys.retry_while_type_refused(partial(client.command, prefix, **arguments))
    except CephError as last_error:
        return last_error
    return None


def resolve_names_and_key_types(
    client: CephClient, users: Sequence[Mapping[str, Any]], wanted_key_types: Sequence[str]
) -> tuple[Sequence[Mapping[str, Any]], list[str]]:
    """Return the Ceph users with their current names, and the key types that the mons must allow.

    A name can change in a key rotation, for example from `client.x` to `client.x.1`.

    The list of key types is the new value for the mon setting `auth_allowed_ciphers`. It is empty
    if the setting is already correct, or if this Ceph release has only one key type.
    """
    if not wanted_key_types and not any(user["key_type"] or user["generations"] for user in users):
        return users, []
    monmap = client.command("quorum_status")["monmap"]
    # `accepted` is empty if this Ceph release has only one key type. Then no type is requested.
    accepted = cephx_keys.accepted_types(monmap)
    existing_keys = cephx_keys.read_all_keys(client)
    users_with_key_type = [
        {**user, "key_type": user["key_type"] if accepted else ""} for user in users
    ]
    renamed_users = [
        {**user, "entity": cephx_keys.choose_entity_name(existing_keys, user)}
        for user in users_with_key_type
    ]
    ciphers = (
        cephx_keys.types_to_accept(monmap, wanted_key_types, existing_keys)
        if accepted and wanted_key_types
        else []
    )
    return renamed_users, [] if set(ciphers) == set(accepted) else ciphers


def diff(current: Mapping[str, User], changes: Sequence[Change]) -> dict[str, Any]:
    touched = [change.entity for change in changes]
    before = {entity: current[entity].caps for entity in touched if entity in current}
    after = {change.entity: change.caps for change in changes if change.verb != "remove"}
    return {"before": before, "after": after}


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    users = module.params["users"]
    errors = Errors()
    if module.check_mode and cluster.lacks_connection_files():
        changes = difference({}, users)
        return {"changed": bool(changes), "fsid": "", "keys": {}, "diff": diff({}, changes)}
    with cluster.connect(module.params) as client:
        users, ciphers = resolve_names_and_key_types(client, users, module.params["ciphers"])
        current = observe(client, [user["entity"] for user in users], errors)
        to_rotate = _users_to_rotate(client, errors.without_failures(users), errors)
        # A user that cannot be read must not be treated as absent.
        users = errors.without_failures(users)
        record = _read_ownership_record(client, users)
        changes = difference(current, users, record.users)
        result_diff = diff(current, changes)
        if not module.check_mode:
            _allow_ciphers(client, ciphers)
            current = _change_users(client, users, record, current, errors)
            current = _rotate_keys(client, users, to_rotate, current, errors)
            for user in errors.without_failures(users):
                with errors.isolate(user["entity"]):
                    _record_adoption(client, user, current)
        fsid = cluster.fsid_of(client)
    keys = {entity: user.key for entity, user in current.items()}
    changed = bool(changes or ciphers or to_rotate)
    result = {"changed": changed, "fsid": fsid, "keys": keys, "diff": result_diff}
    if errors:
        module.fail_json(**errors.report(), **result)
    return result


def _change_users(
    client: CephClient,
    users: Sequence[Mapping[str, Any]],
    record: owned.OwnedConfig,
    current: dict[str, User],
    errors: Errors,
) -> dict[str, User]:
    """Apply the changes and update the ownership record. Return the users' resulting state."""
    changes = difference(current, users, record.users)
    planned_record = record_original_caps(record, current, users)
    # Record new users before creating them. After an interruption, we then still know that
    # we created them.
    new = {change.entity for change in changes if change.verb == "add"}
    planned_record.clients.update(new & {user["entity"] for user in users if user["noted"]})
    owned.write(client, record, planned_record)
    failed = apply(client, changes) if changes else {}
    errors.update(failed)
    refused = {entity for entity in new & failed.keys() if failed[entity].is_refusal}
    final_record = without_released_users(planned_record, errors.without_failures(users), refused)
    owned.write(client, planned_record, final_record)
    return observe(client, [user["entity"] for user in users], errors) if changes else current


def _users_to_rotate(
    client: CephClient, users: Sequence[Mapping[str, Any]], errors: Errors
) -> list[str]:
    """Return the users with the option `rotated` whose key is older than `key_generation`."""
    to_rotate = []
    for user in users:
        if not user["rotated"]:
            continue
        with errors.isolate(user["entity"]):
            if key_rotation.client_needs_rotation(client, user["entity"], user["key_generation"]):
                to_rotate.append(user["entity"])
    return to_rotate


def _rotate_keys(
    client: CephClient,
    users: Sequence[Mapping[str, Any]],
    to_rotate: Sequence[str],
    current: Mapping[str, User],
    errors: Errors,
) -> dict[str, User]:
    """Rotate the keys of the users in `to_rotate`, and store their generations. Return all users.

    A user without the option `rotated` keeps its key, but its `key_generation` is stored too,
    unless that is 0.
    """
    for user in errors.without_failures(users):
        entity, generation = user["entity"], user["key_generation"]
        with errors.isolate(entity):
            if entity in to_rotate:
                key_rotation.rotate_client(client, entity, user["key_type"])
            if entity in to_rotate or (generation and not user["rotated"]):
                key_rotation.record_client(client, entity, generation)
    unchanged = {entity: user for entity, user in current.items() if entity not in to_rotate}
    return {**unchanged, **(observe(client, to_rotate, errors) if to_rotate else {})}


def _record_adoption(
    client: CephClient, user: Mapping[str, Any], current: Mapping[str, User]
) -> None:
    """Save in the cluster that we have adopted this Ceph user (option `taken_over`), or forget it.

    We also save a digest of the user's key. If somebody later creates a new user with the same
    name, the digest shows that it is a different user.
    """
    entity = user["entity"]
    if user["taken_over"]:
        text = f"{TAKEN_PREFIX}{owned.digest(current[entity].key)}"
        managed_resources.write_record(client, "CephClient", entity, text)
    if user["noted"] and user["state"] == "absent":
        managed_resources.delete_record(client, "CephClient", entity)


def _allow_ciphers(client: CephClient, ciphers: Sequence[str]) -> None:
    if ciphers:
        client.command("mon set", name="auth_allowed_ciphers", value=",".join(ciphers))


def _read_ownership_record(
    client: CephClient, users: Sequence[Mapping[str, Any]]
) -> owned.OwnedConfig:
    """Read the ownership record from Ceph. It lists the users that we created or changed.

    The record is only needed for users with the option `temporary`, `noted` or `state: absent`.
    Without such users, skip the read and return an empty record. This is the usual case, because
    most runs check only the users of daemons.
    """
    is_needed = any(
        user["temporary"] or user["noted"] or user["state"] == "absent" for user in users
    )
    return owned.read(client) if is_needed else owned.OwnedConfig()


def main() -> None:
    user = {
        "entity": {"type": "str", "required": True},
        "caps": {"type": "dict", "default": {}},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "temporary": {"type": "bool", "default": False},
        "keep_caps": {"type": "bool", "default": False},
        "key_type": {"type": "str", "choices": ["aes", "aes256k", ""], "default": ""},
        "noted": {"type": "bool", "default": False},
        "taken_over": {"type": "bool", "default": False},
        "generations": {"type": "bool", "default": False},
        "renewed": {"type": "bool", "default": False},
        "least_generation": {"type": "int", "default": 0},
        "key_generation": {"type": "int", "default": 0, "no_log": False},
        "rotated": {"type": "bool", "default": False},
    }
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "users": {"type": "list", "elements": "dict", "required": True, "options": user},
            "ciphers": {
                "type": "list",
                "elements": "str",
                "choices": ["aes", "aes256k"],
                "default": [],
            },
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
