"""How an application reaches an object of the manifest, such as a pool.

The command `credentials` shows this.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.facts import NO_FSID, Cluster, Facts
from orchestrator.model.names import Fsid
from orchestrator.model.objects import Child, Objects


@dataclass(frozen=True, slots=True, kw_only=True)
class Access:
    """What an application needs to reach one object, except secrets.

    Secrets are read later, when everything else is known.

    - `user`: the user whose key is read, such as `client.app`
    - `store`: the object store, if `user` is a user of an object store; empty for a user of Ceph
    - `values`: other values that the application needs, such as the name of a `pool`
    - `example`: a command that works with these credentials
    - `problem`: why the object cannot be reached yet, and what helps; then all other fields are
      empty
    """

    user: str = ""
    store: str = ""
    values: Mapping[str, str] = field(default_factory=dict)
    example: str = ""
    problem: str = ""

    @property
    def asked(self) -> dict[str, Any]:
        """The variable for the playbook `credentials.yml` that says whose secrets it must read."""
        if self.store:
            return {"credentials_object_users": [{"name": self.user, "store": self.store}]}
        return {"credentials_users": [self.user]}


@dataclass(frozen=True, slots=True, kw_only=True)
class Credentials:
    """Everything that an application needs to reach an object.

    `secrets` has the keys of its user.
    """

    access: Access
    fsid: Fsid = NO_FSID
    mon_host: str = ""
    secrets: Mapping[str, str] = field(default_factory=dict, repr=False)


Granting = Callable[[Child[Any], Objects, Facts], Access]
"""Says how an application reaches an object of a kind."""


def granted(access: Access, cluster: Cluster) -> Access:
    """The given `access`. If its user does not exist in the cluster, it is replaced by a `problem`.

    The problem says that `orchestrator run` makes the user.
    """
    if access.problem or access.store or access.user in {one.entity for one in cluster.auth}:
        return access
    text = f"the cluster has no user {access.user} yet; `orchestrator run` makes it"
    return Access(problem=text)
