"""What the hosts tell about the mons while no quorum can report the monmap."""

from orchestrator.model.facts import DaemonType, Facts, MonmapEntry


def newest_monmap(facts: Facts) -> tuple[MonmapEntry, ...]:
    """Return the members of the newest monmap that was found on a host's disk."""
    with_data = [mon for _, mon in facts.daemons(DaemonType.MON) if mon.fsid]
    newest = max(with_data, key=lambda mon: mon.monmap_epoch, default=None)
    return newest.monmap if newest else ()


def has_running_majority(facts: Facts) -> bool:
    """Return whether enough mons are known to run for a quorum."""
    mons = [mon for _, mon in facts.daemons(DaemonType.MON)]
    return 2 * sum(mon.running for mon in mons) > len(newest_monmap(facts) or mons)
