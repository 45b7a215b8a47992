"""Creates, changes and removes an account of an object store, with its root user.

The argument `account` is the module's input for one account. `root_user` is the uid of its root
user, and an empty `root_display_name` means that it should have none. A `Command` is a tuple
of arguments for `radosgw-admin`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..cluster.pool import pool_removal
from ..cluster.rgw import object_users
from ..common.failure import NotEmptyError
from ..common.managed_file import HostError
from ..shared.stored import NEW_MARK
from . import user_commands

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

    from ..cluster import managed_resources

    Raw = Mapping[str, Any]
    Command = tuple[str, ...]

KIND = "CephObjectStoreAccount"


def setup_commands(account: Raw, record: managed_resources.OwnerMark) -> list[Command]:
    """List the commands that create or update the account.

    Raise NotOursError if somebody else created the account and it differs from the manifest, unless
    `account["take_over"]` allows us to change it.

    This also marks the account as managed by us, in the config-key entry `record`.
    `account["record"]` is the entry's final text: `HASH/ACCOUNT_ID/ROOT_USER`. Until a new account
    exists, the entry has `new` (NEW_MARK) in place of the hash of the settings.

    An account that we adopt gets no new keys.
    """
    existing, root = _read(account)
    commands = list(_commands(account, existing, root))
    differences = [] if account["take_over"] else [" ".join(command) for command in commands]
    if account["record"] and existing:
        record.claim(exists=True, differences=differences)
        if account["root_display_name"] and not record.is_adopted:
            commands += object_users.key_commands(account["root_user"], root)
            if root:  # an edit can create it too, so a finished entry proves nothing
                commands += user_commands.unusable_key_commands(account, account["root_user"], root)
    elif account["record"]:
        record.write(f"{NEW_MARK}/{account['record'].partition('/')[2]}")
    return commands


def _commands(account: Raw, existing: Raw | None, root: Raw | None) -> Iterator[Command]:
    id_option = f"--account-id={account['id']}"
    uid_option = f"--uid={account['root_user']}"
    account_name = account["display_name"] or account["name"]
    if not existing or existing["name"] != account_name:
        yield (
            "account",
            "modify" if existing else "create",
            id_option,
            f"--account-name={account_name}",
        )
    display_name_option = f"--display-name={account['root_display_name']}"
    if not account["root_display_name"]:
        if root:
            yield ("user", "rm", uid_option)
    elif not root:
        yield ("user", "create", uid_option, display_name_option, id_option, "--account-root")
    elif root["display_name"] != account["root_display_name"]:
        yield ("user", "modify", uid_option, display_name_option)


def removal_commands(account: Raw, leaving: Collection[str]) -> list[Command]:
    """List the commands that remove the account. Raise HostError if it has buckets or users.

    The root user and the users in `leaving` cause no error. The same Ansible task removes them,
    but in check mode they still exist.
    """
    existing, root = _read(account)
    id_option = f"--account-id={account['id']}"
    commands: list[Command] = [("user", "rm", f"--uid={account['root_user']}")] if root else []
    if not existing:
        return commands
    for noun in ("bucket", "user"):
        answer = user_commands.query(account, (noun, "list", id_option))
        listed = answer.get("keys", answer.get("buckets")) if isinstance(answer, dict) else answer
        also_removed = {account["root_user"], *leaving} if noun == "user" else set()
        if remaining := [str(name) for name in listed or () if name not in also_removed]:
            names = pool_removal.abbreviate_names(remaining)
            raise NotEmptyError(f"{noun}s: [{names}]")
    return [*commands, ("account", "rm", id_option)]


def _read(account: Raw) -> tuple[Raw | None, Raw | None]:
    """Read the account and its root user. The result has keys, so never show it."""
    existing = _query_or_none(account, ("account", "get", f"--account-id={account['id']}"))
    root = _query_or_none(account, ("user", "info", f"--uid={account['root_user']}"))
    if root and _account_of(account, root) != account["id"]:
        raise HostError(f"the user {account['root_user']} exists, and is not its root user")
    return existing, root


def _account_of(account: Raw, root: Raw) -> str:
    """Return the id of the root user's account.

    An older admin API omits the account id. In that case, read the user from the local zone.
    """
    if "account_id" not in root:
        root = user_commands.read_user({**account, "name": account["root_user"]})
    if "account_id" not in root:
        raise HostError(
            f"the RGW does not tell the account of the user {account['root_user']}; wait "
            "until the user is synced to this zone, or upgrade the RGW's Ceph"
        )
    return str(root["account_id"])


def _query_or_none(account: Raw, command: Command) -> Raw | None:
    """Run a query. Return None if the user or the account does not exist (rc 2 is ENOENT)."""
    try:
        answer: Raw = user_commands.query(account, command)
    except HostError as error:
        if object_users.UNKNOWN in str(error) or ": rc 2: " in str(error):
            return None
        raise
    return answer
