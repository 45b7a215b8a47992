"""Finds the progress of an OSD's drain, removal or replacement, from Ceph and the host."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from orchestrator.model.disks import decommissioning
from orchestrator.model.disks.decommissioning import DESTROYED
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Facts, Host, Osd, RequestState
from orchestrator.model.stored_requests.retirements import OsdGoal, OsdRequest
from orchestrator.planning.decommissioning import movement
from orchestrator.planning.disks.retired_disks import data_devices

UNANSWERED_STATE = RequestState(objection="Ceph has not said yet whether it is safe to destroy")


class OsdUnit(NamedTuple):
    host: Host
    daemon: Daemon


@dataclass(frozen=True, kw_only=True)
class LeavingOsd:
    """A stored request to drain, remove or replace an OSD, with the OSD's present state.

    The request's `goal` is KEEP if the OSD is to return to service. `platform.places_daemons` is
    true in Kubernetes.
    """

    request: OsdRequest
    facts: Facts
    cluster: Cluster

    @cached_property
    def osd_map_entry(self) -> Osd | None:
        """The OSD map's entry for this id: the old OSD, a destroyed OSD or a new OSD."""
        return next((osd for osd in self.cluster.osds if osd.id == self.request.id), None)

    @property
    def destroyed(self) -> bool:
        return self.osd_map_entry is not None and self.osd_map_entry.uuid == DESTROYED

    @property
    def old_osd(self) -> Osd | None:
        """The OSD that the request is about. None once it is destroyed or purged."""
        has_same_uuid = (
            self.osd_map_entry is not None and self.osd_map_entry.uuid == self.request.uuid
        )
        return self.osd_map_entry if has_same_uuid and not self.destroyed else None

    @property
    def successor(self) -> Osd | None:
        """The new OSD that has reused the old OSD's id, if there is one."""
        return None if self.old_osd or self.destroyed else self.osd_map_entry

    @property
    def state(self) -> RequestState:
        """What Ceph says about the request. `objection` is why the OSD is not safe to destroy."""
        return self.cluster.request_states.get(self.request.key, UNANSWERED_STATE)

    @property
    def host(self) -> Host | None:
        """The OSD's host, if it answers."""
        host = self.facts.hosts.get(self.request.host)
        return host if host and host.reachable else None

    @cached_property
    def unit(self) -> OsdUnit | None:
        """The systemd unit or Deployment of the old OSD, with the host that reports it."""
        return next((pair for pair in osd_units(self.facts) if self._is_unit(*pair)), None)

    def _is_unit(self, host: Host, daemon: Daemon) -> bool:
        """Return whether `daemon` is the unit of the old OSD.

        A unit whose uuid is unknown counts only on the old OSD's host, and only while it cannot
        belong to a later OSD with the same id.
        """
        if daemon.id != str(self.request.id) or self._runs_successor(host, daemon):
            return False
        if daemon.osd_uuid:
            return daemon.osd_uuid == self.request.uuid
        return host.name == self.request.host and not self.successor and not self.request.done

    def _runs_successor(self, host: Host, daemon: Daemon) -> bool:
        """Return whether the unit runs the new OSD, even if its data directory has the old uuid.

        At boot, ceph-volume may have written the uuid of the old disk into that directory.
        """
        new = self.successor
        return bool(new and new.up and daemon.running and data_devices(host, new.uuid))

    @property
    def wanted_weight(self) -> float | None:
        """The OSD's new CRUSH weight, or None to keep the current weight.

        An OSD that is being removed gets the weight 0. Without this, data would move twice:
        first when the OSD is marked `out`, and again when the purge lowers its host's weight.

        If the OSD is no longer being removed, it gets its original weight back.
        """
        current_weight = self.cluster.crush_weights.get(self.request.id)
        if self.request.goal is OsdGoal.REMOVE:
            return 0.0 if current_weight else None
        return self.request.weight if current_weight == 0 and self.request.weight else None

    @property
    def must_go_out(self) -> bool:
        """Whether the OSD still has to be marked `out`, or to get its new CRUSH weight."""
        if self.old_osd is None or self.request.goal is OsdGoal.KEEP:
            return False
        return self.old_osd.in_ or self.wanted_weight is not None

    @property
    def is_moving(self) -> bool:
        """Whether the OSD is being taken out of service, but Ceph still needs it."""
        is_leaving = self.old_osd is not None and self.request.goal is not OsdGoal.KEEP
        return is_leaving and (self.must_go_out or bool(self.state.objection))

    @property
    def should_run(self) -> bool:
        """Whether the OSD is up, or must be started because Ceph still needs its data.

        For an OSD that is down, the first rule that applies decides:

        1. In Kubernetes, or if the OSD's systemd unit has failed, we never start it.
        2. If some data in the cluster is unavailable, we start it.
        3. If the admin's request was forced, the OSD stays down.
        4. If the OSD was already down before the request, it stays down. Its disk may be failing.
        5. Otherwise we start it.
        """
        if self.old_osd and self.old_osd.up:
            return True
        if self.unit is None or self.facts.platform.places_daemons or not self.is_moving:
            return False
        was_up_and_not_forced = self.request.was_up and not self.request.force
        needed = was_up_and_not_forced or movement.is_data_unavailable(self.cluster)
        return needed and self.unit.daemon.stopped

    @property
    def is_ending(self) -> bool:
        """Whether the OSD's Deployment is deleted, but Ceph still lists the OSD as up."""
        is_gone = self.facts.platform.places_daemons and self.host and not self.unit
        return bool(is_gone and self.old_osd and self.old_osd.up)

    @property
    def stop_blocker(self) -> str:
        """Why we cannot stop the OSD, or "" if we can."""
        if self.unit and self.unit.daemon.has_do_not_reconcile_label:
            return "its Deployment has the label ceph.rook.io/do-not-reconcile; remove the label"
        if self.old_osd and self.old_osd.up and not self.unit:
            return "it runs, but on no reachable host; bring the host back, or switch it off"
        return ""

    @property
    def may_be_destroyed(self) -> bool:
        ready = self.old_osd is not None and not self.is_moving and not self.stop_blocker
        return ready and self.request.destroys

    @property
    def awaits_disk(self) -> bool:
        """Whether the OSD is being replaced, and only the new disk is still missing.

        The OSD on the new disk will reuse the old OSD's id. For new PVCs nobody has to act.
        """
        request = self.request
        if request.goal is not OsdGoal.REPLACE or request.done or request.needs_wipe:
            return False
        if request.claim:
            return False
        return self.old_osd is None and self.successor is None


def find_all(facts: Facts) -> list[LeavingOsd]:
    """Return a `LeavingOsd` for each stored request to drain, remove or replace an OSD.

    The result is empty if Ceph did not list its OSDs.
    """
    cluster = facts.cluster
    if cluster is None or "osds" in cluster.failed_queries:
        return []
    requests = decommissioning.osd_requests(facts)
    return [LeavingOsd(request=request, facts=facts, cluster=cluster) for request in requests]


def osd_units(facts: Facts) -> Iterator[OsdUnit]:
    """Yield each OSD unit or Deployment that a reachable host reports, with that host.

    In Kubernetes, a host also reports the daemons of unreachable nodes, in `stranded`.
    """
    for host in facts.hosts.values():
        if host.reachable:
            for daemon in (*host.daemons_of(DaemonType.OSD), *host.stranded):
                yield OsdUnit(host, daemon)
