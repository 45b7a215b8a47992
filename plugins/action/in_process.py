"""The action of the modules that `meta/runtime.yml` lists."""

from __future__ import annotations

from ..plugin_utils.in_process import InProcess


class ActionModule(InProcess):
    """Ansible loads a routed action only after the fork, so the launcher calls `load` before."""
