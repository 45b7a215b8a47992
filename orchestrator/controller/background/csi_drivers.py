"""Polls the CSI drivers, and sets the condition VolumesServed of each CephCluster.

Polling is needed because ceph-csi-operator and its CRDs may be installed at any time.
"""

import threading
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.object_changes import cluster_view
from orchestrator.status import condition_times
from orchestrator.status.condition_times import VOLUMES_SERVED
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import ForbiddenError
from orchestrator.stores.kubernetes.drivers import Drivers

CREATE = "CEPH_ORCHESTRATOR_CREATE_DRIVERS"
"""The environment variable that says whether the operator creates missing Drivers."""
PAUSE_SECONDS = 5.0
_PHASES_WITH_CONDITION = frozenset({"Ready", "Connected", "Progressing"})
Served = tuple[str, str, str]
"""The status, reason and message of the condition VolumesServed."""


@dataclass(slots=True, kw_only=True)
class DriverWatch:
    """Checks the CSI drivers every few seconds, and may create the missing ones.

    It calls `on_installed` each time that the CRDs of ceph-csi-operator appear.
    """

    drivers: Drivers
    creates_missing_drivers: bool
    clusters: Callable[[], Iterable[ManagedCluster]]
    on_installed: Callable[[], None]
    # Whether the CRDs existed at the last check. It starts as True, because all clusters reconcile
    # at startup anyway, so `on_installed` is not needed then.
    _installed: bool = field(default=True, init=False)

    def run(self, end: threading.Event) -> None:
        while not end.is_set():
            with suppress(StoreError):
                self.check_drivers()
            end.wait(PAUSE_SECONDS)

    def check_drivers(self) -> None:
        """Check the drivers once, and write the condition to the status of each CephCluster."""
        was_installed = self._installed
        self._installed = self.drivers.are_kinds_served()  # whether the CRDs are installed
        if self._installed and not was_installed:
            self.on_installed()
        try:
            served = self._evaluate_drivers()
        except ForbiddenError as error:
            served = "Unknown", "DriversUnread", str(error)
        status, _, _ = served
        for managed in self.clusters():
            condition = served
            if status == "True" and not self.drivers.has_connection_to(managed.key.namespace):
                text = "the drivers have no CephConnection or no ClientProfile of this cluster yet"
                condition = "False", "DriversNotReady", text
            with suppress(StoreError):  # one namespace without rights must not stop the others
                _write(managed, condition)

    def _evaluate_drivers(self) -> Served:
        """Create the missing Drivers if that is enabled, and return the condition for all."""
        namespace = self.drivers.operator_namespace
        names = self.drivers.names() if self._installed else []
        if self._installed and self.creates_missing_drivers:
            names = sorted((*names, *self.drivers.create_missing(names)))
        if not names:
            text = f"{namespace} has no Driver of ceph-csi-operator; see docs/volumes.md"
            return "False", "NoDrivers", text
        if problems := "; ".join(text for name in names for text in self.drivers.problems(name)):
            return "False", "DriversNotReady", f"{problems}: `kubectl -n {namespace} get pods`"
        return "True", "DriversReady", f"by {', '.join(names)}"


def _write(managed: ManagedCluster, served: Served) -> None:
    """Put the condition into the status of a CephCluster, unless it is there already.

    Only a cluster in the phase Ready, Connected or Progressing gets it, but then it is kept true in
    all phases. A cluster with Rook's `do-not-reconcile` label is left alone.
    """
    entry = condition_times.condition_entry(VOLUMES_SERVED, *served)

    def with_condition(status: dict[str, Any]) -> dict[str, Any]:
        old_conditions = status.get("conditions") or []
        stamped = condition_times.add_or_keep_timestamps(
            entry, old_conditions, managed.dependencies.now()
        )
        has_it = condition_times.find_condition(status, VOLUMES_SERVED)
        if stamped in old_conditions or not (
            has_it or status.get("phase") in _PHASES_WITH_CONDITION
        ):
            return status
        others = (
            condition for condition in old_conditions if condition.get("type") != VOLUMES_SERVED
        )
        return {**status, "conditions": [stamped, *others]}

    if not cluster_view(managed.source.latest).do_not_reconcile:
        managed.statuses.change(managed.key, with_condition)
