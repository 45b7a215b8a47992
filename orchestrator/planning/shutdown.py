"""Has the order of a shutdown, and starts the daemons of a host that has missed the start."""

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
"""The order of a shutdown: each daemon stops before those whose client it is."""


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
