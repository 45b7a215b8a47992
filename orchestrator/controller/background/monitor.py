"""Checks the health of each cluster in its own thread, even during a reconcile pass.

A check writes only `status.ceph`, never the phase. If mons or OSDs are missing, the check
triggers a reconcile pass. That pass then decides what to do.
"""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

import structlog

from orchestrator import audit, planning, status
from orchestrator.ansible.results import facts as answers
from orchestrator.controller.background.health_intervals import Intervals
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.process.logs import log
from orchestrator.controller.process.metrics import Metrics
from orchestrator.model.applications import mds_outages, pool_outages
from orchestrator.model.facts import Cluster
from orchestrator.model.formats.raw import value_at
from orchestrator.model.names import ClusterKey
from orchestrator.planning.moves import survived
from orchestrator.stores import StoreError

SLACK = 0.25
"""How early a health check may run, as a fraction of its interval.

For example, a check with an interval of 60 seconds may run 15 seconds early. It can then
share one Ceph request with another check.
"""

UNREADABLE = "the mons' answer is not understood"


class DataState(NamedTuple):
    """The state of the OSDs and their data. A change of this state triggers a reconcile pass."""

    down_osds: frozenset[int] = frozenset()
    is_fully_redundant: bool = True
    osds_safe_to_destroy: frozenset[int] = frozenset()
    has_osds: bool = True
    unusable_pools: frozenset[int] = frozenset()


