"""Handles mons whose PVC is terminating, missing or unbound.

A mon that has lost its PVC gets a new PVC on the same node, and copies the other mons' store. This
requires their quorum: mons with empty stores could elect a leader and form an empty cluster.
"""

from collections.abc import Iterator

from orchestrator.model.disks import claim_templates
from orchestrator.model.disks.volume_claims import VolumeClaim
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.phases import Phase
from orchestrator.model.plan import PvcStep, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import deleted_pvcs, pvc_tasks


def _pvc_of(facts: Facts, mon: str) -> VolumeClaim | None:
    return next((claim for claim in facts.claims or () if claim.mon == mon), None)


def without_store(spec: CephClusterSpec, view: View) -> frozenset[str]:
    """Return the names of the mons that can only start with a new store."""
    # `claims` has the PVCs. It is None if they were not listed.
    mons = view.daemons(DaemonType.MON) if view.claims is not None else ()
    return frozenset(mon.id for host, mon in mons if _lacks_store(spec, view, host, mon))


def _lacks_store(spec: CephClusterSpec, view: View, host: Host, mon: Daemon) -> bool:
    if mon.running:
        # A mon that is suspended, as during a maintenance, is left alone.
        is_suspended = bool(view.directive(host, mon).suspension)
        return not is_suspended and bool(deleted_pvcs.missing_pvcs(view, mon))
    # The mon's Deployment is gone, so only the manifest shows whether its store is on a PVC.
    claim = _pvc_of(view, mon.id)
    return claim.unbound if claim else claim_templates.for_mon(spec, host.labels) is not None


def forbids_new_pod(facts: Facts, mon: str) -> bool:
    """Return whether a new pod could not start, because the PVC is deleted or has no volume."""
    claim = _pvc_of(facts, mon)
    return claim is not None and (claim.deleting or claim.unbound)


def steps(context: Context) -> Iterator[PvcStep]:
    """Delete the unbound PVCs whose template has changed. The mon's own step creates new ones."""
    deletions = map(pvc_tasks.unbound_pvc_deletion, _outdated_pvcs(context))
    yield from pvc_tasks.step(Phase.MONS, deletions, context.fsid, context.admin_host)


def _outdated_pvcs(context: Context) -> Iterator[VolumeClaim]:
    for mon in context.mons:
        if mon.host and (claim := _pvc_of(context.view, mon.name)):
            template = claim_templates.for_mon(context.spec, context.view.hosts[mon.host].labels)
            if claim_templates.is_outdated(claim, template):
                yield claim


def blocking_reasons(context: Context, *, is_new_cluster: bool) -> Iterator[Reason]:
    """Report unbound PVCs of mons, and mons that lack a store while there is no quorum."""
    facts = context.view
    claims = (_pvc_of(facts, mon.name) for mon in context.mons)
    if unbound := [claim for claim in claims if claim and claim.unbound]:
        text = pvc_tasks.describe_unbound(unbound, facts.namespace)
        yield Reason(code="ClaimPreparing", message=text)
    if facts.cluster or is_new_cluster:  # `facts.cluster` is set only if the mons have a quorum
        return
    for name in sorted(without_store(context.spec, facts)):
        text = (
            f"mon.{name} has no store on a PVC rook-ceph-mon-{name}, and gets a new one only "
            "while the other mons have a quorum. Bind its volume to a PVC of that name again. "
            "If its store is in a folder of the node, remove volumeClaimTemplate until it runs"
        )
        yield Reason(code="ClaimLost", message=text)


def notices(context: Context) -> Iterator[Reason]:
    """Report the mons of the monmap that have lost their store and get a new one."""
    members = {mon.name for mon in context.view.cluster.mons} if context.view.cluster else set()
    for name in sorted(members & without_store(context.spec, context.view)):
        text = (
            f"mon.{name} has no store on a PVC rook-ceph-mon-{name}. It gets a new store, and "
            "copies the data of the other mons"
        )
        yield Reason(code="ClaimLost", message=text)
