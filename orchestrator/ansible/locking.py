"""Decides on which hosts a run takes the cluster lock, and when the lock is released.

The lock makes sure that only one run at a time changes the cluster.

This module does no I/O.

A playbook takes the lock on its `lock_hosts`, renews it on its `lock_renewal_hosts` while it runs,
and releases it on its `lock_release_hosts` at its end. The admin host is the one that runs Ceph's
commands. `lock_in_cluster` says that there is a quorum, so the lock is also kept in the mon store.
"""

from dataclasses import replace

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName
from orchestrator.model.owner import Owner
from orchestrator.model.plan import Plan

MAY_LOSE_THE_QUORUM = frozenset({"mon.yml", "site.yml", "absent.yml", "cleanup.yml"})
"""Playbooks that may leave the cluster without a quorum when they are interrupted.

Usually the cluster lock is saved in the mon store. This needs a quorum, so these
playbooks also take the lock on the hosts.
"""


def hosts_to_lock(variables: Variables, facts: Facts) -> tuple[HostName, ...]:
    """Return the hosts on which a run takes the cluster lock.

    The admin host is always included. Usually this is enough, because the lock is also saved in the
    mon store. The mon hosts are added if there is no quorum, or if the run may break the quorum.
    """
    needs_mon_hosts = (
        variables.playbook in MAY_LOSE_THE_QUORUM or variables.changes_mons or facts.cluster is None
    )
    admin = HostName(variables.extra["ceph_admin_host"])
    # Without the variable `mon_targets`, all hosts that the step works on count as mon hosts.
    mon_hosts = map(HostName, variables.extra.get("mon_targets", variables.targets))
    if not needs_mon_hosts:
        return (admin,)
    return tuple(dict.fromkeys((admin, *mon_hosts)))


def add_lock_variables(
    variables: Variables, facts: Facts, owner: Owner, *, last: bool, kept: bool = False
) -> Variables:
    """Add the variables that make a playbook take the cluster lock before it starts work.

    - `last`: the playbook also releases the lock when it ends
    - `kept`: we already hold the lock, so the playbook does not take it again. The lock is
      still renewed during a long run.
    """
    hosts_to_hold = hosts_to_lock(variables, facts)
    hosts_to_release = (
        tuple(dict.fromkeys((*hosts_to_hold, *_locked_hosts(facts, owner)))) if last else ()
    )
    return replace(
        variables,
        # The hosts of the lock must be in the playbook run too, even without host variables.
        hosts={
            **{key: {} for key in (*variables.hosts, *hosts_to_hold, *hosts_to_release)},
            **variables.hosts,
        },
        extra={
            **variables.extra,
            "lock_hosts": [] if kept else [str(name) for name in hosts_to_hold],
            "lock_renewal_hosts": [str(name) for name in hosts_to_hold],
            "lock_release_hosts": [str(name) for name in hosts_to_release],
            "lock_owner": owner.name,
            "lock_id": owner.id,
            "lock_seconds": owner.seconds,
            "lock_in_cluster": facts.cluster is not None,
        },
    )


def _locked_hosts(facts: Facts, owner: Owner) -> tuple[HostName, ...]:
    return tuple(
        name for name, host in facts.hosts.items() if host.lock and host.lock.id == owner.id
    )


def leftover_lock_variables(plan: Plan, facts: Facts, owner: Owner) -> Variables | None:
    """Return the variables to release a lock that this owner's interrupted run left, or None."""
    if not (facts.cluster and plan.admin_host):
        return None
    is_locked_in_ceph = any(lock.id == owner.id for lock in facts.cluster.locks)
    if not (is_locked_in_ceph or _locked_hosts(facts, owner)):
        return None
    extra = {"ceph_fsid": str(plan.fsid), "ceph_admin_host": str(plan.admin_host)}
    unlock = Variables(playbook="unlock.yml", targets=(), hosts={}, extra=extra)
    variables = add_lock_variables(unlock, facts, owner, last=True)
    renewal_variable = {"lock_renewal_hosts": variables.extra["lock_release_hosts"]}
    return replace(variables, extra={**variables.extra, **renewal_variable})


def merge_locked_hosts(current: Variables, previous: Variables | None) -> Variables:
    """Return the playbook variables `current`, with the locked hosts of `previous` added.

    `lock_renewal_hosts` lists all hosts on which a playbook holds the lock. A single call of
    `unlock.yml` can then release the locks of both playbooks.
    """
    if previous is None:
        return current
    lock_hosts = (*current.extra["lock_renewal_hosts"], *previous.extra["lock_renewal_hosts"])
    in_cluster = current.extra["lock_in_cluster"] or previous.extra["lock_in_cluster"]
    lock_variables = {
        "lock_renewal_hosts": list(dict.fromkeys(lock_hosts)),
        "lock_in_cluster": in_cluster,
    }
    hosts = {**previous.hosts, **current.hosts}
    return replace(current, hosts=hosts, extra={**current.extra, **lock_variables})


def unlock_variables(variables: Variables) -> Variables:
    """Return the variables for `unlock.yml`, which releases a run's lock on all its hosts."""
    hosts = variables.extra["lock_renewal_hosts"]
    extra = {**variables.extra, "lock_hosts": [], "lock_release_hosts": hosts}
    return replace(variables, playbook="unlock.yml", extra={**extra, "lock_renewal_hosts": []})
