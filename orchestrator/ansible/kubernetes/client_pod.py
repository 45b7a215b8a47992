"""Runs the helper pod through which a command on a workstation talks to Ceph.

The pod is unprivileged, and has no service account token.
"""

import time
import weakref
from collections.abc import Callable, Iterable
from contextlib import suppress

from orchestrator.ansible.kubernetes import job_pods, jobs
from orchestrator.ansible.kubernetes.api import PAUSE_SECONDS, Api, Object
from orchestrator.ansible.kubernetes.disks import START_SECONDS, is_running
from orchestrator.model.formats.raw import Raw
from orchestrator.shared import pending_pods
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.clusters import is_being_deleted

NAME = "client"
_SELECTOR = f"app={NAME}"
_HOME = "/tmp"  # noqa: S108 - a volume of this pod alone
_CEPH_UID = 2016
_CORDON = {"key": "node.kubernetes.io/unschedulable", "operator": "Exists"}
# The Job uses the entries `cmd-reporter` of manifest sections such as `resources`. It also gets the
# tolerations of the placements in `tolerations_from`.
_JOB_TYPE = jobs.JobType(
    name_template=f"{NAME}-{{}}",
    labels={"app": NAME},
    manifest_key="cmd-reporter",
    tolerations_from=("all", "mon"),
)


class ClientPod:
    """Starts the pod when it is first needed, and removes it when the program ends."""

    def __init__(self, api: Api, canceled: Callable[[], bool]) -> None:
        self._api, self._canceled = api, canceled
        self._tolerates_cordon = False
        weakref.finalize(self, _delete_job, api)

    def name(self, cluster: Raw, image: str) -> str:
        """Return the name of the running pod. Start one if there is none, or if it has ended."""
        if running := _running_pod_name(self._api.pods(_SELECTOR)):
            return running
        watch = self._start(cluster, image)
        deadline = time.monotonic() + START_SECONDS
        had_pod = False
        while time.monotonic() < deadline and not self._canceled():
            time.sleep(PAUSE_SECONDS)
            pods = job_pods.by_owner(self._api.pods(_SELECTOR))[watch.uid]
            if running := _running_pod_name(pods):
                return running
            if why := watch.why_stuck(pods):
                if self._tolerates_cordon or not any(map(pending_pods.why_unscheduled, pods)):
                    _delete_job(self._api)
                    raise StoreError(f"Ceph cannot be asked, because {why}")
                # A cordoned node is the last resort, because a drain would end the command.
                self._tolerates_cordon = True
                watch, had_pod = self._start(cluster, image), False
                continue
            has_pod = any(not is_being_deleted(pod) for pod in pods)
            if had_pod and not has_pod:  # the pod's node was lost, and the Job does not retry
                watch = self._start(cluster, image)
            had_pod = has_pod
        _delete_job(self._api)
        raise StoreError(
            f"no pod with the image {image} has started, to ask Ceph in; "
            f"`kubectl --namespace {self._api.namespace} get events` says why"
        )

    def _start(self, cluster: Raw, image: str) -> job_pods.JobWatch:
        """Replace the Job. Do not wait for the deletion of the old one."""
        _delete_job(self._api)
        body = job(cluster, image)
        if self._tolerates_cordon:
            body["spec"]["template"]["spec"]["tolerations"].append(_CORDON)
        return job_pods.JobWatch(self._api, self._api.create_job(body, seconds=0))


def _running_pod_name(pods: Iterable[Raw]) -> str:
    return next((str(pod["metadata"]["name"]) for pod in filter(is_running, pods)), "")


def job(cluster: Raw, image: str) -> Object:
    """Build the pod's Job. It is like a disk scan Job, but runs on any node without host access."""
    body = jobs.job(cluster, "any", _JOB_TYPE)  # "any" is a dummy node; its selector is deleted
    body["metadata"]["name"] = NAME
    pod = body["spec"]["template"]["spec"]
    del pod["nodeSelector"], pod["containers"][0]["envFrom"]
    pod |= {
        "automountServiceAccountToken": False,
        "volumes": [{"name": "home", "emptyDir": {"medium": "Memory"}}],  # it holds the admin's key
    }
    pod["containers"][0] |= {
        "image": image,
        "command": ["sh", "-c", f"trap 'exit 0' TERM; sleep {jobs.DEADLINE_SECONDS} & wait"],
        "workingDir": _HOME,
        "env": [
            {"name": "HOME", "value": _HOME},
            {"name": "CEPH_CONF", "value": f"{_HOME}/ceph/ceph.conf"},
        ],
        "securityContext": {
            "runAsUser": _CEPH_UID,
            "allowPrivilegeEscalation": False,
            "capabilities": {"drop": ["ALL"]},
        },
        "volumeMounts": [{"name": "home", "mountPath": _HOME}],
    }
    return body


def _delete_job(api: Api) -> None:
    with suppress(StoreError):  # if this fails, the Job's deadline ends it
        api.delete_job(NAME)
