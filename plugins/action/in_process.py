"""Runs the modules listed in `meta/runtime.yml` inside Ansible's worker process.

That file routes these modules to this action plugin. See `plugin_utils/in_process.py`.
"""

from __future__ import annotations

from ..plugin_utils.in_process import InProcess


class ActionModule(InProcess):
    """Ansible loads a routed action only after it forks, so our launcher calls `load` earlier."""
