"""Runs the module `ceph_host_info` with a time limit.

A host that does not answer in time is reported as unreachable.
"""

from __future__ import annotations

from ..plugin_utils import time_limit

ActionModule = time_limit.FactGathering
