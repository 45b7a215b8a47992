"""Finds the pods of a Job that was just created, and notices when it gets none that can start."""

import time
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from orchestrator.ansible.kubernetes.api import Api
from orchestrator.model.formats.raw import Raw
from orchestrator.shared import pending_pods

_RETRIED_REASONS = ("ErrImagePull",)
"""The kubelet tries again after these reasons, and reports a back-off if that fails too."""


def by_owner(pods: Iterable[Raw]) -> defaultdict[str, list[Raw]]:
    """Group pods by the uid of their Job. Labels would also match those of an earlier Job."""
    owned = defaultdict[str, list[Raw]](list)
    for pod in pods:
        for owner in pod["metadata"].get("ownerReferences") or ():
            owned[owner["uid"]].append(pod)
    return owned


@dataclass(slots=True)
class JobWatch:
    """Follows one Job during a wait."""

    api: Api
    job: Raw
    _progressed_at: float = field(default_factory=time.monotonic)
    _refusal: str = ""

    @property
    def uid(self) -> str:
        return str(self.job["metadata"]["uid"])

    def why_stuck(self, pods_of_job: Sequence[Raw]) -> str:
        """Return Kubernetes' reason once the Job has made no progress for some seconds, or ""."""
        reasons = (_why_not_starting(pod) for pod in pods_of_job)
        why = next((reason for reason in reasons if reason), "")
        if pods_of_job and not why:
            self._progressed_at = time.monotonic()
        if time.monotonic() - self._progressed_at < pending_pods.GRACE_SECONDS:
            return ""
        if not pods_of_job:  # a Job reports the refusal of its pod only in Events
            self._refusal = self._refusal or self.api.pod_refusal(self.job)
            why = self._refusal
        if not why:
            self._progressed_at = time.monotonic()
            return ""
        return f"the pod of Job {self.job['metadata']['name']} does not start: {why}"


def _why_not_starting(pod: Raw) -> str:
    """Return why the pod is pending, or "" if it isn't or Kubernetes is still working on it.

    That is so while the kubelet retries a pull, or the scheduler evicts other pods to make room.
    """
    why = pending_pods.why_pending(pod)
    return "" if why.startswith(_RETRIED_REASONS) or pending_pods.is_preempting(pod) else why
