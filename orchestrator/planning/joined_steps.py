"""Joins the steps that create a new cluster on bare hosts, so that they share one Ansible run.

This saves time, because each Ansible run must start up and gather facts. A new cluster
needs no new facts between its steps, because the hosts of mgrs and OSDs are chosen in
advance. If the mons get no quorum, the run ends on all hosts.
"""

from collections.abc import Sequence
from itertools import chain

from orchestrator.model.facts import Facts
from orchestrator.model.plan import CreationStep, MgrStep, MonStep, OsdStep, Part, Step
from orchestrator.planning.daemons.daemon_repair import merge_ceph_conf_changes

ORDER: tuple[type[Part], ...] = (MonStep, MgrStep, OsdStep)
"""The order of the plays in `site.yml`."""


def merge_creation_steps(steps: Sequence[Step], facts: Facts) -> tuple[Step, ...]:
    """Merge the steps that create a new cluster into one step. Later steps stay as they are.

    In Kubernetes, nothing is merged. There, the disks are examined while the mons are
    created. So the OSDs can be planned only after the step for the mons.
    """
    parts = () if facts.platform.examines_disks_late else _joinable_steps(steps)
    if len(parts) < 2:  # noqa: PLR2004 - a single step cannot be joined
        return tuple(steps)
    return (_creation(parts), *steps[len(parts) :])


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
    same_cluster = (step.fsid, step.mons, step.admin_host) == (
        previous.fsid,
        previous.mons,
        previous.admin_host,
    )
    if not same_cluster or ORDER.index(type(step)) <= ORDER.index(type(previous)):
        return False
    if isinstance(step, MgrStep):
        return step.dashboard is None
    return not step.next.waiting and not any(host.restarts for host in step.hosts)


def _creation(parts: tuple[Part, ...]) -> CreationStep:
    return CreationStep(
        changes=tuple(merge_ceph_conf_changes([one for part in parts for one in part.changes])),
        fsid=parts[0].fsid,
        mons=parts[0].mons,
        admin_host=parts[0].admin_host,
        services=tuple(chain.from_iterable(part.services for part in parts)),
        parts=parts,
    )
