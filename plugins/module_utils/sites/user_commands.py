"""Runs the `radosgw-admin` commands for a user of an object store, in any zone.

Only the master zone of a realm may change users. So in another zone, each command is
sent as a request to the admin API of the master zone. The next sync then copies the
user to the local zone. A store with external gateways gets the same requests.

A `command` is the arguments of `radosgw-admin`, such as `("user", "info", "--uid=alice")`. `user`
has the user's `name`, and says where it lives: `store`, `realm`, `zonegroup`, `zone` and
`external`. `zone` is empty if the store has its own zone, which is named after the store.
"""

from __future__ import annotations

from functools import cache, partial
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

from ..cluster.rgw import object_stores, object_users
from ..common.managed_file import HostError
from ..s3.client import S3Error
from . import external, master_zone, realm_keys
from .admin import Admin
from .periods import Period

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_REQUESTS: Mapping[tuple[str, ...], tuple[str, str, Mapping[str, str]]] = {
    ("user", "info"): ("GET", "user", {}),
    ("user", "create"): ("PUT", "user", {}),
    ("user", "modify"): ("POST", "user", {}),
    ("user", "rm"): ("DELETE", "user", {}),
    ("key", "create"): ("PUT", "user", {"key": "", "generate-key": "true"}),
    ("caps", "add"): ("PUT", "user", {"caps": ""}),
    ("caps", "rm"): ("DELETE", "user", {"caps": ""}),
    ("quota", "set"): ("PUT", "user", {"quota": ""}),
    ("quota", "enable"): ("PUT", "user", {"quota": "", "enabled": "true"}),
    ("quota", "disable"): ("PUT", "user", {"quota": "", "enabled": "false"}),
    ("bucket", "list"): ("GET", "bucket", {}),
    ("bucket", "stats"): ("GET", "bucket", {}),
    ("bucket", "rm"): ("DELETE", "bucket", {}),
    ("key", "rm"): ("DELETE", "user", {"key": ""}),
    ("account", "get"): ("GET", "account", {}),
    ("account", "create"): ("POST", "account", {}),
    ("account", "modify"): ("PUT", "account", {}),
    ("account", "rm"): ("DELETE", "account", {}),
}
_PARAMETERS = {
    "caps": "user-caps",
    "quota-scope": "quota-type",
    "placement-id": "default-placement",
    "storage-class": "default-storage-class",
}
"""Maps `radosgw-admin` options to admin API parameters, where the two names differ."""


def run(user: Mapping[str, Any], command: Sequence[str]) -> str:
    """Run a `radosgw-admin` command for the user. The output may contain keys."""
    output = _run(user, command)
    arguments = (argument.partition("=") for argument in command)
    options = {name: value for name, __, value in arguments}
    wanted_class = options.get("--storage-class")
    if (
        not wanted_class
        or object_users.storage_class(object_stores.parse_json(output)) == wanted_class
    ):
        return output
    # Up to Ceph 19, the admin API accepts a storage class only as `PLACEMENT/CLASS`. Ceph 20
    # rejects that form, so it is only the fallback.
    rule = f"--placement-id={options['--placement-id']}/{wanted_class}"
    return _run(user, ("user", "modify", f"--uid={options['--uid']}", rule))


def _run(user: Mapping[str, Any], command: Sequence[str]) -> str:
    """Send the command to an external gateway or a remote master zone, or else run it here."""
    request = as_request(command)
    try:
        if request and user.get("external"):
            method, resource, parameters = request
            gateway = external.gateway(user["store"])
            return gateway.bucket(method, f"admin/{resource}", parameters).decode()
        if request and user.get("zone"):
            master = _remote_master(user["realm"], user["zonegroup"], user["zone"])
            if master:
                return master.request(*request).decode()
    except S3Error as error:
        if error.status == HTTPStatus.NOT_FOUND:
            # Use the text with which `radosgw-admin` reports a missing user.
            raise HostError(f"the RGW has {object_users.UNKNOWN}") from None
        raise
    return object_stores.run_for_user(user, command)


