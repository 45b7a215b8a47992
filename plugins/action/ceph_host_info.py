"""Runs the module `ceph_host_info`, and gives up a host that does not answer in time."""

from __future__ import annotations

from ansible_collections.ceph_orchestrator.ceph.plugins.plugin_utils import time_limit

ActionModule = time_limit.Look
