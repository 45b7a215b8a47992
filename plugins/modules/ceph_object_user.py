"""Creates, updates and removes the users and accounts of object stores.

A "record" (`OwnerMark`) is a config-key entry that marks a user or account as ours. It stores the
hash of the applied manifest, which the task passes as the option `record`. A "tenant" is another
Kubernetes namespace than the cluster's. It may take over an existing user only if the Secret named
in the option `proof` already has that user's keys. `foreign` lists users that are not ours.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_object_user
short_description: Manage the users of object stores
version_added: 0.2.0
description:
  - Creates users and updates settings that differ. Without I(keys_from), Ceph creates their keys.
  - In a zone that is not the master of its realm, the master zone makes the changes.
  - The result has no keys. Only users in O(removed) are deleted.
  - If one user fails, the others are still processed. The module then fails and names that user.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  users:
    description: The users that the object stores must have.
    type: list
    elements: dict
    default: []
    suboptions:
      name: &name
        description: The user's id.
        type: str
        required: true
      store: &store
        description: The object store.
        type: str
        required: true
      realm: &realm
        description: The realm, if it is not named after the store. Empty for Ceph's default.
        type: str
      zonegroup: &zonegroup
        description: The zone group, if it is not named after the store. Empty for Ceph's default.
        type: str
      external: &external
        description: Whether the store is one of I(external) of the module C(ceph_object_store).
        type: bool
        default: false
      zone: &zone
        description: The zone, if the store serves a zone of a realm with several sites.
        type: str
      display_name:
        description: The user's display name. By default it is the id.
        type: str
        default: ""
      account_id:
        description: The account of a new user. A user never moves into an account or out of it.
        type: str
        default: ""
      placement:
        description: The placement of the user's new buckets. If it is empty, the present one stays.
        type: str
        default: ""
      storage_class:
        description:
          - The default storage class in I(placement). If it is empty, the present one stays, and
            a new placement gets C(STANDARD).
        type: str
        default: ""
      caps:
        description: Rights to administer the store, such as C(buckets=read).
        type: dict
        default: {}
      operations:
        description: What the user may do with objects.
        type: str
        default: read, write, delete
      max_buckets:
        description: How many buckets the user may have. 0 sets no limit, and -1 allows none.
        type: int
        default: 1000
      max_size:
        description: How many bytes the user may store. -1 sets no limit.
        type: int
        default: -1
      max_objects:
        description: How many objects the user may store. -1 sets no limit.
        type: int
        default: -1
      record: &record
        description: A hash of the desired configuration. It is stored in the cluster, so that later
          runs can detect changes.
        type: str
        default: ""
      take_over:
        description:
          - Whether to change a user that somebody else created. Otherwise it is refused if its
            settings differ. This is checked only if I(record) is given.
        type: bool
        default: false
      keys_from:
        description:
          - The user's only S3 keys. Each has C(access) and C(secret), with the C(name) and the
            C(key) of a secret.
        type: list
        elements: dict
        default: []
      namespace:
        description: In Kubernetes, the namespace of the Secrets in I(keys_from).
        type: str
        default: ""
      tenant:
        description: The namespace to which the user belongs, if it is not the cluster's.
        type: str
        default: ""
      proof:
        description: The name of a Secret in the namespace I(tenant). An existing user is taken over
          only if this Secret has the user's keys.
        type: str
        default: ""
  secrets:
    description: On hosts, the values for O(users[].keys_from), by name and key.
    type: dict
    default: {}
  removed:
    description: Users that are deleted. A user who has buckets stays, and the module fails.
    type: list
    elements: dict
    default: []
    suboptions:
      name: *name
      store: *store
      realm: *realm
      zonegroup: *zonegroup
      zone: *zone
      external: *external
  accounts:
    description: The accounts that the object stores must have. They need Ceph 19 or newer.
    type: list
    elements: dict
    default: []
    suboptions:
      name: &account_name
        description: Our name for the account.
        type: str
        required: true
      store: *store
      realm: *realm
      zonegroup: *zonegroup
      zone: *zone
      external: *external
      id: &id
        description: The account's id, which is C(RGW) and 17 digits.
        type: str
        required: true
      root_user: &root_user
        description: The id of its root user.
        type: str
        required: true
      display_name:
        description: The account's name in Ceph. By default it is I(name).
        type: str
        default: ""
      root_display_name:
        description: The root user's display name. Without it, the account has no root user.
        type: str
        default: ""
      record: *record
      take_over:
        description: Whether to change an account that somebody else created.
        type: bool
        default: false
  removed_accounts:
    description: Accounts to delete. If an account has buckets or users, the module fails.
    type: list
    elements: dict
    default: []
    suboptions:
      name: *account_name
      store: *store
      realm: *realm
      zonegroup: *zonegroup
      zone: *zone
      external: *external
      id: *id
      root_user: *root_user
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make a user of an object store
  ceph_orchestrator.ceph.ceph_object_user:
    users:
      - {name: alice, store: objects, max_buckets: 10}
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: user alice of object store s3, code: Failed, message: timed out}]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: ["objects: user create --uid=alice --display-name=alice"]
foreign:
  description: The users that somebody else created and that were not taken over.
  returned: failure
  type: list
  elements: dict
  sample: [{name: alice, store: objects}]
"""


