"""Detects the Ceph version in a container image. Like Rook, it runs one Job for each image.

An unsupported image is never deployed, because Ceph can't be downgraded. For the same reason, a new
image is tested on each node with daemons before the first mon is upgraded.
"""

import textwrap
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass

from orchestrator.ansible.kubernetes import job_pods, nodes
from orchestrator.ansible.kubernetes.api import Api, Object
from orchestrator.ansible.kubernetes.job_pods import JobWatch
from orchestrator.model import ownership
from orchestrator.model.formats.raw import Raw, mapping_at
from orchestrator.planning.upgrades.image_versions import NO_IMAGE, TAG, VERSION, image_error
from orchestrator.shared import kube_names, wording
from orchestrator.shared.well_known import DETECT_VERSION
from orchestrator.stores import StoreError

TRIAL = "rook-ceph-try-image"
"""The `app` label and name prefix of the Jobs that test a new image on the nodes."""
SECONDS = 900.0
"""The timeout of a Job, including the time to pull the image."""
PAUSE_SECONDS = 0.2
PROGRAMS = ("ceph-crash", "ceph-exporter")
"""The optional Ceph programs that some container images lack."""

_PULL_FAILURES = ("ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull")
_DETECTION_SCRIPT = (
    "exec >/dev/termination-log 2>&1; ceph --version; "
    f"for one in {' '.join(PROGRAMS)}; do command -v $one >/dev/null && echo program $one; done; :"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Image:
    """What a Ceph container image contains.

    - `version`: the Ceph version, such as 20.2.4
    - `programs`: the optional programs in the image, such as ceph-exporter; None if they are
      not known yet
    """

    version: str = ""
    programs: tuple[str, ...] | None = None


def parse_version(output: str) -> str:
    match = VERSION.search(output)
    return ".".join(match.groups()) if match else ""


def _version_line(output: str) -> str:
    """Extract the line with the Ceph version from the output of the detection Job."""
    return next((line for line in output.splitlines() if VERSION.search(line)), output)


def parse_programs(output: str) -> tuple[str, ...]:
    lines = (line.split() for line in output.splitlines())
    return tuple(fields[1] for fields in lines if len(fields) > 1 and fields[0] == "program")


def detection_job(cluster: Raw) -> Object:
    """Build the Job that detects the Ceph version in the image.

    The Job's pod writes the version to its termination message.
    """
    metadata, spec = cluster["metadata"], cluster.get("spec") or {}
    version = spec.get("cephVersion") or {}
    labels = {"app": DETECT_VERSION, "rook_cluster": metadata["namespace"]}
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {
            "name": DETECT_VERSION,
            "namespace": metadata["namespace"],
            "labels": labels,
            "ownerReferences": [ownership.reference(metadata)],
        },
        "spec": {
            "backoffLimit": 2,
            "activeDeadlineSeconds": int(SECONDS),
            "template": {
                "metadata": {"labels": labels},
                "spec": {
                    "restartPolicy": "Never",
                    "serviceAccountName": "rook-ceph-cmd-reporter",
                    **_placement(spec),
                    **_network(cluster),
                    "containers": [
                        {
                            "name": "cmd-reporter",
                            "image": str(version.get("image") or ""),
                            "imagePullPolicy": version.get("imagePullPolicy") or "IfNotPresent",
                            "command": ["sh", "-c", _DETECTION_SCRIPT],
                            "resources": (spec.get("resources") or {}).get("cmd-reporter") or {},
                        }
                    ],
                },
            },
        },
    }


def trial_job(cluster: Raw, daemon_pod_spec: Raw) -> Object:
    """Build the Job that tests the image on the node of a daemon's pod.

    The Job bypasses the scheduler, so that cordoned nodes are tested too. If the CPU is too old for
    the image, not even the shell starts, so the message falls back to the container's log.
    """
    job = detection_job(cluster)
    node = daemon_pod_spec["nodeName"]
    labels = {**job["metadata"]["labels"], "app": TRIAL}
    pod = job["spec"]["template"]["spec"]
    job["metadata"] |= {"name": kube_names.job_name(f"{TRIAL}-{{}}", node), "labels": labels}
    job["spec"] |= {"backoffLimit": 0, "ttlSecondsAfterFinished": int(SECONDS)}
    job["spec"]["template"]["metadata"] = {"labels": labels}
    pod.pop("affinity", None)
    pod |= {"nodeName": node, "tolerations": list(daemon_pod_spec.get("tolerations") or ())}
    pod["containers"][0]["terminationMessagePolicy"] = "FallbackToLogsOnError"
    return job


def _network(cluster: Raw) -> Object:
    """Return the network settings of the Job.

    The Job uses the host network only if the operator's settings demand it for all pods. We add
    those settings to the CephCluster under the key `operator`.
    """
    if not (cluster.get("operator") or {}).get("hostNetwork"):
        return {}
    return {"hostNetwork": True, "dnsPolicy": "ClusterFirstWithHostNet"}


