"""Creates the S3 user and the bucket for an ObjectBucketClaim (OBC, or "claim").

A `binding` links a claim to its bucket and user. Its field `granted` means that the claim only gets
access to an existing bucket, and `own_user` that the S3 user is created for this claim. `ready`
means that a setup has finished, and `file` is the digest of the claim's environment file.
`BucketEntries` keeps the bindings in the mons' config-key store.
"""

from __future__ import annotations

from contextlib import ExitStack
from functools import partial
from typing import TYPE_CHECKING, Any

from ..cluster.rgw import object_stores, object_users
from ..common.managed_file import HostError
from ..host import bucket_files
from ..s3 import access
from . import permanent_settings, policies

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from .records import BucketEntries
    from .store import Store

    User = Mapping[str, Any]

_QUOTAS = {
    "user": {"maxObjects": "--max-objects", "maxSize": "--max-size"},
    "bucket": {"bucketMaxObjects": "--max-objects", "bucketMaxSize": "--max-size"},
}
_NO_LIMIT = -1
_NO_BUCKETS = -1
"""The value of `--max-buckets` that forbids a user to create buckets."""


class Provisioning:
    """Sets up one entry of the module option `claims`. Each step is safe to repeat.

    The entry has the `binding`, the claim's settings (`config`) and their `digests`. Its field
    `known` says that an earlier run has assigned this bucket to the claim, and `grant_again` that
    the bucket's policy has lost the user's grant. The binding's own `config` has the digests of the
    settings that were last applied.
    """

    def __init__(self, store: Store, records: BucketEntries, entry: Mapping[str, Any]) -> None:
        self._store = store
        self._records = records
        self._entry = entry
        self._binding = dict(entry["binding"])
        self._bucket = self._binding["bucket"]
        self._user_name = self._binding["user"]

    def check_and_read(self) -> tuple[User | None, str | None]:
        """Return the claim's user and the bucket's owner.

        Raise HostError if the claim is not allowed to have this user or this bucket.
        """
        user = self._store.user(self._user_name)
        owner = self._store.owner(self._bucket)
        if user is None and not self._binding["own_user"]:
            raise HostError(f"bucketOwner {self._user_name} is not a user of {self._store.name}")
        if user and any(str(user.get(flag)).lower() == "true" for flag in ("system", "admin")):
            raise HostError(
                f"user {self._user_name} administers the store, so no OBC gets its keys"
            )
        if self._binding["granted"]:
            if owner is None:
                raise HostError(f"its StorageClass names bucket {self._bucket}, which is missing")
        elif owner is not None and not self._belongs_to_claim(owner):
            raise HostError(
                f"bucket {self._bucket} exists already and is not this OBC's, so it stays with "
                "its owner. Choose another bucketName, or use a StorageClass that names the bucket"
            )
        if owner is not None:
            permanent_settings.check_placement(self._store, self._bucket, self._entry["config"])
        return user, owner

    def _belongs_to_claim(self, owner: str) -> bool:
        """Return whether the bucket belongs to this ObjectBucketClaim.

        Comparing the bucket's owner with the claim's S3 user is not enough. With the setting
        `bucketOwner`, a claim uses an existing user, who may own unrelated buckets.
        """
        return owner == self._user_name and bool(self._binding["own_user"] or self._entry["known"])

    def apply(self) -> tuple[dict[str, str], dict[str, str]]:
        """Set up the S3 user and the bucket, and return what an application needs to connect.

        The result is a pair of dicts. The first has the access key and the secret key. The second
        has the variables that are not secret, such as the bucket's name.
        """
        existing_user, owner = self.check_and_read()
        changed = self._changed_keys(everything=existing_user is None or owner is None)
        # If this run is interrupted, we do not know which values it has applied. So the digests of
        # the changed values stay empty until the end. The next run then applies or clears these
        # values.
        digests_in_progress = {**self._binding["config"], **dict.fromkeys(changed, "")}
        self._records.begin({**self._binding, "config": digests_in_progress})
        user = self._ensure_user_has_key(existing_user) if existing_user else self._create_user()
        has_grant = existing_user and self._binding["ready"] and not self._entry.get("grant_again")
        if owner is None:
            permanent_settings.create(self._store, user, self._bucket, self._entry["config"])
        elif owner != self._user_name and not has_grant:
            self._grant(owner)
        self._configure(user, changed)
        return self._finish(user)

    def _changed_keys(self, *, everything: bool) -> list[str]:
        before, after = self._binding["config"], self._entry["digests"]
        keys = sorted({*before, *after})
        return [key for key in keys if everything or before.get(key) != after.get(key)]

    def _create_user(self) -> User:
        max_buckets = _NO_BUCKETS if self._binding["granted"] else 1
        name_options = (f"--uid={self._user_name}", f"--display-name={self._user_name}")
        output = self._store.run_change(
            "user", "create", *name_options, f"--max-buckets={max_buckets}"
        )
        return dict(object_stores.parse_json(output))

    def _ensure_user_has_key(self, user: User) -> User:
        if self._binding["own_user"]:
            if not self._binding["ready"]:
                user = self._store.replace_unusable_key(self._user_name, user)
            for command in object_users.key_commands(self._user_name, user):
                self._store.run_change(*command)
                user = self._store.user(self._user_name) or user
        return user

    def _grant(self, owner: str) -> None:
        owner_info = self._store.user(owner)
        if owner_info is None:
            raise HostError(f"bucket {self._bucket} belongs to no user who could grant access")
        change = partial(policies.add_grant, bucket=self._bucket, user=self._user_name)
        if policies.update(self._store.s3(owner_info), self._bucket, change):
            self._store.log_change(f"grant {self._user_name} access to bucket {self._bucket}")

    def _configure(self, user: User, changed: Collection[str]) -> None:
        """Apply the changed settings.

        Settings that the gateway may reject come first, then the irreversible ones (versioning and
        object lock), and quotas last.
        """
        if not self._binding["granted"]:
            with ExitStack() as undo:
                if "bucketPolicy" in changed:
                    self._set_policy(user, undo)
                if "bucketLifecycle" in changed:
                    self._set_lifecycle(user)
                permanent_settings.set_versioning_and_lock(
                    self._store, user, self._bucket, self._entry["config"], changed
                )
                undo.pop_all()
            self._set_quota("bucket", changed, f"--bucket={self._bucket}")
        if self._binding["own_user"]:
            self._set_quota("user", changed, f"--uid={self._user_name}")

    def _set_policy(self, user: User, undo: ExitStack) -> None:
        """Set the bucket's policy, and add a callback to `undo` that restores the old policy."""
        s3 = self._store.s3(user)
        text = self._entry["config"].get("bucketPolicy", "")
        # Other claims may have been granted access to this bucket. Their users keep that access.
        guests = self._records.guest_users(self._binding["store"], self._bucket)
        old_policy = policies.read(s3, self._bucket)
        change = partial(policies.replace_keeping_grants, text=text, guests=guests)
        if policies.update(s3, self._bucket, change):
            undo.callback(policies.update, s3, self._bucket, lambda _new_policy: old_policy)
            self._store.log_change(f"set the policy of bucket {self._bucket}")

    def _set_lifecycle(self, user: User) -> None:
        body = self._entry["config"].get("bucketLifecycle", "").encode()
        method = "PUT" if body else "DELETE"
        self._store.s3(user).bucket(method, self._bucket, {"lifecycle": ""}, body)
        self._store.log_change(f"set the lifecycle of bucket {self._bucket}")
        self._binding["lifecycle"] = self._store.lifecycle_digest(self._bucket)

    def _set_quota(self, scope: str, changed: Collection[str], target: str) -> None:
        options = _QUOTAS[scope]
        if not any(key in changed for key in options):
            return
        limits = {name: self._entry["config"].get(key, _NO_LIMIT) for key, name in options.items()}
        scope_options = (target, f"--quota-scope={scope}")
        self._store.run_change(
            "quota", "set", *scope_options, *(f"{k}={v}" for k, v in limits.items())
        )
        limited = any(value != _NO_LIMIT for value in limits.values())
        self._store.run_change("quota", "enable" if limited else "disable", *scope_options)

    def _finish(self, user: User) -> tuple[dict[str, str], dict[str, str]]:
        """Store the binding as ready, and return the secret and the public variables."""
        if not self._binding["host"]:
            endpoint = self._store.endpoint()
            self._binding.update(host=endpoint.host, port=str(endpoint.port))
        key_pair = access.first_active_keys(user)
        file_digest = bucket_files.digest(self._binding, key_pair.access, key_pair.secret)
        ready_fields = {"ready": True, "config": self._entry["digests"], "file": file_digest}
        self._records.write({**self._binding, **ready_fields})
        keys = bucket_files.key_variables(key_pair.access, key_pair.secret)
        return keys, bucket_files.public_variables(self._binding)
