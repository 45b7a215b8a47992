"""An Ansible connection to a pod, for workstations that have no kubectl."""

from __future__ import annotations

DOCUMENTATION = r"""
name: pod
short_description: Run short tasks in a pod, through the API server
version_added: 0.2.0
description:
  - It needs only Python's package C(kubernetes), and a kubeconfig in C(K8S_AUTH_KUBECONFIG).
  - It reads the same variables as the connection C(kubernetes.core.kubectl).
  - A task may take ten minutes at most.
options:
  namespace:
    description: The namespace of the pod.
    type: str
    vars: [{name: ansible_kubectl_namespace}]
  pod:
    description: The name of the pod.
    type: str
    vars: [{name: ansible_kubectl_pod}]
  container:
    description: The container in which tasks run.
    type: str
    vars: [{name: ansible_kubectl_container}]
extends_documentation_fragment: [ansible.builtin.connection_pipelining]
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

# ruff: noqa: E402 - Ansible wants the documentation first
import shlex
from pathlib import Path

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.connection import ConnectionBase

from ..module_utils.kubernetes import api, pod_commands


class Connection(ConnectionBase):  # type: ignore[misc]  # Ansible has no types
    transport = "ceph_orchestrator.ceph.pod"
    has_pipelining = True

    def _connect(self) -> Connection:
        return self

    def close(self) -> None:
        """Do nothing, because nothing stays open between two commands."""

    def exec_command(
        self, cmd: str, in_data: bytes | None = None, **_become: bool
    ) -> pod_commands.CommandResult:
        namespace = self.get_option("namespace")
        pod = self.get_option("pod")
        container = self.get_option("container")
        try:
            return pod_commands.run(namespace, pod, container, cmd, in_data or b"")
        except api.KubernetesError as error:
            raise AnsibleConnectionFailure(str(error)) from error

    def put_file(self, in_path: str, out_path: str) -> None:
        self._output(f"cat > {shlex.quote(out_path)}", Path(in_path).read_bytes())

    def fetch_file(self, in_path: str, out_path: str) -> None:
        Path(out_path).write_bytes(self._output(f"cat < {shlex.quote(in_path)}"))

    def _output(self, script: str, stdin: bytes = b"") -> bytes:
        result = self.exec_command(script, stdin)
        if result.code:
            raise AnsibleError(result.stderr.decode(errors="replace"))
        return result.stdout
