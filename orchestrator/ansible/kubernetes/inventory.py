"""Builds the Ansible inventory for a step in Kubernetes, with the nodes as hosts.

Most tasks for a node run in the operator's pod. Tasks that need the node's disks run in a
Job's pod on that node.

The inventory also has one extra host, which represents the operator. Ansible uses this
host for tasks that talk to Ceph or to the API server.

This module does no I/O.
"""

import sys
from collections.abc import Mapping
from typing import Any

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.inventories.inventory import TARGETS
from orchestrator.model.names import HostName
from orchestrator.model.outcome import OPERATOR

CONTAINER = "provision"


def step_inventory(
    variables: Variables,
    cluster: Mapping[str, Any],
    pods: Mapping[HostName, str],
    *,
    allow_loop_devices: bool = False,
    secrets: Mapping[str, Mapping[str, str]] | None = None,
) -> dict[str, Any]:
    """Build the Ansible inventory for one step of the plan.

    `pods` maps a node to a pod that can access its disks. The tasks for such a node run in that
    pod. `cluster` describes the CephCluster for the roles. `variables.targets` are the nodes that
    the step works on.
    """
    node_variables = {
        str(name): {**values, **connection_variables(cluster, pods.get(name, ""))}
        for name, values in variables.hosts.items()
    }
    targets: dict[str, dict[str, Any]] = {str(name): {} for name in variables.targets}
    return {
        "all": {
            "hosts": {
                **node_variables,
                str(OPERATOR): connection_variables(cluster, pods.get(OPERATOR, "")),
            },
            "vars": {
                "daemon_supervisor": "kubernetes",
                "daemon_cluster": cluster,
                "ceph_allow_loop_devices": allow_loop_devices,
                "ceph_secrets": secrets or {},
            },
            "children": {TARGETS: {"hosts": targets}},
        }
    }


def without_kubectl(inventory: dict[str, Any]) -> None:
    """Make the pods use our own connection plugin, because a workstation may lack kubectl."""
    for host in inventory["all"]["hosts"].values():
        if "ansible_kubectl_pod" in host:
            host["ansible_connection"] = "ceph_orchestrator.ceph.pod"


def connection_variables(cluster: Mapping[str, Any], pod: str) -> dict[str, Any]:
    if not pod:
        return local_connection_variables()
    return {
        "ansible_connection": "kubernetes.core.kubectl",
        "ansible_kubectl_namespace": cluster["metadata"]["namespace"],
        "ansible_kubectl_pod": pod,
        "ansible_kubectl_container": CONTAINER,
        "ansible_python_interpreter": "/usr/bin/python3",
        "ansible_become": False,
    }


def local_connection_variables() -> dict[str, Any]:
    return {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ansible_become": False,
    }


def extra_variables(variables: Variables, facts_hosts: list[str]) -> dict[str, Any]:
    """Return the extra variables for a run: the variables of its step, and a few fixed ones.

    The admin host, which runs Ceph's commands, is always the operator itself. Locks on hosts are
    always off, because the operator's Lease already prevents concurrent runs.
    """
    return {
        **variables.extra,
        "ceph_admin_host": str(OPERATOR),
        "lock_hosts": [],
        "lock_renewal_hosts": [],
        "lock_release_hosts": [],
        "facts_hosts": facts_hosts,
    }
