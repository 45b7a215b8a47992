"""Finds upgrade steps that only restart daemons. Such steps can use a shorter playbook.

This applies only to bare hosts.

A daemon may need a second change besides the upgrade, such as new resource limits. Then
its full Ansible role makes both changes, so that the daemon restarts only once.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.plan import Action, Change, MgrStep, MonStep, OsdStep, Part, Step
from orchestrator.model.view import View
from orchestrator.planning.daemons.daemon_repair import needed_repair


def mark_plain_restarts(steps: Sequence[Step], view: View) -> list[Step]:
    """Return the steps. Each step that only restarts daemons gets `only_restarts=True`."""
    return [
        replace(step, only_restarts=True) if _only_restarts(step, view) else step for step in steps
    ]


def _only_restarts(step: Step, view: View) -> bool:
    return (
        isinstance(step, MonStep | MgrStep | OsdStep)
        and {change.action for change in step.changes} == {Action.UPGRADE}
        and all(_is_otherwise_intact(step, change, view) for change in step.changes)
    )


def _is_otherwise_intact(step: Part, change: Change, view: View) -> bool:
    """Return whether the daemon of `change` runs from packages, and needs only the upgrade."""
    host = view.hosts[change.host or step.admin_host]
    daemon = next(daemon for daemon in host.daemons if daemon.subject == change.subject)
    wanted_hash = dict(_wanted_config_hashes(step)).get(daemon.id, "")
    # Ask which repair the daemon would need if there were no upgrade. The directive says what
    # operations ask of the daemon. Only its `redeploy_reason` is kept: the need to redeploy the
    # daemon because its host has another runtime or image. `record` means a config hash.
    without_upgrade = Directive(redeploy_reason=view.directive(host, daemon).redeploy_reason)
    other_repair = needed_repair(
        host, daemon, without_upgrade, record=wanted_hash, fsid=step.fsid, mons=step.mons
    )
    return not supervisor.runs_image(host) and other_repair is None


def _wanted_config_hashes(step: Part) -> Iterator[tuple[str, str]]:
    """Yield the id of each daemon, and the hash of the configuration that it should have."""
    if not isinstance(step, OsdStep):
        yield from ((target.id, target.config_hash) for target in step.targets)
        return
    for host in step.hosts:
        for osd in host.restarts:
            device_class = host.device_classes.get(osd, "")
            # `host.classes` has the settings of each device class with its own resources, and so
            # with its own hash. The key "" stands for all other classes.
            class_settings = host.classes.get(device_class) or host.classes.get("")
            yield str(osd), class_settings.config_hash if class_settings else host.config_hash
