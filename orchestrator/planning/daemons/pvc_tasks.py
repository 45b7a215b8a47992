"""What the plans for mons and OSDs on PersistentVolumeClaims have in common."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from orchestrator.model.disks.volume_claims import VolumeClaim
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, PvcStep
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared import wording

ClaimChanges = tuple[tuple[Change, ...], dict[str, Any]]
"""A pair: the changes to show in the plan, and the input that tells Ansible to make them.

The input goes to the Ansible role `volume_claims`.
"""


def step(
    phase: Phase, work: Iterable[ClaimChanges], fsid: Fsid | None, admin_host: HostName
) -> Iterator[PvcStep]:
    """Yield one step that makes all changes in `work`, or nothing if there are none."""
    if entries := list(work):
        yield PvcStep(
            phase=phase,
            changes=tuple(change for changes, _ in entries for change in changes),
            fsid=fsid,
            mons=(),
            admin_host=admin_host,
            roles={"volume_claims": {"volume_claims_orders": [request for _, request in entries]}},
        )


def unbound_pvc_deletion(claim: VolumeClaim) -> ClaimChanges:
    why = "it never got a volume, and its template has changed"
    subject = Subject(Noun.VOLUME_CLAIM, claim.name)
    change = Change(action=Action.REMOVE, subject=subject, reason=why)
    return (change,), {"action": "discard", "name": claim.name}


def describe_unbound(claims: Sequence[VolumeClaim], namespace: str) -> str:
    """Return a message about these unbound PVCs: the volumes they request, and how to fix it."""
    names_by_request: dict[str, list[str]] = {}
    for claim in claims:
        size = wording.format_bytes(claim.requested)
        request = f"{size} from the storage class {claim.storage_class or '(none)'}"
        names_by_request.setdefault(request, []).append(claim.name)
    pvcs_text = " and ".join(
        f"{', '.join(claim_names)} ({request})" for request, claim_names in names_by_request.items()
    )
    # An unbound PVC is recreated after its template has changed, but only if we know the template
    # from which it was created. The user must delete the others.
    without_template = " ".join(claim.name for claim in claims if claim.template is None)
    advice = (
        f" and run `kubectl -n {namespace} delete pvc {without_template}`"
        if without_template
        else ""
    )
    return (
        f"no volume is bound to the PVC {pvcs_text}. Check that the class exists and has such a "
        "volume; one that is Released stays reserved until you remove its spec.claimRef. "
        f"Or correct the count or the template{advice}"
    )