def goes_to_master(user: Mapping[str, Any]) -> bool:
    """Return whether changes go to a master in another zone, and arrive here only after a sync."""
    return bool(user.get("zone") and _remote_master(user["realm"], user["zonegroup"], user["zone"]))


def query(user: Mapping[str, Any], command: Sequence[str]) -> Any:  # noqa: ANN401 - JSON
    return object_stores.parse_json(run(user, command))


def unusable_key_commands(
    store: Mapping[str, Any], name: str, existing: Mapping[str, Any]
) -> list[tuple[str, ...]]:
    """List the commands that replace a key which a cut-off `user create` has left unusable.

    Only `radosgw-admin` can be cut off. An RGW finishes a creation that it has begun.
    """
    if store.get("external") or goes_to_master(store):
        return []
    return list(object_users.unusable_key_commands(name, existing, partial(query, store)))


def read_user(user: Mapping[str, Any]) -> Any:  # noqa: ANN401 - JSON
    """Read a user from the local zone. If the user is not there yet, ask the master zone."""
    command = ("user", "info", f"--uid={user['name']}")
    if user.get("external"):
        return query(user, command)
    try:
        return object_stores.query_for_user(user, command)
    except HostError:
        if not user.get("zone"):
            raise
    return query(user, command)


def set_keys(user: Mapping[str, Any], keys: Mapping[str, str]) -> None:
    """Replace all S3 keys of the user in one step. If Ceph rejects them, the old keys remain.

    The keys are passed in a document, so that they never appear on a command line.
    """
    if user["external"] or goes_to_master(user):  # its admin API would log the keys
        raise HostError("only the master zone can set keys; describe the user in its cluster")
    zone = user["zone"] or user["store"]
    realm = zone if user["realm"] is None else user["realm"]
    group = zone if user["zonegroup"] is None else user["zonegroup"]
    admin = Admin(realm, group, zone)
    name = user["name"]
    stored = admin.query("metadata", "get", f"user:{name}")
    stored["data"]["keys"] = [
        {"user": name, "access_key": access, "secret_key": secret, "active": True}
        for access, secret in keys.items()
    ]
    try:
        admin.change("metadata", "put", f"user:{name}", document=stored)
    except HostError as error:
        if ": rc 17: " not in str(error):  # the exit code 17 is EEXIST
            raise
        raise HostError("another user has one of its access keys; choose another key") from None


def as_request(command: Sequence[str]) -> tuple[str, str, dict[str, str]] | None:
    """Convert a `radosgw-admin` command into an admin API request (method, resource, query).

    Return None if the command is not about a user, a bucket or an account.
    """
    options = (word.removeprefix("--").partition("=") for word in command[2:])
    parameters = {
        _PARAMETERS.get(name, name): value if equals_sign else "true"
        for name, equals_sign, value in options
    }
    if command[0] == "account":
        parameters = {name.removeprefix("account-"): value for name, value in parameters.items()}
    template = _REQUESTS.get(tuple(command[:2]))
    if not template or not {"uid", "id", "bucket"} & set(parameters):
        return None
    method, resource, fixed_parameters = template
    if "bucket" in parameters:  # such as for the quota of a bucket
        resource = "bucket"
    return method, resource, {**fixed_parameters, **parameters}


@cache
def _remote_master(realm: str, zonegroup: str, zone: str) -> master_zone.MasterZone | None:
    """Return a client for the realm's master zone, or None if `zone` is the master zone."""
    admin = Admin(realm, zonegroup, zone)
    period = Period(admin.query("period", "get"))
    if period.is_master(zone):
        return None
    keys = realm_keys.parse(admin.query("zone", "get").get("system_key"))
    if keys is None:
        raise HostError(f"zone {zone} has no keys with which it could ask the master zone")
    return master_zone.connect(period.master.get("endpoints", ()), keys)
