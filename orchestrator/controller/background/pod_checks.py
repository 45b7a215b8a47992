"""Checks a cluster's pods in its own thread, so that no running step delays the result.

It reports Pending pods in the status, corrects the label `mgr_role`, and notices when a pod of a
filesystem, an object store or another resource begins or ceases to serve.
"""

import threading
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

import structlog

from orchestrator.controller.announcements import EventWriter
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.process.logs import log
from orchestrator.controller.resources.ceph_health import is_unanswered
from orchestrator.model.daemons import overview
from orchestrator.model.derived import grouped
from orchestrator.model.formats.raw import Raw, text_at
from orchestrator.shared import kube_objects, pending_pods, wording
from orchestrator.status import condition_times
from orchestrator.status.condition_times import PODS_PENDING
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import EVENT, POD, Connection
from orchestrator.stores.kubernetes.events import WARNING

SECONDS = 4.0
_SHOWN_PODS = 5
_MGR_APP = "rook-ceph-mgr"
_RESOURCE_APPS = tuple(f"rook-ceph-{kind}" for kind in overview.SETS)


@dataclass(slots=True, kw_only=True)
class PodChecks:
    """Checks the pods of one CephCluster.

    `managed.source.latest` is the current CephCluster object. `wake_resources` starts a pass over
    the cluster's resources, which writes their status.
    """

    managed: ManagedCluster
    connection: Connection
    write_event: EventWriter
    wake_resources: Callable[[], None]
    _ready_before: frozenset[str] | None = None
    _pending_before: frozenset[str] = frozenset()
    _unexplained_before: frozenset[str] = frozenset()
    _reported: str | None = None
    _confirmed_roles: Mapping[str, str] = field(default_factory=dict)

    def start(self) -> None:
        threading.Thread(target=self._loop, name=f"pods of {self.managed.key}", daemon=True).start()

    def _loop(self) -> None:
        with structlog.contextvars.bound_contextvars(cluster=str(self.managed.key)):
            while not self.managed.stopped.wait(SECONDS):
                _run_logged(self.report_pending_pods)
                _run_logged(self.check_running_pods)

    def report_pending_pods(self) -> None:
        """List in the condition PodsPending the pods that were Pending in two checks in a row."""
        pods = self._pods("", "status.phase=Pending")
        reasons = self._reasons(pods)
        still_pending = [
            f"{name}: {reasons[name]}" for name in sorted(reasons.keys() & self._pending_before)
        ]
        self._pending_before = frozenset(reasons)
        text = wording.join_limited(still_pending, _SHOWN_PODS, separator="; ")
        if text == self._reported:
            return
        self.managed.statuses.change(self.managed.key, lambda before: self._with_text(before, text))
        self._reported = text
        if text:
            self.write_event(self.managed.source.latest, WARNING, PODS_PENDING, text)

    def _reasons(self, pods: Sequence[Raw]) -> dict[str, str]:
        """Return why each of these Pending pods does not start, by name, if a cause is known.

        Every new pod is Pending for a moment. So Events are read only if one was that before.
        """
        in_status = {pod["metadata"]["uid"]: pending_pods.why_pending(pod) for pod in pods}
        unexplained = {uid for uid, why in in_status.items() if not why}
        events = self._events_by_pod_uid() if unexplained & self._unexplained_before else {}
        self._unexplained_before = frozenset(unexplained)
        reasons = {}
        for pod in pods:
            uid = pod["metadata"]["uid"]
            if why := in_status[uid] or pending_pods.why_not_set_up(events.get(uid, ())):
                reasons[str(pod["metadata"]["name"])] = why
        return reasons

    def _events_by_pod_uid(self) -> Mapping[str, Sequence[Raw]]:
        namespace = self.managed.key.namespace
        try:
            events = self.connection.list(EVENT, namespace, fields="involvedObject.kind=Pod")
        except StoreError as error:  # the Role of an earlier release does not allow it
            log.debug("the Events of pods could not be read", why=str(error))
            return {}
        return grouped(events, lambda event: text_at(event, "involvedObject", "uid"))

    def _with_text(self, status: dict[str, Any], text: str) -> dict[str, Any]:
        """Return the status with `text` as the message of PodsPending. "" removes the condition."""
        before = status.get("conditions") or []
        conditions = [entry for entry in before if entry.get("type") != PODS_PENDING]
        if text:
            entry = condition_times.condition_entry(PODS_PENDING, "True", "CannotStart", text)
            now = self.managed.dependencies.now()
            conditions.insert(0, condition_times.add_or_keep_timestamps(entry, before, now))
        return status if conditions == before else {**status, "conditions": conditions}

    def check_running_pods(self) -> None:
        apps = ",".join((_MGR_APP, *_RESOURCE_APPS))
        pods = self._pods(f",app in ({apps})", "status.phase=Running")
        self._wake_if_readiness_changed([pod for pod in pods if _label(pod, "app") != _MGR_APP])
        self._correct_mgr_roles([pod for pod in pods if _label(pod, "app") == _MGR_APP])

    def _wake_if_readiness_changed(self, pods: Sequence[Raw]) -> None:
        """Have the resources' status written again. No watch reports a pod that stops serving."""
        ready = frozenset(pod["metadata"]["uid"] for pod in pods if kube_objects.is_pod_ready(pod))
        if self._ready_before not in {None, ready}:
            self.wake_resources()
        self._ready_before = ready

    def _correct_mgr_roles(self, pods: Sequence[Raw]) -> None:
        """Correct the label `mgr_role` of the mgr pods. Ceph is asked only if labels have changed.

        A mgr's sidecar writes the label only when the role changes, so a wrong label would stay.
        And if the cluster has a single mgr, its pod has no sidecar.
        """
        roles = {pod["metadata"]["uid"]: _label(pod, "mgr_role") for pod in pods}
        if (
            roles == self._confirmed_roles
            or cluster_view(self.managed.source.latest).do_not_reconcile
            # The question would hold up the report of Pending pods until it times out.
            or is_unanswered(self.managed.statuses.get(self.managed.key))
        ):
            return
        active = text_at(self.managed.health() or {}, "mgr", "active")
        wrong = _wrong_roles(pods, active) if active else {}
        for name, role in wrong.items():
            log.info("the label mgr_role is corrected", pod=name, role=role)
            patch = {"metadata": {"labels": {"mgr_role": role}}}
            self.connection.patch(POD, self.managed.key.namespace, name, patch)
        # After a correction Ceph is asked again, because the mgrs may have changed roles meanwhile.
        self._confirmed_roles = roles if active and not wrong else {}

    def _pods(self, more_labels: str, fields: str) -> list[dict[str, Any]]:
        namespace = self.managed.key.namespace
        labels = f"rook_cluster={namespace}{more_labels}"
        pods = self.connection.list(POD, namespace, labels=labels, fields=fields)
        return [pod for pod in pods if "deletionTimestamp" not in pod["metadata"]]


def _wrong_roles(pods: Sequence[Raw], active: str) -> dict[str, str]:
    """Return the correct role for each pod, by name, whose label differs from it."""
    corrections = {}
    for pod in pods:
        role = "active" if _label(pod, "mgr") == active else "standby"
        if role != _label(pod, "mgr_role"):
            corrections[pod["metadata"]["name"]] = role
    return corrections


def _label(pod: Raw, key: str) -> str:
    return text_at(pod, "metadata", "labels", key)


def _run_logged(check: Callable[[], None]) -> None:
    try:
        check()
    except (StoreError, OSError, ValueError) as error:
        log.debug("the pods could not be checked", why=str(error))
    except Exception:  # noqa: BLE001 - logged; the checks must go on
        log.exception("the check of the pods broke")
