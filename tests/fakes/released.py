"""Deployments as an earlier release of the operator has created them."""

import json
from pathlib import Path
from typing import Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift as kubernetes_drift,
)

_RECORDED: dict[str, Any] = json.loads(
    Path(__file__).with_suffix(".json").read_text(encoding="utf-8")
)

CLUSTER: dict[str, Any] = _RECORDED["cluster"]
DAEMONS: list[dict[str, Any]] = _RECORDED["daemons"]
"""The descriptions of the mon, the mgr and the OSD, as the roles of that release gave them."""


def deployments() -> list[dict[str, Any]]:
    """Return the Deployments of the earlier release, with their last-applied annotation."""
    return [kubernetes_drift.with_last_applied(body) for body in _RECORDED["deployments"]]
