"""Runs a short playbook on the host of one mon in quorum, without the cluster's lock."""

from collections.abc import Mapping

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from orchestrator.planning.recovery import membership
from orchestrator.reconcile import one_round
from orchestrator.stores import files
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.procedures import BlockedError, FailedError

_MAX_HOSTS_IN_ERROR = 3


def gather_facts(workstation: Workstation) -> Facts:
    """Return the facts of the cluster's own hosts. They may come from the cache."""
    with workstation.interruption.catch_signals():
        facts, gathering = one_round.get_or_gather_facts(
            workstation.cluster.key, workstation.dependencies, workstation.cluster
        )
    require_facts(workstation, gathering)
    # Leave out the hosts of other clusters and tools.
    members = membership.members(facts)
    return one_round.with_adopted_daemons(workstation.cluster, workstation.dependencies, members)


def require_facts(workstation: Workstation, gathering: Outcome | None) -> None:
    """Raise FailedError if the fact gathering was cancelled, or if Ansible itself failed."""
    if gathering and (gathering.canceled or one_round.failed_before_any_result(gathering)):
        raise FailedError(gathering, workstation.interruption.signal_number)


def require_ok(workstation: Workstation, outcome: Outcome, advice: str = "") -> None:
    if outcome.canceled or not outcome.ok:
        raise FailedError(outcome, workstation.interruption.signal_number, advice)


def gather_and_run(
    workstation: Workstation, playbook: str, extra: Mapping[str, object], *, without_quorum: str
) -> None:
    """Gather facts, and run the playbook on the host of a mon in quorum.

    `without_quorum` is the error for the user if no such mon is reachable.
    """
    facts = gather_facts(workstation)
    with workstation.interruption.catch_signals():
        outcome = run(workstation, facts, playbook, extra)
    if outcome is None:
        unreachable = [f"{host.name}: {host.error}" for host in facts.hosts.values() if host.error]
        raise BlockedError(
            ". ".join([f"Error: {without_quorum}", *unreachable[:_MAX_HOSTS_IN_ERROR]])
        )
    require_ok(workstation, outcome)


def hosts_in_quorum(facts: Facts) -> list[HostName]:
    quorum = facts.cluster.quorum_names if facts.cluster else ()
    return [host.name for host, mon in facts.daemons(DaemonType.MON) if mon.id in quorum]


def run(
    workstation: Workstation, facts: Facts, playbook: str, extra: Mapping[str, object]
) -> Outcome | None:
    """Run the playbook on the host of a mon in quorum. Return None if none is reachable."""
    cluster = facts.cluster
    hosts = hosts_in_quorum(facts)
    if cluster is None or not hosts:
        return None
    # Remember this host on the workstation, for `run_on_last_host`.
    files.add_hints(workstation.home, workstation.cluster.key, mon_host=hosts[0])
    fsid = facts.identity.fsid if facts.identity else cluster.fsid
    connection_variables = {
        # The variable names the Ansible group to run on. The group of this name has `targets`.
        "ceph_targets": "ceph_targets",
        "ceph_admin_host": str(hosts[0]),
        "ceph_fsid": str(fsid),
    }
    variables = Variables(
        playbook=playbook,
        targets=(hosts[0],),
        hosts={hosts[0]: {}},
        extra={**connection_variables, **extra},
    )
    return workstation.dependencies.ansible.apply(variables)


def run_on_last_host(
    workstation: Workstation, playbook: str, extra: Mapping[str, object]
) -> Outcome | None:
    """Run the playbook on the mon host that answered last. Return None if none is known.

    No facts are gathered first. The modules check the fsid themselves.
    """
    host = files.hints(workstation.home, workstation.cluster.key).get("mon_host")
    identity = workstation.dependencies.identities.remembered(workstation.cluster.key)
    if not (host and identity):
        return None
    connection_variables = {
        "ceph_targets": "all",
        "ceph_admin_host": host,
        "ceph_fsid": str(identity.fsid),
    }
    # `optional_hosts`: the host is used only if it is still in the user's inventory.
    variables = Variables(
        playbook=playbook,
        targets=(),
        hosts={},
        extra={**connection_variables, **extra},
        optional_hosts=(host,),
    )
    with workstation.interruption.catch_signals():
        return workstation.dependencies.ansible.apply(variables)


def store_on_last_host(
    workstation: Workstation, playbook: str, extra: Mapping[str, object]
) -> bool:
    """Store a request, such as a pause, via the mon host that answered last.

    Return True only if the playbook reported a change, because nothing else proves that the request
    was stored.
    """
    outcome = run_on_last_host(workstation, playbook, extra)
    if outcome and outcome.canceled:
        require_ok(workstation, outcome)
    return bool(outcome and outcome.ok and outcome.changed)
