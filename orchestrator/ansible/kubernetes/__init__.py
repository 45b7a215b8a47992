"""Runs the playbooks and roles for a cluster in Kubernetes.

The hosts of the inventory are the nodes. The Kubernetes objects in the namespace show which daemons
run on the nodes. Most tasks run in the operator. Only tasks that need a node's disks run on the
node, in the pod of a Job.
"""

from orchestrator.ansible.kubernetes.runner import ClusterRunner

__all__ = ["ClusterRunner"]
