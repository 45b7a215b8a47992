"""Explains why a daemon in Kubernetes does not start, from the status and the logs of its pods."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_daemon_info
short_description: Read the state of Ceph daemons in Kubernetes
version_added: 0.1.0
extends_documentation_fragment: [ceph_orchestrator.ceph.kubernetes, ceph_orchestrator.ceph.reading]
description:
  - Says what the pods of each daemon wait for, and gives the last lines of their logs without keys.
options:
  daemons:
    description: The daemons, each with its C(type) and C(id).
    type: list
    elements: dict
    required: true
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Read why the mgr does not run
  ceph_orchestrator.ceph.ceph_kubernetes_daemon_info:
    cluster: "{{ daemon_cluster }}"
    daemons: [{type: mgr, id: a}]
"""

RETURN = r"""
text:
  description: What the pods wait for and the last lines of their logs, in one text.
  returned: always
  type: str
  sample: "rook-ceph-mgr-a: container mgr waits (CrashLoopBackOff): unable to find a keyring"
"""


from functools import partial
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import daemon_logs
from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes.startup import node_rules
from ..module_utils.shared import redact

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping


_LOG_LINES = 3


def container_problems(pod: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield (container name, reason) for each container of `pod` that is waiting or has failed.

    For an unscheduled pod, yield the scheduler's reason with an empty name.
    """
    status = pod.get("status") or {}
    for condition in status.get("conditions") or []:
        if condition.get("type") == "PodScheduled" and condition.get("status") != "True":
            yield "", f"has no node: {condition.get('message') or condition.get('reason')}"
    container_statuses = [
        *(status.get("initContainerStatuses") or []),
        *(status.get("containerStatuses") or []),
    ]
    for entry in container_statuses:
        state = entry.get("state") or {}
        last = (entry.get("lastState") or {}).get("terminated") or {}
        waiting, ended = state.get("waiting"), state.get("terminated")
        if waiting:
            why = waiting.get("message") or last.get("message") or ""
            yield entry["name"], f"container {entry['name']} waits ({waiting.get('reason')}): {why}"
        elif ended and ended.get("exitCode"):
            yield entry["name"], f"container {entry['name']} ended with {ended['exitCode']}"


def _silent_node(api: kubernetes_api.Api, pod: Mapping[str, Any]) -> str:
    """Return the name of the pod's node if that is gone or not ready, and "" otherwise."""
    name = str(pod["spec"].get("nodeName") or "")
    if name and not any(map(node_rules.is_ready, api.list("Node", fields=f"metadata.name={name}"))):
        return name
    return ""


def _explain_daemon(
    api: kubernetes_api.Api,
    cluster: kubernetes_cluster.Cluster,
    daemon: Any,  # noqa: ANN401
) -> str:
    name = kubernetes_cluster.deployment_name(daemon["type"], str(daemon["id"]))
    selector = kubernetes_cluster.selector(cluster, daemon["type"], str(daemon["id"]))
    pods = api.list("Pod", kubernetes_cluster.format_selector(selector))
    if not pods:
        return f"{name}: no pod"
    problems: list[str] = []
    for pod in pods:
        if node := _silent_node(api, pod):  # the pod's status is then as last reported
            problems.append(f"its node {node} is not ready")
            continue
        for container, text in container_problems(pod):
            read = partial(api.log, pod["metadata"]["name"], container)
            log = daemon_logs.tail(read, _LOG_LINES) if container else ""
            problems.append(f"{text} {log}".strip())
    return f"{name}: {'; '.join(problems) or 'its pod runs'}"


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "daemons": {"type": "list", "elements": "dict", "required": True},
        },
        supports_check_mode=True,
    )
    cluster = kubernetes_cluster.parse(module.params["cluster"])
    try:
        api = kubernetes_api.Api(cluster.namespace)
        texts = [_explain_daemon(api, cluster, daemon) for daemon in module.params["daemons"]]
    except kubernetes_api.KubernetesError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, text=redact.redact("; ".join(texts)))


if __name__ == "__main__":
    main()