import time
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster, commands, managed_resources
from ..module_utils.cluster.pool import pool_removal
from ..module_utils.cluster.rgw import object_stores, object_users
from ..module_utils.common.failure import ANY_ERROR, Failure, NotEmptyError
from ..module_utils.common.managed_file import HostError
from ..module_utils.s3 import arguments, given_keys, tenant_users
from ..module_utils.shared.stored import NEW_MARK
from ..module_utils.sites import accounts, external, user_commands

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

    from ..module_utils.ceph.ceph_client import CephClient

KIND = "CephObjectStoreUser"
UNFINISHED = "unfinished"
"""Stored in a record instead of the manifest's hash while the user's changes are incomplete."""
_USER: dict[str, dict[str, Any]] = {
    "name": {"type": "str", "required": True},
    **arguments.ANY_STORE,
    "display_name": {"type": "str", "default": ""},
    "account_id": {"type": "str", "default": ""},
    "placement": {"type": "str", "default": ""},
    "storage_class": {"type": "str", "default": ""},
    "caps": {"type": "dict", "default": {}},
    "operations": {"type": "str", "default": object_users.EVERY},
    "max_buckets": {"type": "int", "default": 1000},
    "max_size": {"type": "int", "default": -1},
    "max_objects": {"type": "int", "default": -1},
    "record": {"type": "str", "default": "", "no_log": False},
    "take_over": {"type": "bool", "default": False},
    "keys_from": {"type": "list", "elements": "dict", "default": [], "no_log": False},
    **{name: {"type": "str", "default": ""} for name in ("namespace", "tenant", "proof")},
}
_REMOVED = {name: _USER[name] for name in ("name", *arguments.ANY_STORE)}
_REMOVED_ACCOUNT = {**_REMOVED, "id": _USER["name"], "root_user": _USER["name"]}
_ACCOUNT = {
    **_REMOVED_ACCOUNT,
    **{name: _USER[name] for name in ("display_name", "record", "take_over")},
    "root_display_name": _USER["display_name"],
}


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted = module.params["users"]
    if module.check_mode and cluster.lacks_connection_files():
        lines: list[str] = []
        for user in wanted:
            lines += [
                _format_command(user, command) for command in object_users.commands(user, None)
            ]
        return commands.result(lines)
    command_log: list[str] = []
    failures: list[Failure] = []
    foreign: list[dict[str, str]] = []
    with external.connect(module.params) as client:
        pools = {
            str(pool["pool_name"]): pool["pool"] for pool in client.command("osd dump")["pools"]
        }
        pools[""] = 0  # external stores have no pool, so their records use the pool id 0
        for account in module.params["accounts"]:
            if problems := list(_reconcile_account(module, client, account, pools, command_log)):
                failures += problems
                foreign.append({"name": account["root_user"], "store": account["store"]})
        for user in wanted:
            try:
                user_with_keys = {**user, "keys": given_keys.read(user, module.params["secrets"])}
                failures += _ensure_user(
                    client, user_with_keys, pools, command_log, check=module.check_mode
                )
            except ANY_ERROR as error:  # noqa: PERF203 - continue with the others
                failures.append(
                    Failure(f"user {user['name']} of object store {user['store']}", error)
                )
                if isinstance(error, managed_resources.NotOursError):
                    foreign.append({"name": user["name"], "store": user["store"]})
        for user in module.params["removed"]:
            failures += _remove_user(client, user, pools, command_log, check=module.check_mode)
        for account in module.params["removed_accounts"]:
            failures += _reconcile_account(
                module, client, {**account, "absent": True}, pools, command_log
            )
    return commands.result_or_fail(module, command_log, failures, foreign=foreign)


