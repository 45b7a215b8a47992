"""Chooses the least invasive way to recover a lost quorum, for both bare hosts and Kubernetes.

`on_hosts.py` and `on_nodes.py` find the surviving mon stores and OSDs, and turn the chosen method
into steps for their platform.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum, auto

from orchestrator.model.mons.recovery import HostScan, MonStore, RecoveryInputs, ScannedOsd
from orchestrator.model.names import HostName
from orchestrator.model.plan import Reason
from orchestrator.planning.recovery import losses


class RefusedError(Exception):
    """A recovery is not needed, not possible, or not safe."""

    def __init__(self, text: str, code: str = "RecoveryRefused") -> None:
        super().__init__(text)
        self.reason = Reason(code=code, message=text)


class Method(Enum):
    """Start the mons that are left, reduce the monmap to one, or rebuild a store from an OSD."""

    START = auto()
    REDUCE = auto()
    REBUILD = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class Remains:
    """What is left of a cluster.

    - `stores`: the usable stores of the mons in the newest monmap
    - `scans`: what was found on each reachable host, such as its OSDs
    - `unscanned_mons`: the other mons that may still have a store, such as `mon.b`, each with its
      host
    - `unreachable`: the hosts and addresses that could not be scanned
    """

    stores: Sequence[MonStore]
    scans: Mapping[HostName, HostScan]
    unscanned_mons: Mapping[str, str | None] = field(default_factory=dict)
    unreachable: Collection[str] = ()
    is_stretched: bool = False


def osds_in(scans: Mapping[HostName, HostScan]) -> list[tuple[HostName, ScannedOsd]]:
    return [(host, osd) for host, scan in scans.items() for osd in scan.osds]


def newest_osd_map(scans: Mapping[HostName, HostScan]) -> int:
    return max((osd.epoch for _, osd in osds_in(scans)), default=0)


def newest_first(stores: Collection[MonStore]) -> list[MonStore]:
    """Sort stores from the newest to the oldest.

    A rebuilt store restarts its commit counter, so the monmap epoch is compared first.
    """
    return sorted(
        stores, key=lambda store: (-store.epoch, -store.commits, store.has_moved, store.mon)
    )


def choose(remains: Remains, inputs: RecoveryInputs) -> Method:
    """Return the least invasive method that is enough, or raise RefusedError.

    The cluster continues from the first store of `newest_first`.
    """
    method = _smallest_method(remains, inputs)
    if method is Method.START:
        return method
    if remains.is_stretched:
        raise RefusedError("a stretch cluster cannot go on with one mon; recover it by hand")
    must_be_lost = dict(remains.unscanned_mons)
    if method is Method.REBUILD:  # any host or OSD that we could not read may have newer maps
        unread = (osd.name for _, osd in osds_in(remains.scans) if osd.problem)
        must_be_lost |= dict.fromkeys((*remains.unreachable, *unread))
    require_lost(must_be_lost, inputs)
    return method


def _smallest_method(remains: Remains, inputs: RecoveryInputs) -> Method:
    """Return the least invasive method that the surviving mon stores allow.

    A store whose host has another address now (`has_moved`) does not count towards a majority,
    because the monmap still has the old address.
    """
    if not remains.stores:
        return Method.REBUILD
    newest = newest_first(remains.stores)[0]
    unmoved_count = sum(not store.has_moved for store in remains.stores)
    is_majority = 2 * unmoved_count > len(newest.members)
    # A mon that lacks the newest OSD maps would reuse their epochs for different maps. A majority
    # may lag by one epoch: it can still commit the map that only the lost leader had published.
    allowed_lag = 1 if is_majority and len(newest.members) > 1 else 0
    if newest.osd_epoch + allowed_lag < newest_osd_map(remains.scans):
        return Method.REBUILD
    backup_monmap_epoch, backup_osd_map_epoch = inputs.backup_epochs
    if newest.epoch < backup_monmap_epoch or newest.osd_epoch < backup_osd_map_epoch:
        raise RefusedError(
            "the stores are older than the backup, so the cluster went on without them. Bring "
            "back the host of a mon that was in the last quorum"
        )
    return Method.START if is_majority else Method.REDUCE


def require_lost(must_be_lost: Mapping[str, str | None], inputs: RecoveryInputs) -> None:
    """Raise RefusedError unless `--lost` confirms each of these names.

    Only the admin can know that something is lost for good. Naming a host also confirms its mon.

    `must_be_lost` maps each name to its host, if it is a mon with a known host, and else to None.
    If that host is itself one of the names, only the host is checked.
    """
    unconfirmed = [
        name
        for name, host in must_be_lost.items()
        if name not in inputs.lost and host not in inputs.lost and host not in must_be_lost
    ]
    if unconfirmed:
        raise RefusedError(losses.not_declared_lost_error(unconfirmed), code="NotKnownLost")


def unknown_lost_name_error(lost: str) -> RefusedError:
    return RefusedError(f"--lost {lost}: no mon, OSD or host of this name is missing; see above")


def osds_to_keep_running(scans: Mapping[HostName, HostScan]) -> tuple[ScannedOsd, ...]:
    """Return the encrypted OSDs that a rebuild must not stop, as they could not be unlocked."""
    return tuple(osd for _, osd in osds_in(scans) if osd.locked and osd.runs)


def source_of_maps(
    scans: Mapping[HostName, HostScan], near: str | None
) -> tuple[HostName, ScannedOsd]:
    """Return the OSD from whose maps the mon store is rebuilt. Prefer an OSD on the host `near`."""
    epoch = newest_osd_map(scans)
    must_run = osds_to_keep_running(scans)
    newest = [(host, osd) for host, osd in osds_in(scans) if epoch > 0 and osd.epoch == epoch]
    on_disks = [(host, osd) for host, osd in newest if not osd.on_claim]
    if sources := [(host, osd) for host, osd in on_disks if osd not in must_run]:
        sources_on_near_host = [(host, osd) for host, osd in sources if host == near]
        return min(sources_on_near_host or sources, key=lambda host_and_osd: host_and_osd[1].id)
    if on_disks:
        raise RefusedError(losses.ALL_LOCKED)
    on_pvcs = "no OSD with the newest map is on a node's disk; PVCs must be read by hand"
    raise RefusedError(on_pvcs if newest else "no OSD of the cluster can be read")
