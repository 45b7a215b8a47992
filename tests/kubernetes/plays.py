"""Runs the play for services on nodes, such as crash collectors, as the operator does."""

import uuid
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from lab.kubernetes.plane import ControlPlane
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.kubernetes import inventory
from orchestrator.ansible.launch import PlaybookRequest
from orchestrator.ansible.run import Runner
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome


def run_services_play(
    ceph_cluster: dict[str, Any],
    folder: Path,
    plane: ControlPlane,
    hosts: Mapping[HostName, Mapping[str, Any]],
) -> Outcome:
    """Run the play for this CephCluster. `hosts` has the variables of each node."""
    variables = Variables(
        playbook="services.yml",
        targets=(),
        hosts=hosts,
        extra={"ceph_fsid": str(uuid.uuid4()), "service_hosts": [str(name) for name in hosts]},
    )
    runner = Runner(
        inventories=(),
        artifacts=folder / "runs",
        on_progress=lambda _progress: None,
        canceled=lambda: False,
        environment={"K8S_AUTH_KUBECONFIG": str(plane.kubeconfig)},
    )
    request = PlaybookRequest(
        playbook=variables.playbook,
        extra=inventory.extra_variables(variables, []),
        overlay=inventory.step_inventory(variables, ceph_cluster, {}),
        forks=5,
    )
    return runner.run(request)
