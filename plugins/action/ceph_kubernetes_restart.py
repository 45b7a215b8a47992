"""Runs the module `ceph_kubernetes_restart`.

If CEPH_ORCHESTRATOR_IN_PROCESS is set, a task on the local machine does not start another Python.
"""

from __future__ import annotations

from ansible_collections.ceph_orchestrator.ceph.plugins.plugin_utils import in_process

ActionModule = in_process.action("ceph_kubernetes_restart")
