"""Facts of a cluster with requests to retire OSDs and hosts, and its plan as short texts.

`intents` are the requests that are stored in the mons, and `OSD2_REQUEST_KEY` is the key of the
request for osd.2.
"""

from dataclasses import replace

from orchestrator.model.disks.decommissioning import DESTROYED
from orchestrator.model.facts import CrushRule, Pool, RequestState
from orchestrator.model.plan import ConfigStep
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.planning.decommissioning import osd_requests
from tests.fakes import facts
from tests.fakes.plans import plan_for

OSD2_REQUEST_KEY = f"osd/2/{facts.osd_uuid(2)}"
BASE_SPEC = {"mgr": {"count": 2}, "storage": {"useAllNodes": True, "useAllDevices": True}}


def three_host_facts(copies=2):
    """Return three hosts with one OSD each. The tests take out osd.2 or its host store-c."""
    cluster_facts = facts.healthy_cluster()
    return with_ceph_state(
        cluster_facts,
        osds=tuple(replace(osd, host=f"store-{'abc'[osd.id]}") for osd in facts.ceph_state().osds),
        crush_hosts={name: {"root": "default"} for name in cluster_facts.hosts},
        crush_weights=dict.fromkeys(range(3), 0.01),
        crush_rules=(CrushRule(name="r", root="default", failure_domain="host"),),
        pools=(Pool(id=1, name="data", size=copies, min_size=copies - copies // 2, rule="r"),),
        intents={},
    )


def with_ceph_state(cluster_facts, **values):
    """Return the facts with these fields of Ceph's state replaced."""
    return replace(cluster_facts, cluster=replace(cluster_facts.cluster, **values))


def with_osd2(cluster_facts, **values):
    """Return the facts with these fields of osd.2 replaced."""
    return with_ceph_state(
        cluster_facts,
        osds=(*cluster_facts.cluster.osds[:2], replace(cluster_facts.cluster.osds[2], **values)),
    )


def with_store_c(cluster_facts, **values):
    """Return the facts with these fields of the host store-c replaced."""
    return facts.with_changes(cluster_facts, replace(cluster_facts.hosts["store-c"], **values))


def with_osd2_request(goal, cluster_facts=None, **options):
    """Return the facts after a request for osd.2 was stored, such as "drain" or "remove"."""
    cluster_facts = cluster_facts or three_host_facts()
    return osd_requests.decommission(
        cluster_facts, [facts.ceph_state().osds[2].id], OsdGoal(goal), **options
    ).predict_facts(cluster_facts)


def with_request_fields(cluster_facts, **values):
    """Return the facts with these values added to the stored request for osd.2."""
    return with_ceph_state(
        cluster_facts,
        intents={
            **cluster_facts.cluster.intents,
            OSD2_REQUEST_KEY: cluster_facts.cluster.intents[OSD2_REQUEST_KEY] | values,
        },
    )


def with_osd2_out(cluster_facts, objection=""):
    """Return the facts after osd.2 was marked out.

    `objection` says why it must not be destroyed yet.
    """
    weight = 0 if cluster_facts.cluster.intents[OSD2_REQUEST_KEY]["goal"] == "remove" else 0.01
    return with_ceph_state(
        with_osd2(cluster_facts, in_=False),
        crush_weights={**cluster_facts.cluster.crush_weights, 2: weight},
        request_states={OSD2_REQUEST_KEY: RequestState(objection=objection)},
    )


def with_osd2_destroyed(cluster_facts):
    """Return the facts after `ceph osd destroy` of osd.2, with only a mon left on its host."""
    cluster_facts = with_osd2(cluster_facts, in_=False, up=False, uuid=DESTROYED)
    return with_store_c(cluster_facts, daemons=(facts.mon("c"),))


def with_osd2_purged(cluster_facts):
    """Return the facts after osd.2 has left the OSD map and its request was marked as done."""
    return with_request_fields(
        with_ceph_state(with_osd2_destroyed(cluster_facts), osds=cluster_facts.cluster.osds[:2]),
        done=True,
    )


def make_plan(cluster_facts, **spec):
    return plan_for(facts.make_spec(**BASE_SPEC, **spec), cluster_facts)


def planned_changes(cluster_facts, **spec):
    """Return "ACTION SUBJECT" for each planned change on a host, apart from Ceph's options."""
    steps = (
        step for step in make_plan(cluster_facts, **spec).steps if not isinstance(step, ConfigStep)
    )
    return [
        f"{change.action} {change.subject}"
        for step in steps
        for change in step.changes
        if change.host
    ]


def messages_by_code(cluster_facts):
    """Return the messages of the plan's blockers and notices, by their codes."""
    return {
        reason.code: reason.message
        for reason in (*make_plan(cluster_facts).blocked, *make_plan(cluster_facts).notices)
    }
