"""Starts Kubernetes Jobs to access the disks of nodes, and caches disk scans in ConfigMaps."""

import json
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any

from orchestrator.ansible.kubernetes import discovery, job_pods, jobs, mon_folders, nodes
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.discovery import Discovered
from orchestrator.ansible.kubernetes.disk_notes import CachedScan, NodeState
from orchestrator.ansible.kubernetes.job_pods import JobWatch
from orchestrator.ansible.kubernetes.jobs import JobType
from orchestrator.model import ownership
from orchestrator.model.formats.raw import Raw
from orchestrator.model.names import HostName
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.shared import kube_names, polling
from orchestrator.shared.well_known import DISK_SCAN_APP
from orchestrator.stores import StoreError

SCAN_CONFIG_MAP = "ceph-orchestrator-devices-{}"
SCANNED_FIELDS = ("devices", "osds_lvm", "unfinished")
"""The fields of a node's report that only a disk scan on the node itself can provide.

They list the devices, the OSDs on logical volumes, and the interrupted preparations of OSDs.
"""

START_SECONDS = 180.0
IMAGE_SECONDS = 900.0
"""How long the first pod on a node may take to start. The node may have to download Ceph's image.
"""

REUSE_SECONDS = 10.0
"""How long a pod may take to start its main container, after it has searched for mon data."""

PAUSE_SECONDS = 0.3


def disk_fields(report: Raw) -> dict[str, Any]:
    """Extract the disk fields from a node's report, to cache them in a ConfigMap.

    If the node's OSDs couldn't be listed, this includes the error.
    """
    lists = {name: report.get(name) or [] for name in SCANNED_FIELDS}
    error = report.get("volumes_error")
    return {**lists, "volumes_error": str(error)} if error else lists


