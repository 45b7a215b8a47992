"""Builds the connection details for applications, with the Ceph user of a CephClient."""

import re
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

    We choose the first CephClient that has caps for this pool. If there is none, the result
    only tells the admin to add such a CephClient. We never hand out an unrelated user's key.
    """
    del facts
    pool = child.spec.name or child.key.name
    clients = (client for client in wanted.of(KIND) if _has_caps_for_pool(client.spec, pool))
    first_client = next(clients, None)
    if first_client is None:
        text = (
            f"no CephClient of the manifest may use the pool {pool}; add one with the caps "
            f"mon: profile rbd and osd: profile rbd pool={pool}"
        )
        return Access(problem=text)
    user = ceph_user_name(first_client)
    example = f"rbd --id {user.removeprefix('client.')} ls {pool}"
    return Access(user=user, values={"pool": pool}, example=example)


def _has_caps_for_pool(spec: ClientSpec, pool: str) -> bool:
    return bool(re.search(rf"\bpool[= ]{re.escape(pool)}(?![\w.-])", spec.caps.get("osd", "")))
