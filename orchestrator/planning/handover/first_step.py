"""Saves the original state of an adopted cluster before any other step changes it."""

from orchestrator.model.facts import DaemonType, Host
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, AdoptedHost, AdoptionStep, Change, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.handover import as_found, whole_cluster
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.proposals import NOTHING, Proposal

CONF_COPY_PATH = "/var/lib/ceph-orchestrator/as-found/ceph.conf"
UNANSWERED = Reason(
    code="CephUnanswered",
    message="an adoption needs the cluster's users and records, and they could not be read",
    transient=True,
)
RECORD_CHANGE = Change(
    action=Action.CREATE,
    subject=Subject(Noun.PART, "record of the adoption"),
    reason="mons and caps as they were found, for `orchestrator release`",
)


def propose(inputs: Inputs) -> Proposal:
    """Propose the step that saves the original state of an adopted cluster.

    The step saves the mon addresses, the cephx caps and each host's ceph.conf. Nothing is saved
    twice. A host without daemons, such as a client, is included only if the plan changes that host.

    If a part of the original state is unknown, no step may run at all.

    If no earlier planner has proposed a step, nothing needs saving.
    A host `is_untouched` if another tool configured it and we have not changed it.
    """
    facts = inputs.views.cluster_hosts
    layout = inputs.layout_for_prerequisites
    if not (inputs.earlier_steps.has_steps and layout.fsid and layout.admin_host):
        return NOTHING
    if not as_found.is_adopted(facts):
        return NOTHING
    changed_hosts = inputs.earlier_steps.changed_hosts
    cluster = facts.cluster
    hosts = [
        host
        for host in facts.hosts.values()
        if (host.daemons or host.name in changed_hosts) and as_found.is_untouched(host)
    ]
    is_state_unknown = cluster is not None and (not cluster.auth or not cluster.requests.are_known)
    if is_state_unknown and hosts:
        return Proposal(blocked=(UNANSWERED,), blocks_all_steps=True)
    # `requests` is what we keep in the mons' config-key store. `adoption` is the saved state.
    must_record = cluster is not None and not is_state_unknown and not cluster.requests.adoption
    located_mons = {mon.id for _, mon in facts.daemons(DaemonType.MON)} | facts.external_mons
    if must_record and cluster and not located_mons.issuperset(cluster.quorum_names):
        # A mon in quorum was found on no host, perhaps because its host is missing from the
        # inventory. Block the plan, because it would replace this healthy mon.
        missing = whole_cluster.missing_daemons(facts, cluster)
        return Proposal(blocked=tuple(missing), blocks_all_steps=True)
    if not hosts and not must_record:
        return NOTHING
    step = AdoptionStep(
        phase=Phase.ADOPTION_RECORD,
        changes=(*([RECORD_CHANGE] if must_record else []), *map(_conf_copy_change, hosts)),
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=layout.admin_host,
        hosts=tuple(AdoptedHost(host=host.name) for host in hosts),
        record=as_found.build_record(cluster).document if must_record and cluster else {},
    )
    return Proposal(steps=(step,))


def _conf_copy_change(host: Host) -> Change:
    subject = Subject(Noun.PART, "copy of ceph.conf")
    return Change(action=Action.CREATE, subject=subject, host=host.name, reason=CONF_COPY_PATH)