def _placement(spec: Raw) -> Object:
    """Return the Job's placement: the node affinity and the tolerations of the mons.

    The mons' pod affinity and anti-affinity are left out.
    """
    placement = spec.get("placement") or {}
    for_all, mon = placement.get("all") or {}, placement.get("mon") or {}
    affinity = mon.get("nodeAffinity") or for_all.get("nodeAffinity")
    tolerations = [*(for_all.get("tolerations") or []), *(mon.get("tolerations") or [])]
    return {
        **({"affinity": {"nodeAffinity": affinity}} if affinity else {}),
        **({"tolerations": tolerations} if tolerations else {}),
    }


class ImageDetector:
    """Detects the Ceph version in the container image of one cluster.

    The last result is cached in Rook's ConfigMap. The callback `begun()` is called before a
    detection Job starts. The Job may take long, because the image must be pulled first.
    The callback is skipped when the same image is retried, so that the error stays in the status.
    """

    def __init__(
        self,
        api: Callable[[], Api],
        cluster: Callable[[], Raw],
        canceled: Callable[[], bool],
        begun: Callable[[], None] = lambda: None,
    ) -> None:
        self._api = api
        self._cluster = cluster
        self._canceled = canceled
        self._on_detection = begun
        self._announced_image = ""

    def image_error(self, cluster: Raw | None = None, *, is_upgrade: bool = False) -> str:
        """Return the reason to reject a CephCluster's image, or "" if the image is acceptable.

        This needs the image's Ceph version. If the version is not cached, a Job detects it first.
        A rejected image is not cached, because that would evict the result for the current image.
        """
        cluster = cluster or self._cluster()
        version = mapping_at(cluster, "spec", "cephVersion")
        image = str(version.get("image") or "")
        if not image:
            return NO_IMAGE
        cache_entry = self._cached_result(image)
        # An entry without `programs`, such as one that Rook wrote, is incomplete: detect again.
        cached_output = str(cache_entry.get("stdout", "")) if "programs" in cache_entry else ""
        output = cached_output or self._run_detection_job(cluster, is_upgrade=is_upgrade)
        error = image_error(output, image, allow_unsupported=bool(version.get("allowUnsupported")))
        if cached_output or error:
            return error
        if is_upgrade and not cluster["spec"].get("skipUpgradeChecks"):
            error = self._try_on_nodes(cluster, image)
        if not error:
            self._cache_result(self._api(), image, output)
        return error

    def detected(self) -> Image:
        """Return the cached version and programs of the manifest's image. This starts no Job."""
        cache_entry = self._cached_result(str(self._ceph_version_spec().get("image") or ""))
        programs = cache_entry.get("programs")
        return Image(
            version=parse_version(str(cache_entry.get("stdout", ""))),
            programs=None if programs is None else tuple(programs.split()),
        )

    def detected_or_from_tag(self) -> Image:
        """Return what is known about the manifest's image, for a preview. This starts no Job.

        If no detection result is cached, the version is taken from the image's tag, such as
        `v19.2.1`.
        """
        detected = self.detected()
        tag = TAG.search(str(self._ceph_version_spec().get("image") or ""))
        return Image(version=tag[1]) if tag and not detected.version else detected

    def is_unchecked_but_plausible(self) -> bool:
        """Return whether the image is not checked yet, but its tag names a supported version."""
        version_in_tag = f"ceph version {self.detected_or_from_tag().version}"
        return not self.detected().version and not image_error(
            version_in_tag, "", allow_unsupported=False
        )

    def _ceph_version_spec(self) -> Raw:
        return (self._cluster().get("spec") or {}).get("cephVersion") or {}

    def _cached_result(self, image: str) -> Raw:
        """Return the cached result of the Ceph version detection for `image`.

        The cache holds the result for only one image. For any other image, this returns {}.
        """
        cache_entry = (self._api().config_map(DETECT_VERSION) or {}).get("data") or {}
        return cache_entry if cache_entry.get("image") == image else {}

    def _run_detection_job(self, cluster: Raw, *, is_upgrade: bool) -> str:
        api = self._api()
        image = cluster["spec"]["cephVersion"]["image"]
        if image != self._announced_image:
            self._on_detection()
            self._announced_image = image
        self._delete_job_and_pods(api)
        try:
            job = api.create_job(detection_job(cluster), SECONDS, self._canceled)
            return self._wait_for_output(JobWatch(api, job), is_upgrade=is_upgrade)
        finally:
            self._delete_job_and_pods(api)

    def _wait_for_output(self, watch: JobWatch, *, is_upgrade: bool) -> str:
        """Return the output of the Job's pod. Raise StoreError if Kubernetes does not start it.

        During an upgrade, a pod that is stuck in Pending is an error. Otherwise we keep waiting for
        it: no other work can go on, and a cluster autoscaler may add a node for it.
        """
        until = time.monotonic() + SECONDS
        last_message = "its pod did not come up"
        while time.monotonic() < until and not self._canceled():
            pods = job_pods.by_owner(watch.api.pods(self._selector))[watch.uid]
            for message, ended in map(_pod_message, pods):
                if ended:
                    return message
                last_message = message or last_message
            if (is_upgrade or not pods) and (why := watch.why_stuck(pods)):
                raise StoreError(why)
            time.sleep(PAUSE_SECONDS)
        return last_message

    def _try_on_nodes(self, cluster: Raw, image: str) -> str:
        """Try the image on each node with daemons. Return why it does not run, or "".

        A node that is not ready is skipped, so that it does not block the upgrade of the others.
        """
        api = self._api()
        ready = {node.object_name for node in nodes.read(api.nodes()) if not node.not_ready_reason}
        pod_specs = (pod["spec"] for pod in api.pods(f"ceph_daemon_type,{self._cluster_selector}"))
        pod_spec_by_node = {
            spec["nodeName"]: spec for spec in pod_specs if spec.get("nodeName") in ready
        }
        self._delete_trials(api)
        try:
            watches = {
                node: JobWatch(
                    api, api.create_job(trial_job(cluster, spec), SECONDS, self._canceled)
                )
                for node, spec in pod_spec_by_node.items()
            }
            outputs = self._wait_for_trials(api, watches)
        finally:
            self._delete_trials(api)
        failed = sorted(node for node in outputs if not parse_version(outputs[node]))
        if not failed:
            return ""
        message = textwrap.shorten(outputs[failed[0]], 400, placeholder=" …")
        return f"the image {image} does not run on {wording.join_limited(failed)}: {message}"

    def _wait_for_trials(self, api: Api, watches: Mapping[str, JobWatch]) -> dict[str, str]:
        """Return the output of each node's Job. Leftover pods of earlier Jobs are ignored."""
        outputs = dict.fromkeys(watches, "its pod did not come up")
        until = time.monotonic() + SECONDS
        waiting = dict(watches)
        while waiting and time.monotonic() < until and not self._canceled():
            time.sleep(PAUSE_SECONDS)
            pods_by_job_uid = job_pods.by_owner(api.pods(f"app={TRIAL},{self._cluster_selector}"))
            for node, watch in list(waiting.items()):
                pods = pods_by_job_uid[watch.uid]
                message, ended = _trial_message(pods[0]) if pods else ("", False)
                outputs[node] = message or outputs[node]
                if ended:
                    del waiting[node]
                elif why := watch.why_stuck(pods):
                    raise StoreError(why)
        return outputs

    def _delete_trials(self, api: Api) -> None:
        for job in api.jobs(f"app={TRIAL},{self._cluster_selector}"):
            api.delete_job(job["metadata"]["name"])
        for pod in api.pods(f"app={TRIAL},{self._cluster_selector}"):
            api.delete_pod(pod["metadata"]["name"])

    def _delete_job_and_pods(self, api: Api) -> None:
        api.delete_job(DETECT_VERSION)
        for pod in api.pods(self._selector):
            api.delete_pod(pod["metadata"]["name"])

    @property
    def _selector(self) -> str:
        return f"app={DETECT_VERSION},{self._cluster_selector}"

    @property
    def _cluster_selector(self) -> str:
        return f"rook_cluster={self._cluster()['metadata']['namespace']}"

    def _cache_result(self, api: Api, image: str, output: str) -> None:
        metadata = self._cluster()["metadata"]
        api.put_config_map(
            {
                "apiVersion": "v1",
                "kind": "ConfigMap",
                "metadata": {
                    "name": DETECT_VERSION,
                    "namespace": metadata["namespace"],
                    "labels": {"app": DETECT_VERSION},
                    "ownerReferences": [ownership.reference(metadata)],
                },
                "data": {
                    "image": image,
                    "stdout": _version_line(output),
                    "stderr": "",
                    "retcode": "0",
                    "programs": " ".join(parse_programs(output)),
                },
            }
        )


def _pod_message(pod: Raw) -> tuple[str, bool]:
    """Return the message in a pod's status, and whether that message is final."""
    for container in (pod.get("status") or {}).get("containerStatuses") or ():
        state = container.get("state") or {}
        ended = state.get("terminated")
        waiting = state.get("waiting") or {}
        if ended:
            return str(ended.get("message") or ended.get("reason") or ""), True
        reason = waiting.get("reason", "")
        return f"{reason} {waiting.get('message', '')}".strip(), reason in _PULL_FAILURES
    return "", False


def _trial_message(pod: Raw) -> tuple[str, bool]:
    """Like `_pod_message`, but also report a pod that the kubelet rejected, as on a full node."""
    status = pod.get("status") or {}
    if status.get("phase") == "Failed" and status.get("reason"):
        return f"{status['reason']} {status.get('message', '')}".strip(), True
    return _pod_message(pod)
