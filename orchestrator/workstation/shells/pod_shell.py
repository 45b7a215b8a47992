"""Builds kubectl command lines that run programs in Ceph's pods: the `Shell` for Kubernetes."""

import json
import shutil
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import cached_property
from pathlib import Path

import jmespath

from orchestrator.ansible.kubernetes import nodes
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.backups import OPERATOR
from orchestrator.ansible.kubernetes.disks import is_running
from orchestrator.kinds.object_stores.rgw import frontends
from orchestrator.model.daemons.roster import Process, Row, in_order
from orchestrator.model.facts import DaemonType
from orchestrator.model.formats.raw import Raw, text_at
from orchestrator.model.formats.times import parse_time
from orchestrator.model.names import HostName
from orchestrator.shared import kube_objects
from orchestrator.stores.kubernetes.connection import connect
from orchestrator.workstation import shells

_RUN_WITH_CONF = 'CEPH_CONF="$CEPH_ORCHESTRATOR_TOOLS_DIR/$0/$0.config" exec "$@"'
"""A script that runs its arguments with a cluster's ceph.conf. `$0` is the cluster's namespace."""


@dataclass
class PodShell:
    """Builds the commands for one cluster. `argv` is always a program with its arguments.

    A `Row` describes one Ceph daemon in a listing. A `Process` may also be another program.
    """

    kubeconfig: Path | None
    operator_namespace: str
    namespace: str

    def connect(self, hosts: Collection[HostName]) -> None:
        """Do nothing, because each call of kubectl opens its own connection."""

    def on_host(self, host: HostName, argv: Sequence[str]) -> list[str]:
        """Return a command that runs `argv` in an OSD's pod on that node, which sees its disks."""
        for pod in filter(is_running, self._daemon_pods):
            if (
                pod["spec"]["nodeName"] in self._node_names(host)
                and _labels(pod)["app"] == "rook-ceph-osd"
            ):
                if problem := self._node_problem(pod):
                    raise shells.UnreachableError(f"the disks cannot be reached: {problem}")
                return self._kubectl("exec", pod["metadata"]["name"], "-cosd", "--", *argv)
        raise shells.UnreachableError(
            f"the disks of {host} are reached in an OSD's pod, and none runs"
        )

    def as_admin(self, argv: Sequence[str], *, terminal: bool = False) -> list[str]:
        """Return a command that runs a Ceph program as client.admin, in the operator's pod."""
        command = ["sh", "-c", _RUN_WITH_CONF, self.namespace, *argv]
        if not self.kubeconfig:  # this is the operator's pod
            return command
        pod = (f"--namespace={self.operator_namespace}", f"deployment/{OPERATOR}")
        return self._kubectl(
            "exec", *pod, f"-c{OPERATOR}", "-it" if terminal else "-i", "--", *command
        )

    def log(self, daemon: Process, *, since: int, tail: int, follow: bool) -> list[str]:
        pods = self._pods_of(daemon) if isinstance(daemon, Row) else []
        if not pods:
            raise shells.UnreachableError(f"{daemon.name} has no pod")
        problems = [self._node_problem(pod) for pod in pods]
        if all(problems):
            raise shells.UnreachableError(f"the log of {daemon.name} cannot be read: {problems[0]}")
        labels = _labels(pods[0])
        # One container is named for all pods, so those that serve decide.
        shown = max(pods, key=lambda pod: (not self._node_problem(pod), is_running(pod)))
        return self._kubectl(
            "logs",
            f"--ignore-errors={any(problems)}",
            f"--selector=app={labels['app']},ceph_daemon_id={labels['ceph_daemon_id']}",
            f"--container={_container(shown)}",
            f"--since={since}s",
            f"--tail={tail}",
            f"--follow={follow}",
            f"--prefix={len(pods) > 1}",
            f"--max-log-requests={len(pods) + 1}",
        )

    def add_details(self, rows: Sequence[Row]) -> list[Row]:
        """Replace each daemon's row with one row for each of its pods, if it has any."""
        completed_rows: list[Row] = []
        for row in in_order([*rows, *self._unlisted(rows)]):
            pod_rows = list(self._rows_of_pods(row))
            # Without a pod, only a mon or an OSD has a node.
            is_placed = row.type in {DaemonType.MON, DaemonType.OSD}
            completed_rows += pod_rows or [row if is_placed else replace(row, host=None)]
        return completed_rows

    def _unlisted(self, rows: Sequence[Row]) -> set[Row]:
        """Return the daemons that only their pods reveal: of dead nodes, without a quorum."""
        kinds = {
            f"rook-ceph-{kind}": kind for kind in (DaemonType.MON, DaemonType.MGR, DaemonType.OSD)
        }
        names = {row.name for row in rows}
        of_pods = (
            Row(type=kinds[labels["app"]], id=labels["ceph_daemon_id"])
            for labels in map(_labels, self._daemon_pods)
            if labels["app"] in kinds
        )
        return {row for row in of_pods if row.name not in names and self._pods_of(row)}

    def _rows_of_pods(self, row: Row) -> Iterator[Row]:
        """Yield a row for each pod of the daemon. The gateways of a store share one name."""
        pods = self._pods_of(row)
        newest = max(
            pods, key=lambda pod: text_at(pod, "metadata", "creationTimestamp"), default={}
        )
        for pod in pods:
            # The version is the Deployment's, and a pod that it has not replaced yet has another.
            version = row.version if _image(pod) == _image(newest) else ""
            node = pod["spec"].get("nodeName")
            if node and (problem := self._node_problem(pod)):  # the pod's status is outdated
                yield replace(
                    row,
                    host=node,
                    state="unknown",
                    serves=False,
                    detail=problem,
                    version=version,
                    age_seconds=None,
                )
                continue
            status = _main_status(pod)
            began = parse_time(status.get("state", {}).get("running", {}).get("startedAt"))
            if "deletionTimestamp" in pod["metadata"]:
                state = "terminating"
            elif began:
                state = "running"
            else:
                state = text_at(status, "state", "waiting", "reason")
                # The row's state may be that of another pod, such as an evicted one's successor.
                state = state or (_state_without_process(pod) if len(pods) > 1 else row.state)
            refuses_tls = pod["metadata"]["name"] in row.pods_refusing_tls
            is_ready = state == "running" and kube_objects.is_pod_ready(pod) and not refuses_tls
            # Ceph's view covers all pods of one name. With several, each pod's readiness counts,
            # but it proves nothing while Ceph does not answer.
            pod_serves = None if is_ready and row.serves is None else is_ready
            is_about_other_pods = is_ready and bool(row.pods_refusing_tls)
            yield replace(
                row,
                host=node,
                state=state,
                serves=pod_serves if len(pods) > 1 else row.serves,
                detail=row.detail if (began or not row.serves) and not is_about_other_pods else "",
                version=version,
                ports=_ports(pod),
                memory_bytes=self._memory.get(pod["metadata"]["uid"]) or None,
                age_seconds=int((datetime.now(UTC) - began).total_seconds()) if began else None,
            )

    @cached_property
    def _memory(self) -> dict[str, int]:
        """The memory use of each pod, by uid.

        It is read from the kubelets, so no metrics-server is needed.
        """
        pods = (pod for pod in self._daemon_pods if is_running(pod) and not self._node_problem(pod))
        node_names = {pod["spec"]["nodeName"] for pod in pods}
        path = "--raw=/api/v1/nodes/{}/proxy/stats/summary?only_cpu_and_memory=true"
        summaries, _ = shells.outputs(
            node_names, lambda node: self._kubectl("get", "--request-timeout=5s", path.format(node))
        )
        # Sum up the containers, because the total of a newly started pod is still 0.
        uid_and_memory_query = (
            '[]."pods"[].[podRef.uid, sum(containers[].memory.workingSetBytes || `[]`)]'
        )
        return dict(
            jmespath.search(uid_and_memory_query, list(map(json.loads, summaries.values())))
        )

    @cached_property
    def _api(self) -> Api:
        return Api(connect(self.kubeconfig), self.namespace)

    @cached_property
    def _daemon_pods(self) -> Sequence[Raw]:
        # The pods that have these three labels are those of the daemons' Deployments.
        return self._api.pods("app,ceph_daemon_id,pod-template-hash")

    def _node_names(self, host: HostName) -> set[str]:
        """Return the possible names of the host's Node. Its name and hostname label may differ."""
        labeled_nodes = (
            node for node in self._nodes if _labels(node).get("kubernetes.io/hostname") == host
        )
        return {host, *(node["metadata"]["name"] for node in labeled_nodes)}

    def _node_problem(self, pod: Raw) -> str:
        """Return why the pod's kubelet cannot be asked, or "". Logs and commands go through it."""
        name = pod["spec"].get("nodeName")
        if not name:
            return "its pod is not scheduled; `orchestrator status` says why"
        trouble = self._node_troubles.get(name, "the node no longer exists")
        return f"its pod is on {name}, and {trouble}" if trouble else ""

    @cached_property
    def _node_troubles(self) -> dict[str, str]:
        return {node.object_name: node.not_ready_reason for node in nodes.read(self._nodes)}

    @cached_property
    def _nodes(self) -> Sequence[Raw]:
        return self._api.nodes()

    def _pods_of(self, daemon: Row) -> list[Raw]:
        # A ReplicaSet names its pods `<Deployment>-<template hash>-<random suffix>`.
        deployment_name = daemon.type.traits.names.deployment(daemon.id)
        return [
            pod
            for pod in self._daemon_pods
            if pod["metadata"].get("generateName")
            == f"{deployment_name}-{_labels(pod)['pod-template-hash']}-"
        ]

    def _kubectl(self, *argv: str) -> list[str]:
        if not (self.kubeconfig and shutil.which("kubectl")):
            raise shells.UnreachableError("this needs --kubeconfig, and the program kubectl")
        return ["kubectl", f"--kubeconfig={self.kubeconfig}", f"-n{self.namespace}", *argv]


