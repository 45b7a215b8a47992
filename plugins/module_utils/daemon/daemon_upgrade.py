"""Finds daemons that do not run the installed version of Ceph, and waits until they do."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    readiness,
    running_version,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import ceph_install
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import systemctl

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
        daemon_description,
    )

_STOP_SECONDS = 90.0
"""systemd gives the old process this long to end."""


def outdated(daemons: Sequence[daemon_description.Daemon]) -> list[daemon_description.Daemon]:
    """Return the daemons that do not answer with the installed version."""
    installed = _numbers(ceph_install.version([])) if daemons else ""
    return [one for one in daemons if _numbers(running_version.of(one.type, one.id)) != installed]


def _numbers(version: str) -> str:
    """Drop a vendor's suffix, as in `18.2.1-194.el9`."""
    return version.partition("-")[0]


def wait(daemons: Sequence[daemon_description.Daemon], seconds: float) -> None:
    """Wait for the new processes. Until then, Ceph may still count the old ones as ready."""
    seen, _ = readiness.wait_until_ready(
        lambda: readiness.Look([one.unit for one in outdated(daemons)], {}), _STOP_SECONDS + seconds
    )
    if seen.missing:
        raise HostError(
            "; ".join(
                f"{unit} does not run the installed version: {systemctl.journal_tail(unit)}"
                for unit in seen.missing
            )
        )
