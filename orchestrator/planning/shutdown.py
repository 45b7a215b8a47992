"""Defines the order of a shutdown, and starts the daemons of hosts that missed the start."""

from orchestrator.model.facts import DaemonType
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, ObjectStep
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.proposals import NOTHING, Proposal

STAGES = (
    (DaemonType.NFS, DaemonType.RGW, DaemonType.RBD_MIRROR, DaemonType.FS_MIRROR),
    (DaemonType.MDS,),
    (DaemonType.MGR, DaemonType.OSD),
    (DaemonType.MON,),
)
"""The order of a shutdown: each daemon stops before the daemons that it uses."""


def propose(inputs: Inputs) -> Proposal:
    """Propose to start the daemons of the hosts that were off when the cluster was started."""
    view = inputs.views.cluster_hosts
    layout = inputs.layout
    # `host.shutdown` means that the host still has the mark of the shutdown.
    late_hosts = [host.name for host in view.hosts.values() if host.shutdown and host.reachable]
    if not (late_hosts and layout.admin_host and view.requests.are_known):
        return NOTHING
    subject = Subject(Noun.PART, "daemons")
    why = "the cluster was started without this host"
    step = ObjectStep(
        phase=Phase.LATE_HOSTS,
        changes=tuple(
            Change(action=Action.START, subject=subject, host=name, reason=why)
            for name in late_hosts
        ),
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=layout.admin_host,
        roles={"shutdown": {}},
        hosts={name: {} for name in late_hosts},
    )
    return Proposal(steps=(step,))