def _labels(body: Raw) -> Raw:
    return body["metadata"].get("labels") or {}


def _ports(pod: Raw) -> tuple[int, ...]:
    """Return the pod's ports. As in Rook, a gateway may have them only in its arguments."""
    listed = jmespath.search("spec.containers[].ports[].containerPort", pod)
    for argument in pod["spec"]["containers"][0].get("args", ()):
        if argument.startswith("--rgw-frontends="):
            listed += (
                endpoint.port for endpoint in frontends.endpoints(argument.partition("=")[2])
            )
    return tuple(sorted(set(listed)))


def _image(pod: Raw) -> str:
    return text_at(pod["spec"]["containers"][0], "image")


def _main_status(pod: Raw) -> Raw:
    name = pod["spec"]["containers"][0]["name"]
    listed = pod["status"].get("containerStatuses", ())
    return next((status for status in listed if status["name"] == name), {})


def _state_without_process(pod: Raw) -> str:
    """Return a word such as `Evicted` or `Pending`."""
    reason, phase = text_at(pod, "status", "reason"), text_at(pod, "status", "phase")
    return reason or ("stopped" if phase == "Running" else phase)


def _container(pod: Raw) -> str:
    """Return the container whose log to show: the first unfinished init container, or the main."""
    unfinished = jmespath.search("status.initContainerStatuses[?!ready] | [0].name", pod)
    return str(unfinished or pod["spec"]["containers"][0]["name"])
