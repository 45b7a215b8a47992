"""Stops and starts the daemons in Kubernetes, by scaling their Deployments."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from orchestrator.model.facts import DaemonType
from orchestrator.model.formats.raw import text_at
from orchestrator.model.names import ClusterKey
from orchestrator.shared import polling
from orchestrator.shared.well_known import SHUT_DOWN
from orchestrator.shared.wording import join_limited
from orchestrator.stores.kubernetes.clusters import annotate
from orchestrator.stores.kubernetes.connection import DEPLOYMENT, POD, Connection
from orchestrator.workstation.procedures import BlockedError

_REPLICAS_ANNOTATION = "orchestrator.ceph.io/replicas-before-shutdown"


@dataclass(frozen=True, slots=True, kw_only=True)
class OnNodes:
    """The Deployments of one cluster. The pods on `silent_nodes` can neither stop nor start."""

    connection: Connection
    key: ClusterKey
    silent_nodes: Sequence[str]
    wait_seconds: float

    def hold(self, note: str) -> None:
        """Mark the CephCluster as shut down, so that the operator starts nothing."""
        annotate(self.connection, self.key, SHUT_DOWN, note)

    def stop(self, types: Sequence[DaemonType]) -> None:
        def scale_down() -> list[str]:
            # It is repeated, because a step of the operator may have been under way.
            for deployment in self._deployments(types):
                if replicas := deployment["spec"].get("replicas", 1):
                    self._scale(deployment["metadata"]["name"], replicas=0, before=str(replicas))
            pods = self.connection.list(POD, self.key.namespace, labels=_selector(types))
            return [
                pod["metadata"]["name"]
                for pod in pods
                if text_at(pod, "spec", "nodeName") not in self.silent_nodes
                if text_at(pod, "status", "phase") not in {"Failed", "Succeeded"}
            ]

        if running := polling.wait_while(scale_down, self.wait_seconds, 1.0):
            raise BlockedError(f"{join_limited(running)} did not end; the same command goes on")

    def start(self, types: Sequence[DaemonType]) -> None:
        for deployment in self._deployments(types):
            if replicas := text_at(deployment, "metadata", "annotations", _REPLICAS_ANNOTATION):
                self._scale(deployment["metadata"]["name"], replicas=int(replicas), before=None)

    def let_go(self) -> None:
        """Remove the mark of `hold`."""
        annotate(self.connection, self.key, SHUT_DOWN, None)

    def _deployments(self, types: Sequence[DaemonType]) -> list[dict[str, Any]]:
        return self.connection.list(DEPLOYMENT, self.key.namespace, labels=_selector(types))

    def _scale(self, name: str, replicas: int, before: str | None) -> None:
        body = {
            "metadata": {"annotations": {_REPLICAS_ANNOTATION: before}},
            "spec": {"replicas": replicas},
        }
        self.connection.patch(DEPLOYMENT, self.key.namespace, name, body)


def _selector(types: Sequence[DaemonType]) -> str:
    apps = [f"rook-ceph-{kind}" for kind in types]
    if DaemonType.RGW in types:
        apps.append("rook-ceph-nvmeof")  # also a gateway
    return f"app in ({','.join(apps)})"