class Disks:
    """Starts Jobs that access the disks of a cluster's nodes, and caches the disk scans.

    A pod that scans a node's disks also searches the node for mon data, in its first container.
    The default `job_type`, `jobs.PREPARE`, scans and prepares disks.

    The callback `discovery()` returns the API client that reads the discovery daemon's reports.
    """

    def __init__(
        self,
        api: Callable[[], Api],
        cluster: Callable[[], Raw],
        canceled: Callable[[], bool],
        settings: OperatorSettings = nodes.USUAL,
        discovery: Callable[[], Api] | None = None,
    ) -> None:
        self._api = api
        self._cluster = cluster
        self._canceled = canceled
        self._discovery = discovery or api
        self._settings = settings
        self._keeps_pods = False
        self._retained_pods: dict[HostName, str] = {}
        self.why_stuck: dict[HostName, str] = {}

    @contextmanager
    def keeping_pods(self) -> Iterator[None]:
        """Keep the disk scan pods running inside a `with` statement, so steps can reuse them."""
        self._keeps_pods = True
        try:
            yield
        finally:
            self._keeps_pods = False
            if self._retained_pods:
                with suppress(OSError, StoreError):  # the next pass retries the cleanup
                    self.delete_jobs_and_pods()

    @contextmanager
    def scan_pods(
        self, node_names: Iterable[HostName], job_type: JobType = jobs.PREPARE
    ) -> Iterator[dict[HostName, str]]:
        """Start pods for a disk scan on the given nodes, and yield the pod name for each node.

        Normally the pods are deleted afterwards. Inside `with keeping_pods():`, they keep running,
        so that the next step can reuse them.
        """
        pods: dict[HostName, str] = {}
        try:
            pods = self._reuse_or_start_pods(list(dict.fromkeys(node_names)), job_type)
            yield pods
        finally:
            if self._keeps_pods and pods:
                self._retained_pods |= pods
            else:
                self.delete_jobs_and_pods()

    @contextmanager
    def access_pods(
        self, wanted: Iterable[HostName], job_type: JobType = jobs.PREPARE
    ) -> Iterator[dict[HostName, str]]:
        """Provide a pod with disk access on each given node, and yield the pod names.

        The pods are deleted afterwards. A node is left out if it is no longer ready, or if its pod
        did not start in time.
        """
        names = list(dict.fromkeys(wanted))
        if not names:
            yield {}
            return
        try:
            yield self._reusable_pods(names, job_type) or self._start_pods(names, job_type)
        finally:
            self.delete_jobs_and_pods()

    def read_mon_folders(
        self, pods: Mapping[HostName, str]
    ) -> dict[HostName, tuple[mon_folders.Folder, ...]]:
        """Return the mon data directories that the given pods have found on their nodes.

        A node is left out if its pod hasn't finished the search.
        """
        folders_by_pod = {
            str(pod["metadata"]["name"]): mon_folders.parse_pod_report(pod) for pod in self._pods()
        }
        by_node = ((name, folders_by_pod.get(pod)) for name, pod in pods.items())
        return {name: folders for name, folders in by_node if folders is not None}

    def _reuse_or_start_pods(self, names: list[HostName], job_type: JobType) -> dict[HostName, str]:
        """Return a running pod for each given node. Pods of the last disk scan are reused."""
        nodes_with_pod = [name for name in names if name in self._retained_pods]
        reused = self._reusable_pods(nodes_with_pod, job_type) if nodes_with_pod else {}
        if not reused:
            return self._start_pods(names, job_type)
        remaining = [name for name in names if name not in reused]
        if not remaining:
            return reused
        return reused | self._wait_for_pods(self._create_jobs(remaining, job_type), job_type)

    def _reusable_pods(self, names: list[HostName], job_type: JobType) -> dict[HostName, str]:
        """Return the pods of the last disk scan, if they can be reused on all given nodes.

        Reuse has two conditions. The Job must be one that prepares OSDs (`jobs.PREPARE`), and every
        node must still have its running pod. Otherwise the result is empty.
        """
        retained = {
            name: self._retained_pods[name] for name in names if name in self._retained_pods
        }
        if job_type is not jobs.PREPARE or len(retained) < len(names):
            return {}
        return retained if self._wait_until_running(set(retained.values())) else {}

    def _wait_until_running(self, pod_names: set[str]) -> bool:
        """Return whether all given pods are running. Wait a moment for pods that still start."""
        pods = polling.wait_until(
            lambda: [pod for pod in self._pods() if pod["metadata"]["name"] in pod_names],
            REUSE_SECONDS,
            PAUSE_SECONDS,
            done=lambda pods: not any(map(_is_starting, pods)) or self._canceled(),
        )
        return sum(map(is_running, pods)) == len(pod_names)

    def delete_jobs_and_pods(self) -> None:
        """Delete all Jobs and pods that give access to the cluster's disks.

        This includes leftovers from an operator that was killed.
        """
        api = self._api()
        for job in filter(_accesses_node_disks, api.jobs(self._selector)):
            api.delete_job(job["metadata"]["name"])
        for pod in self._pods():
            api.delete_pod(pod["metadata"]["name"])
        self._retained_pods = {}

    def _pods(self) -> list[dict[str, Any]]:
        return list(filter(_accesses_node_disks, self._api().pods(self._selector)))

    @property
    def _selector(self) -> str:
        return f"app in ({jobs.APPS}),rook_cluster={self._namespace}"

    @property
    def _namespace(self) -> str:
        return str(self._cluster()["metadata"]["namespace"])

    def _start_pods(self, names: list[HostName], job_type: JobType) -> dict[HostName, str]:
        self.delete_jobs_and_pods()
        return self._wait_for_pods(self._create_jobs(names, job_type), job_type)

    def _create_jobs(self, names: list[HostName], job_type: JobType) -> dict[HostName, JobWatch]:
        api, cluster = self._api(), self._cluster()
        bodies = {name: jobs.job(cluster, name, job_type) for name in names}
        return {
            name: JobWatch(api, api.create_job(body, START_SECONDS, self._canceled))
            for name, body in bodies.items()
        }

    def _wait_for_pods(
        self, watches: Mapping[HostName, JobWatch], job_type: JobType
    ) -> dict[HostName, str]:
        """Wait until the pods of the given Jobs are running. Return each node's pod name.

        A pod that searches for mon data only needs to finish this search. Kubernetes starts its
        main container about one second later. There is no wait for a NotReady node, or for a pod
        that Kubernetes does not start. `why_stuck` then has its reason.
        """
        began = time.monotonic()
        while True:
            pods_by_job = job_pods.by_owner(self._pods())
            pods = {node: pods_by_job[watch.uid] for node, watch in watches.items()}
            ready = _ready_pods(pods)
            self.why_stuck |= {node: watches[node].why_stuck(pods[node]) for node in watches}
            pending = {node for node in watches if node not in ready and not self.why_stuck[node]}
            are_starting = all(any(map(_is_starting, pods[node])) for node in pending)
            timeout = (
                IMAGE_SECONDS if job_type.searches_mon_data and are_starting else START_SECONDS
            )
            timed_out = time.monotonic() - began >= timeout
            if not pending or timed_out or self._canceled() or not self._is_any_node_ready(pending):
                return ready
            time.sleep(PAUSE_SECONDS)

    def _is_any_node_ready(self, names: set[HostName]) -> bool:
        """Return whether at least one of the nodes is Ready, so that its pod may still start."""
        all_nodes = nodes.read(self._api().nodes(), self._settings)
        # `member.name` is the node's host name for Ceph.
        ready = {node.member.name for node in all_nodes if not node.not_ready_reason}
        return not ready.isdisjoint(names)

    def notes(self) -> dict[HostName, CachedScan]:
        """Read the cached disk scan of each node from its ConfigMap."""
        scans = {}
        for config_map in self._api().config_maps(f"app={DISK_SCAN_APP},cluster={self._namespace}"):
            data = config_map.get("data") or {}
            expected_name = kube_names.object_name(SCAN_CONFIG_MAP, data.get("node", ""))
            if config_map["metadata"]["name"] != expected_name:
                continue  # the discovery pod of any node could forge a ConfigMap with these labels
            try:
                report = json.loads(data["report"])
            except (KeyError, ValueError):
                continue
            node_state = NodeState(
                signature=str(data.get("signature", "")),
                discovered=discovery.parse(str(data.get("discovered", ""))),
            )
            scans[HostName(data["node"])] = CachedScan(node_state=node_state, report=report)
        return scans

    def cache_scan(self, node: HostName, node_state: NodeState, report: Raw) -> None:
        """Cache the result of a node's disk scan in a ConfigMap.

        `node_state` is the node's state before the scan, which later shows whether the scan is
        outdated. Its `signature` is a hash of the node's properties and of the manifest's disk
        selection.
        """
        metadata = self._cluster()["metadata"]
        scanned_fields = disk_fields(report)
        self._api().put_config_map(
            {
                "apiVersion": "v1",
                "kind": "ConfigMap",
                "metadata": {
                    "name": kube_names.object_name(SCAN_CONFIG_MAP, node),
                    "namespace": metadata["namespace"],
                    "labels": {"app": DISK_SCAN_APP, "cluster": metadata["namespace"]},
                    "ownerReferences": [ownership.reference(metadata)],
                },
                "data": {
                    "node": node,
                    "signature": node_state.signature,
                    "discovered": node_state.discovered.text(),
                    "report": json.dumps(scanned_fields),
                },
            }
        )

    def update_cached_states(self, current_states: Mapping[HostName, NodeState]) -> None:
        """Update the node state in the cached scans if a disk was removed or is no longer empty.

        These changes need no new scan. But without the update, we would not notice if the disk is
        later wiped or plugged in again.
        """
        for node, scan in self.notes().items():
            state = current_states.get(node, scan.node_state)
            if state != scan.node_state and not scan.node_state.requires_rescan(state):
                self.cache_scan(node, state, scan.report)

    def expire_cached_scans(self, names: Collection[HostName]) -> None:
        """Make the next pass scan these nodes again.

        Their reports stay, because a user's command cannot scan, and would see no disks at all.
        """
        if not names:
            return
        for node, scan in self.notes().items():
            if node in names:
                self.cache_scan(node, NodeState(), scan.report)  # no node has this empty state

    def discovery_reports(self) -> dict[str, Discovered]:
        """Return the discovery daemon's report for each node.

        The keys are names of Node objects.
        """
        config_maps = self._discovery().config_maps("app=rook-discover")
        return {
            _node_name(config_map): discovery.parse_rook_devices(
                str((config_map.get("data") or {}).get("devices", ""))
            )
            for config_map in config_maps
        }