def _reconcile_account(
    module: AnsibleModule,
    client: CephClient,
    account: Mapping[str, Any],
    pools: Mapping[str, int],
    command_log: list[str],
) -> Iterator[Failure]:
    """Create, update or remove one account. Yield a message if that fails."""
    key = f"{account['store']}/{account['name']}"
    pool_id = pools.get(object_stores.meta_pool(account))
    subject = f"account {account['name']} of object store {account['store']}"
    check = module.check_mode
    absent = account.get("absent")
    if pool_id is None:
        if not (check or absent):
            yield Failure(subject, "there is no such object store")
        return
    record = managed_resources.OwnerMark(client, accounts.KIND, key, pool_id, check=check)
    # In check mode the removed users still exist, but must not block the account's removal.
    leaving = [user["name"] for user in module.params["removed"]] if check else []
    try:
        pending = (
            accounts.removal_commands(account, leaving)
            if absent
            else accounts.setup_commands(account, record)
        )
        _run(account, pending, command_log, check=check)
        if absent and not check:
            managed_resources.delete_record(client, accounts.KIND, key)
        elif account.get("record"):
            record.write(account["record"])
            _mark_as_syncing(client, account, check=check)
    except ANY_ERROR as error:
        yield Failure(subject, error)


def _ensure_user(
    client: CephClient,
    user: Mapping[str, Any],
    pools: Mapping[str, int],
    command_log: list[str],
    *,
    check: bool,
) -> Iterator[Failure]:
    """Create, adopt or update one object store user.

    Yield a message if the object store is missing. Other failures raise an error. The Ceph commands
    for this change are logged in the list `command_log`.
    """
    name, store = user["name"], user["store"]
    pool_id = pools.get(object_stores.meta_pool(user))
    if pool_id is None and not check:
        yield Failure(f"user {name} of object store {store}", f"there is no object store {store}")
        return
    existing = None if pool_id is None else _read_user(user)
    if existing and user["account_id"] not in {"", existing.get("account_id")}:
        raise managed_resources.NotOursError(
            "it exists outside this account. A move into an account cannot be undone, so do it "
            "with radosgw-admin, or choose another name"
        )
    record = managed_resources.OwnerMark(client, KIND, f"{store}/{name}", pool_id or 0, check=check)
    if user["record"]:
        _check_ownership(client, record, user, existing, check=check)
    pending = list(object_users.commands(user, existing))
    if user["record"] and existing:
        # A user that we created gets a key if it has none, unless the task gives its keys.
        may_generate_key = not record.is_adopted and not user["keys"]
        pending += object_users.key_commands(name, existing) if may_generate_key else ()
        is_half_made = may_generate_key and record.read().startswith(f"{NEW_MARK}-")
        repair = user_commands.unusable_key_commands(user, name, existing) if is_half_made else ()
        _run(user, repair, command_log, check=check)
        if pending:  # if a command fails, the earlier manifest must not look applied
            record.write(UNFINISHED)
    elif existing is None:  # the first pending command creates the user
        _run(user, [pending.pop(0)], command_log, check=check)
        if user["proof"]:  # mark a tenant's user as ours only after we have created it
            record.write(UNFINISHED)
    _configure(user, existing, pending, command_log, check=check)
    if user["record"]:
        record.write(user["record"])
        _mark_as_syncing(client, user, check=check)


def _configure(
    user: Mapping[str, Any],
    existing: Mapping[str, Any] | None,
    pending: Iterable[Sequence[str]],
    command_log: list[str],
    *,
    check: bool,
) -> None:
    """Run the pending commands, and set the given keys. `existing` is None for a new user."""
    try:
        _run(user, pending, command_log, check=check)
        if _lacks_keys(user, existing):
            if not check:
                user_commands.set_keys(user, user["keys"])
            command_log.append(_format_command(user, ("metadata", "put", f"user:{user['name']}")))
    except ANY_ERROR:
        if existing is None and user["keys"]:
            _run(user, _generated_key_removals(user), command_log, check=check)
        raise


def _generated_key_removals(user: Mapping[str, Any]) -> Iterator[Sequence[str]]:
    """Remove the key that `user create` always makes, so that it reaches no Secret."""
    for access_key in given_keys.active_keys(_read_user(user) or {}):
        if access_key not in user["keys"]:
            yield object_users.key_removal_command(user["name"], access_key)


