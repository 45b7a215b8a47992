"""Decides whether the PersistentVolumeClaims of mons and OSDs are deleted with the cluster.

The claims stay unless the manifest confirms that data may be destroyed. Even then, a
claim is deleted only if it is known to hold data of this cluster.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Facts
from orchestrator.model.names import Fsid
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, ClaimStep
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.daemons import claim_orders
from orchestrator.planning.osds import claim_steps

_DELETED = "the cluster is deleted"


def steps(facts: Facts, fsid: Fsid, *, destroy: bool) -> Iterator[ClaimStep]:
    claims = facts.claims or ()
    work = [claim_steps.job_removal(one.job, _DELETED) for one in claims if one.job]
    work += [claim_steps.rotation_removal(one.rotation, _DELETED) for one in claims if one.rotation]
    for one in claims:
        if destroy and one.fsid == fsid and not one.deleting:
            why = "confirmed by cleanupPolicy"
            subject = Subject(Noun.VOLUME_CLAIM, one.name)
            change = Change(action=Action.DESTROY, subject=subject, reason=why)
            work.append(((change,), {"action": "delete", "name": one.name}))
    if work:
        host = next(host for host in facts.hosts.values() if host.claims is not None)
        yield from claim_orders.step(Phase.REMOVAL, work, fsid, host.name)