def _accesses_node_disks(raw: Raw) -> bool:
    """Return whether a Job or pod works on the disks of a node, and not on a PVC.

    Both kinds of Job have the same `app` label, so that label cannot tell them apart. A Job for a
    PVC runs independently and ends by itself.
    """
    return "ceph.rook.io/pvc" not in (raw["metadata"].get("labels") or {})


def _node_name(raw: Raw) -> str:
    metadata = raw["metadata"]
    label = (metadata.get("labels") or {}).get("rook.io/node")
    return str(label or str(metadata["name"]).removeprefix("local-device-"))


def _ready_pods(pods_by_node: Mapping[HostName, Iterable[Raw]]) -> dict[HostName, str]:
    return {
        node: str(pod["metadata"]["name"])
        for node, pods in pods_by_node.items()
        for pod in pods
        if is_running(pod) or mon_folders.parse_pod_report(pod) is not None
    }


def _is_starting(pod: Raw) -> bool:
    status = pod.get("status") or {}
    states = (
        *(status.get("initContainerStatuses") or ()),
        *(status.get("containerStatuses") or ()),
    )
    waiting = [(container.get("state") or {}).get("waiting") for container in states]
    reasons = {state.get("reason") for state in waiting if state}
    return bool(reasons) and reasons <= {"ContainerCreating", "PodInitializing"}


def is_running(pod: Raw) -> bool:
    """Return whether the pod's container is running and the pod isn't being deleted.

    Ansible tasks can run only in such a pod.
    """
    states = (pod.get("status") or {}).get("containerStatuses") or ()
    is_deleted = "deletionTimestamp" in pod["metadata"]
    return not is_deleted and any(
        (container.get("state") or {}).get("running") for container in states
    )
