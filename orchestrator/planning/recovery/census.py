"""Determines the state of each mon when a cluster has no quorum: intact, unreachable, lost, etc."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from orchestrator.model.facts import DaemonType, Facts, Store
from orchestrator.model.plan import PlacedMon, Reason
from orchestrator.planning.mons import mon_members
from orchestrator.planning.network import addresses


class MonState(StrEnum):
    INTACT = "has its store"
    MOVED = "has its store, but its host has another address"
    UNREACHABLE = "is on no reachable host"
    UNREADABLE = "has a store that cannot be read now"
    DAMAGED = "has a damaged store"
    GONE = "has no store"


SURVIVED = (MonState.INTACT, MonState.MOVED)
UNKNOWN = (MonState.UNREACHABLE, MonState.UNREADABLE)
_RECOVERY_EPOCH_JUMP = 10
"""A recovery raises the monmap's epoch by more than this. The usual removal of a mon does not."""


@dataclass(frozen=True, slots=True)
class CountedMon:
    """A mon of the monmap with its state. `problem` says why its store cannot be used."""

    mon: PlacedMon
    state: MonState
    problem: str = ""

    @property
    def name(self) -> str:
        return f"mon.{self.mon.name}"

    def __str__(self) -> str:
        where = f"on {self.mon.host}" if self.mon.host else f"at {self.mon.address}"
        problem = f" ({self.problem})" if self.problem else ""
        return f"{self.name} {where} {self.state}{problem}"


def has_quorum(facts: Facts) -> bool:
    states = (mon.mon_state for _, mon in facts.daemons(DaemonType.MON))
    return facts.cluster is not None or any(state in {"leader", "peon"} for state in states)


def mon_states(facts: Facts) -> tuple[CountedMon, ...]:
    """Return the state of each mon in the newest monmap. Without a monmap, use the mons found."""
    members = mon_members.members(facts) or [
        PlacedMon(name=mon.id, host=host.name, address="")
        for host, mon in facts.daemons(DaemonType.MON)
    ]
    return tuple(_classify(facts, mon) for mon in members)


def _classify(facts: Facts, mon: PlacedMon) -> CountedMon:
    if mon.host is None:
        return _classify_without_host(facts, mon)
    host = facts.hosts[mon.host]
    daemons = [
        daemon for daemon in host.daemons_of(DaemonType.MON) if mon_members.is_data_of(daemon, mon)
    ]
    if not daemons:
        return CountedMon(mon, MonState.GONE)
    if daemons[0].store is Store.BROKEN:
        return CountedMon(mon, MonState.DAMAGED, daemons[0].problem)
    if not daemons[0].fsid:  # the fsid is read from the mon's data
        return CountedMon(mon, MonState.UNREADABLE, daemons[0].problem)
    ips = set(addresses.host_ips(host))
    # In Kubernetes, a mon may have the IP of a Service, which does not depend on its host.
    has_its_address = mon.has_service_ip or not ips or mon.address in ips
    return CountedMon(mon, MonState.INTACT if has_its_address else MonState.MOVED)


def _classify_without_host(facts: Facts, mon: PlacedMon) -> CountedMon:
    """Find the state of a mon whose monmap address matches no reachable host.

    If an unreachable host has that address, the mon is there. If the hosts' addresses changed, an
    interrupted recovery may have moved the mon's store aside (`host.removed_mons`). Such a mon
    counts as gone only if all hosts are reachable.
    """
    for host in facts.hosts.values():
        if mon.address in addresses.host_ips(host):
            return CountedMon(replace(mon, host=host.name), MonState.UNREACHABLE)
    if all(host.reachable for host in facts.hosts.values()):
        for host in facts.hosts.values():
            if mon.name in host.removed_mons:
                return CountedMon(replace(mon, host=host.name), MonState.GONE)
    return CountedMon(mon, MonState.UNREACHABLE)


def are_majority(mons: Sequence[CountedMon], *states: MonState) -> bool:
    return 2 * sum(mon.state in states for mon in mons) > len(mons)


def unrecoverable_quorum_reason(facts: Facts) -> Reason | None:
    """Return a reason if the mons cannot form a quorum, even after all hosts are back."""
    mons = mon_states(facts)
    if not mons or has_quorum(facts) or are_majority(mons, MonState.INTACT, *UNKNOWN):
        return None
    text = f"waiting cannot bring a quorum: {'; '.join(map(str, mons))}"
    return Reason(code="QuorumLost", message=f"{text}. Run `orchestrator recover`")


def second_quorum_reasons(facts: Facts) -> Iterator[Reason]:
    """Report a split brain: a mon that a recovery removed has returned and leads its own quorum.

    Each mon is tested in turn as `old`. It is such a mon if it is a leader, its monmap is far
    behind the newest one of its cluster, and that monmap lacks its name with its address.
    """
    mons = [(host, mon) for host, mon in facts.daemons(DaemonType.MON) if mon.monmap]
    for host, old in mons:
        same_cluster = [mon for _, mon in mons if mon.fsid == old.fsid]
        newest = max(same_cluster, key=lambda mon: mon.monmap_epoch)
        newest_entries = {(member.name, member.addr) for member in newest.monmap}
        old_entries = {(member.name, member.addr) for member in old.monmap if member.name == old.id}
        if (
            old.mon_state == "leader"
            and newest.monmap_epoch - old.monmap_epoch > _RECOVERY_EPOCH_JUMP
            and old_entries - newest_entries
        ):
            text = (
                f"{old.name} leads a quorum of mons that a recovery has removed; {newest.name} has "
                "the right monmap. Stop these mons and the OSDs of their hosts at once"
            )
            yield Reason(code="TwoQuorums", host=host.name, message=text)


def blank_quorum_reasons(facts: Facts) -> Iterator[Reason]:
    """Report mons that formed a quorum with empty stores. Any step would overwrite the old keys.

    This is checked only in Kubernetes. The sign is that OSDs exist, but the mons
    list no OSD, and know no user of an OSD or a mgr.
    """
    cluster = facts.cluster
    has_keys_in_secrets = facts.platform.has_secrets
    if not has_keys_in_secrets or cluster is None:
        return
    if cluster.osds or not cluster.auth:
        return
    knows_daemons = any(user.entity.startswith(("mgr.", "osd.")) for user in cluster.auth)
    if not knows_daemons and any(facts.daemons(DaemonType.OSD)):
        text = (
            "the mons know none of the OSDs and mgrs, so they have lost their stores and begun "
            "again. The data is still on the OSDs. Run `orchestrator recover`"
        )
        yield Reason(code="MonsLost", message=text)


def unfinished_notices(facts: Facts) -> Iterator[Reason]:
    for host in facts.hosts.values():
        if host.recovering:
            text = "a recovery has not ended; `orchestrator recover` goes on with it"
            yield Reason(code="RecoveryUnfinished", host=host.name, message=text)
