"""Builds the Ansible variables to adopt an existing cluster, or to release it again.

This module does no I/O.
"""

from typing import Any

from orchestrator.model.names import HostName
from orchestrator.model.plan import AdoptionStep
from orchestrator.model.stored_requests import StoredRequests


def step_variables(step: AdoptionStep) -> dict[str, Any]:
    """Return the variables of the role `adoption` that are the same for all hosts."""
    return {
        "adoption_state": "released" if step.is_release else "adopted",
        # Entries for the mons' config-key store. `step.record` is the cluster's state before the
        # adoption, and is empty if the mons already store it.
        "adoption_intents": {StoredRequests.adoption.key: step.record} if step.record else {},
        "adoption_settings": [
            {"section": setting.section, "name": setting.name, "value": setting.value}
            for setting in step.settings
        ],
        "adoption_mons_changed": step.mons_changed,
        "adoption_removed_users": list(step.removed_users),
    }


def host_variables(step: AdoptionStep) -> dict[HostName, dict[str, Any]]:
    """Return the variables of the role `adoption` for each host.

    `options` are removed from the host's ceph.conf, or written back by a release. `running` has the
    option values to set in the host's running daemons.
    """
    return {
        host.host: {"adoption_options": host.options, "adoption_running": host.running}
        for host in step.hosts
    }
