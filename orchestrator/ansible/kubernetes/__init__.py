"""Runs the playbooks and roles for a cluster in Kubernetes.

Each node is a host in the Ansible inventory. To learn which daemons run on a node, we read the
Kubernetes objects in the namespace.

Most tasks run in the operator's pod. A task that needs a node's disks runs in a Job on that node.
"""

from orchestrator.ansible.kubernetes.runner import ClusterRunner

__all__ = ["ClusterRunner"]
