"""Builds the Ansible variables for a step that upgrades daemons.

This module does no I/O.
"""

from typing import Any

from orchestrator.ansible.arguments.stop_variables import OkToStopVariables
from orchestrator.model.daemons.upgrade import ORDER
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.plan import Action, MonStep, OsdStep, Step
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.planning.ok_to_stop import ASKED_AT_ONCE


def variables(step: Step, facts: Facts) -> dict[str, Any]:
    """Return the Ansible variables for a step that upgrades daemons, or {} for other steps.

    The variables list the daemons to upgrade. One variable holds the name of a key in the mon
    store. The playbook saves the duration of the upgrade there.
    """
    changes = [
        change
        for change in step.changes
        if change.action is Action.UPGRADE and change.subject.noun in ORDER  # a daemon type
    ]
    if not changes:
        return {}
    # The target version is the one that is installed on the host of the first daemon.
    version = facts.hosts[changes[0].host or step.admin_host].ceph_version
    version_and_type = f"{version}/{changes[0].subject.noun}"
    earlier_durations = facts.requests.upgrade_times.get(version_and_type)
    return {
        "upgrade_daemons": [str(change.subject) for change in changes],
        "upgrade_version": version,
        "upgrade_times_name": StoredRequests.upgrade_times.key(version_and_type),
        "upgrade_times": dict(earlier_durations.document) if earlier_durations else {},
        **(_restart_variables(step, facts) if step.only_restarts else {}),
    }


def _restart_variables(step: Step, facts: Facts) -> dict[str, Any]:
    """Return the variables that only `upgrade.yml` needs."""
    by_host: dict[str, list[str]] = {}
    for change in step.changes:
        by_host.setdefault(str(change.host), []).append(str(change.subject))
    osds_to_check: list[int] = []
    if isinstance(step, OsdStep) and step.needs_ok_to_stop:  # `ceph osd ok-to-stop` must agree
        osds_to_check = [osd for host in step.hosts for osd in host.restarts]
    restart_variables: dict[str, Any] = {
        "upgrade_daemons_by_host": by_host,
        **OkToStopVariables(upgrade_consent_osds=osds_to_check),
    }
    if not isinstance(step, OsdStep):
        restart_variables |= _variables_after_last_mon_or_mgr(step, facts)
    return restart_variables


def _variables_after_last_mon_or_mgr(step: Step, facts: Facts) -> dict[str, Any]:
    """Return extra variables for the step that upgrades the last outdated mon or mgr.

    For earlier steps, the result is empty. The variables list two groups of daemons:

    - The first outdated OSDs. The playbook asks Ceph which of them may stop, so that the OSD
      upgrade can start without gathering facts again.
    - The mgrs that will restart by themselves after the last mon is upgraded. A mgr does this if
      its host has a new major release of Ceph.
    """
    kind = DaemonType.MON if isinstance(step, MonStep) else DaemonType.MGR
    version = facts.hosts[step.changes[0].host or step.admin_host].ceph_version
    # The facts are from before the step, so the daemon that it upgrades still counts as outdated.
    if len(_outdated(kind, version, facts)) > 1:
        return {}
    mgrs = _outdated(DaemonType.MGR, version, facts) if kind is DaemonType.MON else ()
    osds = _outdated(DaemonType.OSD, version, facts)
    first_osds = osds[:ASKED_AT_ONCE]  # the limit for one ok-to-stop query
    return {
        "facts_restarting_osds": sorted(int(osd.id) for _, osd in first_osds),
        "upgrade_respawning_mgrs": [
            {"name": mgr.name, "host": str(host.name)} for host, mgr in mgrs if _respawns(mgr, host)
        ],
    }


def _respawns(mgr: Daemon, host: Host) -> bool:
    if mgr.image:  # a container keeps its libraries
        return False
    return host.reachable and host.ceph_version.split(".")[0] != mgr.version.split(".")[0]


def _outdated(kind: DaemonType, version: str, facts: Facts) -> list[tuple[Host, Daemon]]:
    """Return the daemons of a type whose version is known and differs from `version`."""
    return [
        (host, daemon)
        for host, daemon in facts.daemons(kind)
        if daemon.version not in {"", version}
    ]
