"""Runs the module `ceph_nfs`.

If CEPH_ORCHESTRATOR_IN_PROCESS is set, a local task runs inside Ansible's worker process.
"""

from __future__ import annotations

from ansible_collections.ceph_orchestrator.ceph.plugins.plugin_utils import in_process

ActionModule = in_process.action("ceph_nfs")