def _lacks_keys(user: Mapping[str, Any], existing: Mapping[str, Any] | None) -> bool:
    return bool(user["keys"]) and user["keys"] != given_keys.active_keys(existing or {})


def _check_ownership(
    client: CephClient,
    record: managed_resources.OwnerMark,
    user: Mapping[str, Any],
    existing: Mapping[str, Any] | None,
    *,
    check: bool,
) -> None:
    """Check and mark the user's ownership. Raise NotOursError if it is somebody else's."""
    if existing and user["proof"]:
        stored_hash = record.read().rpartition("-")[0]  # the text is `HASH-POOL_ID`
        if stored_hash in ("", NEW_MARK):  # we never finished creating or adopting this user
            tenant_users.check_takeover(user, existing)
    # Store which tenant owns the user, in a second config-key entry. That entry is valid only
    # together with the record.
    if not check:
        tenant_users.record_tenant(client, user)
    differing = []
    if existing and not user["take_over"]:
        differing = object_users.differences(user, existing)
        if _lacks_keys(user, existing):
            differing.append("other keys")
    record.claim(exists=existing is not None, differences=differing)


def _mark_as_syncing(client: CephClient, entry: Mapping[str, Any], *, check: bool) -> None:
    """Store the time of a change that was sent to a master zone elsewhere.

    The user or account reaches this zone only after a sync. Until then, later runs must not report
    it as lost.
    """
    if not check and user_commands.goes_to_master(entry):
        now = str(int(time.time()))
        managed_resources.write_record(client, object_users.SENT_TO_MASTER, entry["store"], now)


def _remove_user(
    client: CephClient,
    user: Mapping[str, Any],
    pools: Collection[str],
    command_log: list[str],
    *,
    check: bool,
) -> Iterator[Failure]:
    """Remove an object store user unless it owns buckets. Also delete our record of the user.

    If the store's metadata pool is missing, the user is already gone. We then skip
    `radosgw-admin`, because that command would create the store's pools.
    """
    name, store = user["name"], user["store"]
    try:
        if object_stores.meta_pool(user) in pools and (existing := _read_user(user)) is not None:
            # In an account, the buckets belong to the account and not to the user.
            if not existing.get("account_id") and (buckets := _buckets(user)):
                contents = f"buckets: {pool_removal.abbreviate_names(buckets)}"
                yield Failure(f"user {name} of object store {store}", NotEmptyError(contents))
                return
            _run(user, [("user", "rm", f"--uid={name}")], command_log, check=check)
        if not check:
            managed_resources.delete_record(client, KIND, f"{store}/{name}")
            # `user` has no tenant here, so this deletes the entry about its tenant.
            tenant_users.record_tenant(client, user)
    except ANY_ERROR as error:
        yield Failure(f"user {name} of object store {store}", error)


def _buckets(user: Mapping[str, Any]) -> list[str]:
    """List the first few buckets of a user. Older Ceph releases ignore the limit and list all."""
    command = ("bucket", "list", f"--max-entries={pool_removal.NAMED + 1}", f"--uid={user['name']}")
    answer = user_commands.query(user, command)
    listed = answer.get("buckets", answer) if isinstance(answer, dict) else answer
    return [str(bucket) for bucket in listed]


def _read_user(user: Mapping[str, Any]) -> Mapping[str, Any] | None:
    """Read the user's current settings, or None if the user does not exist.

    The result contains the user's secret keys. Pass it only to functions of the module
    `object_users`.
    """
    try:
        info: Mapping[str, Any] = user_commands.query(
            user, ("user", "info", f"--uid={user['name']}")
        )
    except HostError as error:
        if object_users.UNKNOWN in str(error):
            return None
        raise
    return info


def _run(
    user: Mapping[str, Any],
    pending: Iterable[Sequence[str]],
    command_log: list[str],
    *,
    check: bool,
) -> None:
    for command in pending:
        if not check:
            user_commands.run(user, command)
        command_log.append(_format_command(user, command))


def _format_command(user: Mapping[str, Any], command: Collection[str]) -> str:
    return object_stores.hide_keys(f"{user['store']}: {' '.join(command)}")


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "users": {"type": "list", "elements": "dict", "default": [], "options": _USER},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "removed": {"type": "list", "elements": "dict", "default": [], "options": _REMOVED},
            "accounts": {"type": "list", "elements": "dict", "default": [], "options": _ACCOUNT},
            "removed_accounts": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": _REMOVED_ACCOUNT,
            },
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
