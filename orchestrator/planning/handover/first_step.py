"""Saves the original state of an adopted cluster before any other step changes it."""

from dataclasses import replace

from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.plan import Action, AdoptedHost, AdoptionStep, Change, Plan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.handover import as_found, whole_cluster

COPY = "/var/lib/ceph-orchestrator/as-found/ceph.conf"
UNANSWERED = Reason(
    code="CephUnanswered",
    message="an adoption needs the cluster's users and records, and they could not be read",
    transient=True,
)
RECORD = Change(
    action=Action.CREATE,
    subject=Subject(Noun.PART, "record of the adoption"),
    reason="mons and caps as they were found, for `orchestrator release`",
)


def prepend_adoption_step(plan: Plan, facts: Facts) -> Plan:
    """Make the plan start with a step that saves the original state of an adopted cluster.

    The step saves the mon addresses, the cephx caps and each host's ceph.conf. Nothing is saved
    twice. A host without daemons, such as a client, is included only if the plan changes that host.

    If a part of the original state is unknown, return a blocked plan: it has a reason and no steps.
    """
    if plan.first is None or not plan.fsid or not as_found.is_adopted(facts):
        return plan
    changed, cluster = {change.host for change in plan.changes}, facts.cluster
    hosts = [
        one
        for one in facts.hosts.values()
        if (one.daemons or one.name in changed) and as_found.is_untouched(one)
    ]
    unknown = cluster and (not cluster.auth or not cluster.requests.are_known)
    if unknown and hosts:
        return Plan(blocked=(*plan.blocked, UNANSWERED), fsid=plan.fsid)
    due = cluster and not unknown and not cluster.requests.adoption
    seen = {mon.id for _, mon in facts.daemons(DaemonType.MON)}
    if due and cluster and not seen.issuperset(cluster.quorum_names):
        # A mon in quorum was found on no host, perhaps because its host is missing from the
        # inventory. Block the plan, because it would replace this healthy mon.
        missing = whole_cluster.missing_daemons(facts, cluster)
        return Plan(blocked=(*plan.blocked, *missing), fsid=plan.fsid)
    if not hosts and not due:
        return plan
    step = AdoptionStep(
        changes=(*([RECORD] if due else []), *map(_copy, hosts)),
        fsid=plan.fsid,
        mons=plan.first.mons,
        admin_host=plan.first.admin_host,
        hosts=tuple(AdoptedHost(host=host.name) for host in hosts),
        record=as_found.build_record(cluster).document if due and cluster else {},
    )
    return replace(plan, steps=(step, *plan.steps))


def _copy(host: Host) -> Change:
    subject = Subject(Noun.PART, "copy of ceph.conf")
    return Change(action=Action.CREATE, subject=subject, host=host.name, reason=COPY)
