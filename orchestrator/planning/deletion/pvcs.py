"""Decides whether the PersistentVolumeClaims of mons and OSDs are deleted with the cluster.

The PVCs stay unless the manifest confirms that data may be destroyed. Even then, a
PVC is deleted only if it is known to hold data of this cluster.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Facts
from orchestrator.model.names import Fsid
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, PvcStep
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.daemons import pvc_tasks
from orchestrator.planning.osds import pvc_steps

_REASON = "the cluster is deleted"


def steps(facts: Facts, fsid: Fsid, *, destroy: bool) -> Iterator[PvcStep]:
    """Yield the step that removes the PVCs' Jobs and CronJobs, and with `destroy` the PVCs."""
    pvcs = facts.claims or ()
    # Each item is a pair: the changes to show in the plan, and the task for the Ansible module.
    # `pvc.job` prepares the PVC's OSD, and `pvc.rotation` is the CronJob that rotates its key.
    changes = [pvc_steps.job_removal(pvc.job, _REASON) for pvc in pvcs if pvc.job]
    changes += [pvc_steps.rotation_removal(pvc.rotation, _REASON) for pvc in pvcs if pvc.rotation]
    for pvc in pvcs:
        if destroy and pvc.fsid == fsid and not pvc.deleting:
            why = "confirmed by cleanupPolicy"
            subject = Subject(Noun.VOLUME_CLAIM, pvc.name)
            change = Change(action=Action.DESTROY, subject=subject, reason=why)
            changes.append(((change,), {"action": "delete", "name": pvc.name}))
    if changes:
        # Only one node reports the namespace's PVCs. The step runs there.
        host = next(host for host in facts.hosts.values() if host.claims is not None)
        yield from pvc_tasks.step(Phase.REMOVAL, changes, fsid, host.name)
