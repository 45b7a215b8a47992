"""The connection details that an application needs to use a pool or another resource.

`orchestrator credentials` prints them.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from orchestrator.model.facts import NO_FSID, Cluster, Facts
from orchestrator.model.names import Fsid
from orchestrator.model.objects import Child, Objects


@dataclass(frozen=True, slots=True, kw_only=True)
class Access:
    """The details that an application needs to use one resource, such as a pool.

    This class holds no secret keys. They are read from the cluster in a later step.

    - `user`: the user whose key is read, such as `client.app`
    - `store`: the object store of an RGW user; empty for a Ceph user
    - `realm`: the `realm` and `zonegroup` of an adopted object store
    - `realm_secret`: set only for a realm: the name of the Secret with the realm's keys. `user`
      is then the name of the realm.
    - `values`: other values that the application needs, such as the name of a `pool`
    - `variables`: the environment variables of an OBC, except its access key and secret key
    - `peer`: if set, a mirror peer token is read instead of the user's key; `peer` says which token
    - `example`: a command that works with these credentials
    - `warnings`: why these credentials do not work now, although they are the right ones
    - `problem`: why the resource is not usable yet, and how to fix that. If `problem` is set, all
      other fields are empty.
    """

    user: str = ""
    store: str = ""
    realm: Mapping[str, str] = field(default_factory=dict)
    realm_secret: str = ""
    values: Mapping[str, str] = field(default_factory=dict)
    variables: Mapping[str, str] = field(default_factory=dict)
    peer: Mapping[str, str] = field(default_factory=dict)
    example: str = ""
    warnings: tuple[str, ...] = ()
    problem: str = ""

    @property
    def playbook_variables(self) -> dict[str, Any]:
        """The Ansible variable that makes the playbook `credentials.yml` read this user's keys."""
        if self.realm_secret:
            return {"credentials_realms": [self.user]}
        if self.peer:
            return {"credentials_peer_tokens": [{"name": self.user, **self.peer}]}
        if self.store:
            return {
                "credentials_object_users": [{"name": self.user, "store": self.store, **self.realm}]
            }
        return {"credentials_users": [self.user]}


@dataclass(frozen=True, slots=True, kw_only=True)
class Credentials:
    """Everything that an application needs to use a resource, such as a pool.

    `secrets` has the keys of the application's user.
    """

    access: Access
    fsid: Fsid = NO_FSID
    mon_host: str = ""
    secrets: Mapping[str, str] = field(default_factory=dict, repr=False)


Granting = Callable[[Child[Any], Objects, Facts], Access]
"""A function that returns the connection details (`Access`) for a resource, such as a pool."""


_CLIENTS_BY_KEY_TYPE = {
    "aes": "any release of Ceph and of Linux",
    "aes256k": "Ceph 19.2.6, 20.2.4 or newer, and Linux 7.0 to map or mount in the kernel. "
    "Older clients need a key with spec.security.cephx.keyType: aes",
}


def with_key_needs(access: Access, cluster: Cluster) -> Access:
    """Return `access` with the type of the user's key, and the client versions that support it.

    A client that is too old gives no useful error: it only calls the key malformed.
    """
    key_type = next((user.key_type for user in cluster.auth if user.entity == access.user), "")
    if access.store or access.peer or key_type not in _CLIENTS_BY_KEY_TYPE:
        return access
    return replace(
        access,
        values={**access.values, "key_type": key_type, "key_needs": _CLIENTS_BY_KEY_TYPE[key_type]},
    )


def check_user_exists(access: Access, cluster: Cluster) -> Access:
    """Return `access` unchanged if the application's Ceph user exists.

    If the user is missing, return an `Access` with only an error message. The message tells
    the admin to create the user with `orchestrator run`.
    """
    if access.realm_secret or not access.user:
        return access
    if access.problem or access.store or access.user in {user.entity for user in cluster.auth}:
        return access
    text = f"the cluster has no user {access.user} yet; `orchestrator run` makes it"
    return Access(problem=text)
