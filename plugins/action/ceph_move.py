"""Runs the module `ceph_move`.

In the operator, the module runs inside the Ansible worker. See `plugin_utils/in_process.py`.
"""

from __future__ import annotations

from ..plugin_utils import in_process

ActionModule = in_process.action("ceph_move")
