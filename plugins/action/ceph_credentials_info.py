"""Runs the module `ceph_credentials_info`.

If the task names a pipe, the secrets are written to this pipe and left out of the task's result.
"""

from __future__ import annotations

from ..plugin_utils import handing_over

ActionModule = handing_over.action("ceph_credentials_info")
