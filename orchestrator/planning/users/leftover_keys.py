"""Reports cephx keys of mgrs and RGWs that exist on no host, as after a host was reinstalled.

The replacement daemons get new names. We do not delete the old keys, because a host that is missing
from the inventory may still use them.
"""

from collections.abc import Iterator
from shlex import quote

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.plan import Reason
from orchestrator.planning.placement import host_choice


def notices(facts: Facts) -> Iterator[Reason]:
    cluster = facts.cluster
    has_unreachable = not all(host.reachable for host in facts.hosts.values())
    if cluster is None or has_unreachable or not facts.platform.has_inventory:
        return
    daemon_types = (DaemonType.MGR, DaemonType.RGW)
    # `about.entity` gives the name of a daemon's cephx user.
    in_use = {
        daemon_type.traits.entity(daemon.id)
        for daemon_type in daemon_types
        for _, daemon in facts.daemons(daemon_type)
    }
    prefixes = {entity.rpartition(".")[0] for entity in in_use}  # such as `mgr` for `mgr.a`
    in_use |= {f"mgr.{name}" for name in (cluster.mgr.active, *cluster.mgr.standbys)}
    for user in cluster.auth:
        prefix, _, daemon_id = user.entity.rpartition(".")
        # The ids that we give to daemons are short and have only letters, such as `a`.
        named_by_us = daemon_id.isalpha() and len(daemon_id) <= host_choice.LONGEST_ID
        if prefix in prefixes and named_by_us and user.entity not in in_use:
            text = (
                f"the key {user.entity} is still valid, but no host of the inventory has its "
                f"daemon. If that is gone for good, run `ceph auth rm {quote(user.entity)}`"
            )
            yield Reason(code="LeftoverKey", message=text)
