"""Keeps everything still while the cluster is shut down, and lets a late host in after the start.

The mons store that the cluster is shut down. As they do not run then, each host has a note too, and
in Kubernetes the CephCluster has an annotation.
"""

from collections.abc import Mapping

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, ObjectStep, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.shared.well_known import SHUT_DOWN

STAGES = (
    (DaemonType.NFS, DaemonType.RGW, DaemonType.RBD_MIRROR, DaemonType.FS_MIRROR),
    (DaemonType.MDS,),
    (DaemonType.MGR, DaemonType.OSD),
    (DaemonType.MON,),
)
"""The order of a shutdown: each daemon stops before those whose client it is."""


def note(annotations: Mapping[str, str], facts: Facts) -> str:
    """Return who has shut the cluster down and when, or "" if it is not shut down.

    Without a quorum the hosts decide. One that has missed the shutdown or the start is outvoted.
    """
    if SHUT_DOWN in annotations:
        return annotations[SHUT_DOWN] or "by somebody"
    if facts.requests.are_known:
        return facts.requests.shutdown.note if facts.requests.shutdown else ""
    of_mons = [host.shutdown for host, _ in facts.daemons(DaemonType.MON)]
    notes = of_mons or [host.shutdown for host in facts.hosts.values() if host.daemons]
    return max(notes) if notes and 2 * sum(map(bool, notes)) >= len(notes) else ""


def reason(who_and_when: str) -> Reason:
    text = f"the cluster was shut down {who_and_when}, so nothing starts until `orchestrator start`"
    return Reason(code="ShutDown", message=text)


def propose(inputs: Inputs) -> Proposal:
    """Propose to start the daemons of the hosts that were off when the cluster was started."""
    view, layout = inputs.views.cluster_hosts, inputs.layout
    late = [host.name for host in view.hosts.values() if host.shutdown and host.reachable]
    if not (late and layout.admin_host and view.requests.are_known):
        return NOTHING
    subject, why = Subject(Noun.PART, "daemons"), "the cluster was started without this host"
    step = ObjectStep(
        phase=Phase.LATE_HOSTS,
        changes=tuple(
            Change(action=Action.START, subject=subject, host=name, reason=why) for name in late
        ),
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=layout.admin_host,
        roles={"shutdown": {}},
        hosts={name: {} for name in late},
    )
    return Proposal(steps=(step,))
