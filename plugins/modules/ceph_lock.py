"""Makes sure that only one orchestrator at a time works on a cluster.

A claim (`LockAttempt`) says that one run holds or requests the lock.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_lock
short_description: Take or release the lock for work on a cluster
version_added: 0.1.0
description:
  - Takes a lock with an owner and a time limit. If this owner already has the lock, its time limit
    is extended. An expired lock of somebody else is taken over.
  - The lock is a file on the host, and with O(in_cluster) also a key in the mons' store.
  - If somebody else has the lock, the module takes nothing and does not fail. The result names the
    holder.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster]
options:
  owner:
    description: The owner's name, for display.
    type: str
    required: true
  id:
    description: A unique id of the owner.
    type: str
    required: true
  seconds:
    description: Seconds after which the lock expires, unless it is renewed.
    type: float
    default: 300.0
  renew:
    description: Whether to only extend a lock that this owner already has.
    type: bool
    default: false
  in_cluster:
    description: Whether to take the lock in the cluster too. That needs a quorum.
    type: bool
    default: false
  state:
    description: Whether to take or to release the lock.
    type: str
    choices: [present, absent]
    default: present
attributes:
  check_mode:
    description: Shows who has the lock, and takes nothing.
    support: full
  diff_mode:
    description: Shows the owner before and after.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Take the lock
  ceph_orchestrator.ceph.ceph_lock:
    owner: root@admin-1
    id: 4f0c1d2e3a4b
  register: taken

- name: Make sure that nobody else works on the cluster
  ansible.builtin.assert:
    that: taken.holder is none
"""

RETURN = r"""
holder:
  description: The lock of somebody else, or null if there is none.
  returned: always
  type: dict
  sample: {owner: root@admin-2, id: 0a1b2c3d4e5f, seconds_left: 217.5}
"""


import time
from contextlib import contextmanager
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster, lock_attempts, locks

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..module_utils.cluster.lock_attempts import LockAttempt


class Locks:
    """The cluster lock: a file on this host, and optionally claims in Ceph's config-key store."""

    def __init__(self, own_claim: LockAttempt, store: lock_attempts.Store | None) -> None:
        self._host_store = locks.HostStore(locks.FILE)
        self._ceph_store = store
        self.own_claim = own_claim

    def observe(self) -> dict[str, LockAttempt]:
        """Return the claims from this host's file and from the config-key store, by id."""
        host_claim = self._host_store.read_claim()
        stored = self._ceph_store.claims() if self._ceph_store else {}
        return {**stored, **({host_claim.id: host_claim} if host_claim else {})}

    def acquire(self) -> LockAttempt | None:
        """Acquire the lock on this host and, if connected to Ceph, in the config-key store.

        Return None on success. If another orchestrator run holds or requests one of the two locks,
        return its claim. We then hold neither lock.
        """
        with self._host_store.exclusively():
            host_claim = self._host_store.read_claim()
            competitor = lock_attempts.find_competing_claim(
                [host_claim] if host_claim else [], self.own_claim.id, time.time()
            )
            if competitor:
                return competitor
            self._host_store.put(
                replace(self.own_claim, expires=time.time() + self.own_claim.seconds)
            )
        if self._ceph_store:
            competitor = lock_attempts.acquire_lock(
                self._ceph_store, self.own_claim, time.time, time.sleep
            )
        if competitor:
            self._release_host_lock()
        return competitor

    def release(self) -> None:
        self._release_host_lock()
        if self._ceph_store:
            self._ceph_store.remove(self.own_claim.id)

    def _release_host_lock(self) -> None:
        if self._host_store.read_claim() is None:
            return
        with self._host_store.exclusively():
            host_claim = self._host_store.read_claim()
            if host_claim and host_claim.id == self.own_claim.id:
                self._host_store.remove()


@contextmanager
def open_locks(parameters: Mapping[str, Any], *, check: bool) -> Iterator[Locks]:
    """Yield the `Locks` object for the cluster.

    It always uses a lock file on this host. With the option `in_cluster`, it also uses Ceph's
    config-key store.

    In check mode and with `state: absent`, the host may lack the files for connecting to Ceph.
    Only the lock file is used then.
    """
    own_claim = lock_attempts.LockAttempt(
        parameters["owner"], parameters["id"], parameters["seconds"], expires=0.0
    )
    may_skip_ceph = check or parameters["state"] == "absent"
    if not parameters["in_cluster"] or (may_skip_ceph and cluster.lacks_connection_files()):
        yield Locks(own_claim, store=None)
        return
    with cluster.connect(parameters) as client:
        yield Locks(own_claim, locks.CephStore(client))


def difference(
    current_claims: Mapping[str, LockAttempt], own_claim: LockAttempt, state: str, now: float
) -> dict[str, str]:
    """Return the lock's owner before and after the task.

    Both names are the same if the lock keeps its owner.
    """
    competitor = lock_attempts.find_competing_claim(current_claims.values(), own_claim.id, now)
    stored_claim = current_claims.get(own_claim.id)
    is_ours = stored_claim is not None and lock_attempts.seconds_left(stored_claim, now)
    if competitor:
        return {"before": competitor.owner, "after": competitor.owner}
    return {
        "before": own_claim.owner if is_ours else "",
        "after": own_claim.owner if state == "present" else "",
    }


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    state = module.params["state"]
    now = time.time()
    with open_locks(module.params, check=module.check_mode) as cluster_lock:
        claims = cluster_lock.observe()
        own_claim = cluster_lock.own_claim
        diff = difference(claims, own_claim, state, now)
        has_own_claim = own_claim.id in claims
        competitor = None
        if state == "present":
            competitor = lock_attempts.find_competing_claim(claims.values(), own_claim.id, now)
            may_take = has_own_claim or not module.params["renew"]  # `renew` only extends a lock
            if may_take and not _has_acquired_lock(competitor) and not module.check_mode:
                competitor = cluster_lock.acquire()
        elif has_own_claim and not module.check_mode:
            cluster_lock.release()
    return {
        "changed": diff["before"] != diff["after"] and not competitor,
        "holder": lock_attempts.describe_claim(competitor, now) if competitor else None,
        "diff": diff,
    }


def _has_acquired_lock(competitor: LockAttempt | None) -> bool:
    """Return whether the competitor already holds the lock. A request for it is not enough."""
    return competitor is not None and competitor.held


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "owner": {"type": "str", "required": True},
            "id": {"type": "str", "required": True},
            "seconds": {"type": "float", "default": 300.0},
            "renew": {"type": "bool", "default": False},
            "in_cluster": {"type": "bool", "default": False},
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
