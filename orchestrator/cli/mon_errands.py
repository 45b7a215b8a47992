"""Runs a short playbook on the host of one mon in quorum, without the cluster's lock."""

import sys
from collections.abc import Mapping

from orchestrator import app, reconcile
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.cli import ending
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.outcome import Outcome
from orchestrator.stores import files


def run_or_exit(
    station: app.Workstation, playbook: str, extra: Mapping[str, object], *, without_quorum: str
) -> None:
    """`without_quorum` is the error for the user if no such mon answers."""
    with station.interruption.noticed():
        facts, seen = reconcile.get_or_gather_facts(
            station.cluster.key, station.world, station.cluster
        )
        ending.exit_if_no_facts(station, seen)
        outcome = run(station, facts, playbook, extra)
    if outcome is None:
        ending.print_to_stderr(f"Error: {without_quorum}")
        sys.exit(ending.BLOCKED)
    exit_unless_ok(station, outcome)


def exit_unless_ok(station: app.Workstation, outcome: Outcome) -> None:
    if outcome.canceled:
        sys.exit(ending.INTERRUPTED + station.interruption.number)
    if not outcome.ok:
        ending.print_to_stderr(ending.failure_text(outcome))
        sys.exit(ending.FAILED)


def run(
    station: app.Workstation, facts: Facts, playbook: str, extra: Mapping[str, object]
) -> Outcome | None:
    """Return None if no such mon answers."""
    cluster, mons = facts.cluster, facts.daemons(DaemonType.MON)
    hosts = [host.name for host, mon in mons if cluster and mon.id in cluster.quorum_names]
    if cluster is None or not hosts:
        return None
    files.add_hints(station.home, station.cluster.key, mon_host=hosts[0])
    fsid = facts.identity.fsid if facts.identity else cluster.fsid
    where = {
        "ceph_targets": "ceph_targets",
        "ceph_admin_host": str(hosts[0]),
        "ceph_fsid": str(fsid),
    }
    variables = Variables(
        playbook=playbook, targets=(hosts[0],), hosts={hosts[0]: {}}, extra={**where, **extra}
    )
    return station.world.ansible.apply(variables)


def run_on_last_host(
    station: app.Workstation, playbook: str, extra: Mapping[str, object]
) -> Outcome | None:
    """Try the host that answered last, without a look at all hosts. The modules check the fsid."""
    host = files.hints(station.home, station.cluster.key).get("mon_host")
    identity = station.world.identities.remembered(station.cluster.key)
    if not (host and identity):
        return None
    where = {"ceph_targets": "all", "ceph_fsid": str(identity.fsid)}
    variables = Variables(
        playbook=playbook, targets=(), hosts={}, extra={**where, **extra}, if_listed=(host,)
    )
    with station.interruption.noticed():
        return station.world.ansible.apply(variables)
