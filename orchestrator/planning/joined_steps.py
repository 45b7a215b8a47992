"""Chooses how Ansible carries out the steps: some share a playbook, and some need a shorter one.

Each playbook must start up and gather facts, so sharing saves time. A new cluster needs no new
facts between its steps, because the hosts of mgrs and OSDs are chosen in advance. If the mons do
not form a quorum, the shared playbook aborts on all hosts.
"""

from collections.abc import Sequence
from dataclasses import replace
from itertools import chain, pairwise

from orchestrator.model.facts import Facts
from orchestrator.model.phases import Phase
from orchestrator.model.plan import CreationStep, MgrStep, MonStep, OsdStep, Part, Plan, Step
from orchestrator.planning.daemons import upgrade_restarts
from orchestrator.planning.daemons.daemon_repair import merge_ceph_conf_changes
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.packages import conversions

ORDER: tuple[type[Part], ...] = (MonStep, MgrStep, OsdStep)
"""The order of the plays in `site.yml`."""


def choose_playbooks(plan: Plan, inputs: Inputs) -> Plan:
    """Return the plan with the same changes, in as few and as short playbooks as possible."""
    # In this view of the facts, hosts that hold another cluster count as unreachable.
    view = inputs.views.cluster_hosts
    steps = merge_creation_steps(_merge_host_services(plan.steps), view)
    # Mark the steps that only restart daemons, and so need a shorter playbook. Also note in each
    # step which of its daemons get another runtime or image.
    marked = conversions.mark_redeployments(upgrade_restarts.mark_plain_restarts(steps, view), view)
    return replace(plan, steps=tuple(marked))


def _merge_host_services(steps: Sequence[Step]) -> Sequence[Step]:
    """Let a step that creates OSDs also set up the host services, if these come next.

    Host services are the helpers beside Ceph's daemons, such as the crash collector.
    """
    for index, (osd_step, next_step) in enumerate(pairwise(steps)):
        creates_osds = isinstance(osd_step, OsdStep) and any(
            host.devices for host in osd_step.hosts
        )
        if creates_osds and next_step.phase is Phase.HOST_SERVICES:
            changes = (*osd_step.changes, *next_step.changes)
            merged = replace(osd_step, changes=changes, services=next_step.services)
            return (*steps[:index], merged, *steps[index + 2 :])
    return steps


def merge_creation_steps(steps: Sequence[Step], facts: Facts) -> tuple[Step, ...]:
    """Merge the steps that create a new cluster into one step. Other steps stay as they are.

    In Kubernetes, nothing is merged. There, the disks are examined while the mons are
    created. So the OSDs can be planned only after the step for the mons.
    """
    mon_step_index = len([step for step in steps if step.phase < Phase.MONS])
    parts = () if facts.platform.examines_disks_late else _joinable_steps(steps[mon_step_index:])
    if len(parts) < 2:  # noqa: PLR2004 - a single step cannot be joined
        return tuple(steps)
    return (*steps[:mon_step_index], _creation_step(parts), *steps[mon_step_index + len(parts) :])


def _joinable_steps(steps: Sequence[Step]) -> tuple[Part, ...]:
    """Return the mon, mgr and OSD steps that create a new cluster and can share one Ansible run.

    The result is empty if the cluster exists. The list ends at the first step that needs
    its own run.
    """
    mons = steps[0] if steps else None
    if not isinstance(mons, MonStep) or not mons.new_cluster:
        return ()
    parts: list[Part] = [mons]
    for step in steps[1:]:
        if not isinstance(step, MgrStep | OsdStep) or not _can_share_run(step, parts[-1]):
            break
        parts.append(step)
    return tuple(parts)


def _can_share_run(step: MgrStep | OsdStep, previous: Part) -> bool:
    """Return whether this step can share an Ansible run with the previous step.

    Both steps must have the same cluster, mons and admin host. A dashboard setup needs its own run,
    because it waits for an active mgr. An OSD restart needs its own run, because it waits for `ceph
    osd ok-to-stop`.
    """
    same_cluster = (
        step.fsid == previous.fsid
        and step.mons == previous.mons
        and step.admin_host == previous.admin_host
    )
    if not same_cluster or ORDER.index(type(step)) <= ORDER.index(type(previous)):
        return False
    if isinstance(step, MgrStep):
        return step.dashboard is None
    # `next_restarts.waiting` lists the OSDs that must still restart.
    return not step.next_restarts.waiting and not any(host.restarts for host in step.hosts)


def _creation_step(parts: tuple[Part, ...]) -> CreationStep:
    return CreationStep(
        changes=tuple(
            merge_ceph_conf_changes([change for part in parts for change in part.changes])
        ),
        fsid=parts[0].fsid,
        mons=parts[0].mons,
        admin_host=parts[0].admin_host,
        services=tuple(chain.from_iterable(part.services for part in parts)),
        parts=parts,
    )
