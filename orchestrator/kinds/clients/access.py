"""Builds the connection details for applications, with the Ceph user of a CephClient."""

import re
from collections.abc import Mapping
from typing import Any

from orchestrator.kinds.clients.spec import ClientSpec
from orchestrator.model.applications.access import Access
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects

KIND = "CephClient"


def ceph_user_name(child: Child[ClientSpec]) -> str:
    """Return the name of the CephClient's user in Ceph, such as `client.app`."""
    return f"client.{child.spec.name or child.key.name}"


def client_access(child: Child[ClientSpec], wanted: Objects, facts: Facts) -> Access:
    del wanted, facts
    user = ceph_user_name(child)
    return Access(user=user, example=f"ceph --id {user.removeprefix('client.')} status")


def pool_access(child: Child[Any], wanted: Objects, facts: Facts) -> Access:
    """Return the connection details that an application needs to use a pool.

    We choose the first CephClient that has caps for this pool, in the manifest and in Ceph. Without
    one, the result only tells the admin what to do. We never hand out an unrelated user's key.
    """
    pool = child.spec.name or child.key.name
    users = [
        ceph_user_name(client) for client in wanted.of(KIND) if _name_pool(client.spec.caps, pool)
    ]
    if not users:
        text = (
            f"no CephClient of the manifest may use the pool {pool}; add one with the caps "
            f"mon: profile rbd and osd: profile rbd pool={pool}"
        )
        return Access(problem=text)
    pools = facts.cluster.pools if facts.cluster else None
    if pools is not None and all(existing.name != pool for existing in pools):
        return Access(problem=f"the cluster has no pool {pool} yet; `orchestrator run` makes it")
    caps = {entry.entity: entry.caps for entry in facts.cluster.auth} if facts.cluster else {}
    user = next((name for name in users if _name_pool(caps.get(name, {}), pool)), users[0])
    if user in caps and not _name_pool(caps[user], pool):  # the caller reports a missing user
        text = f"{user} may not use the pool {pool} yet; `orchestrator run` sets its caps"
        return Access(problem=text)
    example = f"rbd --id {user.removeprefix('client.')} ls {pool}"
    return Access(user=user, values={"pool": pool}, example=example)


def _name_pool(caps: Mapping[str, str], pool: str) -> bool:
    return bool(re.search(rf"\bpool[= ]{re.escape(pool)}(?![\w.-])", caps.get("osd", "")))