@dataclass(slots=True, kw_only=True)
class Monitor:
    """Runs the health checks of one CephCluster.

    The checks end when the CephCluster is deleted or the operator stops. `is_mon_check_paused`
    returns True while missing mons must be ignored. `wake_resources` starts a pass over the pools
    and the other resources.

    `managed` is the operator's state for this cluster. Its `health()` asks Ceph, and its
    `dependencies` has the clock and the cached facts of the last pass.
    """

    managed: ManagedCluster
    intervals: Callable[[], Intervals]
    queue_pass: Callable[[ClusterKey], None]
    is_mon_check_paused: Callable[[], bool]
    metrics: Metrics
    wake_resources: Callable[[], None] = lambda: None
    clock: Callable[[], float] = time.monotonic
    _last_data_state: DataState = field(default_factory=DataState)
    _last_outages: frozenset[str] = frozenset()
    _last_quorum: frozenset[str] = frozenset()
    _has_answered: bool = True
    _thread: threading.Thread | None = None
    _last_check_times: dict[str, float] = field(default_factory=dict)

    def start(self) -> None:
        name = f"health of {self.managed.key}"
        self._thread = threading.Thread(target=self._loop, name=name, daemon=True)
        self._thread.start()

    @property
    def alive(self) -> bool:
        return self._thread is not None and self._thread.is_alive()

    def _loop(self) -> None:
        with structlog.contextvars.bound_contextvars(cluster=str(self.managed.key)):
            while not self.managed.stopped.is_set():
                try:
                    pause = self.check()
                except StoreError as error:
                    log.warning("the health check could not be made", why=str(error))
                    pause = 5.0
                except Exception:  # noqa: BLE001 - logged; the checks must go on
                    log.exception("the health check broke")
                    pause = 30.0
                self.managed.stopped.wait(pause)

    def check(self) -> float:
        """Run the health checks that are due. Returns the seconds until the next check."""
        wanted = self.intervals()
        periods = {"status": wanted.status, "mon": wanted.mon, "osd": wanted.osd}
        now = self.clock()
        seconds_left = {
            name: self._last_check_times.get(name, -period) + period - now
            for name, period in periods.items()
            if period is not None
        }
        due = [
            name
            for name, seconds in seconds_left.items()
            if seconds <= SLACK * (periods[name] or 0)
        ]
        if any(seconds <= 0 for seconds in seconds_left.values()):
            self._last_check_times |= dict.fromkeys(due, now)
            self._run_due_checks(due)
        next_check_times = [
            self._last_check_times.get(name, now) + period
            for name, period in periods.items()
            if period is not None
        ]
        return max(0.1, min(next_check_times) - self.clock()) if next_check_times else 60.0

    def _run_due_checks(self, due: list[str]) -> None:
        """Run all health checks that are due, with a single request to Ceph."""
        cluster, why = None, ""
        try:
            raw = self.managed.health()
            if raw is None:
                return
            cluster = answers.parse_cluster(raw)
            why = "" if cluster else UNREADABLE
        except (StoreError, OSError, ValueError) as error:
            why = str(error) or type(error).__name__
        if self.managed.stopped.is_set():
            return
        if "status" in due:
            self._write_health(cluster, why)
            if self._has_answered != (cluster is not None):
                self._has_answered = cluster is not None
                self.wake_resources()  # their statuses say whether the mons answer
        if "mon" in due and self._has_missing_mons(cluster) and not self.is_mon_check_paused():
            log.info("mons are out of quorum: a pass is made")
            self.queue_pass(self.managed.key)
        if "mon" in due and cluster:
            self._wake_on_new_quorum(cluster)
        if "osd" in due and cluster:
            self._wake_on_osd_change(cluster)
        if cluster:
            self._wake_on_new_outage(cluster)

    def _write_health(self, cluster: Cluster | None, why: str) -> None:
        """Update the status and the metrics. If `cluster` is None, `why` has the error.

        `survived.into_status` adds the widest failure domain whose loss clients would survive.
        """
        key, now = self.managed.key, self.managed.dependencies.now()
        cached_facts = self.managed.dependencies.cache.facts.get(key)
        facts = replace(cached_facts, cluster=cluster) if cached_facts and cluster else None

        def updated(before: dict[str, Any]) -> dict[str, Any]:
            after = status.after_health_check(cluster, before, now, why)
            if cluster and (newest := self.managed.newest_facts):
                return survived.into_status(after, replace(newest, cluster=cluster))
            return after

        self.managed.statuses.change(key, updated)
        if facts or cluster is None:  # the cache is empty while a pass gathers facts
            self.metrics.set_audit_findings(key, audit.severities(facts))
        written = self.managed.statuses.get(key)
        self.metrics.set_health(key, str((written.get("ceph") or {}).get("health", "")))
        self.metrics.set_certificate_expiries(
            key, written.get("overview", {}).get("certificates", ())
        )
        self.metrics.set_replication(key, written.get("replication") or ())

    def _has_missing_mons(self, cluster: Cluster | None) -> bool:
        return cluster is None or len(cluster.quorum_names) < len(cluster.mons)

    def _wake_on_new_quorum(self, cluster: Cluster) -> None:
        """Trigger a pass if an external mon has joined or left, because clients must be told."""
        external = value_at(self.managed.source.latest, "spec", "mon", "externalMonIDs")
        before, self._last_quorum = self._last_quorum, frozenset(cluster.quorum_names)
        if external and before != self._last_quorum:
            self.queue_pass(self.managed.key)

    def _wake_on_new_outage(self, cluster: Cluster) -> None:
        """Have the resources' statuses written again if Ceph serves their clients differently.

        No watch reports that: after `ceph fs fail` or `ceph osd pause`, all pods stay ready.
        """
        pools = cluster.pools or ()
        outages = {
            pool_outages.describe(pools, cluster),
            pool_outages.at_quota(pools, cluster),
            *(f"osd.{osd.id}" for osd in cluster.osds if not osd.up),
            *(
                f"filesystem {filesystem.name}"
                for filesystem in cluster.filesystems or ()
                if mds_outages.lacks_mds(filesystem)
            ),
        }
        before, self._last_outages = self._last_outages, frozenset(filter(None, outages))
        if before != self._last_outages:
            self.wake_resources()

    def _wake_on_osd_change(self, cluster: Cluster) -> None:
        """Trigger a reconcile pass if the state of the OSDs or of their data has changed."""
        data_state = DataState(
            down_osds=frozenset(int(osd.id) for osd in cluster.osds if not osd.up),
            is_fully_redundant=planning.is_whole(cluster),
            osds_safe_to_destroy=frozenset(map(int, cluster.safe_to_destroy or ())),
            has_osds=bool(cluster.osds),
            unusable_pools=frozenset(
                (
                    *(cluster.stopped_pgs or ()),
                    *(pool.id for pool in cluster.pools or () if pool.full),
                )
            ),
        )
        if data_state != self._last_data_state:
            self._last_data_state = data_state
            down = sorted(data_state.down_osds)
            log.info(
                "the state of the OSDs has changed", down=down, whole=data_state.is_fully_redundant
            )
            self.queue_pass(self.managed.key)
