"""Creates a backup inside the operator's pod, so that no key leaves Kubernetes unencrypted."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from orchestrator.ansible.kubernetes import fact_gathering
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.disks import is_running
from orchestrator.stores import StoreError

OPERATOR = "rook-ceph-operator"
_PROGRAM = "module_utils.views.kubernetes_backup"


def call_backup_program(kubeconfig: Path | None, **parameters: object) -> Mapping[str, Any]:
    """Call the program `kubernetes_backup`, and return its answer.

    Raise StoreError if the mons do not answer, and FactsError after any other failure.
    """
    answer = fact_gathering.call(_PROGRAM, kubeconfig, parameters)
    if "silent" in answer:  # this key holds the error if the mons did not answer
        raise StoreError(
            f"the mons do not answer ({answer['silent']}); `orchestrator plan` says why"
        )
    return answer


def operators_pod(api: Api) -> dict[str, str]:
    """Return the namespace, pod and container of a running operator, or raise StoreError."""
    for pod in api.pods(f"app={OPERATOR}"):
        if is_running(pod):
            name = pod["metadata"]["name"]
            return {"namespace": api.namespace, "pod": name, "container": OPERATOR}
    raise StoreError(
        f"the operator's pod makes the backup, and none runs in the namespace {api.namespace}; "
        "start it, or name its namespace with --operator-namespace"
    )
