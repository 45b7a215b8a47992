"""Reads and changes the users and buckets of one object store."""

from __future__ import annotations

from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephError
from ..cluster.rgw import object_stores, object_users
from ..common.managed_file import HostError
from ..s3 import access, client, metadata, zone_reader
from ..sites import external, user_commands
from ..sites.admin import Admin
from ..sites.periods import Period

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..ceph.ceph_client import CephClient

_NO_BUCKET_ERRORS = ("(2) No such file", "(2002)", "NoSuchBucket")


class Store:
    """Reads and changes the users and buckets of one RGW object store.

    - `location`: a dict with the key `store`, and optionally `realm`, `zonegroup` and `zone`
    - `namespace`: the cluster's namespace in Kubernetes
    - `change_log`: a list to which a line of text is added for each change
    """

    def __init__(
        self, ceph: CephClient, location: Mapping[str, Any], namespace: str, change_log: list[str]
    ) -> None:
        self._ceph = ceph
        self._location = location
        self._change_log = change_log
        self._gateway = access.EndpointSearch(ceph, location, namespace)
        self._exists = False
        self.name = str(location["store"])

    def exists(self) -> bool:
        """Return whether the object store exists.

        Call this method before the others, because `radosgw-admin` would create the pools of a
        missing store.
        """
        if not self._exists:
            zone = self._location.get("zone") or self.name
            pools = {pool["pool_name"] for pool in self._ceph.command("osd dump")["pools"]}
            if f"{zone}.rgw.meta" in pools:
                self._exists = True
            elif ".rgw.root" in pools:
                self._exists = zone in (self._query("zone", "list").get("zones") or ())
        return self._exists

    def endpoint(self) -> client.Endpoint:
        return self._gateway.result()

    def user(self, name: str) -> Mapping[str, Any] | None:
        """Return the output of `radosgw-admin user info`, or None if the user does not exist.

        The result contains the user's secret keys.
        """
        try:
            return dict(self._query("user", "info", f"--uid={name}"))
        except HostError as error:
            if object_users.UNKNOWN in str(error):
                return None
            raise

    def owner(self, bucket: str) -> str | None:
        """Return the owner of the bucket, or None if the bucket does not exist."""
        try:
            return str(self._query("metadata", "get", f"bucket:{bucket}")["data"]["owner"])
        except HostError as error:
            if any(phrase in str(error) for phrase in _NO_BUCKET_ERRORS):
                return None
            raise

    def replace_unusable_key(self, name: str, user: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the user, with a new key if its creation was cut off before its key worked."""
        commands = user_commands.unusable_key_commands(self._location, name, user)
        for command in commands:
            self.run_change(*command)
        return (self.user(name) or user) if commands else user

    def lifecycle_digest(self, bucket: str) -> str:
        """Return the lifecycle's digest as fact gathering reports it, or "" if it is unreadable."""
        read = partial(_read_bucket, self._location.get("zone") or self.name, bucket)
        try:
            return str((self._ceph.call(read) or {}).get("lifecycle", ""))
        except CephError:
            return ""

    def placement(self, bucket: str) -> dict[str, str]:
        return metadata.placement_rule(self._statistics(bucket)["placement_rule"])

    def has_object_lock(self, bucket: str, owner: Mapping[str, Any]) -> bool:
        """Return whether object lock is on.

        Older Ceph releases report this only over S3, to the bucket's owner.
        """
        lock_enabled = self._statistics(bucket).get("object_lock_enabled")
        if lock_enabled is not None:
            return bool(lock_enabled)
        try:
            self.s3(owner).bucket("GET", bucket, {"object-lock": ""})
        except client.S3Error as error:
            if error.code == "ObjectLockConfigurationNotFoundError":
                return False
            raise
        return True

    def _statistics(self, bucket: str) -> Any:  # noqa: ANN401 - JSON
        return self._query("bucket", "stats", f"--bucket={bucket}")

    def has_buckets(self, user: str) -> bool:
        answer = self._query("bucket", "list", "--max-entries=1", f"--uid={user}")
        buckets = answer.get("buckets", answer) if isinstance(answer, dict) else answer
        return bool(buckets)

    def run_change(self, *arguments: str) -> str:
        """Run a `radosgw-admin` command that changes the store. Its output may contain keys."""
        if not self._is_master:
            raise HostError(f"{self.name} is in a secondary zone, where OBCs are not supported")
        output = self._run(arguments)
        self.log_change(object_stores.hide_keys(" ".join(arguments)))
        return output

    @cached_property
    def _is_master(self) -> bool:
        """Whether the store is in the master zone of its realm.

        Only the master zone may change users and buckets.
        """
        if not (zone := self._location.get("zone")):
            return True
        admin = Admin(self._location["realm"], self._location["zonegroup"], zone)
        return Period(admin.query("period", "get")).is_master(zone)

    def log_change(self, change: str) -> None:
        """Add a line to the list of changes."""
        self._change_log.append(f"{self.name}: {change}")

    def s3(self, user: Mapping[str, Any]) -> client.Client:
        return client.Client(self.endpoint(), access.first_active_keys(user))

    def _query(self, *arguments: str) -> Any:  # noqa: ANN401 - JSON
        return object_stores.parse_json(self._run(arguments))

    def _run(self, arguments: tuple[str, ...]) -> str:
        return object_stores.run_for_user(self._location, arguments)


class ExternalStore(Store):
    """An object store outside the cluster, managed only through its gateways' admin API."""

    def exists(self) -> bool:
        return True

    def endpoint(self) -> client.Endpoint:
        return external.gateway(self.name).endpoint

    def owner(self, bucket: str) -> str | None:
        try:
            return str(self._statistics(bucket)["owner"])
        except HostError as error:
            if object_users.UNKNOWN in str(error):
                return None
            raise

    def lifecycle_digest(self, bucket: str) -> str:
        del bucket
        return ""

    def _run(self, arguments: tuple[str, ...]) -> str:
        if "--quota-scope=bucket" in arguments:  # the API also wants the owner
            bucket = arguments[2].removeprefix("--bucket=")  # as in `quota set --bucket=NAME`
            arguments += (f"--uid={self.owner(bucket)}",)
        return user_commands.run(self._location, arguments)


def _read_bucket(zone: str, bucket: str, connection: object) -> Any:  # noqa: ANN401 - JSON
    return zone_reader.ZoneReader(zone_reader.Pools(connection), zone).bucket(bucket)
