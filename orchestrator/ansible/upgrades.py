"""The variables of a run that upgrades daemons (pure)."""

from typing import Any

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.plan import Action, OsdStep, Step
from orchestrator.model.upgrade import ORDER, TIMES_PREFIX


def variables(step: Step, facts: Facts) -> dict[str, Any]:
    """Return the Ansible variables for a step that upgrades daemons, or {} for others.

    They list the daemons to upgrade. They also name the record in the cluster where the
    playbook stores how long the upgrade took.
    """
    prefixes = tuple(f"{kind}." for kind in ORDER)
    upgraded = (one for one in step.changes if one.action is Action.UPGRADE)
    changes = [one for one in upgraded if one.subject.startswith(prefixes)]
    if not changes:
        return {}
    version = facts.hosts[changes[0].host or step.admin_host].ceph_version
    name = f"{TIMES_PREFIX}{version}/{changes[0].subject.partition('.')[0]}"
    intents = (facts.cluster.intents if facts.cluster else None) or {}
    return {
        "upgrade_daemons": [one.subject for one in changes],
        "upgrade_version": version,
        "upgrade_times_name": name,
        "upgrade_times": dict(intents.get(name, {})),
        **(_restart_variables(step, facts) if step.only_restarts else {}),
    }


def _restart_variables(step: Step, facts: Facts) -> dict[str, Any]:
    """Return the variables that only `upgrade.yml` needs."""
    by_host: dict[str, list[str]] = {}
    for change in step.changes:
        by_host.setdefault(str(change.host), []).append(change.subject)
    asking = step.hosts if isinstance(step, OsdStep) and step.need_consent else ()
    return {
        "upgrade_daemons_by_host": by_host,
        "upgrade_consent_osds": [osd for host in asking for osd in host.restarts],
        **({"facts_restarting_osds": osds} if (osds := _following_osds(step, facts)) else {}),
    }


def _following_osds(step: Step, facts: Facts) -> list[int]:
    """The OSDs that Ceph is asked about after the last mon or mgr. That saves a look at the hosts.

    The last mon counts too, because mgrs on the hosts of mons then upgrade themselves.
    """
    if isinstance(step, OsdStep):
        return []
    first = step.changes[0]
    version = facts.hosts[first.host or step.admin_host].ceph_version

    def outdated(kind: str) -> list[str]:
        daemons = facts.daemons(DaemonType(kind))
        return [one.id for _, one in daemons if one.version not in {"", version}]

    is_last = len(outdated(first.subject.partition(".")[0])) == 1
    return sorted(map(int, outdated("osd"))) if is_last else []
