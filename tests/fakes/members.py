"""Answers of `ceph_members_info`: two hosts of a cluster, and a new one."""

from typing import Any

MONMAP = {
    "fsid": "0a1b2c3d-1111-4222-8333-444455556666",
    "epoch": 1,
    "mons": [
        {"name": "a", "address": "192.0.2.1", "addrs": "[v2:192.0.2.1:3300]"},
        {"name": "b", "address": "192.0.2.2", "addrs": "[v2:192.0.2.2:3300]"},
    ],
}


def _member(host: str, address: str, name: str) -> dict[str, Any]:
    """Return the answer of a host whose mon and mgr are both called `name`."""
    own = {"addresses": [address], "mons": [{"id": name}], "mgrs": [{"id": name}]}
    return {"item": host, **own, "monmap": MONMAP, "mgr_users": ["a", "b"]}


FIRST_MEMBER, SECOND_MEMBER = _member("one", "192.0.2.1", "a"), _member("two", "192.0.2.2", "b")
NEW_HOST = {"item": "new", "addresses": ["192.0.2.3"], "mons": [], "mgrs": []}
